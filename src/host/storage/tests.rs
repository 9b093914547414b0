//! `tests/hub/` runs against a real S3 server. The scripted one here gives the responses which that one never does.

#![allow(clippy::unwrap_used)]

use std::{
    fs::{self, File},
    io::{BufRead, BufReader, ErrorKind},
    net::TcpListener,
    sync::mpsc,
    thread,
    time::UNIX_EPOCH,
};

use knackmesh_protocol::limits::STORAGE_PART_BYTES;
use proptest::{prelude::*, test_runner::RngSeed};

use super::{xml::Element, *};

const ABSENT: (u16, &str) = (404, "<Error><Code>NoSuchKey</Code></Error>");
const NO_VERSIONS: (u16, &str) = (501, "");
const DONE: (u16, &str) = (200, "");

fn in_folder() -> (tempfile::TempDir, Storage) {
    let dir = tempfile::tempdir().unwrap();
    let storage = Destination::named(dir.path()).unwrap().open().unwrap();
    (dir, storage)
}

fn put(storage: &Storage, name: &str, text: &str) -> io::Result<()> {
    storage.create(name, &mut |out| out.write_all(text.as_bytes()))
}

fn bucket(place: &str, variables: &[(&str, &str)]) -> io::Result<Bucket> {
    let key = [("AWS_ACCESS_KEY_ID", "sample-id"), ("AWS_SECRET_ACCESS_KEY", "sample-secret")];
    Bucket::named(place, &|name| {
        variables.iter().chain(&key).find(|pair| pair.0 == name).map(|pair| pair.1.to_owned())
    })
}

/// A bucket whose server gives these responses in turn, and the heads of the requests that it got.
fn scripted(responses: &[(u16, &str)]) -> (Storage, mpsc::Receiver<String>) {
    let whole = |(status, body): &(u16, &str)| {
        answer(*status, &format!("etag: x\r\ncontent-length: {}", body.len()), body)
    };
    served(responses.iter().map(whole).collect())
}

fn answer(status: u16, fields: &str, body: &str) -> String {
    format!("HTTP/1.1 {status} X\r\nconnection: close\r\n{fields}\r\n\r\n{body}")
}

fn served(responses: Vec<String>) -> (Storage, mpsc::Receiver<String>) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let endpoint = format!("http://{}", listener.local_addr().unwrap());
    let (heard, heads) = mpsc::channel();
    thread::spawn(move || {
        for response in responses {
            let (mut stream, mut head) = (BufReader::new(listener.accept().unwrap().0), String::new());
            while stream.read_line(&mut head).unwrap() > 2 {}
            let length =
                head.lines().find_map(|line| line.strip_prefix("content-length: ")?.parse::<usize>().ok());
            stream.read_exact(&mut vec![0; length.unwrap_or(0)]).unwrap();
            heard.send(head).unwrap();
            stream.get_mut().write_all(response.as_bytes()).unwrap();
        }
    });
    (
        Destination::Bucket(bucket("b/p", &[("AWS_ENDPOINT_URL", endpoint.as_str())]).unwrap())
            .open()
            .unwrap(),
        heads,
    )
}

#[test]
fn a_folder_lists_reads_and_removes_its_objects() {
    let (_dir, storage) = in_folder();
    for name in ["top", "sub/2", "sub/1"] {
        put(&storage, name, name).unwrap();
    }
    assert_eq!(storage.list("").unwrap(), ["top"]);
    assert_eq!(storage.list("sub").unwrap(), ["1", "2"]);
    assert!(storage.list("other").unwrap().is_empty());
    assert_eq!(io::read_to_string(storage.read("sub/1").unwrap()).unwrap(), "sub/1");
    storage.remove(&["sub/0".to_owned(), "sub/1".to_owned()]).unwrap();
    assert_eq!(storage.read("sub/1").err().unwrap().kind(), ErrorKind::NotFound);
    for name in ["", "/top", "sub/../top", "sub\\2"] {
        assert_eq!(storage.exists(name).unwrap_err().kind(), ErrorKind::InvalidInput, "{name}");
    }
}

