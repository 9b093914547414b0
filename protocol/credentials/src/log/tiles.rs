//! A log as files that any web server serves (C2SP tlog-tiles): 256 hashes, or 256 entries, each.

use super::{Hash, Tree};

/// Hashes in a full tile, and entries in a full bundle.
pub const WIDTH: u64 = 256;

/// Bits of an index that lie within a tile.
const HEIGHT: u32 = 8;

/// A file of a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tile {
    /// Its path below the log's folder or URL.
    pub path: String,
    /// Its bytes.
    pub bytes: Vec<u8>,
}

/// The tiles with the hashes of a tree, but for those that were full already when it had `old` leaves.
pub fn hashes(tree: &Tree, old: u64) -> impl Iterator<Item = Tile> {
    let levels = (0..).take_while(|level| tree.size() >> (HEIGHT * level) > 0);
    levels.flat_map(move |level| {
        let hashes = tree.subtrees((HEIGHT * level) as usize);
        let full = (old >> (HEIGHT * level)) / WIDTH;
        chunks(hashes, full).map(move |(number, hashes)| Tile {
            path: format!("tile/{level}/{}", place(number, hashes.len())),
            bytes: hashes.concat(),
        })
    })
}

/// The bundles with entries, but for those that were full already when there were `old`.
pub fn entries(entries: &[Hash], old: u64) -> impl Iterator<Item = Tile> {
    chunks(entries, old / WIDTH).map(|(number, entries)| Tile {
        path: format!("tile/entries/{}", place(number, entries.len())),
        bytes: entries.iter().flat_map(|entry| [0, 32].into_iter().chain(*entry)).collect(),
    })
}

/// The entries in a bundle; `None` when one of them has another length.
pub fn read_entries(bundle: &[u8]) -> Option<Vec<Hash>> {
    let entry = |bytes: &[u8]| bytes.strip_prefix(&[0, 32]).and_then(|entry| entry.try_into().ok());
    bundle.chunks(34).map(entry).collect()
}

/// The paths of the bundles of a log with `size` entries, in their order.
pub fn entry_paths(size: u64) -> impl Iterator<Item = String> {
    let bundles = size.div_ceil(WIDTH);
    (0..bundles).map(move |number| {
        let width = (size - number * WIDTH).min(WIDTH);
        format!("tile/entries/{}", place(number, usize::try_from(width).unwrap_or(usize::MAX)))
    })
}

fn chunks(all: &[Hash], from: u64) -> impl Iterator<Item = (u64, &[Hash])> {
    (0..).zip(all.chunks(WIDTH as usize)).skip(usize::try_from(from).unwrap_or(usize::MAX))
}

/// Three digits a folder, all but the last behind an `x`; one that is not full says how wide it is.
fn place(number: u64, width: usize) -> String {
    let mut path = format!("{:03}", number % 1000);
    let mut rest = number / 1000;
    while rest > 0 {
        path = format!("x{:03}/{path}", rest % 1000);
        rest /= 1000;
    }
    if width as u64 == WIDTH { path } else { format!("{path}.p/{width}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tiles_are_named_and_cut_as_the_format_has_it() {
        assert_eq!(place(1_234_067, 256), "x001/x234/067");
        assert_eq!(place(0, 7), "000.p/7");
        // The example of C2SP tlog-tiles.
        let tree: Tree = (0..70_000_u32).map(|n| super::super::tree::leaf(&n.to_be_bytes())).collect();
        let tiles: Vec<Tile> = hashes(&tree, 0).collect();
        let last =
            |level: &str| tiles.iter().rfind(|tile| tile.path.starts_with(level)).map(|tile| &*tile.path);
        assert_eq!(tiles.len(), 273 + 1 + 1 + 1 + 1);
        assert_eq!(last("tile/0/"), Some("tile/0/273.p/112"));
        assert_eq!(last("tile/1/"), Some("tile/1/001.p/17"));
        assert_eq!(last("tile/2/"), Some("tile/2/000.p/1"));
        assert!(tiles.iter().all(|tile| tile.path.contains(".p/") || tile.bytes.len() == 8192));
        let later: Vec<Tile> = hashes(&tree, 69_900).collect();
        assert_eq!(
            later.iter().map(|tile| &*tile.path).collect::<Vec<_>>(),
            ["tile/0/273.p/112", "tile/1/001.p/17", "tile/2/000.p/1"]
        );
    }

    #[test]
    fn bundles_are_read_as_they_are_written() {
        let all: Vec<Hash> = (0..=255).chain(0..10).map(|n| [n; 32]).collect();
        let bundles: Vec<Tile> = entries(&all, 0).collect();
        assert_eq!(
            bundles.iter().map(|tile| tile.path.clone()).collect::<Vec<_>>(),
            entry_paths(266).collect::<Vec<_>>()
        );
        let read: Option<Vec<Vec<Hash>>> = bundles.iter().map(|tile| read_entries(&tile.bytes)).collect();
        assert_eq!(read.map(|read| read.concat()), Some(all));
        assert_eq!(read_entries(&[0, 31]), None);
    }
}
