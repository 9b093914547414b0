//! Amounts and lengths of time as people write them in tables and on pages.

use knackmesh_protocol::role::{Cost, Currency};
use unicode_normalization::UnicodeNormalization;

use super::catalogue::file::GroupPrice;
use crate::batch::{number, wording::Wording};

/// Currency codes of ISO 4217.
const CODES: &str = "AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BHD BIF BMD BND BOB BRL BSD BTN BWP \
    BYN BZD CAD CDF CHF CLP CNY COP CRC CUP CVE CZK DJF DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD \
    GNF GTQ GYD HKD HNL HTG HUF IDR ILS INR IQD IRR ISK JMD JOD JPY KES KGS KHR KMF KPW KRW KWD KYD KZT LAK LBP \
    LKR LRD LSL LYD MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD OMR PAB PEN \
    PGK PHP PKR PLN PYG QAR RON RSD RUB RWF SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SVC SYP SZL THB TJS \
    TMT TND TOP TRY TTD TWD TZS UAH UGX USD UYU UZS VED VES VND VUV WST XAF XCD XCG XOF XPF YER ZAR ZMW ZWG";

/// Signs and words in lower case, and the currencies that they can mean.
const SIGNS: &[(&str, &str)] = &[
    ("€ euro euros", "EUR"),
    ("£ pounds", "GBP"),
    ("$ dollar dollars", "USD CAD AUD NZD SGD HKD TWD MXN ARS CLP COP UYU"),
    ("us$", "USD"),
    ("ca$ c$", "CAD"),
    ("au$ a$", "AUD"),
    ("nz$", "NZD"),
    ("hk$", "HKD"),
    ("s$", "SGD"),
    ("nt$", "TWD"),
    ("mx$", "MXN"),
    ("r$", "BRL"),
    ("¥", "JPY CNY"),
    ("円 yen jp¥", "JPY"),
    ("rmb yuan cn¥", "CNY"),
    ("元", "CNY TWD"),
    ("₹", "INR"),
    ("rs rupees", "INR PKR LKR NPR"),
    ("kr", "SEK NOK DKK ISK"),
    ("fr sfr", "CHF"),
    ("zł", "PLN"),
    ("kč", "CZK"),
    ("ft", "HUF"),
    ("lei", "RON MDL"),
    ("₩ 원", "KRW"),
    ("₺ tl", "TRY"),
    ("₽ руб", "RUB"),
    ("₴ грн", "UAH"),
    ("₪", "ILS"),
    ("₦", "NGN"),
    ("₱", "PHP"),
    ("₫", "VND"),
    ("฿", "THB"),
    ("rp", "IDR"),
    ("rm", "MYR"),
    ("r", "ZAR"),
];
/// Words for nothing.
const FREE: [&str; 6] = ["free of charge", "free", "kostenlos", "kostenfrei", "gratis", "gratuit"];
const TAXES: &str = "vat tax taxes gst mwst ust tva iva net netto ht";
/// Words that leave an amount the price of one place. Any other word may change its meaning, as `month` does.
const NEUTRAL: &str = "per pro person participant delegate learner student course pp each total in ttc brutto \
    plus inc incl including included inkl ex exc excl excluding zzgl";
/// Words before what a price is for.
const PER: &str = "per pro je a for für each";
const PEOPLE: &str = "person people persons participant participants delegate delegates learner learners student students \
    attendee attendees head place places seat seats personen teilnehmer teilnehmende";
const GROUPS: &str = "group team cohort gruppe";
/// Words that make a price that of a group by themselves.
const FLAT: &str = "flat pauschal pauschale gruppenpreis";
/// Words around a group's size.
const OF_SIZE: &str = "of up to max maximum at most bis zu maximal mit rate fee price";

/// Words by which an amount is a part or a bound of the price.
const PARTIAL: &str = "from ab starting deposit instalment instalments installment installments monthly weekly yearly annual annually \
    mo pm pa semester term session lesson module credit unit subscription x off save discount was plus extra additional";

