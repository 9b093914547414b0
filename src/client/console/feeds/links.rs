//! The URLs of feeds, of careers pages, and of the pages on which people apply.

use url::Url;

/// A URL as somebody pastes it.
pub fn typed(text: &str) -> Option<Url> {
    let text = text.trim();
    let url = if text.contains("://") { Url::parse(text) } else { Url::parse(&format!("https://{text}")) };
    url.ok().filter(|url| ["http", "https"].contains(&url.scheme()))
}

/// The employer's account and its public list, if this is a page of Greenhouse, Lever or Personio.
pub fn public_list(url: &Url) -> Option<(String, Url)> {
    let host = url.host_str()?;
    let path: Vec<&str> = url.path_segments()?.filter(|part| !part.is_empty()).collect();
    let parameter =
        |name: &str| url.query_pairs().find(|(key, _)| key == name).map(|(_, value)| value.into_owned());
    let (account, list) = match (host.split_once('.')?, path.as_slice()) {
        (("boards" | "job-boards", "greenhouse.io" | "eu.greenhouse.io"), [account, ..])
        | (("boards-api" | "api", "greenhouse.io"), ["v1", "boards", account, ..]) => {
            let account = if *account == "embed" { parameter("for")? } else { (*account).to_owned() };
            let list = format!("https://boards-api.greenhouse.io/v1/boards/{account}/jobs?content=true");
            (account, list)
        }
        (("jobs", domain @ ("lever.co" | "eu.lever.co")), [account, ..])
        | (("api", domain @ ("lever.co" | "eu.lever.co")), ["v0", "postings", account, ..]) => {
            let mut list =
                Url::parse(&format!("https://api.{domain}/v0/postings/{account}?mode=json")).ok()?;
            let filters = ["location", "team", "department", "commitment"];
            list.query_pairs_mut()
                .extend_pairs(url.query_pairs().filter(|(key, _)| filters.contains(&&**key)));
            ((*account).to_owned(), String::from(list))
        }
        ((account, "jobs.personio.de" | "jobs.personio.com"), _) => {
            let language = parameter("language").map(|tag| format!("?language={tag}")).unwrap_or_default();
            (account.to_owned(), format!("https://{host}/xml{language}"))
        }
        _ => return None,
    };
    Some((account, Url::parse(&list).ok()?))
}

/// A job's link as a posting can state it: with `https`, and without campaign parameters, which take up its room.
pub(super) fn for_applying(mut url: Url) -> Option<Url> {
    if !["http", "https"].contains(&url.scheme()) || !url.username().is_empty() || url.password().is_some() {
        return None;
    }
    url.set_scheme("https").ok()?;
    let kept = url.query().unwrap_or_default().split('&').filter(|pair| !pair.starts_with("utm_"));
    let query = kept.collect::<Vec<_>>().join("&");
    url.set_query(Some(query.as_str()).filter(|query| !query.is_empty()));
    if url.fragment() == Some("") {
        url.set_fragment(None);
    }
    Some(url)
}

/// What readers are told of a URL. Its path may hold a token.
pub(super) fn domain(url: &Url) -> String {
    let host = url.host_str().unwrap_or_default();
    ["www.", "api.", "boards-api."]
        .iter()
        .find_map(|start| host.strip_prefix(start))
        .unwrap_or(host)
        .to_owned()
}
