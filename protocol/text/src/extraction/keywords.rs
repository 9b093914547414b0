//! The keywords of a CV or an advert: the words that are early, rare among occupations, and near its kind of work.
//!
//! A name of a person, a town or an employer must never be one. So a word needs one use in lower case, in the name of a
//! skill, or in a list of skills.

use std::{cmp::Reverse, collections::BTreeMap, ops::Range};

use super::{
    Genre,
    clauses::Clause,
    level,
    mentions::{self, Mention, Source},
    names, personal, support, tally,
    topic::Topic,
    words::{self, Word},
};
use crate::{
    keywords::{self, KEYWORD_WORDS, lexicon},
    limits::KEYWORD_OFFERS_MAX,
    linking::Embedding,
    place, titles,
};

/// The n-th word of a text counts `FIRST / (1 + n / HALF_LIFE)`.
const FIRST: u32 = 1000;
const HALF_LIFE: u32 = 30;
/// What every word has beside its cosine with the work, in thousandths.
const NEARNESS_MIN: u32 = 100;
/// The cosine with the work from which an ordinary word of a CV is proposed, and the same for one that names a skill.
const TELLING_COSINE: i32 = 330;
const NAMING_COSINE: i32 = 120;
/// The same for a single word that names no skill, or that is used once.
const LONE_COSINE: i32 = 450;
/// The count and the cosine that a product's name has at least: lists of skills come late, and such vectors say little.
const NAME_COUNT: u32 = 250;
const NAME_COSINE: i32 = 250;

/// Words that any CV or advert may have. Model-labelled.
const GENERAL: &str = "senior junior part full time remote hybrid company name city state me my am was were been had can may \
    must should would could not no all any each other such than then also more most very so if but out up over under above \
    below about after before between through during while when where what how these those both own same only just well per \
    via able ability new year month week day hour daily weekly monthly annual strong excellent good great high best include \
    various related require requirement prefer experience skill knowledge work job summary responsibility responsible duty \
    education university college school degree bachelor master diploma certificate position role career objective \
    opportunity candidate team member professional ensure provide assist support help perform maintain manage develop create \
    prepare make take give use need follow meet complete conduct handle implement establish identify improve increase reduce \
    achieve participate utilise oversee review lead build serve keep multiple general basic advanced current effective \
    efficient successful proper appropriate necessary key level area field result goal task activity issue problem process \
    procedure system service information environment organisation department detail quality expertise proficient \
    proficiency background highlight accomplishment qualification profile people person personal individual self large small \
    first many several across within throughout based etc etc. familiar understanding hands fast paced dynamic highly \
    including excellence success additional specific type user tool technology application solution business management \
    project program office staff customer client communication leadership interpersonal organisational written verbal oral \
    comprehensive extensive innovative proactive diverse significant adept skilled expert fluent beginner conversational \
    intermediate native seek enhance drive focus initiative efficiency capability outcome deliver expand engage engagement \
    collaborate collaboration coordinate coordination facilitate strategic strategy solid proven track record mindset \
    employee employer personnel leader participant guest firm corporation enterprise association suite satisfaction \
    relationship study check control order operation planning generation assurance decade expertise \
    way manner method subject topic function affair committee entry root like profession course meeting presentation \
    hiring plus microsoft ms million dollar";
/// The same in the eight other languages, as beginnings of words. Model-labelled.
const GENERAL_ROOTS: &str = "experi esperi conoci connai conosc conhec cunost trabaj travai lavor trabal empres entrep aziend \
    equip client nuestr notre votre vuestr nostr nosso capaci habili compet valora requis respons realiz realis partic difere \
    differ excel buen bonne anos annee niveau nivel livell minim entre durant sobre desde hasta todos todas leurs cette ainsi \
    aussi tambien tambem anche della delle degli nella aupres selon divers gestion general nuev nouve petit pequen grand \
    person profes activi activid tener avoir erfahr kenntn bereit mitarb aufgab untern bereich abgesc verant zusamm vorteil \
    entwickl leitung arbeit kund kolleg team freude interess umgang rahmen durchf fahigk jahre unser ihre dein ervari kennis werkza binnen \
    doswia znajom umieje pracy";
/// Endings of German nouns that are no names.
const GERMAN_NOUNS: &str =
    "ung ungen ion ionen keit heit ik ie ment anlagen systeme arbeiten pflege bau maschinen";