const DAY_HOURS: f64 = 8.0;
/// Units of time, in hours of work.
const UNITS: [(&str, f64); 6] = [
    ("min mins minute minutes minuten", 1.0 / 60.0),
    ("h hr hrs hour hours std stunde stunden heure heures hora horas", 1.0),
    ("d day days tag tage tagen jour jours día días", DAY_HOURS),
    ("w wk wks week weeks woche wochen semaine semaines semana semanas", 7.0 * DAY_HOURS),
    ("month months monat monate monaten mois mes meses", 30.0 * DAY_HOURS),
    ("y yr yrs year years jahr jahre jahren an ans", 365.0 * DAY_HOURS),
];
const NUMERALS: &str = "one two three four five six seven eight nine ten eleven twelve";

/// A price, and what the reader should be told about it.
pub struct Price {
    pub cost: Cost,
    pub is_currency_assumed: bool,
    pub mentions_tax: bool,
}

/// Reads `1290`, `1,290.00 EUR`, `€ 1.290,-`, `1.5k` or `free`. `usual` stands in for a missing currency and decides
/// a sign such as `$`. `mark` is the decimal mark, if the source fixes it. The error continues a quote of the text.
pub fn price(text: &str, usual: &Currency, mark: Option<char>) -> Result<Price, String> {
    const NO_PRICE: &str = "is not a price";
    let text = text.trim().nfkc().collect::<String>().to_lowercase();
    let text =
        FREE.iter().find_map(|word| text.strip_prefix(word)).map_or(text.clone(), |rest| format!("0{rest}"));
    let (before, rest) = text.split_at(text.find(|c: char| c.is_ascii_digit()).ok_or(NO_PRICE)?);
    let after = rest.trim_start_matches(|c: char| c.is_ascii_digit() || ".,'’ ".contains(c));
    let written = rest[..rest.len() - after.len()].trim_end_matches([',', '.', ' ']);
    let (after, scale) = match after.strip_prefix('k').filter(|rest| !rest.starts_with(char::is_alphabetic)) {
        Some(rest) => (rest, 3),
        None => (after.trim_start_matches(['-', '–']), 0),
    };
    let terms: Vec<&str> = terms(before)
        .chain(terms(after))
        .filter(|term| is_known(term) || !term.eq_ignore_ascii_case(usual.as_str()))
        .collect();
    let mentions_tax = terms.iter().any(|term| has(TAXES, term));
    // Accountants write a negative amount in brackets.
    let is_odd = before.contains('(')
        || before.strip_suffix(['.', ',']).is_some_and(|rest| !rest.ends_with(char::is_alphabetic));
    if is_odd || !terms.iter().all(|term| is_known(term)) || (after.contains('+') && !mentions_tax) {
        return Err(format!(
            "{NO_PRICE}; write one person's total as `450 EUR`, or a group's as `900 EUR per group of up to 12`"
        ));
    }
    let named = currency(&terms, usual)?;
    let currency = named.clone().unwrap_or_else(|| usual.clone());
    let places = currency.digits() as usize + scale;
    // Three digits behind a mark are a group, except in currencies that have three decimals.
    let readings = ['.', ','].into_iter().filter_map(|each| Some((each, number::digits(written, each)?)));
    let mark = mark.or((places >= 3).then_some('.'));
    let (_, (whole, fraction)) =
        readings.min_by_key(|(each, (_, fraction))| (Some(*each) != mark, fraction.len())).ok_or(NO_PRICE)?;
    let fraction =
        Some(fraction.trim_end_matches('0')).filter(|digits| digits.len() <= places).ok_or(NO_PRICE)?;
    let amount = format!("{whole}{fraction:0<places$}").parse().map_err(|_| NO_PRICE)?;
    Ok(Price {
        cost: Cost { amount, currency },
        is_currency_assumed: named.is_none() && amount > 0,
        mentions_tax,
    })
}

