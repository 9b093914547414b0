//! Instants as people say them, in the reader's time zone: the home's, or in a workspace the browser's.
//!
//! A calendar day, such as that of an award, is no instant: [`Language::calendar_day`] writes it.

use jiff::{ZonedDateTime, tz::TimeZone};
use knackmesh_protocol::time::Timestamp;

use super::words::{Language, Translate};
use crate::clock::now;

/// Within this time, a weekday names one day alone.
const CLEAR_MS: u64 = 6 * 24 * 60 * 60 * 1000;

fn local(at: Timestamp) -> ZonedDateTime {
    let at = i64::try_from(at.unix_ms()).ok().and_then(|ms| jiff::Timestamp::from_millisecond(ms).ok());
    at.unwrap_or_default().to_zoned_datetime(zone())
}

tokio::task_local! {
    pub(super) static ZONE: TimeZone;
}

fn zone() -> TimeZone {
    ZONE.try_with(TimeZone::clone).unwrap_or_else(|_| crate::clock::zone().rules())
}

/// Such as `Europe/Berlin`.
pub(super) fn zone_name() -> String {
    zone().iana_name().unwrap_or("UTC").to_owned()
}

/// A typed day and time, with the reader's offset if she is elsewhere than this machine.
pub(super) fn typed(day: &str, time: &str) -> String {
    let text = format!("{day} {time}");
    let offset = |zone: &TimeZone| {
        let local = jiff::fmt::temporal::Pieces::parse(&text).ok()?;
        let at = zone.to_ambiguous_timestamp(local.date().to_datetime(local.time()?)).compatible().ok()?;
        Some(zone.to_offset(at).seconds() / 60)
    };
    match ZONE.try_with(offset) {
        Ok(Some(minutes)) => format!(
            "{text}{}{:02}:{:02}",
            if minutes < 0 { '-' } else { '+' },
            minutes.abs() / 60,
            minutes.abs() % 60
        ),
        _ => text,
    }
}

fn clock(at: &ZonedDateTime) -> String {
    format!("{:02}:{:02}", at.hour(), at.minute())
}

fn weekday(language: Language, at: &ZonedDateTime) -> String {
    language.say(&format!("weekday-{}", at.weekday().to_monday_one_offset()))
}

/// A day without a time, in the home's zone and so the same for every reader: `6 January 2027`.
pub(super) fn day(language: Language, at: Timestamp) -> String {
    language.calendar_day(crate::clock::zone().day_at(at))
}

fn date(language: Language, at: &ZonedDateTime) -> String {
    language.date(&at.date().to_string())
}

/// An instant: `Tuesday, 18:00` where that is clear, otherwise with its date.
pub(super) fn moment(language: Language, at: Timestamp) -> String {
    let (zoned, now) = (local(at), now());
    let day = match at.since_ms(now).max(now.since_ms(at)) < CLEAR_MS {
        true => weekday(language, &zoned),
        false => date(language, &zoned),
    };
    format!("{day}, {}", clock(&zoned))
}

/// `Thursday, 14 January 2027, 10:00–10:45`, and how many minutes the reader's clock is ahead of UTC then.
pub(super) fn span(language: Language, start: Timestamp, minutes: u32) -> (String, i32) {
    let (from, to) = (local(start), local(start.plus_ms(u64::from(minutes) * 60_000)));
    let text =
        format!("{}, {}, {}–{}", weekday(language, &from), date(language, &from), clock(&from), clock(&to));
    (text, from.offset().seconds() / 60)
}

/// A past instant in a list: `09:42` today, then `Friday`, then `6 Jan`.
pub(super) fn ago(language: Language, at: Timestamp) -> String {
    let zoned = local(at);
    if zoned.date() == local(now()).date() {
        clock(&zoned)
    } else if now().since_ms(at) < CLEAR_MS {
        weekday(language, &zoned)
    } else {
        day_and_month(language, &zoned)
    }
}

fn day_and_month(language: Language, at: &ZonedDateTime) -> String {
    let month: String = language.say(&format!("month-{}", at.month())).chars().take(3).collect();
    language.with("date-short", [("day", at.day().into()), ("month", month.into())])
}

/// An instant as short as it gets: `Tue 18:00` or `6 Jan 18:00`, in two parts.
pub(super) fn short(language: Language, at: Timestamp) -> (String, String) {
    let zoned = local(at);
    let day = if at.since_ms(now()) < CLEAR_MS {
        short_weekday(language, &zoned)
    } else {
        day_and_month(language, &zoned)
    };
    (day, clock(&zoned))
}

fn short_weekday(language: Language, at: &ZonedDateTime) -> String {
    language.say(&format!("weekday-short-{}", at.weekday().to_monday_one_offset()))
}