#[test]
fn the_first_writer_to_finish_keeps_the_name() {
    let (_dir, storage) = in_folder();
    let overtaken = storage.create("a", &mut |_| put(&storage, "a", "first"));
    assert_eq!(overtaken.unwrap_err().kind(), ErrorKind::AlreadyExists);
    assert_eq!(put(&storage, "a", "later").unwrap_err().kind(), ErrorKind::AlreadyExists);
    assert_eq!(io::read_to_string(storage.read("a").unwrap()).unwrap(), "first");
}

#[test]
fn a_failed_write_and_a_probe_leave_nothing() {
    let (dir, storage) = in_folder();
    let failed = storage.create("a", &mut |out| {
        out.write_all(b"half")?;
        assert!(storage.list("")?.is_empty());
        Err(ErrorKind::StorageFull.into())
    });
    assert_eq!(failed.unwrap_err().kind(), ErrorKind::StorageFull);
    storage.probe().unwrap();
    assert_eq!(fs::read_dir(dir.path()).unwrap().count(), 0);
}

#[test]
fn a_missing_destination_is_an_outage_and_is_not_created() {
    let (dir, storage) = in_folder();
    fs::remove_dir(dir.path()).unwrap();
    for result in [put(&storage, "sub/a", ""), storage.list("sub").map(drop), storage.read("a").map(drop)] {
        assert_eq!(result.unwrap_err().kind(), ErrorKind::Other);
    }
    assert!(!dir.path().exists());
}

#[test]
fn only_a_hubs_old_partial_files_are_removed() {
    let (dir, storage) = in_folder();
    let old = [".new-a", "hub-1/.new-a", "hub-1/whole", "other/.new-a"];
    for name in old {
        put(&storage, name, "").unwrap();
        File::options().write(true).open(dir.path().join(name)).unwrap().set_modified(UNIX_EPOCH).unwrap();
    }
    put(&storage, ".new-recent", "").unwrap();
    storage.remove_partial().unwrap();
    assert_eq!(old.map(|name| storage.exists(name).unwrap()), [false, false, true, true]);
    assert!(storage.exists(".new-recent").unwrap());
}

#[test]
fn a_bucket_is_completed_by_variables_and_shows_no_secret() {
    let mut named = bucket("guild/a/b/", &[("AWS_REGION", "eu-west-1")]).unwrap();
    assert_eq!(format!("{named:?}"), "s3://guild/a/b at https://s3.eu-west-1.amazonaws.com");
    assert_eq!(toml::from_str::<Bucket>(&toml::to_string(&named).unwrap()).unwrap(), named);
    named.redact();
    assert!(!toml::to_string(&named).unwrap().contains("sample-secret"));
    for unset in ["AWS_ENDPOINT_URL", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"] {
        assert!(bucket("guild", &[(unset, "")]).unwrap_err().to_string().contains(unset));
    }
}

#[test]
fn a_refusal_names_its_cause() {
    for (code, message, cause) in [
        ("AccessDenied", "Request has expired", "clock"),
        ("AccessDenied", "Access Denied", "permission"),
        ("SignatureDoesNotMatch", "", "secret access key"),
        ("AuthorizationQueryParametersError", "the region 'us-east-1' is wrong", "region eu-west-1"),
        ("QuotaExceeded", "The bucket is full", "is full"),
        ("Unknown", "/b?X-Amz-Signature=0", "refused the request"),
    ] {
        let xml = format!(
            "<Error><Code>{code}</Code><Message>{message}</Message><Region>eu-west-1</Region></Error>"
        );
        let said = s3::refusal(400, &Element::parse(xml.as_bytes()).unwrap()).to_string();
        assert!(said.contains(cause) && !said.contains("X-Amz"), "{said}");
    }
}

#[test]
fn a_write_is_conditional_until_the_server_rejects_that() {
    let (storage, heads) = scripted(&[ABSENT, (412, ""), ABSENT, (501, ""), DONE, ABSENT, DONE, (206, "x")]);
    let results = ["a", "b", "c", "c"].map(|name| put(&storage, name, "x").err().map(|error| error.kind()));
    assert_eq!(results, [Some(ErrorKind::AlreadyExists), None, None, Some(ErrorKind::AlreadyExists)]);
    let puts = heads.try_iter().filter(|head| head.starts_with("PUT /b/p/"));
    assert_eq!(
        Vec::from_iter(puts.map(|head| head.contains("if-none-match: *"))),
        [true, true, false, false]
    );
}

