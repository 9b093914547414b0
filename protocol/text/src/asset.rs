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
        if cfg!(target_os = "wasi") {
            str::from_utf8($crate::asset::loaded($path)).unwrap_or_default()
        } else {
            $embedded
        }
    };
}

static LOADER: OnceLock<fn(&str) -> Vec<u8>> = OnceLock::new();

/// Says how a browser gets a file. The loader does not return without it.
pub fn set_loader(loader: fn(&str) -> Vec<u8>) {
    LOADER.get_or_init(|| loader);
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

pub(crate) fn precomputed_bytes(name: &str) -> Option<&'static [u8]> {
    if cfg!(target_os = "wasi") {
        return None;
    }
    knackmesh_occupations::PRECOMPUTED.iter().find(|(known, _)| *known == name).map(|(_, bytes)| *bytes)
}

/// Compares a precomputed index with its source, or writes it.
#[cfg(test)]
pub(crate) fn assert_precomputed(name: &str, computed: &[u64]) {
    let bytes: Vec<u8> = computed.iter().flat_map(|number| number.to_le_bytes()).collect();
    let is_current = bless(&format!("{name}.u64"), &bytes) || precomputed_bytes(name) == Some(&bytes);
    assert!(is_current, "{name} is outdated; KNACK_BLESS=1 rewrites it");
}

/// Writes a precomputed file if `KNACK_BLESS` is set, and says whether it is.
#[cfg(test)]
pub(crate) fn bless(file: &str, bytes: &[u8]) -> bool {
    let path = format!("{}/../occupations/precomputed/{file}", env!("CARGO_MANIFEST_DIR"));
    let is_asked = std::env::var_os("KNACK_BLESS").is_some();
    is_asked && std::fs::write(path, bytes).is_ok()
}