/// A price without the words that make it that of a group, and the group: `£900 per group of up to 12`, `900 EUR flat`,
/// `£900 for up to 12 people`. Any other text is returned as it is.
pub fn per_group(text: &str) -> (String, Option<GroupPrice>) {
    let spaced = text.to_lowercase().replace('/', " per ").replace(['(', ')', ':'], " ");
    let words: Vec<&str> = spaced.split_whitespace().collect();
    let word = |at: usize| words.get(at).map_or("", |word| word.trim_matches(['.', ',', ';']));
    let is_filler = |at: usize| [PER, PEOPLE, GROUPS, FLAT, OF_SIZE].iter().any(|list| has(list, word(at)));
    let is_amount =
        |at: usize| word(at).contains(|c: char| c.is_ascii_digit()) || currencies(word(at)).is_some();
    let is_group_at = |at: usize| {
        let is_led = at > 0 && (has(PER, word(at - 1)) || is_amount(at - 1));
        let is_priced = is_led || has("price rate fee", word(at + 1));
        (has(GROUPS, word(at)) && is_priced) || has(FLAT, word(at))
    };
    // After the amount, a number is a size beside `people`, or after a word such as `group` or `max`.
    let size_at = |at: usize| {
        let is_led = (has(OF_SIZE, word(at - 1)) || is_group_at(at - 1)) && (0..at).any(is_group_at);
        let is_size = (0..at).any(is_amount) && (is_led || has(PEOPLE, word(at + 1)));
        group_size(word(at)).filter(|_| is_size && word(at).starts_with(|c: char| c.is_ascii_digit()))
    };
    let sized = (1..words.len()).find_map(|at| Some((at, size_at(at)?)));
    let is_named = (0..words.len()).any(is_group_at);
    let is_for_several =
        sized.is_some_and(|(at, size)| size > 1 && (0..at).any(|at| has("for für", word(at))));
    if is_for_each(&spaced) || !(is_named || is_for_several) {
        return (text.to_owned(), None);
    }
    let rest =
        (0..words.len()).filter(|at| !is_filler(*at) && sized.is_none_or(|(size_at, _)| size_at != *at));
    (
        Vec::from_iter(rest.map(|at| words[at])).join(" "),
        Some(GroupPrice { size: sized.map(|(_, size)| size) }),
    )
}

/// Whether lower-case text says that its amount is for one person.
fn is_for_each(text: &str) -> bool {
    let words = Vec::from_iter(terms(text).chain([""]));
    words.windows(2).any(|pair| {
        (has(PER, pair[0]) && has(PEOPLE, pair[1]))
            || pair[0] == "pp"
            || (pair[0] == "each" && !has(GROUPS, pair[1]))
    })
}

/// The upper end of `12`, `up to 12` or `6-12`.
pub(crate) fn group_size(text: &str) -> Option<u32> {
    let lower = text.to_lowercase();
    let mut words =
        lower.trim_end_matches(".0").split([' ', '-', '–']).map(|word| word.trim_end_matches('.'));
    let size = words.clone().filter_map(|word| word.parse().ok()).max().filter(|size| *size > 0);
    let is_known =
        |word: &str| word.bytes().all(|c| c.is_ascii_digit()) || has(OF_SIZE, word) || has(PEOPLE, word);
    size.filter(|_| words.all(is_known))
}

