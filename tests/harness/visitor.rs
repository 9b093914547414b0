//! The web UI of a running node, read as HTML.

use std::{
    cell::Cell,
    io::{Read, Write},
    net::TcpStream,
};

use axum::http::{Request, Response};

use super::{Knack, text};

type Transport = fn(Request<Vec<u8>>) -> Response<Vec<u8>>;

thread_local! {
    /// Takes the place of sockets in virtual time.
    pub static IN_MEMORY: Cell<Option<Transport>> = const { Cell::new(None) };
}

/// A signed-in browser.
pub struct Visitor {
    /// Where the web UI listens.
    pub address: String,
    /// The host of the session, which only browsers resolve.
    pub host: String,
    pub cookie: String,
}

impl Visitor {
    pub fn of(home: &Knack) -> Self {
        Visitor::at(&text(&home.json(&["open", "--print"])["url"]))
    }

    /// Signs in with a link that opens a web UI once.
    pub fn at(link: &str) -> Self {
        let (address, path) = link.trim_start_matches("http://").split_once('/').expect("a URL");
        let visitor =
            Visitor { address: address.to_owned(), host: address.to_owned(), cookie: String::new() };
        let first = visitor.get(&format!("/{path}"));
        let onward = first.lines().find_map(|line| line.strip_prefix("location: http://")?.split_once('/'));
        let (host, path) = onward.expect("a second link");
        let visitor = Visitor { host: host.to_owned(), ..visitor };
        let second = visitor.get(&format!("/{path}"));
        let cookie = second.lines().find_map(|line| line.strip_prefix("set-cookie: ")?.split(';').next());
        Visitor { cookie: cookie.expect("a cookie").to_owned(), ..visitor }
    }

    pub fn in_german(self) -> Self {
        Visitor { cookie: format!("{}; knack-language=de", self.cookie), ..self }
    }

    pub fn get(&self, path: &str) -> String {
        self.send("GET", path, "text/plain", "")
    }

    pub fn post(&self, path: &str, form: &str) -> String {
        self.send("POST", path, "application/x-www-form-urlencoded", form)
    }

    /// The page to which a response leads.
    pub fn follow(&self, response: &str) -> String {
        let to = response.lines().find_map(|line| line.strip_prefix("location: "));
        self.get(to.unwrap_or_else(|| panic!("it leads nowhere: {response}")))
    }

    /// Sends the first form below a page's header that contains `mark`, with its hidden fields and those `entered`.
    pub fn submit(&self, page: &str, mark: &str, entered: &[(&str, &str)]) -> String {
        let main = page.split_once("<main").map_or(page, |(_, main)| main);
        let mut forms = main.split("<form").skip(1).filter_map(|rest| rest.split("</form>").next());
        let form = forms.find(|form| form.contains(mark)).unwrap_or_else(|| panic!("no `{mark}` in {page}"));
        let attribute = |tag: &str, name: &str| {
            let value = tag.split(&format!(" {name}=\"")).nth(1).and_then(|rest| rest.split('"').next());
            let entities = [("&quot;", "\""), ("&lt;", "<"), ("&gt;", ">"), ("&amp;", "&")];
            entities
                .iter()
                .fold(value.unwrap_or_default().to_owned(), |text, (from, to)| text.replace(from, to))
        };
        let mut fields = form_urlencoded::Serializer::new(String::new());
        for tag in form.split('<').filter(|tag| tag.starts_with("input type=\"hidden\"")) {
            fields.append_pair(&attribute(tag, "name"), &attribute(tag, "value"));
        }
        self.post(&attribute(form, "action"), &fields.extend_pairs(entered).finish())
    }

    /// Posts fields, and a text file in the field that is named with it.
    pub fn upload(&self, path: &str, fields: &[(&str, &str)], (field, file): (&str, &str)) -> String {
        let head = "--part\r\nContent-Disposition: form-data; name=";
        let fields: Vec<_> =
            fields.iter().map(|(name, value)| format!("{head}\"{name}\"\r\n\r\n{value}\r\n")).collect();
        let file = format!("{head}\"{field}\"; filename=\"upload\"\r\n\r\n{file}\r\n--part--\r\n");
        self.send("POST", path, "multipart/form-data; boundary=part", &(fields.concat() + &file))
    }

    fn send(&self, method: &str, path: &str, kind: &str, form: &str) -> String {
        let (Visitor { address, host, cookie }, length) = (self, form.len());
        if let Some(send) = IN_MEMORY.get() {
            let request = Request::builder().method(method).uri(format!("http://{host}{path}"));
            let request = request
                .header("origin", format!("http://{host}"))
                .header("cookie", cookie)
                .header("content-type", kind);
            let (head, body) = send(request.body(form.into()).expect("a request")).into_parts();
            let lines = head
                .headers
                .iter()
                .map(|(name, value)| format!("{name}: {}", value.to_str().expect("ASCII")));
            let (lines, body) = (Vec::from_iter(lines).join("\r\n"), String::from_utf8_lossy(&body));
            return format!("HTTP/1.1 {}\r\n{lines}\r\n\r\n{body}", head.status);
        }
        let mut stream = TcpStream::connect(address).expect("the web UI listens");
        write!(
            stream,
            "{method} {path} HTTP/1.1\r\nHost: {host}\r\nOrigin: http://{host}\r\nCookie: {cookie}\r\nConnection: close\r\n\
             Content-Type: {kind}\r\nContent-Length: {length}\r\n\r\n{form}"
        )
        .expect("sent");
        let mut response = String::new();
        stream.read_to_string(&mut response).expect("a response");
        response
    }
}
