//! The check of a request's uploads.

use crate::{
    api::{Code, Error, Exit},
    client::workspace::uploads::are_readable,
    page::seat::Seat,
};

/// Refuses the files of a request if reading them costs too much.
pub(in crate::page) async fn check(seat: &Seat, files: &[&[u8]]) -> Result<(), Error> {
    if files.is_empty() {
        return Ok(());
    }
    let _turn = seat.place.heavy_turn().await;
    are_readable(files).await?.then_some(()).ok_or_else(|| {
        let message = "the file takes too long or too much memory to read";
        Error::new(Exit::Usage, message, "save it as plain text or CSV").with_code(Code::UPLOAD_TOO_HEAVY)
    })
}
