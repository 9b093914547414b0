//! What somebody can: the claims of the home, or what is said on the command line.

use knackmesh_protocol::{growth::Holding, skill::Level, vocabulary::Vocabulary};

use super::{Screen, client, profile::claim};
use crate::{api::Error, client::jobs::Assumed, home::Home};

#[derive(Debug, Default, clap::Args)]
pub struct Having {
    /// Compute as if you had the skills of this occupation, instead of those in your home
    #[arg(long = "as", value_name = "OCCUPATION")]
    occupation: Option<String>,

    /// Compute as if you had this skill, too; may be repeated
    #[arg(long, value_name = "SKILL=LEVEL", value_parser = claim)]
    have: Vec<(String, Level)>,
}

impl Having {
    /// All that counts as held. Of a home nothing but its claims is read, and nothing is changed.
    pub async fn holdings(
        &self,
        home: &Home,
        vocabulary: &Vocabulary,
        screen: &Screen,
    ) -> Result<Vec<Holding>, Error> {
        client(home).jobs().holdings_with(&self.assumed(), vocabulary, |note| screen.say(note)).await
    }

    pub fn assumed(&self) -> Assumed {
        Assumed { occupation: self.occupation.clone(), skills: self.have.clone() }
    }
}