/// Outside English: the letters of the shortest keyword, and what each use counts, twice that in a list.
const FOREIGN_LETTERS: usize = 5;
const FOREIGN_COUNT: u32 = 300;
/// Endings of adjectives, which are proposed with their noun.
const ADJECTIVES: [&str; 9] = ["al", "ic", "ive", "ary", "ory", "ous", "ar", "ble", "ile"];
/// Labels of details that follow a list of skills without a heading.
const DETAILS: &str = "address passport place email hobbies declaration adresse anschrift";
/// Words of sentences and of employers' names.
const NO_ITEMS: &str =
    "from at by to with for the und mit bei y et con avec gmbh ag kg ltd inc llc pvt plc std";
/// What introduces an item of a list of skills.
const LEAD_INS: &str = "proficient proficiency skilled adept experienced expert advanced basic good strong excellent knowledge \
    experience familiar in with of and or";

/// The words of a document so far.
#[derive(Default)]
pub(super) struct Keywords {
    position: u32,
    /// By stem.
    words: BTreeMap<String, Counted>,
    /// Short items of a CV's list of skills that are no skill's name, with whether each is written as a name.
    items: Vec<(String, bool)>,
    /// Whether the list of skills at hand has run on into dates or labelled details, as columns and unknown headings make it.
    has_run_on: bool,
}

#[derive(Default)]
struct Counted {
    /// Its first use, normalised.
    word: String,
    count: u32,
    uses: u32,
    /// Its best use, and that as it is written.
    best: Use,
    written: String,
}

/// How a word is used, the least telling first.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Use {
    /// As a verb, or as what may be the name of a person, a town or an employer.
    #[default]
    Unfit,
    Noun,
    /// In the words for a skill.
    Skill,
    Product,
}

/// A keyword with its weight.
pub(super) struct Keyword {
    pub text: String,
    pub weight: u32,
    /// Whether it says enough to be proposed. The others are only offered.
    pub is_telling: bool,
}

impl Keywords {
    pub fn add(&mut self, clause: &Clause<'_>, mentions: &[Mention], topic: &Topic<'_>) {
        let is_entry = topic.genre == Genre::Cv && mentions::is_entry(clause);
        let excluded = mentions::excluded(clause, topic.genre);
        for (at, word) in clause.words.iter().enumerate().filter(|(_, word)| !personal::is_counting(word)) {
            let Some(term) = lexicon::terms(word.text).pop() else { continue };
            self.position += 1;
            // Outside English, the words of a job title have a gender.
            let is_employer =
                topic.employer.is_called(word) && topic.employer.is_meant(clause, &(at..at + 1));
            if excluded[at] || is_employer || word.is_form_of(GENERAL) || is_entry && !topic.is_english {
                continue;
            }
            let counted = self
                .words
                .entry(term.stem)
                .or_insert_with(|| Counted { word: term.word, ..Counted::default() });
            counted.uses += 1;
            counted.count += match topic.is_english {
                true => FIRST * HALF_LIFE / (HALF_LIFE + self.position),
                false => FOREIGN_COUNT << u8::from(clause.is_listed),
            };
            let (used, written) =
                use_of(clause, at, mentions.iter().find(|mention| mention.words.contains(&at)), topic);
            if used > counted.best && !is_entry {
                (counted.best, counted.written) = (used, written);
            }
        }
        let is_detail = mentions.is_empty() && clause.words.iter().take(2).any(|word| word.is_in(DETAILS));
        self.has_run_on =
            clause.is_listed && (self.has_run_on || is_entry && mentions.is_empty() || is_detail);
        // Beside a known skill an item is one too.
        let is_list = !mentions.is_empty() || !self.has_run_on;
        if clause.is_listed
            && is_list
            && !is_entry
            && topic.genre == Genre::Cv
            && !clause.denied.contains(&true)
        {
            self.add_items(clause, mentions, topic);
        }
    }