/// The highest amount of a range or a sentence: `100 - 200 EUR`, `Free; certificate for $49 USD`. `None` if it has no amount, or
/// a word by which an amount is not the total.
pub fn highest_price(text: &str, usual: &Currency) -> Option<Result<Price, String>> {
    let lower = text.to_lowercase();
    // Neither `per table` nor `up to 12 people` tells the price of a place.
    let has_other_unit = terms(&lower).zip(terms(&lower).skip(1)).any(|(word, unit)| {
        let counts_people =
            word.starts_with(|c: char| c.is_ascii_digit()) && word != "1" && has(PEOPLE, unit);
        (has("per pro je", word) && !has(NEUTRAL, unit) && !has(PEOPLE, unit))
            || (counts_people && !is_for_each(&lower.replace('/', " per ")))
    });
    if is_partial(&Wording::of(text))
        || has_other_unit
        || lower.contains(['+', '%', '×'])
        || lower.starts_with(['-', '−', '('])
        || lower.len() > 200
    {
        return None;
    }
    let spaced =
        [" to ", " bis ", " or ", " / ", ", "].iter().fold(lower, |text, mark| text.replace(mark, ";"));
    let parts: Vec<&str> = spaced.split([';', '|', '-', '–', '(', ')', ':']).collect();
    let is_amount = |word: &&str| {
        word.contains(|c: char| c.is_ascii_digit())
            || currencies(word).is_some_and(|_| word.len() > 1 || !word.is_ascii() || *word == "$")
    };
    let amounts =
        parts.iter().map(|part| part.split_whitespace().filter(is_amount).collect::<Vec<_>>().join(" "));
    let amounts: Vec<String> =
        amounts.filter(|amount| amount.contains(|c: char| c.is_ascii_digit())).collect();
    let is_range = amounts.len() == 2 && !spaced.contains(char::is_alphabetic);
    let named =
        match amounts.iter().find(|amount| names_currency(amount)).map(|amount| price(amount, usual, None)) {
            Some(Ok(named)) => Some(named.cost.currency),
            Some(refused) => return Some(refused),
            None if is_range => None,
            None => return None,
        };
    let prices: Vec<Price> = amounts
        .iter()
        .map(|amount| price(amount, named.as_ref().unwrap_or(usual), None).ok())
        .collect::<Option<_>>()?;
    let is_one_currency = prices.iter().all(|one| one.cost.currency == prices[0].cost.currency);
    let highest = prices.into_iter().max_by_key(|one| one.cost.amount).filter(|_| is_one_currency)?;
    Some(Ok(Price { is_currency_assumed: named.is_none(), ..highest }))
}

/// Whether a cell or a heading has a word by which its amount is not the total.
pub(crate) fn is_partial(wording: &Wording) -> bool {
    wording.has(PARTIAL) || wording.words().any(|word| word.len() > 1 && is_time_unit(word))
}

/// Whether a text has an amount with the sign or the code of a currency.
pub(crate) fn names_currency(text: &str) -> bool {
    let is_code = |term: &str| term.len() == 3 && currencies(term).is_some();
    text.contains(['€', '£', '$', '¥', '₹']) || terms(text).count() <= 3 && terms(text).any(is_code)
}

/// The days of a range or a sentence: the upper end of the first length of time that is no weekly effort.
pub fn span(text: &str) -> Option<u32> {
    let lower = text.to_lowercase().replace('/', " per ");
    let is_number = |c: char| c.is_ascii_digit() || ".,".contains(c);
    let chars: Vec<char> = lower.chars().collect();
    let runs = chars
        .chunk_by(|a, b| (is_number(*a), a.is_alphabetic()) == (is_number(*b), b.is_alphabetic()))
        .map(String::from_iter);
    let words: Vec<String> = runs
        .filter(|run| run.contains(char::is_alphanumeric))
        .map(|run| run.trim_matches(['.', ',']).to_owned())
        .collect();
    let word = |at: usize| words.get(at).map_or("", String::as_str);
    let length = |at: usize| {
        let unit = at + 1 + usize::from(word(at + 1) == "total");
        let is_effort = has("per a each every pro par por", word(unit + 1)) && is_time_unit(word(unit + 2))
            || has("weekly daily", word(unit + 1));
        (is_time_unit(word(unit)) && !is_effort).then(|| days(&format!("{} {}", word(at), word(unit))))?
    };
    // Alternatives, sums and negative numbers are not picked from.
    let is_sum = lower.split('+').skip(1).any(|rest| rest.trim_start().starts_with(is_number));
    (!lower.contains(" or ") && !is_sum && !lower.starts_with('-'))
        .then(|| (0..words.len()).find_map(length))?
}

