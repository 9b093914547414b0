//! The dispatch of typed methods. Each runs in one transaction.

use serde_json::Value;

use super::{OpenHome, wallet::export};
use crate::api::{
    Error, exports,
    inquiry::delivery,
    method::{Call, Method, decode, encode, not_understood},
    publication::state,
    trust::witnesses,
};

/// Pairs each method with its handler, which must return the method's output.
macro_rules! dispatch {
    ($call:ident, $params:ident: $($method:ty => $handler:expr,)*) => {
        match $call.method.as_str() {
            $(<$method>::NAME => {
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
            export::GetCredentialText => self.credential_text(&params.id),
            exports::ConsentRecords => self.consent_records(params.skip),
            exports::ExportedLists => self.exported_lists(params.add),
            delivery::AcknowledgeEvent => self.store.dequeue_erasure(params.0),
            delivery::GetRecordGap => self.record_gap(params),
            delivery::ListEvents => self.events(params),
            delivery::Track => self.track(params),
            state::GetPublication => self.publication_state(params),
            witnesses::GetPresented => self.presented_texts(params.inquiry),
            witnesses::Witnesses => self.witnesses(params),
        }
    }
}
