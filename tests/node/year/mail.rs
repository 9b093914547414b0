//! An SMTP relay on loopback that records every e-mail, with its day in virtual time.

use std::{
    io::{self, BufRead, BufReader, Write},
    net::{TcpListener, TcpStream},
    sync::{
        Arc, Mutex,
        atomic::{AtomicUsize, Ordering},
    },
    thread,
};

use knackmesh_node::simulation::Simulation;
use mail_parser::MessageParser;

use crate::harness::{until, world};

#[derive(Clone, Debug)]
pub struct Mail {
    pub day: u32,
    /// The display name in `From`.
    pub sender: String,
    pub to: String,
    pub subject: String,
    pub text: String,
    is_read: bool,
}

impl Mail {
    /// The first link that contains `part`.
    #[track_caller]
    pub fn link(&self, part: &str) -> &str {
        let link =
            self.text.split_whitespace().find(|word| word.starts_with("https:") && word.contains(part));
        link.unwrap_or_else(|| panic!("no link with {part} in {self:?}"))
    }

    #[track_caller]
    pub fn code(&self) -> &str {
        let code = self.text.split_whitespace().find(|word| word.len() == 8 && word.parse::<u32>().is_ok());
        code.unwrap_or_else(|| panic!("no code in {self:?}"))
    }
}

#[derive(Clone)]
pub struct Relay {
    pub url: String,
    sent: Arc<Mutex<Vec<Mail>>>,
    refusals: Arc<Mutex<Vec<(&'static str, &'static str)>>>,
    connections: Arc<AtomicUsize>,
}

impl Relay {
    pub fn start() -> Relay {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let relay = Relay {
            url: format!("smtp://{}", listener.local_addr().expect("bound")),
            sent: Arc::default(),
            refusals: Arc::default(),
            connections: Arc::default(),
        };
        let shared = (relay.clone(), world::simulation());
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let (relay, simulation) = shared.clone();
                thread::spawn(move || relay.serve(&stream, &simulation));
            }
        });
        relay
    }

    fn serve(&self, mut stream: &TcpStream, simulation: &Simulation) -> io::Result<()> {
        let (mut lines, mut to) = (BufReader::new(stream).lines().map_while(Result::ok), String::new());
        self.connections.fetch_add(1, Ordering::SeqCst);
        stream.write_all(b"220 localhost\r\n")?;
        while let Some(line) = lines.next() {
            let refusals = self.refusals.lock().expect("no panic").clone();
            if let Some((_, reply)) = refusals.iter().find(|(start, _)| line.starts_with(*start)) {
                stream.write_all(format!("{reply}\r\n").as_bytes())?;
                continue;
            }
            if let Some(address) = line.strip_prefix("RCPT TO:") {
                to = address.trim_matches(['<', '>']).to_owned();
            } else if line == "DATA" {
                stream.write_all(b"354 go on\r\n")?;
                let data = lines.by_ref().take_while(|line| line != ".");
                let raw = Vec::from_iter(data.map(|line| line.strip_prefix('.').unwrap_or(&line).to_owned()))
                    .join("\r\n");
                let message = MessageParser::default().parse(&raw).expect("an e-mail");
                let (day, subject) =
                    (world::day_of(simulation.true_time()), message.subject().unwrap_or_default());
                println!("day {day}: to {to}: {subject}");
                self.sent.lock().expect("no panic").push(Mail {
                    day,
                    sender: message
                        .from()
                        .and_then(|from| from.first()?.name())
                        .unwrap_or_default()
                        .to_owned(),
                    to: to.clone(),
                    subject: subject.to_owned(),
                    text: message.body_text(0).unwrap_or_default().into_owned(),
                    is_read: false,
                });
            }
            stream.write_all(b"250 ok\r\n")?;
        }
        Ok(())
    }

    /// From now on, gives these replies to the commands that begin so.
    pub fn refuse(&self, refusals: &[(&'static str, &'static str)]) {
        *self.refusals.lock().expect("no panic") = refusals.to_vec();
    }

    /// How many were opened in all.
    pub fn connections(&self) -> usize {
        self.connections.load(Ordering::SeqCst)
    }

    pub fn delete(&self, subject: &str) {
        self.sent.lock().expect("no panic").retain(|mail| !mail.subject.contains(subject));
    }

    pub fn sent(&self) -> Vec<Mail> {
        self.sent.lock().expect("no panic").clone()
    }

    /// Removes and returns the chosen e-mails among those after the first `count`.
    pub fn take_after(&self, count: usize, is_chosen: impl Fn(&Mail) -> bool) -> Vec<Mail> {
        self.sent.lock().expect("no panic").extract_if(count.., |mail| is_chosen(mail)).collect()
    }

    /// The oldest unread e-mail to an address whose subject has `words`.
    pub fn unread(&self, to: &str, words: &str) -> Option<Mail> {
        let mut sent = self.sent.lock().expect("no panic");
        let mail =
            sent.iter_mut().find(|mail| !mail.is_read && mail.to == to && mail.subject.contains(words))?;
        mail.is_read = true;
        Some(mail.clone())
    }

    /// The same, which must arrive within a minute.
    #[track_caller]
    pub fn read(&self, to: &str, words: &str) -> Mail {
        until(&format!("an e-mail to {to} about `{words}`"), || self.unread(to, words))
    }
}
