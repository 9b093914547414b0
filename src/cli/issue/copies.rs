//! `knack issue --copies`: the same credential again, for keys that its holder uses once.

use std::{path::Path, process::ExitCode};

use knackmesh_protocol::{credential::Format, did, key::Did, text::counted};

use super::{ROOM_BYTES, Written, printed};
use crate::{
    Outcome, Screen,
    api::{Error, Exit},
    client,
    client::issuer::Badge,
    home::Home,
    source,
    writing::Reserved,
};

/// The first `copies` keys in a file, each once.
pub(super) fn keys(copies: usize, path: &Path, format: Format, to: &Did) -> Result<Vec<Did>, Error> {
    let refuse = |message: String, hint: &str| Err(Error::new(Exit::Usage, message, hint));
    if format != Format::SdJwt {
        return refuse("copies are SD-JWT VCs".into(), "add --format sd-jwt");
    }
    let text = source::read(path)?;
    let mut keys: Vec<Did> = Vec::new();
    for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
        match line.parse::<Did>() {
            Ok(did)
                if did.method() == "key"
                    && did::check(&did).is_ok()
                    && did != *to
                    && !keys.contains(&did) =>
            {
                keys.push(did)
            }
            _ => {
                let message = format!("{}: not a did:key, or a duplicate: {line}", path.display());
                return refuse(message, "the holder makes them with `knack credential keys --single-use N`");
            }
        }
    }
    if copies == 0 || keys.len() < copies {
        let message =
            format!("{} of {} in {}", counted(copies, "copy"), counted(keys.len(), "key"), path.display());
        return refuse(message, "ask the holder for more: `knack credential keys --single-use N`");
    }
    keys.truncate(copies);
    Ok(keys)
}

/// Issues `badge`, and the same to each of `keys`.
pub(super) async fn issue(home: &Home, screen: &Screen, badge: Badge, keys: &[Did]) -> Outcome {
    let paths: Vec<_> = (0..=keys.len()).filter_map(|n| badge.file_of_copy(n)).collect();
    let files = paths.iter().map(|path| Reserved::new(path, ROOM_BYTES)).collect::<Result<Vec<_>, _>>()?;
    let (format, algorithm) = (badge.format, badge.algorithm);
    let issued = client(home).issuer().issue_with_copies(badge, keys).await?;
    let texts = issued.iter().map(|text| printed(text)).collect::<Result<Vec<String>, Error>>()?;
    let ([path, copies @ ..], [original, ..]) = (paths.as_slice(), texts.as_slice()) else {
        screen.show(&texts, || texts.iter().for_each(|text| data!("{text}")));
        return Ok(ExitCode::SUCCESS);
    };
    for (text, file) in texts.iter().zip(files) {
        file.write(format!("{text}\n").as_bytes())?;
    }
    let copies = copies.iter().map(|path| path.display().to_string()).collect();
    let written = Written { copies, ..Written::new(path, original, format, algorithm)? };
    screen.show(&written, || {
        screen.say(&format!("wrote {}", written.file));
        screen.say(&format!("and {} beside it", counted(written.copies.len(), "copy")));
    });
    Ok(ExitCode::SUCCESS)
}
