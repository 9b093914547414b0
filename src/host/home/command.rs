//! The commands that a hint tells the owner of a home to type.

use std::{env, fs};

use super::Home;
use crate::system;

#[doc(hidden)]
impl Home {
    /// The shell command that runs `knack` with these arguments in this home.
    pub fn command(&self, arguments: &[&str]) -> String {
        let (program, dir) = (program(), self.dir.display().to_string());
        let mut words = vec![program.as_str()];
        if !Home::find(None).is_ok_and(|usual| usual == *self) {
            words.extend(["--home", dir.as_str()]);
        }
        words.extend(arguments);
        shell_line(&words)
    }
}

/// `knack` if that name finds this program, and otherwise its path.
fn program() -> String {
    let folders = env::var_os("PATH").unwrap_or_default();
    let found = env::split_paths(&folders).find_map(|folder| fs::canonicalize(folder.join("knack")).ok());
    let other = system::installed_program().ok().filter(|own| Some(own) != found.as_ref());
    other.map_or_else(|| "knack".to_owned(), |own| own.display().to_string())
}

/// The words, quoted for a shell.
pub fn shell_line(words: &[&str]) -> String {
    let quoted =
        |word: &&str| match word.chars().all(|c| c.is_ascii_alphanumeric() || "-_./:@=+,".contains(c)) {
            true => (*word).to_owned(),
            false => format!("'{}'", word.replace('\'', r"'\''")),
        };
    Vec::from_iter(words.iter().map(quoted)).join(" ")
}
