//! Whether a change of share is more than chance: Fisher's exact test, with the Benjamini-Hochberg procedure across skills.

/// The expected part of the reported trends that is due to chance.
const FALSE_DISCOVERY_RATE: f64 = 0.05;
/// Sums of fractions miss whole numbers by less.
const ROUNDING: f64 = 1e-6;

/// A skill's votes in one period. Each employer has one vote, which it divides among its postings.
#[derive(Clone, Copy, Debug)]
pub(super) struct Votes {
    pub asking: f64,
    pub employers: usize,
}

/// The test, for samples of up to some size.
pub(super) struct Fisher {
    ln_factorials: Vec<f64>,
}

impl Fisher {
    pub fn new(employers: usize) -> Self {
        let sums = (0..=employers).scan(0.0, |sum, n| {
            *sum += (n.max(1) as f64).ln();
            Some(*sum)
        });
        Fisher { ln_factorials: sums.collect() }
    }

    /// The two-sided p-value of a difference, after the vote that supports it most is removed from each period. Fractions of
    /// votes are rounded against the difference.
    pub fn p_value(&self, a: Votes, b: Votes) -> f64 {
        let is_a_higher = a.asking * b.employers as f64 > b.asking * a.employers as f64;
        let (high, low) = if is_a_higher { (a, b) } else { (b, a) };
        let (high_all, low_all) = (high.employers.saturating_sub(1), low.employers.saturating_sub(1));
        let high_asking = ((high.asking + ROUNDING).floor() as usize).saturating_sub(1);
        let low_asking = ((low.asking - ROUNDING).ceil() as usize).min(low_all);
        (2.0 * self.upper_tail((high_asking, high_all), (low_asking, low_all))).min(1.0)
    }

    /// The hypergeometric probability that the first sample has at least so many of all who ask.
    fn upper_tail(&self, (asking, all): (usize, usize), (other_asking, other_all): (usize, usize)) -> f64 {
        let ln_choose =
            |n: usize, k: usize| self.ln_factorials[n] - self.ln_factorials[k] - self.ln_factorials[n - k];
        let both = asking + other_asking;
        let ln_ways = ln_choose(all + other_all, both);
        (asking..=all.min(both))
            .map(|k| (ln_choose(all, k) + ln_choose(other_all, both - k) - ln_ways).exp())
            .sum()
    }
}

/// The greatest of these p-values that counts as a trend, if any does.
pub(super) fn threshold(mut p_values: Vec<f64>) -> Option<f64> {
    p_values.sort_by(f64::total_cmp);
    let step = FALSE_DISCOVERY_RATE / p_values.len() as f64;
    p_values.into_iter().enumerate().rfind(|(rank, p)| *p <= step * (rank + 1) as f64).map(|(_, p)| p)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tail_is_that_of_the_lady_tasting_tea() {
        let fisher = Fisher::new(8);
        assert!((fisher.upper_tail((4, 4), (0, 4)) - 1.0 / 70.0).abs() < 1e-12);
        assert!((fisher.upper_tail((3, 4), (1, 4)) - 17.0 / 70.0).abs() < 1e-12);
    }

    #[test]
    fn the_threshold_is_the_last_p_value_below_its_step() {
        assert_eq!(threshold(vec![0.9, 0.03, 0.001, 0.035]), Some(0.035));
        assert_eq!(threshold(vec![0.9, 0.03, 0.8, 0.7]), None);
        assert_eq!(threshold(Vec::new()), None);
    }
}