    fn add_items(&mut self, clause: &Clause<'_>, mentions: &[Mention], topic: &Topic<'_>) {
        let listed = clause.text.split_once(':').filter(|(_, rest)| level::of_text(rest.trim()).is_none());
        // A no-break space that was decoded twice leaves this letter.
        let text = listed.map_or(clause.text, |(_, items)| items).replace('Â', " ");
        // `R & D` is one item.
        let spaced = crate::wording::words(clause.text).filter(|word| word.text.contains(' '));
        let text = spaced.fold(text, |text, word| text.replace(word.text, &word.text.replace(' ', "")));
        let text = [" and ", " / ", " & ", " - "].iter().fold(text, |text, mark| text.replace(mark, ","));
        let is_product = |one: &&Mention| topic.vocabulary.get(&one.skill).is_some_and(names::is_product);
        let products = mentions.iter().filter(is_product).count();
        for item in text.split([',', '(', ')', '|', ':']).map(|item| item.trim().trim_end_matches('.')) {
            let mut words = words::split(item);
            let Some(first) = words.iter().position(|word| !word.is_in(LEAD_INS)) else { continue };
            let item = if first == 0 { item } else { &item[words[first].at.start..] };
            words.drain(..first);
            let mention = mentions.iter().find(|mention| clause.text_of(&mention.span()).contains(item));
            let is_tool = topic.is_english && is_tool(&words, mention, products, topic);
            let is_read = mention.is_some() && !is_tool;
            let is_vague = words.iter().all(|word| word.is_form_of(GENERAL) || personal::is_counting(word));
            let is_phrase = words.iter().any(|word| {
                word.is_in(NO_ITEMS) || word.text.chars().filter(char::is_ascii_digit).count() > 4
            }) || words[0].key.ends_with("ed") && support::is_verb(&words[0]);
            if is_read
                || is_phrase
                || is_vague
                || level::of_text(item).or(super::language_level(item)).is_some()
                || !super::may_be_keyword(item)
            {
                continue;
            }
            let is_rare =
                |word: &Word<'_>| topic.is_english && word.is_capitalised() && !names::is_common(word);
            let is_name = words.iter().any(is_code) && !words.iter().any(|word| word.is_form_of(GENERAL))
                || words.iter().all(is_rare)
                || is_tool;
            // People note in brackets where they used something.
            let is_name = is_name && !text.contains(&format!("({item})"));
            if !is_place(item) && self.items.len() < 2 * KEYWORD_OFFERS_MAX {
                self.items.push((item.to_owned(), is_name && item.len() > 2));
            }
        }
    }

    /// The keywords, the telling ones first, each kind by weight.
    pub fn weighed(self, topic: &Topic<'_>) -> Vec<Keyword> {
        let work = self.work(topic);
        let nearness = |text: &str| work.cosine(&lexicon::vector(text));
        let keyword = |text: String, count: u32, cosine: i32, is_telling: bool| {
            let rarity =
                lexicon::terms(&text).iter().map(|term| lexicon::rarity(&term.stem)).max().unwrap_or(0);
            let weight =
                u64::from(count) * u64::from(rarity) * u64::from(NEARNESS_MIN + cosine.max(0).unsigned_abs());
            Keyword { text, weight: (weight / 25_600) as u32, is_telling }
        };
        let name = |text: String, count: u32, cosine: i32| {
            keyword(text, count.max(NAME_COUNT), cosine.max(NAME_COSINE), true)
        };
        let mut found: Vec<Keyword> = Vec::new();
        for (stem, Counted { word, count, uses, best, written }) in
            self.words.iter().filter(|(_, one)| one.best > Use::Unfit)
        {
            let (text, cosine, is_listed) = (written.clone(), nearness(word), lexicon::is_listed(stem));
            let least = match (best, text.contains(' ') || text.contains(char::is_uppercase)) {
                (Use::Skill, true) => NAMING_COSINE,
                (_, true) => TELLING_COSINE,
                (Use::Skill, false) if *uses > 1 => TELLING_COSINE,
                // `student`, `lessons`
                (Use::Noun, false) if words::split(written).iter().all(names::is_common) => i32::MAX,
                (_, false) => LONE_COSINE,
            };
            match (topic.genre, best) {
                (_, Use::Product) => found.push(name(text, *count, cosine)),
                _ if titles::is_gendered(word) || personal::is_protected(&words::split(written)) => {}
                // The vectors and the labels are English.
                _ if !topic.is_english => found.push(keyword(text, *count, 0, true)),
                (Genre::Advert, _) => found.extend(is_listed.then(|| keyword(text, *count, cosine, true))),
                _ if titles::ends_in_person(word) || word.contains(|c: char| c.is_ascii_digit()) => {}
                // Rare words of a trade, such as "phonics", are in no label.
                _ if cosine >= NAMING_COSINE || !is_listed => {
                    found.push(keyword(text, *count, cosine, is_listed && cosine >= least))
                }
                _ => {}
            }
        }
        for (item, is_name) in self.items {
            let terms = lexicon::terms(&item);
            let count = terms
                .iter()
                .filter_map(|term| self.words.get(&term.stem))
                .map(|one| one.count)
                .min()
                .unwrap_or(0);
            let cosine = nearness(&lexicon::joined(&terms));
            found.push(if is_name {
                name(item, count, cosine)
            } else {
                // Alone, `Director` and `Financial` say nothing.
                let is_bare = !item.contains(' ') && (titles::ends_in_person(&item) || item.ends_with("ial"));
                match topic.is_english {
                    true => {
                        keyword(item, count.max(NAME_COUNT / 2), cosine, !is_bare && cosine >= TELLING_COSINE)
                    }
                    false => {
                        let is_general = words::split(&item).iter().all(is_general_abroad);
                        keyword(item, count.max(2 * FOREIGN_COUNT), NAME_COSINE, !is_bare && !is_general)
                    }
                }
            });
        }
        // A year in a keyword would tell an age.
        found.retain(|keyword| personal::without_years(&keyword.text) == keyword.text);
        found.sort_by_key(|keyword| Reverse((keyword.is_telling, keyword.weight)));
        let mut seen: Vec<Vec<String>> = Vec::new();
        found.retain(|Keyword { text, .. }| {
            let stems: Vec<String> = lexicon::terms(text).into_iter().map(|term| term.stem).collect();
            let is_new = !seen.iter().any(|known| stems.iter().all(|stem| known.contains(stem)));
            seen.extend(is_new.then_some(stems));
            is_new && keywords::check(text, false).is_ok()
        });
        found.truncate(KEYWORD_OFFERS_MAX);
        found
    }

