//! The look of a hub's site, and whose jobs and messages the hub lets through.

use base64::{Engine, engine::general_purpose::STANDARD};
use knackmesh_protocol::{
    limits::{HEADER_VALUE_BYTES_MAX, LETTER_TEXT_BYTES_MAX, SHOWN_TEXT_BYTES_MAX},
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

/// Why the site was not saved.
#[derive(Debug)]
pub struct SiteFault {
    /// `name`, a field of [`Appearance`], or empty.
    pub field: &'static str,
    pub error: Error,
}

impl From<Error> for SiteFault {
    fn from(error: Error) -> Self {
        SiteFault { field: "", error }
    }
}

fn require(is_fit: bool, field: &'static str, code: Code, rule: String) -> Result<(), SiteFault> {
    let error = Error::new(Exit::Usage, format!("the {field} {rule}"), "correct it; nothing was changed");
    if is_fit { Ok(()) } else { Err(SiteFault { field, error: error.with_code(code) }) }
}

/// The look as it is stored. A new `logo` is encoded anew.
async fn checked(mut look: Appearance, logo: Option<Vec<u8>>) -> Result<Appearance, SiteFault> {
    if let Some(bytes) = logo {
        let encoded = crate::system::spawn_blocking(move || picture::logo(&bytes)).await;
        let png = encoded.unwrap_or(Err(picture::PictureError::Format));
        look.logo =
            STANDARD.encode(png.map_err(|e| SiteFault { field: "logo", error: unreadable_picture(e) })?);
    }
    if !look.colour.is_empty() {
        look.colour = check_colour(&look.colour).map_err(|error| SiteFault { field: "colour", error })?;
    }
    (look.imprint, look.rules) = (normalised(&look.imprint), normalised(&look.rules));
    for (field, text, most) in [
        ("headline", &look.headline, SHOWN_TEXT_BYTES_MAX),
        ("imprint", &look.imprint, LETTER_TEXT_BYTES_MAX),
        ("rules", &look.rules, LETTER_TEXT_BYTES_MAX),
    ] {
        require(
            text.len() <= most,
            field,
            Code::SITE_TEXT_TOO_LONG,
            format!("can have at most {most} bytes"),
        )?;
    }
    look.headline = shown(&look.headline);
    let is_link = look.register.starts_with("https://")
        && !look.register.contains(char::is_whitespace)
        && look.register.len() <= HEADER_VALUE_BYTES_MAX;
    let rule = format!("must be an https URL of at most {HEADER_VALUE_BYTES_MAX} bytes");
    require(is_link || look.register.is_empty(), "register", Code::REGISTER_LINK_INVALID, rule)?;
    Ok(look)
}

#[knackmesh_macros::boxed]
impl Console<'_> {
    /// Saves the site's look and a change of `hub.toml`, or neither if one is refused.
    pub async fn save_site(
        &self,
        look: Appearance,
        logo: Option<Vec<u8>>,
        change: impl FnOnce(&mut HubSettings) + Send,
    ) -> Result<Appearance, SiteFault> {
        let before = self.settings()?;
        let mut settings = before.clone();
        change(&mut settings);
        let name = &settings.name;
        let is_name = !shown(name).is_empty()
            && name.len() <= HEADER_VALUE_BYTES_MAX
            && !name.contains(char::is_control);
        let rule = format!("must be one line of 1 to {HEADER_VALUE_BYTES_MAX} bytes");
        require(is_name || *name == before.name, "name", Code::SITE_NAME_INVALID, rule)?;
        let look = checked(look, logo).await?;
        self.change_settings(move |hub| *hub = settings).await?;
        if look != self.client.call(GetAppearance {}).await? {
            self.client.call(SetAppearance { appearance: look.clone() }).await?;
            self.record("site", "").await?;
        }
        Ok(look)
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
