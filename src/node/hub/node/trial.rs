//! A new hub's trial: what the node knows of its backup and its e-mail.

use knackmesh_protocol::hub::{rules::Safeguard, storage::StorageError};
use tracing::info;

use super::server::{Decision, Server};
use crate::{
    api::{Code, Error, Exit},
    runtime::Node,
    store::Store,
};

impl Server {
    /// What is decided holds even if the disk does not take it, so that a full disk makes no trial of an upgraded hub.
    pub(super) fn settle_trial(
        &mut self,
        store: &Store,
        proven: Option<Safeguard>,
    ) -> Result<(), StorageError> {
        let Decision { value, saved } = self.decide(store, |hub, table| hub.settle_trial(table, proven))?;
        self.hub.settings_mut().trial_lacks = value;
        saved
    }

    /// The code for a test e-mail, while the trial waits for one. A full disk does not hold that e-mail up.
    pub(super) fn code_to_mail(&mut self, store: &Store) -> Result<Option<String>, StorageError> {
        if !self.hub.settings().trial_lacks.contains(&Safeguard::Mail) {
            return Ok(None);
        }
        self.decide(store, |hub, table| hub.note_test_mail(table))?;
        Ok(Some(self.hub.test_mail_code()))
    }

    fn prove(&mut self, store: &Store, safeguard: Safeguard) -> Result<(), Error> {
        let was_trial = !self.hub.settings().trial_lacks.is_empty();
        self.settle_trial(store, Some(safeguard))?;
        if was_trial && self.hub.settings().trial_lacks.is_empty() {
            info!("the hub's trial is over");
        }
        Ok(())
    }
}

#[knackmesh_macros::operations]
impl Node {
    /// Counts the replica's backup for the trial, if there is one.
    ///
    /// The replica names a backup only once it has read it back.
    #[operation(Computer, role = Owner)]
    pub(crate) fn prove_backup(&mut self) -> Result<(), Error> {
        let Some(server) = &mut self.hub_server else { return Ok(()) };
        if server.hub.settings().trial_lacks.contains(&Safeguard::Backup)
            && self.own.replica_status()?.is_some_and(|replica| replica.backed_up.is_some())
        {
            server.prove(&self.own.store, Safeguard::Backup)?;
        }
        Ok(())
    }

    /// Counts the test e-mail that had this code.
    #[operation(Computer, role = Owner)]
    pub(crate) fn prove_mail(&mut self, code: &str) -> Result<(), Error> {
        let (server, store) = self.operated_hub()?;
        if code.trim() != server.hub.test_mail_code() {
            if !server.hub.has_sent_test_mail(&store.mailboxes())? {
                let hint = "while the hub runs, `knack hub test-mail ADDRESS` sends one";
                let error = Error::new(Exit::Refused, "the hub has sent no test e-mail with a code", hint);
                return Err(error.with_code(Code::HUB_TRIAL_UNSENT));
            }
            let hint =
                "enter its eight digits; `knack hub test-mail ADDRESS` sends another while the hub runs";
            let error = Error::new(Exit::Refused, "that is not the code of the test e-mail", hint);
            return Err(error.with_code(Code::HUB_TRIAL_CODE));
        }
        server.prove(store, Safeguard::Mail)
    }
}
