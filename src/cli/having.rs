//! What somebody can: the claims of the home, or what is said on the command line.

use knackmesh_protocol::{growth::Holding, skill::Level, vocabulary::Vocabulary};

use super::{Screen, ask, mismatch, profile::claim};
use crate::{
    api::{Error, Exit, Reply, Request},
    client::jobs::{
        inputs::{holding, holdings_of},
        roles::occupation,
    },
    home::Home,
};

#[derive(Debug, Default, clap::Args)]
pub struct Having {
    /// Reckon as if you had the skills of this occupation, instead of those in your home
    #[arg(long = "as", value_name = "OCCUPATION")]
    occupation: Option<String>,

    /// Reckon as if you had this skill, too; may be repeated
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
        let mut found = match &self.occupation {
            Some(title) => {
                let (meant, note) = occupation(title, vocabulary)?;
                if let Some(note) = note {
                    screen.say(&note);
                }
                holdings_of(&meant.label, vocabulary)?
            }
            None => self.kept(home, screen).await?,
        };
        for (name, level) in &self.have {
            found.push(holding(name, *level, vocabulary)?);
        }
        if found.is_empty() {
            let message = "nothing is known of what you can";
            let hint = "claim skills (`knack profile --claim NAME=LEVEL`), import credentials, or say what you do: --as nurse";
            return Err(Error::new(Exit::Usage, message, hint));
        }
        Ok(found)
    }

    async fn kept(&self, home: &Home, screen: &Screen) -> Result<Vec<Holding>, Error> {
        let is_set_up = home.dir().exists();
        if !is_set_up {
            return Ok(Vec::new());
        }
        let Reply::Holdings { holdings, left_out } = ask(home, Request::Holdings).await? else {
            return Err(mismatch());
        };
        for line in left_out {
            screen.say(&format!("left out: {line}"));
        }
        Ok(holdings)
    }
}
