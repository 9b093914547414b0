//! Login entries: an XDG autostart file on Linux, a launch agent on macOS.

use std::{fs, io, path::PathBuf};

use quick_xml::escape::escape;

use super::{shared_temporary_file, user_folder};
use crate::system::autostart::{Entry, State, absent_as_none};

const IS_MACOS: bool = cfg!(target_os = "macos");

/// The lines by which desktop settings switch an entry off.
const DISABLED: [&str; 2] = ["Hidden=true", "X-GNOME-Autostart-enabled=false"];

fn folder() -> io::Result<PathBuf> {
    let configured = std::env::var_os("XDG_CONFIG_HOME").map(PathBuf::from).filter(|dir| dir.is_absolute());
    let folder = match IS_MACOS {
        true => user_folder().map(|user| user.join("Library/LaunchAgents")),
        false => configured.or_else(|| Some(user_folder()?.join(".config"))).map(|dir| dir.join("autostart")),
    };
    folder.ok_or_else(|| io::Error::other("HOME is not set"))
}

fn file(entry: &Entry) -> io::Result<PathBuf> {
    Ok(folder()?.join(&entry.name).with_extension(if IS_MACOS { "plist" } else { "desktop" }))
}

pub fn location(entry: &Entry) -> io::Result<String> {
    Ok(file(entry)?.display().to_string())
}

pub fn state(entry: &Entry) -> io::Result<State> {
    let command = if IS_MACOS { program_arguments(entry) } else { exec(entry) };
    Ok(match absent_as_none(fs::read_to_string(file(entry)?))? {
        None => State::Off,
        Some(text) if text.lines().any(|line| DISABLED.contains(&line.trim())) => State::Off,
        Some(text) if text.contains(&command) => State::On,
        Some(_) => State::OtherProgram,
    })
}

pub fn enable(entry: &Entry) -> io::Result<()> {
    let folder = folder()?;
    fs::create_dir_all(&folder)?;
    let new = shared_temporary_file(".new-", &folder)?;
    fs::write(new.path(), if IS_MACOS { launch_agent(entry) } else { desktop_entry(entry) })?;
    new.as_file().sync_all()?;
    new.persist(file(entry)?).map(drop).map_err(|e| e.error)
}

pub fn disable(entry: &Entry) -> io::Result<()> {
    fs::remove_file(file(entry)?)
}

fn desktop_entry(entry: &Entry) -> String {
    format!("[Desktop Entry]\nType=Application\nName=Knack\nIcon=knack\nTerminal=false\n{}\n", exec(entry))
}

/// <https://specifications.freedesktop.org/desktop-entry/latest/exec-variables.html>
fn exec(entry: &Entry) -> String {
    let quoted = |argument: &str| {
        let escaped = argument.chars().map(|c| match c {
            // Escaped for the argument, then once more as a string value.
            '\\' => r"\\\\".to_owned(),
            '"' | '`' | '$' => format!(r"\\{c}"),
            '%' => "%%".to_owned(),
            c => c.to_string(),
        });
        format!("\"{}\"", escaped.collect::<String>())
    };
    format!("Exec={} --home {} up", quoted(&entry.program), quoted(&entry.home))
}

/// Without `KeepAlive`, so that `knack down` stops the node.
fn launch_agent(entry: &Entry) -> String {
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE plist PUBLIC "-//Apple//DTD PLIST 1.0//EN" "http://www.apple.com/DTDs/PropertyList-1.0.dtd">
<plist version="1.0">
<dict>
<key>Label</key><string>{}</string>
<key>ProgramArguments</key><array>{}</array>
<key>RunAtLoad</key><true/>
</dict>
</plist>
"#,
        entry.name,
        program_arguments(entry)
    )
}

fn program_arguments(entry: &Entry) -> String {
    [&entry.program, "--home", &entry.home, "up"]
        .map(|text| format!("<string>{}</string>", escape(text)))
        .concat()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::path::Path;

    use super::*;

    const HOME: &str = r#"/Zoë & <Co>/100% "$x" \`"#;

    fn entry(home: &str) -> io::Result<Entry> {
        Entry::starting(Path::new("/opt/my tools/knack"), Path::new(home))
    }

    #[test]
    fn a_desktop_entry_quotes_its_paths() {
        let expected = r#"Exec="/opt/my tools/knack" --home "/Zoë & <Co>/100%% \\"\\$x\\" \\\\\\`" up"#;
        assert_eq!(desktop_entry(&entry(HOME).unwrap()).lines().last(), Some(expected));
    }

    #[test]
    fn a_launch_agent_is_xml_with_the_paths_as_they_are() {
        let text = launch_agent(&entry(HOME).unwrap());
        let options = roxmltree::ParsingOptions { allow_dtd: true, ..Default::default() };
        let plist = roxmltree::Document::parse_with_options(&text, options).unwrap();
        let array = plist.descendants().find(|node| node.has_tag_name("array")).unwrap();
        let arguments: Vec<&str> = array.children().filter_map(|node| node.text()).collect();
        assert_eq!(arguments, ["/opt/my tools/knack", "--home", HOME, "up"]);
    }

    #[test]
    fn each_home_has_one_entry_and_no_path_adds_a_line_to_it() {
        let name = |home| entry(home).unwrap().name;
        assert_eq!(name("/a/b"), name("/a/b/"));
        assert_ne!(name("/a/b"), name("/a/c"));
        assert!(entry("/a\nExec=other").is_err());
    }
}