#[test]
fn an_upload_whose_completion_fails_after_status_200_is_aborted() {
    let (begun, failed) =
        ((200, "<R><UploadId>7</UploadId></R>"), (200, " <Error><Code>Late</Code></Error>"));
    let (storage, heads) = scripted(&[ABSENT, begun, DONE, DONE, ABSENT, failed, DONE]);
    let error = put(&storage, "a", &"x".repeat(STORAGE_PART_BYTES + 1)).unwrap_err();
    assert!(error.to_string().contains("Late"), "{error}");
    let last = heads.try_iter().last().unwrap();
    assert!(last.starts_with("DELETE /b/p/a?") && last.contains("uploadId=7"), "{last}");
}

#[test]
fn a_listing_is_complete_or_fails() {
    let first = "<R><IsTruncated>true</IsTruncated><NextContinuationToken>t</NextContinuationToken>\
                 <Contents><Key>p/j/</Key></Contents><Contents><Key>p/j/1</Key></Contents></R>";
    let last = "<R><IsTruncated>false</IsTruncated><Contents><Key>p/j/2</Key></Contents></R>";
    let (storage, heads) = scripted(&[(200, first), (503, ""), (200, last), (200, first), (200, "<html/>")]);
    assert_eq!(storage.list("j").unwrap(), ["1", "2"]);
    assert!(heads.try_iter().last().unwrap().contains("continuation-token=t"));
    assert!(storage.list("j").is_err());
}

#[test]
fn a_bucket_is_cleaned_without_bulk_deletion_and_reports_what_stays() {
    let uploads = "<R><Upload><Key>p/hub-1</Key><UploadId>1</UploadId><Initiated>2020-01-01T00:00:00Z</Initiated></Upload>\
                   <Upload><Key>p/hub-2</Key><UploadId>2</UploadId><Initiated>2200-01-01T00:00:00Z</Initiated></Upload></R>";
    let denied = "<R><Error><Code>AccessDenied</Code></Error></R>";
    let (storage, heads) =
        scripted(&[NO_VERSIONS, NO_VERSIONS, (200, uploads), DONE, (501, ""), ABSENT, (200, denied)]);
    storage.remove_partial().unwrap();
    storage.remove(&["a".to_owned()]).unwrap();
    assert!(storage.remove(&["b".to_owned()]).unwrap_err().to_string().contains("permission"));
    let deleted =
        heads.try_iter().filter_map(|head| Some(head.strip_prefix("DELETE ")?.split_once('?')?.0.to_owned()));
    assert_eq!(Vec::from_iter(deleted), ["/b/p/hub-1", "/b/p/a"]);
}

#[test]
fn a_cut_download_is_resumed_where_it_broke() {
    let rest = |from: usize, body: &str| {
        let fields = format!("etag: x\r\ncontent-length: {}\r\ncontent-range: bytes {from}-5/6", 6 - from);
        answer(206, &fields, body)
    };
    // With a length, in chunks, and ended only by the connection.
    for (fields, body) in [
        ("etag: x\r\ncontent-length: 6", "ab"),
        ("etag: x\r\ntransfer-encoding: chunked", "2\r\nab\r\n"),
        ("etag: x", "ab"),
    ] {
        let busy = answer(503, "content-length: 0", "");
        let (storage, heads) = served(vec![answer(200, fields, body), busy, rest(2, "cd"), rest(4, "ef")]);
        assert_eq!(io::read_to_string(storage.read("a").unwrap()).unwrap(), "abcdef", "{fields}");
        assert!(heads.try_iter().last().unwrap().contains("range: bytes=4-"));
    }
    let (storage, _heads) = served(vec![answer(200, "etag: x", "ab"), answer(416, "content-length: 0", "")]);
    assert_eq!(io::read_to_string(storage.read("a").unwrap()).unwrap(), "ab");
}

#[test]
fn a_download_that_cannot_be_resumed_does_not_look_damaged() {
    let failure = |rest: Option<String>| {
        let first = answer(200, "etag: x\r\ncontent-length: 4", "ab");
        let (storage, _heads) = served([first].into_iter().chain(rest).collect());
        io::read_to_string(storage.read("a").unwrap()).unwrap_err()
    };
    assert!(is_outage(&failure(None)));
    let replaced = answer(206, "etag: y\r\ncontent-length: 2\r\ncontent-range: bytes 2-3/4", "cd");
    let from_the_start = answer(200, "etag: x\r\ncontent-length: 4", "abcd");
    for rest in [replaced, from_the_start] {
        assert_eq!(failure(Some(rest)).kind(), ErrorKind::Other);
    }
}

