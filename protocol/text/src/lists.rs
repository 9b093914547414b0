//! Lists of numbers in one array (compressed sparse rows), which a file holds as it is.

use crate::asset;

/// The position at which each list begins, the one at which the last ends, and then the items.
#[derive(Clone, Debug)]
pub(crate) struct Lists(Vec<u32>);

impl Lists {
    /// `count` lists from pairs of a list's number and an item. Items keep their order.
    pub fn of(entries: &[(u32, u32)], count: usize) -> Lists {
        let mut numbers = vec![0; count + 1 + entries.len()];
        numbers[0] = count as u32 + 1;
        for (list, _) in entries {
            numbers[*list as usize + 1] += 1;
        }
        for list in 0..count {
            numbers[list + 1] += numbers[list];
        }
        let mut next = numbers[..count].to_vec();
        for (list, item) in entries {
            numbers[next[*list as usize] as usize] = *item;
            next[*list as usize] += 1;
        }
        Lists(numbers)
    }

    /// `None` in a browser, as with [`asset::precomputed`].
    pub fn precomputed(name: &str) -> Option<Lists> {
        let (numbers, _) = asset::precomputed_bytes(name)?.as_chunks();
        Some(Lists(numbers.iter().map(|number| u32::from_le_bytes(*number)).collect()))
    }

    pub fn count(&self) -> usize {
        self.0[0] as usize - 1
    }

    /// Empty if there is no such list.
    pub fn get(&self, list: usize) -> &[u32] {
        if list < self.count() { &self.0[self.0[list] as usize..self.0[list + 1] as usize] } else { &[] }
    }

    #[cfg(test)]
    pub fn assert_precomputed(&self, name: &str) {
        asset::assert_file(
            name,
            "u32",
            &Vec::from_iter(self.0.iter().flat_map(|number| number.to_le_bytes())),
        );
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn items_keep_their_list_and_their_order() {
        let lists = Lists::of(&[(2, 9), (0, 7), (2, 1)], 3);
        assert_eq!([0, 1, 2, 3].map(|list| lists.get(list)), [&[7][..], &[], &[9, 1], &[]]);
        assert_eq!([lists.count(), Lists::of(&[], 0).count()], [3, 0]);
    }
}