/// The one currency that all terms allow; `None` if they name none.
fn currency(terms: &[&str], usual: &Currency) -> Result<Option<Currency>, String> {
    let lists: Vec<&str> = terms.iter().filter_map(|term| currencies(term)).collect();
    let Some(first) = lists.first() else { return Ok(None) };
    let common: Vec<&str> =
        first.split(' ').filter(|code| lists.iter().all(|list| has(list, code))).collect();
    match common.as_slice() {
        [] => Err("names two currencies".to_owned()),
        [code] => Ok(code.parse().ok()),
        codes if codes.contains(&usual.as_str()) => Ok(Some(usual.clone())),
        [a, b, ..] => {
            Err(format!("fits several currencies, such as {a} and {b}; write the code, or use --currency"))
        }
    }
}

pub(crate) fn currencies(term: &str) -> Option<&'static str> {
    let by_sign = SIGNS.iter().find(|(signs, _)| has(signs, term)).map(|(_, codes)| *codes);
    by_sign.or_else(|| CODES.split(' ').find(|code| code.eq_ignore_ascii_case(term)))
}

fn terms(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| c.is_whitespace() || ".,/()+".contains(c)).filter(|term| !term.is_empty())
}

fn is_known(term: &str) -> bool {
    currencies(term).is_some() || has(TAXES, term) || has(NEUTRAL, term)
}

pub(crate) fn has(list: &str, word: &str) -> bool {
    list.split(' ').any(|known| known == word)
}

/// Whether lower-case text may stand beside an amount: `£`, `per person`.
pub(crate) fn is_price_term(text: &str) -> bool {
    terms(text).all(is_known)
}

pub(crate) fn is_time_unit(word: &str) -> bool {
    unit_hours(word).is_some()
}

fn unit_hours(word: &str) -> Option<f64> {
    UNITS.iter().find(|(names, _)| has(names, word)).map(|(_, hours)| *hours)
}

/// Days, from `10`, `1.5 days`, `two weeks`, `6 hrs`, `37:30`, or `P10D` and `PT40H` (ISO 8601). A day has eight hours, a
/// month thirty days; a part of a day counts as one.
pub fn days(text: &str) -> Option<u32> {
    let text = text.trim().to_lowercase();
    let hours = match text.strip_prefix('p') {
        Some(duration) => iso(duration)?,
        None if text.contains(':') => {
            let parts = text.splitn(3, ':').zip([1.0, 60.0, 3600.0]);
            parts
                .map(|(part, per_hour)| Some(f64::from(part.parse::<u32>().ok()?) / per_hour))
                .sum::<Option<f64>>()?
        }
        None => spelled(&text)?,
    };
    let days = ((hours * 3600.0).round() / (DAY_HOURS * 3600.0)).ceil().max(1.0);
    (hours >= 0.0 && days <= f64::from(u32::MAX)).then_some(days as u32)
}

/// Hours of work in a number with a unit; without a unit it counts days.
fn spelled(text: &str) -> Option<f64> {
    let rest = text.trim_start_matches(|c: char| c.is_ascii_digit() || ".,".contains(c));
    let (count, unit) = match (&text[..text.len() - rest.len()], text.split_once([' ', '-'])) {
        ("", Some(("half", unit))) => (0.5, unit.trim_start_matches("a ")),
        ("", Some((word, unit))) => ((NUMERALS.split(' ').position(|known| known == word)? + 1) as f64, unit),
        (digits, _) => (number::read(digits, None).ok()?, rest),
    };
    let unit = unit.trim().trim_matches(['-', '.']);
    Some(count * if unit.is_empty() { DAY_HOURS } else { unit_hours(unit)? })
}

/// Hours of work in a duration without its `p`.
fn iso(duration: &str) -> Option<f64> {
    let (mut hours, mut is_time) = (None, false);
    for part in duration.split_inclusive(|c: char| c.is_ascii_alphabetic()) {
        if part == "t" {
            is_time = true;
            continue;
        }
        let (count, unit) = part.split_at_checked(part.len() - 1)?;
        let each = match (unit, is_time) {
            ("m", false) => unit_hours("month")?,
            ("m", true) => unit_hours("minute")?,
            ("s", true) => 1.0 / 3600.0,
            _ => unit_hours(unit)?,
        };
        *hours.get_or_insert(0.0) += count.replace(',', ".").parse::<f64>().ok()? * each;
    }
    hours
}
