//! The dispatch of typed methods. Each runs in one transaction.

use serde_json::Value;

use super::OpenHome;
use crate::control::{
    self, Refusal,
    method::{Call, Method, decode, encode, not_understood},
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
    pub(super) async fn invoke(&mut self, call: Call) -> Result<Value, Refusal> {
        self.enforce_retention();
        let result = self.dispatch(call).await;
        self.commit(result)
    }

    async fn dispatch(&mut self, call: Call) -> Result<Value, Refusal> {
        dispatch! { call, params:
            control::exports::ConsentRecords => self.consent_records(params.skip),
            control::exports::ExportedLists => self.exported_lists(params.add),
            control::delivery::AcknowledgeEvent => self.store.dequeue_erasure(params.0),
            control::delivery::GetRecordGap => self.record_gap(params),
            control::delivery::ListEvents => self.events(params),
            control::delivery::Track => self.track(params),
            control::publication::GetPublication => self.publication_state(params),
            control::verification::GetPresented => self.presented_texts(params.inquiry),
            control::verification::Witnesses => self.witnesses(params),
        }
    }
}
