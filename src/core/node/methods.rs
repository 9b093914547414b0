//! The dispatch of typed methods that need the peer, the index or the network. All others go to the open home.

use serde_json::Value;
use tokio::sync::oneshot;

use super::{Node, NodeError, capacity};
use crate::api::{
    Error,
    admin::{GetTurnedAway, SendExtension},
    hiring::methods as hiring,
    hub::exchange,
    hub::membership,
    hub::operation,
    hub::requests,
    hub::search,
    hub::series,
    jobs::{hosting, postings, selection},
    method::{Call, Method, decode, encode},
    search::candidate::RunSearch,
};

/// Takes a method's output, encoded.
pub(super) type Sender = oneshot::Sender<Result<Value, Error>>;

/// The guard of a method that is not in the phone app.
macro_rules! is_on {
    (computer) => {
        const { !crate::system::IS_BROWSER }
    };
}

/// A handler under `now` returns its method's output. One under `later` keeps the sender, and its error ends the node.
macro_rules! dispatch {
    ($node:ident, $params:ident, $sender:ident:
        now { $($now:ty $([$now_only:ident])? => $answer:expr,)* }
        later { $($later:ty $([$later_only:ident])? => $begin:expr,)* }
    ) => {
        /// Whether an open home cannot answer a call by itself.
        pub(super) fn needs_node(call: &Call) -> bool {
            [$(<$now>::NAME,)* $(<$later>::NAME,)*].contains(&call.method.as_str())
        }

        pub(super) async fn invoke($node: &mut Node, call: Call, $sender: Sender) -> Result<(), NodeError> {
            let affects_capacity = capacity::depends_on(&call);
            let result = match call.method.as_str() {
                $(<$now>::NAME $(if is_on!($now_only))? => match decode::<$now>(call.params) {
                    #[allow(unused_variables, reason = "some methods have no parameters")]
                    Ok($params) => {
                        let output: Result<<$now as Method>::Output, Error> = $answer;
                        $node.own.commit(output).and_then(|output| encode(&output))
                    }
                    Err(error) => Err(error),
                },)*
                $(<$later>::NAME $(if is_on!($later_only))? => match decode::<$later>(call.params) {
                    #[allow(unused_variables, reason = "some methods have no parameters")]
                    Ok($params) => return $begin,
                    Err(error) => Err(error),
                },)*
                _ => $node.own.invoke(call).await,
            };
            if affects_capacity {
                $node.review_capacity().await;
            }
            // A client that hung up does not want the answer.
            let _ = $sender.send(result);
            $node.tell_news();
            Ok(())
        }
    };
}

dispatch! { node, params, sender:
    now {
        exchange::ListChannels => node.channels().await,
        exchange::NoteFetched => node.note_fetched(params.asked),
        exchange::NoteParcel => node.note_parcel(&params),
        exchange::SealParcel => node.seal_parcel(&params),
        exchange::TakeMessages => node.take_messages(&params),
        requests::AnswerRequests => Box::pin(node.answer_requests(&params)).await,
        requests::GetRequest => node.request_about(&params),
        requests::ListUnanswered => node.unanswered(),
        requests::NoteResponse => node.note_response(&params),
        hiring::CountLeads [computer] => node.count_leads(params),
        hiring::ListCandidates [computer] => node.own.candidates(params, |view| node.peer.has_withdrawn(view)),
        hiring::TendJobs [computer] => node.tend_jobs(params),
        crate::api::hub::employer::AddJoinedHub [computer] => node.add_joined_hub(params).await,
        crate::api::hub::employer::RemoveJoinedHub [computer] => node.remove_joined_hub(params).await,
        crate::api::privacy::FindSimilar => node.find_similar(params),
        operation::CheckHideToken [computer] => node.check_hide_token(&params.token),
        operation::CreateInvitation [computer] => node.create_invitation(params),
        operation::GetHubStatus [computer] => node.hub_status().await,
        GetTurnedAway [computer] => Ok(node.turned_away().await),
        operation::ListDueMails [computer] => node.list_due_mails(),
        operation::ReloadHub [computer] => node.reload_hub().await,
        operation::RemoveMailbox [computer] => node.remove_mailbox(params.member),
        operation::SettleMail [computer] => node.settle_mail(params).await,
        operation::Unsubscribe [computer] => node.unsubscribe(&params.token),
        operation::UseHideToken [computer] => node.use_hide_token(&params.token),
        series::DropEndedClaims => Box::pin(node.drop_ended_claims()).await,
        search::NoteHttpsContact => node.note_https_contact(params.hub, params.is_reached),
        search::PrepareHubSearch => node.prepare_hub_search(&params.subject),
        series::GetDeposit => node.series_deposit(params),
        series::GetDuties => Box::pin(node.series_duties()).await,
        series::NoteMailbox => node.note_mailbox(params),
        series::NoteWithdrawn => node.note_withdrawn(params),
        series::SignAnew => Box::pin(node.sign_series_anew()).await,
        hosting::GetBoardJob [computer] => node.board_job(params.posting),
        hosting::GetBoardPage [computer] => node.board_page(params.after),
        hosting::ListHostedPostings [computer] => node.list_hosted_postings(params.after),
        hosting::RemoveHostedPosting [computer] => node.remove_hosted_posting(params.posting),
        hosting::TakeListed => node.take_listed(params).await,
        postings::ListPostings => node.listings(params.skip, params.most).map(Some),
        postings::Post [computer] => node.post_with_details(params),
        postings::RenewPostings [computer] => node.renew_postings(),
        postings::WithdrawPosting [computer] => node.withdraw_posting(params.0),
        selection::CountDemand => node.posting_index.of(&node.notices).demand(&node.own, &params.seeker),
        selection::ListJobDigests => node.posting_index.of(&node.notices).job_digests(&node.own),
        selection::SelectPostings => node.posting_index.of(&node.notices).select(&node.own, &params),
    }
    later {
        membership::ApplyMemberships => node.apply_memberships(sender).await,
        membership::AwaitSought [computer] => node.await_sought(sender),
        membership::TellLocation [computer] => node.take_location(params, sender).await,
        membership::VisitCorrespondents => node.visit_correspondents(sender).await,
        exchange::AwaitSignals => node.await_signals(params.seen, sender),
        exchange::FetchNow => node.fetch_now(params.waits, sender),
        hiring::SearchJob [computer] => node.search_job(params, sender),
        operation::AnswerRequest [computer] => node.answer_hub_over_http(params, sender).await,
        RunSearch [computer] => node.run_search(params, sender),
        SendExtension => node.send_extension(params, sender).await,
    }
}
