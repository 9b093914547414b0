//! The demo, simulations and benchmarks.

/// The demonstration: the whole job on one machine, from issuing credentials to a verified, ranked answer.
pub mod demo {
    pub use knackmesh_lab::demo::{
        GrowthRow, InquiriesRow, NetworkRow, NotShown, Progress, QUERY, Report, run,
    };

    /// The second demonstration: a team is staffed by proof, does its work, and its members are found by what they earned.
    pub mod team {
        pub use knackmesh_lab::demo::team::{QUERY, TeamReport, run};
    }
}

/// Simulations as a researcher has them: runs of scenario files, sweeps over seeds and settings, folders of results, reports.
pub mod sim {
    pub use knackmesh_lab::sim::{
        Assignment, Comparison, Count, Difference, Duration, Ending, File, Folder, FolderError, IntervalLine,
        Job, Kind, LoadLine, LookUpLine, METRICS, Manifest, MessageLine, Metric, Named, NodeRow,
        NotAnAssignment, Orders, Plan, PlanError, Plot, Progress, QueryLine, Record, Replayed, SHIPPED,
        ScenarioError, Seeds, Shipped, SpreadLine, Sweep, SweepRow, Swept, TOPICS, TimeLine, Topic, attacks,
        compare, find, jobs, metrics_of, replay, run, scenario, streams, sweep, write_report,
        write_validation,
    };

    /// What ran the simulation, and what it took: figures that differ from machine to machine.
    pub mod machine {
        pub use knackmesh_lab::sim::machine::{Machine, Program, peak_memory_bytes, thread_cpu_seconds};
    }

    /// Means with their uncertainty, quantiles, and how unevenly something is shared out.
    pub mod statistics {
        pub use knackmesh_lab::sim::statistics::{Mean, difference, gini, mean, quantile, sorted};
    }

    /// The model held against real nodes: the same plan carried out by both, and what they show laid side by side.
    pub mod validating {
        pub use knackmesh_lab::sim::validating::{
            Part, Row, Validation, Verdict, can_be_validated, validate,
        };

        /// What a real node receives: gossip and look-ups by libp2p's own counters (OpenMetrics text), all else from what enters its peer.
        pub mod counters {
            pub use knackmesh_lab::sim::validating::counters::{Received, gossip, look_up_requests};
        }
    }
}

/// Performance shown: real nodes on this machine, measured while they do what people do.
pub mod bench {

    /// A network of many real nodes in this process: how soon what is published is found, what that and a search cost, and whether
    /// everybody is found; and whether it stays so (`soak`).
    pub mod network {
        pub use knackmesh_lab::bench::network::{
            Asked, Attacked, Crowd, Hostile, Idle, Mode, PerDeed, Progress, Publishing, Question, Report,
            Settings, Spread, Start, Started, Transport, run,
        };

        /// A network that lives on: nodes stop and start again, people search, and in the end nobody is lost and memory has not grown.
        pub mod soak {
            pub use knackmesh_lab::bench::network::soak::{Soak, run};
        }
    }

    /// What this process has taken of the machine so far, where the system says so (Linux).
    pub mod process {
        pub use knackmesh_lab::bench::process::{Memory, Taken, cpu_percent, resident_bytes};
    }

    /// How well texts are read, on sentences that people have linked to ESCO: each signal alone, and all together.
    pub mod skills {
        pub use knackmesh_lab::bench::skills::{FileRow, SkillsReport, measure};
    }
}