#[test]
fn a_cut_listing_is_repeated_and_a_hub_soon_gives_up_on_a_busy_server() {
    let page = "<R><IsTruncated>false</IsTruncated><Contents><Key>p/1</Key></Contents></R>";
    let length = format!("content-length: {}", page.len());
    let (storage, _heads) = served(vec![answer(200, &length, &page[..9]), answer(200, &length, page)]);
    assert_eq!(storage.list("").unwrap(), ["1"]);
    let (storage, heads) = scripted(&[(503, "<Error><Code>SlowDown</Code></Error>"); 9]);
    assert!(is_outage(&storage.list("").unwrap_err()));
    assert!(heads.try_iter().count() <= 4);
}

#[test]
fn a_hubs_old_versions_are_deleted_before_their_markers_and_others_stay() {
    let entry = |kind: &str, key: &str, id: &str, is_latest: bool| {
        format!(
            "<{kind}><Key>p/{key}</Key><VersionId>{id}</VersionId><IsLatest>{is_latest}</IsLatest></{kind}>"
        )
    };
    let first = format!(
        "<R><IsTruncated>true</IsTruncated><NextKeyMarker>k</NextKeyMarker>{}</R>",
        entry("DeleteMarker", "hub-0123abcd-a", "marker", true)
    );
    let last = format!(
        "<R><IsTruncated>false</IsTruncated>{}{}{}</R>",
        entry("Version", "hub-0123abcd-a", "old", false),
        entry("Version", "hub-0123abcd-b", "current", true),
        entry("Version", "hub-notes-1", "foreign", false)
    );
    let refused = (501, "");
    let (storage, heads) = scripted(&[
        (200, first.as_str()),
        (200, last.as_str()),
        refused,
        DONE,
        refused,
        DONE,
        refused,
        refused,
    ]);
    storage.remove_partial().unwrap();
    let version = |head: String| Some(head.split_once("versionId=")?.1.split(['&', ' ']).next()?.to_owned());
    assert_eq!(Vec::from_iter(heads.try_iter().filter_map(version)), ["old", "marker"]);
}

#[test]
fn a_key_must_list_versions_only_where_there_are_some() {
    let denied = answer(403, "content-length: 0", "");
    for (version, is_clean) in [("null", true), ("7", false)] {
        let object = answer(206, &format!("content-length: 1\r\nx-amz-version-id: {version}"), "x");
        let (storage, _heads) = served(vec![object, denied.clone(), denied.clone(), denied.clone()]);
        assert!(storage.exists("a").unwrap());
        let said = storage.remove_partial().err().map(|error| error.to_string().contains("old versions"));
        assert_eq!(said, (!is_clean).then_some(true));
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(94), ..ProptestConfig::default() })]

    #[test]
    fn xml_is_read_whole_or_not_at_all(key in "[ -~é]{0,20}", cut in 0_usize..200, noise in "[<>/&;#!?a\\[ ]{0,8}") {
        let xml = format!("<?xml version=\"1.0\"?>\n<R xmlns=\"s3\"><E/><Key>{}</Key></R>", quick_xml::escape::escape(key.as_str()));
        let root = Element::parse(xml.as_bytes()).unwrap();
        prop_assert_eq!(root.text("Key"), key.as_str());
        let (head, tail) = xml.as_bytes().split_at(cut % xml.len());
        prop_assert!(Element::parse(head).is_none());
        let damaged = Element::parse(&[head, noise.as_bytes(), tail].concat());
        prop_assert!(damaged.is_none_or(|root| root.all("Key").count() <= 1));
    }

    #[test]
    fn an_accepted_bucket_is_read_back_from_its_url(place in "[ab./:@ é]{0,8}") {
        let region = [("AWS_REGION", "eu-west-1")];
        if let Ok(named) = bucket(&place, &region) {
            prop_assert!(checked(&named.key("a")).is_ok());
            let url = named.to_string();
            prop_assert_eq!(bucket(&url["s3://".len()..], &region).unwrap(), named);
        }
    }
}
