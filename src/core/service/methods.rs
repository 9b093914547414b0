//! The dispatch of typed methods. Each runs in one transaction.

use serde_json::Value;

use super::{OpenHome, wallet::export};
use crate::api::{
    Error, exports,
    hiring::methods as hiring,
    hub::{membership, observed},
    inquiry::{delivery, details},
    issuer::{batch, mailing, once, pickup},
    jobs::{applications, hosting, postings, trends},
    method::{Call, Method, decode, encode, not_understood},
    openid4vci, openid4vp, place, privacy, profiles,
    publication::{certified, state},
    search::feedback,
    share, table,
    trust::{anchors, witnesses},
    wallet::{paper, words},
    workforce,
};
use crate::system::IS_BROWSER;

/// Pairs each method with its handler, which must return the method's output. Those after `computer:` are not in the phone app.
macro_rules! dispatch {
    ($call:ident, $params:ident: $($phone:ty => $first:expr,)* ; computer: $($computer:ty => $second:expr,)*) => {
        dispatch!(@all $call, $params: $($phone, true => $first,)* $($computer, !IS_BROWSER => $second,)*)
    };
    (@all $call:ident, $params:ident: $($method:ty, $is_built:expr => $handler:expr,)*) => {
        match $call.method.as_str() {
            $(<$method>::NAME if const { $is_built } => {
                #[allow(unused_variables, reason = "some methods have no parameters")]
                let $params: $method = decode($call.params)?;
                let output: <$method as Method>::Output = $handler?;
                encode(&output)
            })*
            other => Err(not_understood(other)),
        }
    };
}

impl OpenHome {
    pub(crate) async fn invoke(&mut self, call: Call) -> Result<Value, Error> {
        self.enforce_retention();
        let result = self.dispatch(call).await;
        self.commit(result)
    }

