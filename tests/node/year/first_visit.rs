//! A member's first visit from the member list's e-mail, and Seen by. All people and organisations are samples.

use super::*;

const APP: &str = "https://localhost:8443/app";
const EMPLOYER: &str = "Sample Lakeside Hospital";
const CV: &str = "Sample CV\nLeeds, United Kingdom\n\nWork experience\nStaff Nurse, Sample Lakeside Hospital, 2012 - present\n\
    - Wound care and triage on a surgical ward\n\nCare Assistant, Sample Larch Homes, 2009 - 2012\n\n\
    Education\nBSc Nursing, Sample University, 2012\n\nSkills\nWound care, triage, first aid\n\n\
    Languages\nEnglish (fluent)\n";

/// What a path costs: each link, button, tick or filled field is an action, and each screen is read once.
#[derive(Default)]
struct Effort {
    actions: usize,
    words: usize,
}

impl Effort {
    fn on<'b>(&mut self, phone: &'b mut Browser, heading: &str, actions: usize) -> &'b mut Browser {
        assert!(!phone.sees(heading).text().contains("Knack"), "{}", phone.text());
        self.words += phone.words_in_view();
        self.actions += actions;
        phone
    }
}

/// Leads member 0 from the e-mail to the preview.
fn until_the_preview(guild: &Association, effort: &mut Effort) -> Browser {
    guild.apply(&list(0..1), &["--membership", "--everybody"]);
    world::sleep(Duration::from_secs(5));
    let mut phone = Browser::open(guild.mail.read(&address(0), &guild.name).link("~"));
    effort.actions += 1;
    assert!(!phone.text().contains(&name(0)), "her name comes after the code");
    effort.on(&mut phone, "invites you", 1).press("Send me a code");
    // The page's script sends the code once it is complete, and the CV once it is chosen.
    let mail = guild.mail.read(&address(0), "sign-in code");
    assert!(!mail.text.contains("Knack"), "{}", mail.text);
    let code = mail.code().to_owned();
    effort.on(&mut phone, "Enter the code", 1).fill("Code from the e-mail", &code).proceed().sees(&name(0));
    effort
        .on(&mut phone, "Let good employers find you", 1)
        .attach("Choose my CV", "cv.txt", CV)
        .press("Read my CV");
    assert!(["Full time", "Part time", "Either"].iter().all(|hours| phone.value_of(hours).is_none()));
    effort.on(&mut phone, "What are you looking for?", 3).tick("Either").tick("1 month").press("Continue");
    assert!(phone.value_of(EMPLOYER).is_some() && phone.value_of("Sample Larch Homes").is_none());
    effort.on(&mut phone, "Who should not see you?", 1).press("Continue");
    phone
}

#[test]
#[virtual_time]
fn from_the_e_mail_to_findable_takes_nine_actions_and_450_words() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Hospice", RECRUITER, false);
    let mut effort = Effort::default();
    let mut phone = until_the_preview(&guild, &mut effort);
    phone.sees("10+ years").sees("Bachelor").sees("The public sees nothing").sees("more words from your CV");
    effort.on(&mut phone, "Is this you?", 1).press("Publish my profile").sees("You can be found until");
    println!("{} actions, {} words", effort.actions, effort.words);
    assert!(effort.actions <= 9 && effort.words <= 450, "{} actions, {} words", effort.actions, effort.words);

    let found =
        desk.go(&guild.work("/find")).fill("skill", "nurse").proceed().sees("Experience 10+ years").text();
    assert!(!found.contains("Lakeside") && !found.contains("Intermediate:"), "{found}");
    desk.go(&guild.work("/find")).fill("skill", "\"surgical ward\"").proceed().sees("Experience 10+ years");
    phone
        .go(&format!("{APP}/seen"))
        .sees("Seen by 1 employer")
        .sees("Confirmed by Sample Guild")
        .sees(EMPLOYER);
    phone.press("Hide me").sees("All agencies");
    assert!(
        !desk
            .go(&guild.work("/find"))
            .fill("skill", "nurse")
            .proceed()
            .text()
            .contains("Experience 10+ years")
    );
    phone.follow("Change").untick("Sample Hospice").press("Save").sees(EMPLOYER);
    desk.go(&guild.work("/find")).fill("skill", "nurse").proceed().sees("Experience 10+ years");

    for (screen, page) in phone.go(&format!("{APP}/home")).crawl() {
        let page = String::from_utf8_lossy(&page);
        assert!(!page.contains("<main") || !page.contains("Knack"), "{screen}: {page}");
    }
    phone.press("Pause").sees("Nobody can find you");
}

#[test]
#[virtual_time]
fn her_first_reply_has_her_name_and_address_and_one_tick_for_her_membership() {
    let _app = phone::install_app();
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Hospice", RECRUITER, false);
    let mut phone = until_the_preview(&guild, &mut Effort::default());
    phone.proceed();
    moves::contact(&mut desk, "Staff Nurse", "carry out wound care");
    licensing::settle();
    let request = phone.go(&format!("{APP}/inbox")).follow("Staff Nurse").words_in_view();
    let reply = phone.follow("I'm interested").words_in_view();
    assert_eq!(
        [phone.value_of("Your name"), phone.value_of("E-mail or phone")],
        [Some(&*name(0)), Some(&*address(0))]
    );
    let ticks = phone.submission("Send my reply").fields.into_iter().filter(|field| field.name == "share");
    assert_eq!(ticks.count(), 1, "{}", phone.text());
    let settings = phone.go(&format!("{APP}/settings")).words_in_view();
    println!("request {request}, reply {reply}, settings {settings} words");
    assert!(request <= 90 && reply <= 70 && settings <= 30, "{request}, {reply}, {settings}");
}

#[test]
#[virtual_time]
fn edit_shows_the_cv_s_lines_and_what_she_takes_out_stays_out() {
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    let mut phone = until_the_preview(&guild, &mut Effort::default());
    phone.follow("Edit").sees("In your CV: BSc Nursing").fill("Education", "Not stated");
    phone.fill("Full-time pay from", "a lot").expect_refusal().press("Continue").sees("Enter an amount");
    phone
        .fill("Full-time pay from", "38,000")
        .press("Continue")
        .sees("Is this you?")
        .sees("38,000 GBP a year");
    assert_eq!(phone.follow("Edit").value_of("Education"), Some(""));
    assert!(!phone.press("Continue").text().contains("Bachelor"));
}

#[test]
#[virtual_time]
fn a_profile_for_everybody_is_shown_again_with_its_new_fields_unticked() {
    let _app = phone::install_app();
    let (guild, _console) = Association::found();
    let mut phone = until_the_preview(&guild, &mut Effort::default());
    phone.follow("Who should not see you?").untick(EMPLOYER).press("Continue");
    assert!(phone.value_of("Show the public this card").is_some());
    phone
        .tick("You can hide from nobody")
        .expect_refusal()
        .press("Publish my profile")
        .sees("What everybody sees");
    assert!(phone.value_of("Education").is_none());
    phone.tick("Experience in this work").press("Publish my profile").sees("Everybody can read your profile");
    let published = phone.go(&format!("{APP}/stay")).sees("10+ years").text();
    assert!(!published.contains("Bachelor"), "{published}");
}
