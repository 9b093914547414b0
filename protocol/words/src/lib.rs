//! Vectors of English word pieces, by which `knackmesh_protocol::linking` reads texts. They are in a package of their own
//! because a registry takes no more than 10 MB at once.
//!
//! README.md says what the files hold and where they come from.

/// Word pieces, one a line. The line is the piece's number; pieces from inside a word begin with `##`.
pub static PIECES: &str = include_str!("../vocab.txt");

/// 256 signed bytes for each piece.
pub static ROWS: &[u8] = include_bytes!("../tok.i8");

/// What the bytes of each piece are multiplied by: 16 bits, little-endian.
pub static SCALES: &[u8] = include_bytes!("../tok.u16");

/// The dot product of two vectors whose components fit in a signed byte, so that the sum fits in 32 bits.
///
/// The loop compiles to SIMD multiply-add instructions. It lives here because debug builds optimise this package fully.
#[inline(never)]
pub fn dot(a: &[i16; 256], b: &[i16; 256]) -> i32 {
    // Runs of 32 fill whole SSE2 registers: twice as fast as one loop over all components.
    let run =
        |(a, b): (&[i16], &[i16])| a.iter().zip(b).map(|(a, b)| i32::from(*a) * i32::from(*b)).sum::<i32>();
    let mut sum = 0;
    for runs in a.chunks_exact(32).zip(b.chunks_exact(32)) {
        sum += run(runs);
    }
    sum
}

/// The same with the second vector in half the memory.
#[inline(never)]
pub fn dot_packed(a: &[i16; 256], b: &[i8; 256]) -> i32 {
    let run =
        |(a, b): (&[i16], &[i8])| a.iter().zip(b).map(|(a, b)| i32::from(*a) * i32::from(*b)).sum::<i32>();
    let mut sum = 0;
    for runs in a.chunks_exact(32).zip(b.chunks_exact(32)) {
        sum += run(runs);
    }
    sum
}

/// A stored row of signed bytes as a vector for [`dot`].
#[inline(never)]
pub fn widened(row: &[u8; 256]) -> [i16; 256] {
    let mut vector = [0; 256];
    for (component, byte) in vector.iter_mut().zip(row) {
        *component = i16::from(*byte as i8);
    }
    vector
}
