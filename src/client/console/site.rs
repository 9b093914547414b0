//! The look of a hub's site, and whose jobs and messages the hub lets through.

use base64::{Engine, engine::general_purpose::STANDARD};
use knackmesh_protocol::{
    hub::moderation::Objection,
    limits::{HEADER_VALUE_BYTES_MAX, LETTER_TEXT_BYTES_MAX},
    text::shown,
};

use super::{Appearance, Console};
use crate::{
    api::{
        Code, Error, Exit,
        hub::{GetAppearance, SetAppearance},
        inquiry::details::normalised,
    },
    association::unreadable_picture,
    clock::Zone,
    files::picture,
    hub_settings::HubSettings,
};

/// A colour as `#rrggbb`, if white text on it has a contrast of 5.5:1 and it cannot be taken for a warning.
pub fn check_colour(text: &str) -> Result<String, Error> {
    let unfit = |message: &str| {
        Error::new(Exit::Usage, message, "choose a dark blue, green or purple, such as #5a2a82")
            .with_code(Code::COLOUR_UNFIT)
    };
    let digits = text.trim().trim_start_matches('#').to_lowercase();
    let Some(&[red, green, blue]) = knackmesh_protocol::wire::unhex(&digits).as_deref() else {
        return Err(unfit("a colour is written as #rrggbb"));
    };
    // WCAG 2, relative luminance.
    let linear = |part: u8| match f64::from(part) / 255.0 {
        part if part <= 0.04045 => part / 12.92,
        part => ((part + 0.055) / 1.055).powf(2.4),
    };
    if 1.05 / (0.2126 * linear(red) + 0.7152 * linear(green) + 0.0722 * linear(blue) + 0.05) < 5.5 {
        return Err(unfit("that colour is too light for white text"));
    }
    let (red, green, blue) = (i32::from(red), i32::from(green), i32::from(blue));
    let spread = red - green.min(blue);
    if red >= green && spread > 40 && 4 * (blue - green) < spread {
        return Err(unfit("red, amber and yellow are kept for warnings"));
    }
    Ok(format!("#{digits}"))
}

#[knackmesh_macros::boxed]
impl Console<'_> {
    /// Saves the site's look. A new `logo` is encoded anew.
    pub async fn set_appearance(
        &self,
        mut new: Appearance,
        logo: Option<Vec<u8>>,
    ) -> Result<Appearance, Error> {
        self.settings()?;
        if let Some(bytes) = logo {
            let encoded = crate::system::spawn_blocking(move || picture::logo(&bytes)).await;
            let png = encoded.unwrap_or(Err(picture::PictureError::Format)).map_err(unreadable_picture)?;
            new.logo = STANDARD.encode(png);
        }
        if !new.colour.is_empty() {
            new.colour = check_colour(&new.colour)?;
        }
        (new.headline, new.imprint, new.rules) =
            (shown(&new.headline), normalised(&new.imprint), normalised(&new.rules));
        let is_link = new.register.is_empty()
            || (new.register.starts_with("https://") && !new.register.contains(char::is_whitespace));
        let fits = new.register.len() <= HEADER_VALUE_BYTES_MAX
            && new.imprint.len().max(new.rules.len()) <= LETTER_TEXT_BYTES_MAX;
        (is_link && fits).then_some(()).ok_or(Objection::Illegal)?;
        if new != self.client.call(GetAppearance {}).await? {
            self.client.call(SetAppearance { appearance: new.clone() }).await?;
            self.record("site", "").await?;
        }
        Ok(new)
    }

    /// Gives a hub without a time zone its machine's, so that a restore elsewhere keeps it. A server in UTC tells nothing
    /// of where the hub is, so there it is the zone of the operator's browser.
    pub async fn settle_time_zone(&self, browser: Option<Zone>) -> Result<(), Error> {
        match [Zone::of_machine()].into_iter().chain(browser).find(Zone::is_regional) {
            Some(zone) if self.settings()?.time_zone.is_none() => {
                self.change_settings(|hub| hub.time_zone = Some(zone)).await
            }
            _ => Ok(()),
        }
    }

    /// Changes `hub.toml`, which a running hub applies at once.
    pub async fn change_settings(&self, change: impl FnOnce(&mut HubSettings) + Send) -> Result<(), Error> {
        let before = self.settings()?;
        let mut settings = before.clone();
        change(&mut settings);
        if settings != before {
            self.client.hub().serve(&settings).await?;
            self.record("settings", "").await?;
        }
        self.client.hosting().rename_association(&before.name, &settings.name).await
    }
}