    /// What the document is about. Its words alone would count its padding too, so its occupations weigh more.
    fn work(&self, topic: &Topic<'_>) -> Embedding {
        let mixture = |parts: Vec<(Embedding, u32)>| {
            Embedding::mixture(parts.iter().map(|(vector, weight)| (vector, *weight)))
        };
        let listed = self.words.iter().filter(|(stem, _)| lexicon::is_listed(stem));
        let words =
            listed.map(|(stem, one)| (lexicon::vector(&one.word), one.count * lexicon::rarity(stem) / 256));
        let occupations = topic
            .occupations
            .iter()
            .map(|one| (Embedding::of_concept(&one.skill, topic.vocabulary), one.weight));
        mixture(vec![(mixture(words.collect()), 1), (mixture(occupations.collect()), 2)])
    }
}

/// Whether an item of a list with so many known products is one too, although its name is an ordinary word: `Cypress`.
fn is_tool(item: &[Word<'_>], mention: Option<&Mention>, products: usize, topic: &Topic<'_>) -> bool {
    let is_everyday_word = |mention: &Mention| {
        matches!(mention.source, Source::Phrase | Source::Ambiguous)
            && topic.vocabulary.get(&mention.skill).is_some_and(|skill| !tally::is_trait(&skill.label))
    };
    matches!(item, [word] if word.is_capitalised() && !word.key.ends_with("ing"))
        && mention.map_or(products > 1, |mention| products > 0 && is_everyday_word(mention))
}

/// How the word at a place is used, and the keyword for it: "wiring diagrams" rather than "diagrams".
fn use_of(clause: &Clause<'_>, at: usize, mention: Option<&Mention>, topic: &Topic<'_>) -> (Use, String) {
    let (words, word) = (&clause.words, &clause.words[at]);
    let written = |span: Range<usize>| {
        let cased =
            |word: &Word<'_>| if is_code(word) { word.text.to_owned() } else { word.text.to_lowercase() };
        words[span].iter().map(cased).collect::<Vec<_>>().join(" ")
    };
    let skill = mention.and_then(|mention| Some((mention, topic.vocabulary.get(&mention.skill)?)));
    if let Some((mention, skill)) = skill.filter(|(mention, _)| mention.source <= Source::Homonym) {
        let name = clause.text_of(&mention.span());
        let is_product = names::is_product(skill)
            && (name.len() > 1 || clause.is_listed)
            && mention.source != Source::Licence
            && mention.span().len() <= KEYWORD_WORDS;
        let whole = if topic.genre == Genre::Advert { word.text } else { name };
        return (if is_product { Use::Product } else { Use::Unfit }, whole.to_owned());
    }
    let is_named = mention.is_some_and(|mention| mention.source > Source::Homonym)
        && skill.is_some_and(|(_, skill)| !tally::is_trait(&skill.label));
    // A requirement may name a product that the taxonomy lacks.
    let is_name = is_code(word) || topic.is_english && word.is_capitalised() && !names::is_common(word);
    if topic.genre == Genre::Advert
        && clause.is_listed
        && mention.is_none()
        && is_name
        && !is_place(word.text)
        && !personal::is_protected(&words[at..=at])
    {
        return (Use::Product, word.text.to_owned());
    }
    if word.follows_slash
        && at > 0
        && is_code(word)
        && is_code(&words[at - 1])
        && is_named
        && topic.genre == Genre::Cv
    {
        return (Use::Skill, clause.text_of(&(at - 1..at + 1)).to_owned());
    }
    if !topic.is_english {
        return (
            if is_foreign_term(clause, at, topic) { Use::Noun } else { Use::Unfit },
            word.text.to_owned(),
        );
    }
    if word.is_capitalised() && !is_named || word.text.len() < 3 && !is_code(word) {
        return (Use::Unfit, String::new());
    }
    let used = if is_named { Use::Skill } else { Use::Noun };
    if topic.genre == Genre::Advert {
        return (used, written(at..at + 1));
    }
    let is_verb = |at: usize| {
        let leads = at == 0 && !clause.is_listed || at > 0 && words[at - 1].is_in("to i they");
        let takes_object = words[at].key.ends_with("ing")
            && words.get(at + 1).is_some_and(|next| !next.follows_break && !next.is_in("and or"));
        leads || takes_object || ["ed", "ly"].iter().any(|end| words[at].key.ends_with(end))
    };
    let is_thing = |at: usize| {
        !is_verb(at)
            && !words[at].is_form_of(GENERAL)
            && !lexicon::terms(words[at].text).is_empty()
            && !personal::is_counting(&words[at])
    };
    let is_pair = |first: usize| {
        let second = words.get(first + 1).filter(|next| !next.follows_break && !next.follows_slash);
        second.is_some_and(|next| !next.is_capitalised() || is_named) && is_thing(first + 1)
    };
    let partner = mention.and_then(|mention| match mention.words[..] {
        [.., first, second] if second == first + 1 && (first == at || second == at) && is_pair(first) => {
            Some(first)
        }
        _ => None,
    });
    let is_adjective = ADJECTIVES.iter().any(|end| word.key.ends_with(end));
    match partner.filter(|first| {
        is_thing(*first) || words[*first].key.ends_with("ing") && !support::is_verb(&words[*first])
    }) {
        Some(first) => (used, written(first..first + 2)),
        None if is_verb(at) => (Use::Unfit, String::new()),
        None if is_adjective && is_pair(at) => (used, written(at..at + 2)),
        None if is_adjective && word.key.len() > 6 => (Use::Unfit, String::new()),
        // One word of a longer name, such as "desk" of "help desk", must be telling by itself.
        None if mention.is_some_and(|mention| mention.words.len() > 1) && names::is_common(word) => {
            (Use::Noun, written(at..at + 1))
        }
        None => (used, written(at..at + 1)),
    }
}

fn is_general_abroad(word: &Word<'_>) -> bool {
    word.key.chars().count() < FOREIGN_LETTERS
        || GENERAL_ROOTS.split(' ').any(|root| word.key.starts_with(root))
}

/// Whether a word of another language than English may be a term of the trade, and is no name.
fn is_foreign_term(clause: &Clause<'_>, at: usize, topic: &Topic<'_>) -> bool {
    let word = &clause.words[at];
    if is_general_abroad(word) || !word.text.chars().all(char::is_alphabetic) {
        return false;
    }
    let is_sentence = clause.words.iter().filter(|word| !word.is_capitalised()).count() > 1;
    match (topic.language, word.is_capitalised()) {
        // German capitalises every noun.
        ("de", true) => {
            let is_noun = GERMAN_NOUNS.split(' ').any(|end| word.key.ends_with(end));
            (is_noun || topic.genre == Genre::Advert && word.key.len() > FOREIGN_LETTERS)
                && !is_place(word.text)
        }
        ("de", false) => false,
        (_, true) => at == 0 && is_sentence && !is_place(word.text),
        (_, false) => true,
    }
}

/// Whether a word is an acronym, a model number, or has a capital inside.
fn is_code(word: &Word<'_>) -> bool {
    // A heading in capitals has ordinary words.
    let is_short = word.text.len() <= 3 || word.text.len() <= 5 && !names::is_common(word);
    word.text.chars().skip(1).any(char::is_uppercase) && (is_short || word.text.contains(char::is_lowercase))
        || is_short && word.is_capitalised() && word.text.contains(|c: char| c.is_ascii_digit())
}

/// Whether an item is a country or a town: lists of skills run on into addresses.
fn is_place(item: &str) -> bool {
    let is_town = place::by_own_name(item).and_then(place::Lookup::found).is_some();
    is_town || item.len() > 3 && place::country(item).found().is_some()
}
