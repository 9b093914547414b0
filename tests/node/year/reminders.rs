//! The e-mails around the end of a profile, for members who keep every default.

use std::time::Duration;

use super::{Association, address, browser::Browser, mail::Mail, phone};
use crate::harness::world;

const IGNORES: usize = 2;
const RENEWS: usize = 3;
const HIDES: usize = 4;

fn reminders(guild: &Association, member: usize) -> Vec<Mail> {
    world::sleep(Duration::from_secs(60));
    let is_reminder = |mail: &Mail| mail.to == address(member) && mail.text.contains("/app/stay");
    guild.mail.sent().into_iter().filter(is_reminder).collect()
}

#[test]
#[virtual_time]
fn a_member_is_told_the_day_a_week_ahead_and_each_link_does_what_it_says() {
    let _app = phone::install_app();
    let (mut guild, _) = Association::found();
    for member in [IGNORES, RENEWS, HIDES] {
        guild.join(member).sees("4 April 2027");
    }
    guild.advance_to(82);
    assert!(reminders(&guild, IGNORES).is_empty());

    // The hub is off when they are due.
    guild.hub.stop();
    world::advance(2);
    guild.resume();
    guild.advance_to(85);
    for member in [IGNORES, RENEWS, HIDES] {
        let sent = reminders(&guild, member);
        assert!(sent.len() == 1 && sent[0].text.contains("can find you until 4 April 2027"), "{sent:?}");
    }
    let mut phone = guild.sign_in(reminders(&guild, RENEWS)[0].link("/app/stay"), RENEWS);
    phone.proceed().sees("You can be found until").sees("28 June 2027");
    drop(phone);
    assert_eq!(guild.findable(), 3);
    Browser::open(reminders(&guild, HIDES)[0].link("/hide/")).proceed();
    guild.advance_to(89);
    assert_eq!(guild.findable(), 2);

    guild.advance_to(105);
    assert_eq!(guild.findable(), 1);
    let sent = reminders(&guild, IGNORES);
    assert_eq!(Vec::from_iter(sent.iter().map(|mail| mail.day)), [84, 90, 104]);
    assert!(sent[1].text.contains("Since 4 April 2027, employers cannot find you"), "{sent:?}");
    assert!(sent[2].text.contains("This is the last reminder"), "{sent:?}");
    assert_eq!([RENEWS, HIDES].map(|member| reminders(&guild, member).len()), [1, 1]);

    // The first reminder still works after the end.
    guild.sign_in(sent[0].link("/app/stay"), IGNORES).proceed().sees("You can be found until");
    guild.advance_to(169);
    assert_eq!(guild.findable(), 2);
    let again = reminders(&guild, RENEWS);
    assert!(again.len() == 2 && again[1].text.contains("until 28 June 2027"), "{again:?}");
}
