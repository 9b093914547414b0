//! Large files that come with the program: embedded, or in a browser loaded whole at their first use.

use std::{
    collections::BTreeMap,
    sync::{Mutex, OnceLock, PoisonError},
};

use flate2::{Decompress, FlushDecompress};

/// The bytes of a file, by its path below `protocol/` and the static that embeds it.
macro_rules! asset {
    ($path:expr, $embedded:expr) => {
        if cfg!(target_os = "wasi") { $crate::asset::loaded($path) } else { &$embedded[..] }
    };
}

/// The same for a text.
macro_rules! text_asset {
    ($path:literal, $embedded:expr) => {
        if cfg!(target_os = "wasi") { $crate::asset::loaded_text($path) } else { $embedded }
    };
}

static LOADER: OnceLock<fn(&str) -> Vec<u8>> = OnceLock::new();

/// Says how a browser gets a file. The loader does not return without it.
pub fn set_loader(loader: fn(&str) -> Vec<u8>) {
    LOADER.get_or_init(|| loader);
}

/// A text that a browser downloads, by its name in `src/web/bundle.js`.
pub fn loaded_text(path: &str) -> &'static str {
    str::from_utf8(loaded(path)).unwrap_or_default()
}

pub(crate) fn loaded(path: &str) -> &'static [u8] {
    static LOADED: Mutex<BTreeMap<String, &[u8]>> = Mutex::new(BTreeMap::new());
    let mut loaded = LOADED.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(bytes) = loaded.get(path) {
        return bytes;
    }
    let bytes = &*LOADER.get().map(|load| load(path)).unwrap_or_default().leak();
    loaded.insert(path.to_owned(), bytes);
    bytes
}

/// What the shortest gzip header takes: the assets' headers hold neither name nor time.
const HEADER_BYTES: usize = 10;
/// Checksum and length, at the end.
const TRAILER_BYTES: usize = 8;

/// The text of one of our own gzip files.
///
/// # Panics
/// Never: that each asset reads is a test.
pub(crate) fn text(gzip: &[u8]) -> String {
    let length = gzip.last_chunk().map_or(0, |length: &[u8; 4]| u32::from_le_bytes(*length) as usize);
    let body = gzip.get(HEADER_BYTES..gzip.len().saturating_sub(TRAILER_BYTES)).unwrap_or_default();
    let mut out = Vec::with_capacity(length);
    let read = Decompress::new(false).decompress_vec(body, &mut out, FlushDecompress::Finish);
    assert!(read.is_ok() && out.len() == length, "an embedded file is damaged");
    String::from_utf8(out).unwrap_or_else(|e| panic!("an embedded file is no text: {e}"))
}

/// An index that was computed from the embedded files beforehand. A browser gets `None` and computes it, which spares the download.
pub(crate) fn precomputed(name: &str) -> Option<Vec<u64>> {
    Some(precomputed_bytes(name)?.as_chunks().0.iter().map(|number| u64::from_le_bytes(*number)).collect())
}

macro_rules! files {
    ($($file:literal),*) => { &[$(($file, include_bytes!(concat!("../precomputed/", $file)))),*] };
}

/// The indexes in this package. `knackmesh_occupations` has the others.
static PRECOMPUTED: &[(&str, &[u8])] = files![
    "label-stems.u64",
    "linker-names.u32",
    "linker-pairs.u32",
    "linker-stems.u32",
    "narrower.u32",
    "needed-by.u32",
    "related-asked.u32",
    "related-held.u32",
    "town-points.u32",
    "towns-blocks.u32",
    "towns-ids.u32",
    "verbs.u64",
    "villages-blocks.u32",
    "villages-ids.u32"
];

pub(crate) fn precomputed_bytes(name: &str) -> Option<&'static [u8]> {
    if cfg!(target_os = "wasi") {
        return None;
    }
    // No index is rewritten from an outdated one.
    #[cfg(test)]
    if is_blessing() {
        return None;
    }
    let mut files = PRECOMPUTED.iter().chain(&knackmesh_occupations::PRECOMPUTED);
    files.find(|(file, _)| file.split('.').next() == Some(name)).map(|(_, bytes)| *bytes)
}

/// Compares a precomputed index with its source, or writes it.
#[cfg(test)]
pub(crate) fn assert_precomputed(name: &str, computed: &[u64]) {
    assert_file(name, "u64", &Vec::from_iter(computed.iter().flat_map(|number| number.to_le_bytes())));
}

#[cfg(test)]
pub(crate) fn assert_file(name: &str, extension: &str, bytes: &[u8]) {
    let is_current = bless(&format!("{name}.{extension}"), bytes) || precomputed_bytes(name) == Some(bytes);
    assert!(is_current, "{name} is outdated; KNACK_BLESS=1 rewrites it");
}

/// Writes a precomputed file if `KNACK_BLESS` is set, and says whether it is.
#[cfg(test)]
pub(crate) fn bless(file: &str, bytes: &[u8]) -> bool {
    let package = if PRECOMPUTED.iter().any(|(own, _)| *own == file) { "text" } else { "occupations" };
    let path = format!("{}/../{package}/precomputed/{file}", env!("CARGO_MANIFEST_DIR"));
    is_blessing() && std::fs::write(path, bytes).is_ok()
}

#[cfg(test)]
fn is_blessing() -> bool {
    std::env::var_os("KNACK_BLESS").is_some()
}
