//! Writing one event as an iCalendar file (RFC 5545), which publishes or cancels it (RFC 5546).

use knackmesh_protocol::time::Timestamp;

/// The bytes of a line, without its break.
const LINE_BYTES_MAX: usize = 75;

/// Calendars match an update by its organiser too. With a real address they would send e-mails, or ignore their owner's file.
const ORGANISER: &str = "mailto:no-reply@knackmesh.invalid";

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Status {
    Tentative,
    Confirmed,
    Cancelled,
}

pub struct Event<'a> {
    /// The same for every version of the event, so that a calendar replaces the earlier one.
    pub uid: &'a str,
    /// The organiser's name; may be empty.
    pub organiser: &'a str,
    /// Grows with each version.
    pub sequence: u32,
    pub written: Timestamp,
    pub start: Timestamp,
    pub end: Timestamp,
    pub status: Status,
    pub summary: &'a str,
    pub location: &'a str,
    pub description: &'a str,
}

impl Event<'_> {
    pub fn to_ics(&self) -> String {
        let instant = |at: Timestamp| at.to_rfc3339_seconds().replace(['-', ':'], "");
        let (method, status) = match self.status {
            Status::Tentative => ("PUBLISH", "TENTATIVE"),
            Status::Confirmed => ("PUBLISH", "CONFIRMED"),
            Status::Cancelled => ("CANCEL", "CANCELLED"),
        };
        // Not every calendar reads the escapes of a parameter (RFC 6868).
        let organiser = match self.organiser.replace(|c: char| c.is_control() || "\"^\\".contains(c), "") {
            name if name.is_empty() => "ORGANIZER".to_owned(),
            name => format!("ORGANIZER;CN=\"{name}\""),
        };
        let properties = [
            ("BEGIN", "VCALENDAR".to_owned()),
            ("VERSION", "2.0".to_owned()),
            ("PRODID", "-//Knackmesh//Knack//EN".to_owned()),
            ("METHOD", method.to_owned()),
            ("BEGIN", "VEVENT".to_owned()),
            ("UID", escaped(self.uid)),
            (organiser.as_str(), ORGANISER.to_owned()),
            ("SEQUENCE", self.sequence.to_string()),
            ("DTSTAMP", instant(self.written)),
            ("DTSTART", instant(self.start)),
            ("DTEND", instant(self.end)),
            ("STATUS", status.to_owned()),
            ("SUMMARY", escaped(self.summary)),
            ("LOCATION", escaped(self.location)),
            ("DESCRIPTION", escaped(self.description)),
            ("END", "VEVENT".to_owned()),
            ("END", "VCALENDAR".to_owned()),
        ];
        let stated = properties.into_iter().filter(|(_, value)| !value.is_empty());
        stated.map(|(name, value)| folded(&format!("{name}:{value}"))).collect()
    }
}

fn escaped(text: &str) -> String {
    let text = text.replace('\\', "\\\\").replace(';', "\\;").replace(',', "\\,").replace('\n', "\\n");
    text.replace(|c: char| c.is_control() || ['\u{2028}', '\u{2029}'].contains(&c), " ")
}

fn folded(line: &str) -> String {
    let (mut text, mut used) = (String::new(), 0);
    for c in line.chars() {
        if used + c.len_utf8() > LINE_BYTES_MAX {
            text.push_str("\r\n ");
            used = 1;
        }
        text.push(c);
        used += c.len_utf8();
    }
    text + "\r\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_adds_no_property_and_no_line_is_too_long() {
        let (at, text) = (
            Timestamp::from_unix_ms(1_799_917_200_000),
            "a,b;c\\\r\nEND:VEVENT\n".to_owned() + &"ü".repeat(90),
        );
        let event = Event {
            uid: "1@example.org",
            organiser: &text,
            sequence: 4,
            written: at,
            start: at,
            end: at.plus_ms(2_700_000),
            status: Status::Confirmed,
            summary: &text,
            location: "",
            description: "",
        };
        let file = event.to_ics();
        assert!(file.contains("DTSTART:20270114T090000Z\r\nDTEND:20270114T094500Z\r\n"), "{file}");
        assert!(
            file.replace("\r\n ", "")
                .contains(&format!("SUMMARY:a\\,b\\;c\\\\ \\nEND:VEVENT\\n{}\r\n", "ü".repeat(90)))
        );
        assert!(file.lines().all(|line| line.len() <= LINE_BYTES_MAX));
        assert_eq!(file.lines().filter(|line| *line == "END:VEVENT").count(), 1);
    }
}
