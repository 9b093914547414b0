//! What is asked of a home that keeps a log or cosigns others, and what it says.

pub mod outcome;
pub mod report;

use std::path::PathBuf;

use knackmesh_protocol::{
    id::{Id, NodeId},
    limits::LOG_PAGE,
    log::{
        call::{Answer, Call},
        copy::{Hashes, Piece},
    },
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::api::{method::methods, tlog::outcome::StartReport};

/// How a log stands.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct LogState {
    /// Its name and public key.
    pub key: String,
    /// Who cosigns it, as a policy.
    pub policy: String,
    /// How many entries have a place.
    pub size: u64,
    /// How much was issued since.
    pub pending: u64,
    /// The state that was signed last, with its signatures.
    pub checkpoint: String,
    /// Up to which size holders have proofs.
    pub proven: u64,
}

impl LogState {
    /// What to do with a home that may lack entries of its log.
    pub const BEHIND: &str = "if this home is an old copy, put the latest in its place, or fetch what it lacks: `knack issuer log recover`. \
                              If the log's key was stolen: `knack issuer log disavow`";
}

/// What opens an entry.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OpeningRow {
    /// Its place.
    pub entry: u64,
    /// The salt, as 64 hexadecimal digits.
    pub salt: Id,
    /// What identifies the credential.
    pub credential: Id,
    /// The file that it was written into, if any.
    pub file: Option<PathBuf>,
}

methods! {
    /// With `after`, it takes the place of an earlier log, which ends.
    StartLog "log.start" { name: String, policy: String, after: bool } -> StartReport where Computer
        => |home, p| home.start_log(&p.name, &p.policy, p.after);
    GetLogState "log.state" {} -> LogState where Computer => |home, _| home.log_state();
    ListLogEntries "log.entries" { from: u64 } -> Hashes<LOG_PAGE> where Computer => |home, p| home.log_entries(p.from);
    /// Gives what is pending its places, and signs the new checkpoint.
    GrowLog "log.grow" {} -> LogState where Computer => |home, _| home.grow();
    /// Takes in signatures of witnesses under the last checkpoint, a line for each.
    TakeCosignatures "log.take_cosignatures" { lines: String } -> LogState where Computer
        => |home, p| home.take_cosignatures(&p.lines);
    /// Also returns from where to ask for more.
    ListOpenings "log.openings" { from: u64 } -> (Vec<OpeningRow>, Option<u64>) where Computer => |home, p| home.openings(p.from);
    /// Holders have proofs of the first `size` entries.
    NoteProven "log.note_proven" { size: u64 } -> LogState where Computer => |home, p| home.note_proven(p.size);
    /// What opens a credential's entry, and the first checkpoint that has it and that enough witnesses signed.
    FindLogEntry "log.find" { credential: Id } -> Option<(OpeningRow, Option<String>)> where Computer
        => |home, p| home.find_entry(p.credential);
    /// Adds something else that the home signed, such as a status list. Without a log it does nothing.
    EnterInLog "log.enter" { credential: Id, file: String } -> () where Computer
        => |home, p| home.append(p.credential, Some(&p.file), false);
    /// Returns what is wrong, and how many entries are neither padding nor recorded here.
    CheckLog "log.check" {} -> (Vec<String>, usize) where Computer => |home, _| home.check_log();
    /// Forgets whom a credential is of, and returns whether there was anything to erase. The register knows it by `id`.
    EraseLogEntry "log.erase" { credential: Id, id: String } -> bool where Computer
        => |home, p| home.erase_entry(&p.credential, &p.id);
    /// Takes over the next entries of the newest checkpoint, which this home lacks.
    RecoverLog "log.recover" { state: String, piece: Piece } -> () where Computer => |home, p| home.recover(&p.state, &p.piece);
    /// The last checkpoint that enough witnesses had signed by then.
    GetCosignedBefore "log.cosigned_before" (Timestamp) -> Option<String> where Computer => |home, p| home.cosigned_before(p.0);
    /// Ends the log by this disavowal, and tells it to other nodes.
    DisavowLog "log.disavow" (String) -> () where Computer => |home, p| home.disavow(&p.0);

    /// Keeps the proof that a credential of the holder came with.
    KeepLogProof "log.keep_proof" { credential: Id, proof: String } -> () where Computer
        => |home, p| home.store.log.put_proof(&p.credential, &p.proof);
    /// Remembers a checkpoint that came with a credential, and returns whether the log has shown two histories.
    NoteCheckpoint "log.note_checkpoint" { log: String, state: String } -> bool where Computer
        => |home, p| home.seen(&p.log, &p.state);
    /// The known disavowals of the logs that signed these checkpoints.
    ListDisavowals "log.disavowals" (Vec<String>) -> Vec<String> where Computer => |home, p| home.disavowals_of(&p.0);

    /// Witnesses `log` from now on, if there is one. Returns this home's key as a witness, and its node.
    WitnessLog "witness.cosign" { log: Option<String>, name: Option<String>, copy: bool } -> (String, NodeId) where Computer
        => |home, p| home.cosign_from_now(p.log.as_deref(), p.name.as_deref(), p.copy);
    AnswerLog "witness.answer" (Call) -> Answer where Computer => |home, p| home.answer_call(p.0);
    AskWitness "witness.ask" { node: NodeId, address: Option<String>, call: Call } -> Answer where Computer, WithoutIndex
        => |node, p, sender| node.ask_witness(p, sender).await;
    /// The newest checkpoint of another's log of which the mirror has all entries.
    GetMirroredCheckpoint "witness.mirrored" { log: String } -> Option<String> where Computer
        => |home, p| home.store.log.copied(&p.log).map(|copy| copy.and_then(|copy| copy.state));
}
