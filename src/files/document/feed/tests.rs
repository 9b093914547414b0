//! One sample job in each format.

use proptest::prelude::*;

use super::*;

const FEEDS: [&str; 7] = [
    r#"<?xml version="1.0"?><source><publisher>Sample</publisher><job><title>Cook & Baker</title>
       <referencenumber>7</referencenumber><url>https://inn.example/job/7</url><city>Leeds</city>
       <description><![CDATA[<h3>Tasks</h3><ul><li>Bake</li><li>Cook</li></ul><script>x()</script>]]></description></job></source>"#,
    r#"<rss xmlns:j="urn:jobs"><channel><title>Sample</title><item><title>Cook&nbsp;&amp; Baker</title><guid>7</guid>
       <link>https://inn.example/job/7</link><j:location>Leeds</j:location>
       <description>&lt;p>&lt;b>Tasks&lt;/b>&lt;/p>&lt;li>Bake&lt;li>Cook</description></item></channel></rss>"#,
    r#"<feed xmlns="http://www.w3.org/2005/Atom"><entry><id>7</id><title>Cook &#38; Baker</title><location>Leeds</location>
       <link rel="edit" href="/edit"/><link href="/job/7"/>
       <content type="xhtml"><div><h2>Tasks</h2><ul><li>Bake</li><li>Cook</li></ul></div></content></entry></feed>"#,
    r"<workzag-jobs><position><id>7</id><office>Leeds</office><name>Cook &amp; Baker</name><jobDescriptions><jobDescription>
       <name>Tasks</name><value><![CDATA[<ul><li>Bake</li><li>Cook</li></ul>]]></value>
       </jobDescription></jobDescriptions></position></workzag-jobs>",
    r#"{"jobs":[{"id":7,"title":"Cook & Baker","absolute_url":"https://inn.example/job/7","location":{"name":"Leeds"},
       "content":"&lt;h2&gt;Tasks&lt;/h2&gt;&lt;li&gt;Bake&lt;/li&gt;&lt;li&gt;Cook&lt;/li&gt;"}]}"#,
    r#"[{"id":"7","text":"Cook & Baker","hostedUrl":"https://inn.example/job/7","categories":{"location":"Leeds"},
       "lists":[{"text":"Tasks","content":"<li>Bake</li><li>Cook</li>"}]}]"#,
    r#"<html><script type="application/ld+json">{"@graph":[{"@type":"JobPosting","title":"Cook & Baker","url":"/job/7",
       "identifier":{"value":7},"jobLocation":{"address":{"addressLocality":"Leeds"}},
       "description":"<h2>Tasks</h2><li>Bake</li><li>Cook</li>"}]}</script>"#,
];

#[test]
fn every_format_gives_the_same_job() {
    for feed in FEEDS {
        let [job] = &read(feed.as_bytes()).expect(feed)[..] else { panic!("{feed}") };
        assert_eq!([&job.id, &job.title, &job.places.concat()], ["7", "Cook & Baker", "Leeds"], "{feed}");
        assert!(job.link.ends_with("/job/7"), "{job:?}");
        assert_eq!(job.formatted(), "## Tasks\n\n- Bake\n- Cook", "{feed}");
    }
}

#[test]
fn a_truncated_feed_or_an_error_page_is_not_an_empty_feed() {
    for feed in FEEDS.map(|feed| feed.trim_end_matches("</script>")) {
        (0..feed.len()).for_each(|end| assert!(read(&feed.as_bytes()[..end]).is_err(), "{}", &feed[..end]));
    }
    for page in ["<html><body>Down</body></html>", "<Error/>", r#"{"ok":false}"#, r#"{"jobs":null}"#, "Busy"]
    {
        assert_eq!(read(page.as_bytes()), Err(NO_FEED), "{page}");
    }
    for empty in [
        "[]",
        r#"{"jobs":[]}"#,
        "<source/>",
        "<jobs><job><status>Closed</status></job></jobs>",
        "<rss><channel/></rss>",
    ] {
        assert_eq!(read(empty.as_bytes()), Ok(Vec::new()), "{empty}");
    }
}

#[test]
fn a_country_code_is_spelled_out() {
    let jobs = read(b"<source><job><country>DE</country></job></source>").expect("a feed");
    assert_eq!(jobs[0].places, ["Germany"]);
}

proptest! {
    #[test]
    fn a_damaged_feed_is_refused_or_has_at_most_its_job(which in 0..FEEDS.len(), at in 0..400_usize, noise in "[<>&#;\\]\"é\u{1}x]{1,6}") {
        let mut feed = FEEDS[which].to_owned();
        feed.insert_str(at % feed.len(), &noise);
        let jobs = read(feed.as_bytes()).unwrap_or_default();
        let is_clean = jobs.iter().all(|job| !job.formatted().contains('\u{1}'));
        prop_assert!(jobs.len() <= 1 && is_clean);
    }
}
