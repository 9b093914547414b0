//! The system's randomness, or a simulation's.

use std::panic::Location;

use getrandom::Error;

use crate::simulation;

#[track_caller]
pub fn fill(bytes: &mut [u8]) -> Result<(), Error> {
    let Some(simulation) = simulation::current() else { return getrandom::fill(bytes) };
    simulation.fill(Location::caller().file(), bytes);
    Ok(())
}

#[track_caller]
pub fn u64() -> Result<u64, Error> {
    let mut bytes = [0; 8];
    fill(&mut bytes).map(|()| u64::from_le_bytes(bytes))
}

#[track_caller]
pub fn u32() -> Result<u32, Error> {
    u64().map(|number| number as u32)
}
