//! The dispatch of typed methods that need the peer, the index or the network. All others go to the open home.

use serde_json::Value;
use tokio::sync::oneshot;

use super::{Node, NodeError};
use crate::api::{
    Error,
    admin::SendExtension,
    hiring::methods as hiring,
    jobs::postings,
    method::{Call, Method, decode, encode},
};

/// Takes a method's output, encoded.
pub(super) type Sender = oneshot::Sender<Result<Value, Error>>;

/// A handler under `now` returns its method's output. One under `later` keeps the sender, and its error ends the node.
macro_rules! dispatch {
    ($node:ident, $params:ident, $sender:ident:
        now { $($now:ty => $answer:expr,)* }
        later { $($later:ty => $begin:expr,)* }
    ) => {
        /// Whether an open home cannot answer a call by itself.
        pub(super) fn needs_node(call: &Call) -> bool {
            [$(<$now>::NAME,)* $(<$later>::NAME,)*].contains(&call.method.as_str())
        }

        pub(super) async fn invoke($node: &mut Node, call: Call, $sender: Sender) -> Result<(), NodeError> {
            let result = match call.method.as_str() {
                $(<$now>::NAME => match decode::<$now>(call.params) {
                    #[allow(unused_variables, reason = "some methods have no parameters")]
                    Ok($params) => {
                        let output: Result<<$now as Method>::Output, Error> = $answer;
                        $node.own.commit(output).and_then(|output| encode(&output))
                    }
                    Err(error) => Err(error),
                },)*
                $(<$later>::NAME => match decode::<$later>(call.params) {
                    Ok($params) => return $begin,
                    Err(error) => Err(error),
                },)*
                _ => $node.own.invoke(call).await,
            };
            // A client that hung up does not want the answer.
            let _ = $sender.send(result);
            $node.tell_news();
            Ok(())
        }
    };
}

dispatch! { node, params, sender:
    now {
        hiring::CountLeads => node.count_leads(params),
        hiring::ListCandidates => node.own.candidates(params, |view| node.peer.has_withdrawn(view)),
        hiring::TendJobs => node.tend_jobs(params),
        postings::ListPostings => node.listings(params.skip, params.most).map(Some),
        postings::Post => node.post_with_details(params),
        postings::RenewPostings => node.renew_postings(),
        postings::WithdrawPosting => node.withdraw_posting(params.0),
    }
    later {
        hiring::SearchJob => node.search_job(params, sender),
        SendExtension => node.send_extension(params, sender).await,
    }
}
