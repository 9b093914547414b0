//! A rate limit for each address group, for servers beside the peer.

use core::net::IpAddr;

use super::{
    contact::Group,
    party::{Party, Rate, Turns},
};
use crate::{limits::BUDGETS_MAX, time::Timestamp};

/// A token bucket for each IPv4 /24 and IPv6 /48.
#[derive(Clone, Debug)]
pub struct RateLimit {
    rate: Rate,
    turns: Turns,
}

impl RateLimit {
    /// Allows `burst` requests at once, and one more every `every_ms`.
    pub fn new(burst: u64, every_ms: u64) -> Self {
        RateLimit { rate: Rate { burst, every_ms }, turns: Turns::default() }
    }

    /// Counts a request; false if its group is over the limit.
    pub fn admit(&mut self, from: IpAddr, now: Timestamp) -> bool {
        let group = match from.to_canonical() {
            IpAddr::V4(address) => Group::v4(address.octets()),
            IpAddr::V6(address) => Group::v6(address.octets()),
        };
        self.turns.take(Party::group(group), 1, self.rate, now, BUDGETS_MAX) == Some(true)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_group_uses_up_its_own_budget_alone() {
        let (mut limit, now) = (RateLimit::new(3, 100), Timestamp::from_unix_ms(1_000_000));
        assert_eq!((1..9).filter(|host| limit.admit([192, 0, 2, *host].into(), now)).count(), 3);
        assert!(limit.admit([198, 51, 100, 1].into(), now));
        assert!(limit.admit([192, 0, 2, 1].into(), now.plus_ms(100)));
    }
}
