#![allow(clippy::unwrap_used)]

use knackmesh_protocol::{
    growth::Need,
    key::SecretKey,
    notice::{Announced, Notice, NoticeItem},
    role::{Role, RoleDraft},
};

use super::*;

#[test]
fn the_index_follows_edits_and_forgets_the_skills_of_earlier_versions() {
    let (mut notices, mut index) = (Notices::new(&[], Timestamp::EPOCH), PostingIndex::default());
    let keys = SecretKey::from_seed([0; 32]);
    for version in 0..60_u8 {
        let (skill, employer) = (format!("urn:skill:{version}"), SecretKey::from_seed([version; 32]));
        let (must, apply) = (vec![Need::of(skill.parse().unwrap())], Some("https://a.example/".to_owned()));
        let role = Role::try_from(RoleDraft {
            title: format!("{skill} {}", employer.did()),
            must,
            apply,
            ..RoleDraft::default()
        });
        let (content, key) =
            (Announced::Role(Box::new(role.unwrap())), keys.of_notice(u32::from(version % 5)));
        let notice = Notice::sign(content, &employer, &key, 1 + u64::from(version), 1000, Timestamp::EPOCH);
        notices.announce(Timestamp::EPOCH, &NoticeItem::Notice(notice.unwrap()));

        drop(index.of(&notices));
        assert!(notices.ids().eq(index.entries.iter().map(|entry| (entry.key, entry.id))));
        for entry in &index.entries {
            let (skill, by) =
                (&index.skills.values[entry.must[0].skill], &index.organisations.values[entry.by]);
            assert_eq!(*entry.title, format!("{skill} {by}"));
            assert_eq!(index.skills.numbers[skill.as_str()], entry.must[0].skill);
        }
        assert!(index.skills.numbers.len() <= 10 && index.organisations.values.len() <= 10);
    }
    notices.tend(Timestamp::EPOCH.plus_ms(1000));
    drop(index.of(&notices));
    assert!(index.entries.is_empty() && index.skills.values.is_empty());
}
