//! Words for outcomes.
//!
//! The word lists are model-labelled, in the nine languages of job titles. No row is left out by a word.

use std::sync::LazyLock;

use knackmesh_protocol::linking::Embedding;

use super::wording::Wording;

/// Words of headings that name an outcome.
pub(super) const OUTCOMES: &str = "result results outcome verdict decision pass passed fail failed passfail success successful \
    achieved competent attended attendance present absent checkedin participated completed complete completion finished \
    graduated certified qualified eligible accepted ergebnis resultat prufungsergebnis bestanden teilgenommen teilnahme anwesend \
    anwesenheit abgeschlossen resultado aprobado apto asistio asistencia completado finalizado resultats reussite reussi admis \
    presence termine esito risultato superato presenza presente idoneo completato uitslag resultaat geslaagd behaald aanwezig \
    aanwezigheid voltooid wynik rezultat zaliczenie zaliczone obecnosc obecny ukonczono aprovado presenca concluido promovat \
    prezenta prezent finalizat absolvit";
/// Words of headings that say nothing of passing.
const NEUTRAL: &str = "class department group section cohort team room course subject gender sex title salutation country city \
    state region phone mobile id number year age birth language company organisation organization school guest member \
    membership newsletter consent marketing disclaimer waiting recording photo diet dietary vegetarian lunch parking shirt \
    marital employment payment email mail online remote level \
    klasse abteilung gruppe kurs geschlecht gast mitglied bezahlt clase departamento grupo curso sexo classe service groupe \
    sexe reparto gruppo klas afdeling groep klasa dzial grupa turma clasa departament";

/// The same, also beside `Total`.
const QUANTITIES: &str =
    "duration time minutes hours paid price fee amount tax order max maximum possible dauer minuten";

/// Values that say that somebody passed.
const PASSES: &str = "pass passed p distinction merit credit honours honors excellent good verygood satisfactory competent \
    achieved complete completed finished attended present checkedin successful success accepted accept approved certified ok \
    met bestanden teilgenommen anwesend abgeschlossen erfolgreich gut sehrgut io aprobado aprobada apto apta notable \
    sobresaliente completado presente admis admise reussi valide recu termine superato promosso idoneo completato geslaagd \
    behaald voldoende aanwezig voltooid zaliczony zaliczone zaliczona zal zdany pozytywny obecny aprovado aprovada concluido \
    promovat prezent absolvit";
/// Words that say that somebody did not, under any heading.
const FAILURES: &str = "fail failed absent noshow didnotattend didnotpass didnotcomplete didnotfinish notpassed notattended \
    notcompleted notachieved notyet notstarted notcompetent nyc dnf unsuccessful unsatisfactory incomplete withdrawn withdrew \
    droppedout dropout resit retake disqualified nichtbestanden nichtteilgenommen nichterschienen durchgefallen abwesend \
    abgebrochen mangelhaft ungenugend suspenso suspendido reprobado desaprobado noapto nopresentado ausente echec echoue ajourne \
    ajournee nonadmis absente bocciato respinto nonsuperato nonidoneo assente insufficiente gezakt onvoldoende nietgeslaagd \
    nietbehaald afwezig niezaliczony niezaliczone niezaliczona nzal niezdany nieobecny nieobecna reprovado reprovada \
    desistente faltou respins nepromovat neadmis picat";
/// Whole values that do where the heading does not say otherwise.
const UNFINISHED: &str = "pending inprogress started enrolled registered invited waitlisted cancelled canceled dropped \
    inactive suspended expired referred deferred rejected reject refused refuse denied excused attending notattending \
    ausstehend inbearbeitung angemeldet storniert entschuldigt nio pendiente encurso encours incorso bezig wtrakcie emandamento";
const YES: &str = "yes y true x ja j wahr si oui vrai vero waar tak sim da";
const NO: &str = "no n false nein falsch non faux falso nee onwaar nie nao nu";
/// Other words that put a column first among those that may say who counts.
const STATES: &str =
    "status standing grade score credentials retired lapsed former deceased ruhestand ausgetreten";

/// The cosine, in thousandths, from which a heading is near a prototype.
const NEAR_HEADING: i32 = 500;

static OUTCOME_VECTORS: LazyLock<Vec<Embedding>> = LazyLock::new(|| {
    "result outcome passed attended completed achieved graded verdict"
        .split(' ')
        .map(Embedding::of_text)
        .collect()
});

/// Whether a cell says that something was passed; `None` if its words are not known.
pub fn verdict(cell: &str) -> Option<bool> {
    let value = Wording::of(cell);
    match cell {
        "1" | "✓" | "✔" => Some(true),
        "0" | "✗" | "✘" => Some(false),
        _ if value.has(FAILURES) || value.is(UNFINISHED) || value.is(NO) => Some(false),
        _ => (value.is(PASSES) || value.is(YES)).then_some(true),
    }
}

/// Whether a heading names an outcome, by its words or its meaning.
pub fn names_outcome(heading: &str) -> bool {
    let heading = Wording::of(heading);
    let is_near = || {
        let vector = Embedding::of_text(heading.as_str());
        OUTCOME_VECTORS.iter().any(|prototype| prototype.cosine(&vector) >= NEAR_HEADING)
    };
    heading.has(OUTCOMES) || !heading.has(NEUTRAL) && !heading.has(QUANTITIES) && is_near()
}

/// Whether the whole of a heading names an outcome.
pub(super) fn is_heading(heading: &str) -> bool {
    Wording::of(heading).is(OUTCOMES)
}

/// Whether heading and cell together say that somebody passed: `Result: Merit` and `Attended: yes`, but not `Absent: yes`.
pub(super) fn is_pass(heading: &Wording, cell: &str) -> bool {
    heading.is(OUTCOMES)
        && (Wording::of(cell).is(PASSES) || heading.is(PASSES) && verdict(cell) == Some(true))
}

/// Whether they say that somebody did not.
pub(super) fn is_failure(heading: &Wording, cell: &str) -> bool {
    Wording::of(cell).has(FAILURES)
        || heading.has(OUTCOMES) && verdict(cell) == Some(false)
        || ["F", "U"].contains(&cell) && (heading.has(OUTCOMES) || heading.has(STATES))
}

/// Whether a heading or a cell suggests that its column says who counts.
pub(super) fn is_telling(text: &str) -> bool {
    let text = Wording::of(text);
    [OUTCOMES, STATES, FAILURES, UNFINISHED].iter().any(|list| text.has(list))
}
