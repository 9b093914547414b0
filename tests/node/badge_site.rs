//! A site with sample Open Badges 2.0 in the shapes of Credly and Moodle, in virtual time.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex},
};

use axum::{
    Router,
    http::{StatusCode, Uri},
};
use knackmesh_node::{clock::now, fetch::memory::Listening};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::harness::world;

pub const SITE: &str = "https://localhost:9443";

pub struct BadgeSite {
    pages: Arc<Mutex<BTreeMap<String, (StatusCode, String)>>>,
    _listening: Listening,
}

impl BadgeSite {
    pub fn start() -> BadgeSite {
        let pages = Arc::new(Mutex::new(BTreeMap::<String, (StatusCode, String)>::new()));
        let served = pages.clone();
        let page = move |uri: Uri| {
            let found = served.lock().expect("no panic").get(&format!("{SITE}{}", uri.path())).cloned();
            async move { found.unwrap_or((StatusCode::NOT_FOUND, String::new())) }
        };
        BadgeSite {
            pages,
            _listening: knackmesh_http::memory::serve(
                world::simulation(),
                9443,
                Router::new().fallback(page),
            ),
        }
    }

    /// The URL of an issuer's profile.
    pub fn issuer(&self, name: &str) -> String {
        self.document(
            &format!("issuers/{name}"),
            "Issuer",
            json!({"name": name, "url": SITE, "email": "badges@example.org"}),
        )
    }

    /// Awards a badge, for some days or for ever. Returns its URL.
    pub fn award(&self, title: &str, issuer: &str, address: &str, days: Option<u64>) -> String {
        let number = self.pages.lock().expect("no panic").len();
        let class = json!({
            "name": title, "description": "Passed the examination.", "image": format!("{SITE}/badge.png"),
            "criteria": {"narrative": "An examination"}, "issuer": self.issuer(issuer), "tags": ["Kubernetes"],
        });
        let hash = knackmesh_protocol::wire::hex(&Sha256::digest(format!("{address}salt")));
        let assertion = json!({
            "recipient": {"type": "email", "hashed": true, "salt": "salt", "identity": format!("sha256${hash}")},
            "badge": self.document(&format!("classes/{number}"), "BadgeClass", class),
            "issuedOn": "2026-03-02T00:00:00Z",
            "expires": days.map(|days| now().plus_ms(days * 86_400_000).to_rfc3339_seconds()),
            "verification": {"type": "hosted"},
        });
        self.document(&format!("assertions/{number}"), "Assertion", assertion)
    }

    pub fn text(&self, url: &str) -> String {
        self.pages.lock().expect("no panic")[url].1.clone()
    }

    pub fn serve(&self, url: &str, status: u16, text: &str) {
        let page = (StatusCode::from_u16(status).expect("a status"), text.to_owned());
        self.pages.lock().expect("no panic").insert(url.to_owned(), page);
    }

    fn document(&self, path: &str, kind: &str, mut fields: Value) -> String {
        let url = format!("{SITE}/{}", path.replace(' ', "-"));
        (fields["@context"], fields["id"], fields["type"]) =
            (json!("https://w3id.org/openbadges/v2"), json!(url), json!(kind));
        self.serve(&url, 200, &fields.to_string());
        url
    }
}