    async fn dispatch(&mut self, call: Call) -> Result<Value, Error> {
        dispatch! { call, params:
            applications::CancelApplication => self.cancel_application(&params.0),
            applications::GetApplication => self.application_to_send(&params.0),
            applications::ListApplications => self.applications(params.only_waiting),
            applications::NoteApplicationAtHub => self.note_application_at_hub(&params.0),
            applications::PreviewApplication => self.preview_application(params.0).await,
            applications::QueueApplication => self.queue_application(params).await,
            applications::SettleApplication => self.settle_application(params),
            hosting::ListCursors => self.list_cursors(),
            hosting::ListHostingDuties => self.hosting_duties(),
            postings::GetStoredAdvert => self.stored_advert(params.0),
            postings::ListOwnPostings => self.own_postings(),
            postings::StoreAdvert => self.store.add_fetched_advert(params.digest, &params.text),
            export::GetCredentialText => self.credential_text(&params.id),
            exports::ConsentRecords => self.consent_records(params.skip),
            delivery::AllowUnsealed => self.allow_unsealed(params.number),
            delivery::ListErasuresAtHub => self.erasures_at_hub(),
            delivery::GetRecordGap => self.record_gap(params),
            crate::api::hub::requests::GetNodeHubs => self.hubs_of_node(&params.node),
            crate::api::hub::requests::NoteNodeHub => self.note_node_hub(params.node, params.hub),
            delivery::Track => self.track(params),
            hiring::JobOfInquiry => self.job_of_inquiry(params.inquiry),
            hiring::ListJobs => self.saved_jobs(params),
            details::GetCv => self.received_cv(params.number),
            details::GetDirectory => self.directory(params),
            details::GetIssuerNames => self.presented_issuers(params.number),
            details::GetOrganisation => self.read_organisation(params.with_logo),
            details::GetStandings => self.standings(&params.numbers),
            details::RecordWebsiteCheck => self.store.inquiries.put_website_check(&params.did, &params.check),
            details::SendReply => self.recall_presentable(params.number).await.and_then(|()| self.accept(params.number, &params.reply)),
            share::AddFolderHub => self.add_folder_hub(params.hub),
            share::CompareFolder => self.compare_folder(params),
            share::CreatePortfolio => self.create_portfolio(params.draft).await,
            share::EndPortfolio => self.end_portfolio(&params.id),
            share::EndShare => self.end_share(&params.key),
            share::GetPortfolio => self.portfolio_text(&params.id),
            share::GetShareSite => self.share_site().map(Some),
            share::ListDueUploads => self.due_uploads(&params.hub),
            share::ListFolderHubs => self.folder_hubs(),
            share::ListPortfolios => self.portfolios(),
            share::NoteUploaded => self.note_uploaded(params),
            pickup::ListCollections => self.collections(params),
            pickup::NoteCollectionAtHub => self.note_collection_at_hub(&params.id),
            pickup::SetCollection => self.set_collection(params),
            pickup::SignClaim => self.sign_pickup_claim(&params.code),
            crate::api::hub::employer::ListAllJoinedHubs => self.all_joined_hubs(),
            crate::api::hub::employer::ListJoinedHubs => self.joined_hubs(),
            membership::AddMembership => self.add_membership(params.membership),
            membership::ChangeMembership => self.change_membership(&params.hub, params.change),
            membership::ListMemberships => self.memberships(),
            observed::GetCheckInToken => self.check_in_token(),
            observed::IsForeignToken => self.is_foreign_token(&params),
            paper::DeclarePapers => self.declare_papers(params.certificates),
            words::GetOwnWords => self.own_words(),
            words::SetOwnWords => self.set_own_words(params.words),
            privacy::GetExposure => self.exposure(),
            privacy::ListJoinedSurveys => self.survey_consents(),
            privacy::ListRecipients => self.recipients(),
            privacy::MayBeListed => self.may_be_listed(),
            privacy::SetDiscreet => self.store.set(super::publication::exposure::DISCREET, &params.is_on),
            profiles::GetHandover => self.handover(&params.id),
            profiles::GetNeededUntil => self.needed_until(),
            profiles::SeedProfile => self.seed_profile(&params.name, params.with_claims),
            profiles::TakeHandover => self.take_handover(params.handover),
            place::GetPlace => self.get_place(params),
            place::SetPlace => self.set_place(params.0),
            certified::GetTitles => self.titles(params.0).await,
            certified::GetLevelChoices => self.level_choices().await,
            certified::GetOwnLevels => self.own_levels(),
            certified::ChooseLevel => self.choose_level(&params),
            state::GetPublication => self.publication_state(params),
            anchors::Anchors => self.anchors(params),
            witnesses::GetPresented => self.presented_texts(params.inquiry),
            witnesses::Witnesses => self.witnesses(params),
            ; computer:
            applications::ListApplicants => self.applicants(params.posting),
            hosting::NoteHosting => self.note_hosting(params),
            hosting::SetOnBoard => self.set_on_board(params.posting, params.is_on),
            hosting::SignHostings => self.sign_hostings(&params.postings, params.owner),
            hosting::SignUnhosting => self.sign_unhosting(&params.hub, params.version),
            trends::CountImported => self.count_imported(params.jobs, crate::clock::today()),
            trends::ForgetImported => self.forget_imported(),
            trends::GetTrends => self.trends(&params, crate::clock::today()),
            exports::ExportedLists => self.exported_lists(params.add),
            delivery::AcknowledgeEvent => self.store.dequeue_erasure(params.0),
            delivery::ListEvents => self.events(params),
            crate::api::team::GetStaffing => self.staffing(params.contract),
            hiring::AcknowledgeMatchEvent => self.acknowledge_match_event(params.id),
            hiring::ContactMatches => self.contact_matches(params),
            hiring::DeleteJob => self.delete_job(params.number),
            hiring::FillPosition => self.fill_position(params),
            hiring::GetJob => self.saved_job(params.number),
            hiring::LinkPosting => self.link_posting(params.number, params.key),
            hiring::ListMatchEvents => self.match_events(params),
            hiring::MarkSeen => self.mark_job_seen(params.number),
            hiring::SaveJob => self.save_job(params),
            hiring::SetShortlisted => self.set_shortlisted(params),
            hiring::ShortlistViews => self.shortlist_views(params),
            details::CloseInquiries => self.close_inquiries(&params.numbers, &params.last_message),
            details::SendRequests => self.inquire(&params.order, &params.job, &params.summaries),
            details::SetOrganisation => self.set_organisation(params.profile),
            openid4vci::CheckPin => self.check_pin(params),
            openid4vci::GetOffered => self.offered(&params.id),
            openid4vci::HandOverToWallet => self.hand_over_to_wallet(params.claim),
            openid4vci::ListTokenStatusLists => self.token_status_lists(),
            openid4vci::SignKeyProof => self.sign_key_proof(&params.proof),
            openid4vp::AddAsk => self.add_ask(params.ask),
            openid4vp::ForgetAsk => self.forget_ask(&params.id),
            openid4vp::GetAsk => self.kept_ask(&params.id),
            openid4vp::GetVerifierName => self.verifier_name(),
            openid4vp::NoteRefusedResponse => self.note_refused_response(params),
            openid4vp::SettleAsk => self.settle_ask(params),
            openid4vp::Share => self.share(params.order).await,
            openid4vp::SignRequestObject => self.sign_request_object(&params.claims),
            batch::CheckBadges => self.check_badges(&params.orders),
            once::FindSigned => self.find_signed(&params.names),
            once::SignOnce => self.sign_once(params),
            mailing::GetRelay => self.mail_relay(),
            mailing::NextMail => self.next_mail(),
            mailing::QueueMails => self.queue_mails(params),
            mailing::SetRelay => self.set_mail_relay(params.relay),
            mailing::SettleMail => self.settle_pickup_mail(params),
            share::GetHostedStatusList => self.hosted_status_list(&params.folder, &params.name),
            share::OpenShare => self.open_share(&params.key),
            pickup::AddCheckLinks => self.add_check_links(&params.numbers, params.renew),
            pickup::CheckPickups => self.check_pickups(params),
            pickup::CreatePickups => self.create_pickups(params),
            pickup::GetPickups => self.get_pickups(params),
            pickup::GetStatusUrl => self.status_url_of(&params.id),
            pickup::ListClasses => self.pickup_classes(params),
            pickup::ListIssuedDirectly => self.issued_directly(params),
            pickup::ListPickups => self.list_pickups(&params.filter),
            pickup::ResendPickup => self.resend_pickup(params),
            pickup::RevokePickup => self.revoke_pickup(params),
            pickup::SetStatusUrl => self.set_status_url(params.url),
            feedback::GiveFeedback => self.give_feedback(&params.feedback),
            privacy::FindCandidate => self.find_candidate(&params.who),
            workforce::FollowSurvey => self.follow_survey(params),
            table::ListLayouts => self.layouts(),
            table::RememberLayout => self.remember_layout(params.layout),
            workforce::ListSettledNames => self.settled_names(),
            workforce::RefreshSurveys => self.refresh_surveys().await,
            workforce::SettleNames => self.settle_names(params),
        }
    }
}
