//! Several hubs in one world. A hub's number gives it its ports.

use super::{licensing::settle, *};

pub fn domain(number: u16) -> String {
    format!("localhost:{}", 8443 + number)
}

/// A running hub without a console, e-mail or workspaces.
pub fn plain(number: u16, name: &str) -> Knack {
    let mut hub = Knack::new("hub");
    set_up(&hub, number, name, &["--without", "backup,mail"]);
    hub.up_with(&[]);
    hub
}

pub fn set_up(hub: &Knack, number: u16, name: &str, options: &[&str]) -> serde_json::Value {
    hub.keep_local();
    let (domain, port) = (domain(number), 4001 + number);
    let listen = domain.replace("localhost", "127.0.0.1");
    let site =
        format!("hub set-up {domain} --behind-proxy --listen {listen} --port {port} --contact {OFFICE}");
    hub.json(&Vec::from_iter(site.split(' ').chain(["--name", name]).chain(options.iter().copied())))
}

impl Association {
    pub fn of(number: u16, name: &str, hub: Knack, mail: Relay) -> Association {
        let (authenticator, daily_search, jumps) = Default::default();
        Association { number, name: name.to_owned(), hub, mail, authenticator, daily_search, jumps }
    }

    /// A running hub with its own mail relay, and its operator's console.
    pub fn numbered(number: u16, name: &str) -> (Association, Browser) {
        let (guild, mut console) = Association::on_trial(number, name);
        guild.prove_mail();
        let is_over =
            || (guild.hub.json(&["hub", "trial"])["trial_lacks"] == serde_json::json!([])).then_some(());
        crate::harness::until("the hub has read a backup back", is_over);
        console.go(&guild.work("/console"));
        (guild, console)
    }

    /// The operator sends a test e-mail, enters its code, and deletes it.
    pub fn prove_mail(&self) {
        self.hub.json(&["hub", "test-mail", OFFICE]);
        self.hub.json(&["hub", "trial", "--code", self.mail.read(OFFICE, "Test message").code()]);
        self.mail.delete("Test message");
    }

    /// The same hub before its operator has tested its e-mail.
    pub fn on_trial(number: u16, name: &str) -> (Association, Browser) {
        let (mut hub, mail) = (Knack::new("hub"), Relay::start());
        let backups = hub.file("backups");
        fs::create_dir(&backups).expect("made");
        let options = [
            "--workspaces",
            "work.localhost",
            "--mail-from",
            OFFICE,
            "--smtp",
            &mail.url,
            "--backup-to",
            &backups,
        ];
        // The set-up keeps this passphrase. Stretching one of its own would take a second.
        let path = HubSettings::path(&Home::find(Some(hub.home().into())).expect("a home"));
        let settings =
            format!("[backup]\nfolder = {backups:?}\npassphrase = 'insecure passphrase for tests'\n");
        fs::write(path, settings).expect("written");
        let report = set_up(&hub, number, name, &options);
        hub.up_with(&[]);

        let mut guild = Association::of(number, name, hub, mail);
        let mut console = Browser::open(&text(&report["console"]));
        console.fill("Your name", "Olga Sample").press("Continue");
        console.fill("Code", guild.mail.read(OFFICE, "sign-in code").code()).press("Continue");
        guild.authenticator = console.text_of("secret").replace(' ', "");
        console.fill("Code", &guild.authenticator_code()).press("Add");
        (guild, console)
    }

    pub fn domain(&self) -> String {
        domain(self.number)
    }

    pub fn url(&self, path: &str) -> String {
        format!("https://{}{path}", self.domain())
    }

    /// A URL at the host of its workspaces.
    pub fn work(&self, path: &str) -> String {
        format!("https://work.{}{path}", self.domain())
    }

    /// The operator signs in again.
    pub fn console(&self) -> Browser {
        self.console_at(&self.work("/console"))
    }

    pub fn console_at(&self, link: &str) -> Browser {
        // An authenticator's code works once.
        world::sleep(Duration::from_secs(30));
        let mut console = self.sign_in_at_work(link, OFFICE);
        console.fill("Code", &self.authenticator_code()).press("Continue");
        console
    }

    /// This operator enters the other hub's domain, and the other agrees. Both leave the boxes as they are.
    pub fn partner_with(&self, console: &mut Browser, other: &Association, other_console: &mut Browser) {
        console
            .go(&self.work("/console/partners"))
            .fill("The hub’s domain", &other.domain())
            .press("Add partner");
        world::sleep(Duration::from_secs(10));
        other_console.go(&other.work("/console/partners")).sees(&self.name).press("Agree");
        settle();
    }

    /// A new hub with an employer asks to become a partner, and this operator agrees by the e-mail.
    pub fn gain_a_partner(&self) -> Association {
        let (union, mut console) = Association::numbered(1, "Sample Union");
        union.open_workspace(&mut console, "Sample Clinic", RECRUITER, false);
        console.follow("Partner hubs").fill("The hub’s domain", &self.domain());
        console.tick("Accept the licences").press("Add partner");
        let request = self.mail.read(OFFICE, "asks to become your partner");
        self.console_at(request.link("/console/partners")).sees(&union.name).press("Agree");
        settle();
        union
    }

    /// Starts the stopped hub at the addresses that it had. Its operator confirms that it was off for that long.
    pub fn resume(&mut self) {
        self.hub.json(&["node", "confirm-clock"]);
        self.hub.up_with(&[]);
        world::sleep(Duration::from_secs(2));
    }

    pub fn restart(&mut self) {
        self.hub.stop();
        self.resume();
    }

    /// Stops the hub, and deletes its home and its backups.
    pub fn end(mut self) {
        self.hub.stop();
    }

    pub fn authenticator_code(&self) -> String {
        let secret = totp_rs::Secret::try_from_base32(&self.authenticator).expect("a secret");
        let authenticator = totp_rs::Builder::new().with_secret(secret).build().expect("an authenticator");
        authenticator.generate(world::simulation().true_time().unix_ms() / 1000).to_string()
    }
}
