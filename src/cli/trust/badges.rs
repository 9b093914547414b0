//! `knack trust add` and `remove` for the issuers of other systems' badges.

use std::process::ExitCode;

use knackmesh_protocol::{key::Did, text::shown};

use crate::{
    Outcome, Screen,
    api::{
        Error, Exit, TrustReport,
        hub::{ListBadgeIssuers, confirmations::BadgeIssuer},
    },
    client,
    home::Home,
};

/// An issuer as an argument names it.
#[derive(Clone, Debug)]
pub(super) enum Named {
    Did(Did),
    Url(String),
}

impl Named {
    pub(super) fn read<E>(text: &str, did: impl Fn(&str) -> Result<Did, E>) -> Result<Named, E> {
        match text.split_once("://") {
            Some(("https" | "http", _)) => Ok(Named::Url(text.to_owned())),
            _ => did(text).map(Named::Did),
        }
    }
}

pub(super) fn print(issuer: &BadgeIssuer) {
    data!("badges accepted from {}: {}", shown(&issuer.name), shown(&issuer.id));
}

pub(super) async fn add(
    url: &str,
    name: Option<String>,
    has_options: bool,
    home: &Home,
    screen: &Screen,
) -> Outcome {
    if has_options {
        return Err(Error::new(
            Exit::Usage,
            "--skill and --distrust need a DID",
            "`knack trust remove URL` stops accepting a badge issuer",
        ));
    }
    let knack = client(home);
    let found = knack.trust().find_badge_issuer(url).await?;
    let issuer = BadgeIssuer { name: name.filter(|_| found.is_site()).unwrap_or(found.name), id: found.id };
    knack.trust().set_badge_issuer(&issuer, true, "").await?;
    screen.show(&knack.call(ListBadgeIssuers {}).await?, || {
        print(&issuer);
        if issuer.is_site() {
            screen.say(&format!("whoever issues there, recruiters read \"Issued by {}\"", shown(&issuer.name)));
        }
        screen.say(match knack.console("").settings() {
            Ok(_) => "this hub confirms those that name a member's confirmed e-mail address, except statutory licences",
            Err(_) => "a contract can name it in `issuers`; a badge counts once your association has confirmed its holder",
        });
    });
    Ok(ExitCode::SUCCESS)
}

/// Removes an issuer from the badge issuers, and from the trust list.
pub(super) async fn remove(issuer: Named, home: &Home) -> Result<TrustReport, Error> {
    let knack = client(home);
    let id = match &issuer {
        Named::Did(did) => did.as_str(),
        Named::Url(url) => url.trim_end_matches('/'),
    };
    let accepted =
        knack.call(ListBadgeIssuers {}).await?.into_iter().find(|one| one.id.trim_end_matches('/') == id);
    if let Some(accepted) = &accepted {
        knack.trust().set_badge_issuer(accepted, false, "").await?;
    }
    let list = knack.trust().list().await?;
    match issuer {
        Named::Did(did)
            if accepted.is_none() || list.entries.iter().any(|row| row.own && row.issuer == did) =>
        {
            knack.trust().remove(did).await
        }
        Named::Url(url) if accepted.is_none() => Err(Error::new(
            Exit::Usage,
            format!("{} is not an accepted badge issuer", shown(&url)),
            "see `knack trust list`",
        )),
        _ => Ok(list),
    }
}
