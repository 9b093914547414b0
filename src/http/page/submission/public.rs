//! The small forms of somebody who is not signed in. A repeat is known by its ticket alone, which only that browser has.

use std::time::Duration;

use axum::{
    Router,
    body::{Body, to_bytes},
    extract::{Request, State},
    http::{Method, StatusCode, header},
    middleware::{Next, from_fn_with_state},
    response::{IntoResponse, Response},
};

use super::{
    once::Submissions,
    ticket::{self, Ticket},
};
use crate::page::{routes::go, sent::Sent, site::Answer};

const FORM_BYTES_MAX: usize = 32 * 1024;
const FORM_PATIENCE: Duration = Duration::from_secs(10);

/// Gives the forms of these routes tickets, and has each act once. It also bounds the size of a form and the time for sending it.
pub(crate) fn acting_once<S: Clone + Send + Sync + 'static>(routes: Router<S>) -> Router<S> {
    routes.route_layer(from_fn_with_state(Submissions::default(), serve))
}

async fn serve(State(submissions): State<Submissions>, request: Request, next: Next) -> Response {
    let address = request.uri().path().to_owned();
    let response = match request.method() == Method::POST {
        true => submit(submissions, request, next).await.unwrap_or_else(IntoResponse::into_response),
        false => next.run(request).await,
    };
    let is_page = response
        .headers()
        .get(header::CONTENT_TYPE)
        .is_some_and(|kind| kind.as_bytes().starts_with(b"text/html"));
    if !is_page {
        return response;
    }
    let (mut head, page) = response.into_parts();
    let page = to_bytes(page, usize::MAX).await.unwrap_or_default();
    head.headers.remove(header::CONTENT_LENGTH);
    Response::from_parts(head, ticket::issue(&String::from_utf8_lossy(&page), &address).into())
}

async fn submit(submissions: Submissions, request: Request, next: Next) -> Result<Response, StatusCode> {
    let (head, body) = request.into_parts();
    let body = tokio::time::timeout(FORM_PATIENCE, to_bytes(body, FORM_BYTES_MAX)).await;
    let body = body.map_err(|_| StatusCode::REQUEST_TIMEOUT)?.map_err(|_| StatusCode::PAYLOAD_TOO_LARGE)?;
    let (mut sent, path) = (Sent::of(&body).unwrap_or_default(), head.uri.path().to_owned());
    let request = Request::from_parts(head, Body::from(body));
    let Some(ticket) = Ticket::take(&mut sent) else { return Ok(next.run(request).await) };
    let key = ticket.submission(&path, &sent);
    // To its end: a browser hangs up on the first of two presses.
    let action = async move { Ok(Answer::Response(next.run(request).await)) };
    match tokio::spawn(async move { submissions.run(key, action).await }).await {
        Ok(Some(Ok(Answer::Response(response)))) => Ok(response),
        Ok(None) => Ok(go(&ticket.page)),
        _ => Err(StatusCode::INTERNAL_SERVER_ERROR),
    }
}
