//! The association's name, logo and colour, as the console has last set them.

use std::{
    sync::{Arc, PoisonError, RwLock},
    time::Duration,
};

use axum::{
    extract::{self, Request},
    http::{Method, StatusCode, header},
    middleware::Next,
    response::{IntoResponse, Response},
};
use base64::{Engine, engine::general_purpose::STANDARD};
use tokio::time::Instant;

use super::State;
use crate::{
    api::hub::GetAppearance,
    client::{console::Appearance, partial::Partial},
    public::frame::STYLE,
};

/// For how long a reading serves visitors.
const FRESH: Duration = Duration::from_millis(500);

#[derive(Debug, Default)]
pub(super) struct Look {
    /// Empty before the first reading.
    pub name: String,
    pub appearance: Appearance,
    read: Option<Instant>,
}

#[derive(Clone, Default)]
pub(super) struct Looks(Arc<RwLock<Arc<Look>>>);

impl Looks {
    pub fn get(&self) -> Arc<Look> {
        self.0.read().unwrap_or_else(PoisonError::into_inner).clone()
    }
}

pub(super) async fn refresh(
    extract::State(state): extract::State<State>,
    request: Request,
    next: Next,
) -> Response {
    if request.method() == Method::GET && state.looks.get().read.is_none_or(|at| at.elapsed() > FRESH) {
        let console = state.client.console("");
        if let (Some(appearance), Ok(settings)) =
            (state.client.call(GetAppearance {}).await.or_log("the hub's appearance"), console.settings())
        {
            let look = Look { name: settings.name, appearance, read: Some(Instant::now()) };
            *state.looks.0.write().unwrap_or_else(PoisonError::into_inner) = Arc::new(look);
        }
    }
    next.run(request).await
}

pub(super) async fn stylesheet(extract::State(state): extract::State<State>) -> Response {
    let accent = match state.looks.get().appearance.colour.as_str() {
        "" => String::new(),
        colour => format!(
            ":root {{ --accent: {colour}; --act: light-dark({colour}, color-mix(in srgb, {colour} 30%, #fff)); }}\n\
             @supports not (color: light-dark(#000, #fff)) {{ :root {{ --act: {colour}; }} }}\n"
        ),
    };
    (
        [(header::CONTENT_TYPE, "text/css; charset=utf-8"), (header::CACHE_CONTROL, "max-age=60")],
        format!("{STYLE}{accent}"),
    )
        .into_response()
}

/// What the phone app takes from the association: one colour, and the logo.
pub(super) async fn brand(extract::State(state): extract::State<State>) -> Response {
    let look = state.looks.get();
    let mut rules = String::new();
    if !look.appearance.colour.is_empty() {
        rules = format!("--brand: {}; ", look.appearance.colour);
    }
    if !look.appearance.logo.is_empty() {
        rules.push_str("--logo: url(\"/logo.png\"); --has-logo: \"\"; ");
    }
    let headers = [(header::CONTENT_TYPE, "text/css; charset=utf-8"), (header::CACHE_CONTROL, "max-age=60")];
    (headers, format!(":root {{ {rules}}}\n")).into_response()
}

pub(super) async fn logo(extract::State(state): extract::State<State>) -> Response {
    match STANDARD.decode(&state.looks.get().appearance.logo).ok().filter(|png| !png.is_empty()) {
        Some(png) => ([(header::CONTENT_TYPE, "image/png"), (header::CACHE_CONTROL, "max-age=60")], png)
            .into_response(),
        None => StatusCode::NOT_FOUND.into_response(),
    }
}
