//! What a running node does for the wallet.

use knackmesh_protocol::credential::cv::{self, CvFormat};

use crate::{
    api::{method::Sender, wallet::words::ReviewCv},
    runtime::{Node, NodeError},
};

#[knackmesh_macros::operations]
impl Node {
    /// Reading takes long enough to hold up other requests.
    #[operation(Computer, WithoutIndex, role = Anyone)]
    pub(crate) fn review_cv(
        &self,
        asked: ReviewCv,
        sender: Sender<Option<knackmesh_protocol::credential::cv::Review>>,
    ) -> Result<(), NodeError> {
        let vocabulary = self.own.vocabulary.clone();
        crate::system::spawn_blocking(move || {
            let review = || cv::review_in(asked.year, CvFormat::Text, &asked.text, &vocabulary).ok();
            // A client that hung up does not want the answer.
            let _ = sender.send(Ok((vocabulary.digest() == asked.vocabulary).then(review).flatten()));
        });
        Ok(())
    }
}
