//! Builds the applications of a home before format 10, which kept their parts in three tables, and indexes its outbox.

use std::collections::BTreeMap;

use knackmesh_protocol::{key::PublicKey, time::Timestamp, wire};
use rusqlite::{Connection, OptionalExtension, params};

use super::applications::{Application, JOB_OF_POSTING, Milestone, person};
use crate::{Listed, Parcel, Progress, Thread, decode, natural};

/// Runs in the transaction of the migration. A damaged row is passed over, so that the home still opens.
pub(crate) fn convert(c: &Connection, from: u32) -> rusqlite::Result<()> {
    if from >= 10 {
        return Ok(());
    }
    for row in c.prepare("select number, value from parcels")?.query_map([], |row| row.try_into())? {
        let (number, value): (i64, Vec<u8>) = row?;
        if let Ok(parcel) = decode::<Parcel>(&value, "parcels") {
            c.execute(
                "update parcels set inquiry = ?2 where number = ?1",
                params![number, parcel.inquiry.0],
            )?;
        }
    }
    // A mark was named `mark/DIGEST/JOB`, and has the first fields of an application.
    c.execute_batch(
        "insert into job_applications
            select cast(substr(name, 71) as integer), substr(name, 6, 64), value from settings where name glob 'mark/*';
        delete from settings where name glob 'mark/*';",
    )?;
    let mut shortlist = BTreeMap::new();
    for row in c.prepare("select number, value from shortlist")?.query_map([], |row| row.try_into())? {
        let (number, value): (i64, Vec<u8>) = row?;
        shortlist.extend(decode::<Listed>(&value, "shortlist").map(|listed| (listed.view, (number, listed))));
    }
    let sql = "select number, value, job, is_shortlisted is 1, posting from inquiries
        left join job_inquiries on job_inquiries.inquiry = number left join applicants on applicants.inquiry = number
        where sent = 1 order by number";
    for row in c.prepare(sql)?.query_map([], |row| row.try_into())? {
        let (number, value, mut job, is_flagged, posting): (
            i64,
            Vec<u8>,
            Option<i64>,
            bool,
            Option<[u8; 32]>,
        ) = row?;
        let Ok(thread) = decode::<Thread>(&value, "inquiries") else { continue };
        if let Some(posting) = posting.filter(|_| job.is_none()).map(PublicKey::from_bytes) {
            job = c.query_row(JOB_OF_POSTING, [posting.to_string()], |row| row.get(0)).optional()?;
        }
        let listed = shortlist.get(&thread.other());
        let listed = listed.filter(|_| thread.acceptance().is_some() && (is_flagged || job.is_none()));
        let role = thread.inquiry.body().invitation().map(|invitation| &invitation.role);
        if let Some((entry, _)) = listed.filter(|(_, listed)| Some(&listed.sought) == role) {
            c.execute("update shortlist set inquiry = ?2 where number = ?1", [*entry, number])?;
        }
        if let Some(job) = job {
            add(c, job, number, &thread, listed.map(|(_, listed)| listed))?;
        }
    }
    c.execute_batch("drop table job_inquiries")
}

fn add(
    c: &Connection,
    job: i64,
    number: i64,
    thread: &Thread,
    listed: Option<&Listed>,
) -> rusqlite::Result<()> {
    let person = person(&thread.other().to_string());
    c.execute("insert into job_conversations values (?1, ?2, ?3)", params![number, job, person])?;
    let sql = "select value from job_applications where job = ?1 and person = ?2";
    let marked: Option<Vec<u8>> = c.query_row(sql, params![job, person], |row| row.get(0)).optional()?;
    let mut one: Application = marked.and_then(|value| decode(&value, "settings").ok()).unwrap_or_default();
    one.is_asked = true;
    one.reach(thread.milestone());
    if let Some(listed) = listed.filter(|_| !one.is_shortlisted) {
        (one.is_shortlisted, one.note) = (true, format!("{}\n\n{}", listed.note, one.note).trim().to_owned());
    }
    // Filling a position ended every conversation but those with the people hired.
    let sql = "select value ->> '$.filled' from saved_jobs where number = ?1 and not is_open";
    let filled = c.query_row(sql, [job], |row| row.get(0)).ok().map(natural).map(Timestamp::from_unix_ms);
    let accepted = thread.acceptance().map(|letter| letter.body().written().max(thread.at));
    if thread.state == Progress::Accepted && accepted.is_some() && accepted <= filled {
        one.milestone = Some(Milestone::Hired);
    }
    let sql = "insert or replace into job_applications values (?1, ?2, ?3)";
    c.execute(sql, params![job, person, wire::encode(&one)]).map(drop)
}
