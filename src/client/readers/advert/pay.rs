//! What a job pays. An amount is taken only where something says that it is the pay; any other is asked about or left.
//!
//! Pay that is no exact amount or range stays in the advert's words.
//!
//! The word lists are model-labelled.

use std::ops::{Range, RangeInclusive};

use knackmesh_protocol::{
    limits::PAY_WORDING_BYTES_MAX,
    place::Town,
    role::{Currency, Pay, Per},
    text::shown,
};

use super::{
    facts::{Found, QUESTION_ANSWERS},
    lines::{self, Line, Zone},
};
use crate::{
    api::jobs::{AdvertAnswer, Doubt},
    readers::money::{currencies, has, price},
};

/// Each period: its nouns, which count after a word such as `per`; its words that count alone; and the usual amounts in
/// [`HARD_CURRENCIES`].
const PERIODS: [(Period, &str, &str, RangeInclusive<u64>); 5] = [
    (Period::Hour, "hour h stunde heure hora uur", "hourly hr ph std stundenlohn stündlich", 5..=500),
    (Period::Day, "day tag jour", "daily pd tagessatz", 40..=3000),
    (Period::Week, "week wk woche semaine", "weekly pw", 100..=15_000),
    (
        Period::Month,
        "month mo monat mois mes maand",
        "monthly pcm monatlich mtl monatsgehalt mensuel",
        400..=40_000,
    ),
    (
        Period::Year,
        "year yr annum jahr an año jaar",
        "yearly annual annually pa jährlich jahresgehalt annuel anual",
        8000..=900_000,
    ),
];
const PER: &str = "/ per a an p pro im je par por al";
const HARD_CURRENCIES: &str = "EUR GBP USD CHF CAD AUD NZD SGD";
/// A salary in one of those from this amount is annual unless it says otherwise.
const ANNUAL_FROM: u64 = 18_000;
/// German adverts leave out the period of a monthly salary: `3.900 - 4.600 € brutto`.
const MONTHLY_GROSS: RangeInclusive<u64> = 1500..=12_000;
const WEEKS: u64 = 52;
/// A thousand, in hundredths.
const ROUND: u64 = 100_000;

const PAY_WORDS: &str = "salary salaries pay paying wage wages rate rates compensation remuneration gehalt lohn vergütung \
    monatsgehalt jahresgehalt stundenlohn bruttogehalt einstiegsgehalt grundgehalt gehaltsspanne salaire rémunération salario \
    sueldo salaris stipendio";
/// Words by which an amount is something else.
const EXTRAS: &str = "bonus bonuses premium differential stipend allowance voucher referral refer commission ote incentive \
    relocation reimbursement packaging budget revenue sales turnover funding extra additional overtime enhancement uplift \
    sleep sleeping weekend weekends zuschlag zuschuss prämie guthaben gutschein provision";
const MULTIPLES: &str =
    "m mm million millions billion bn b mio mrd millionen milliarden lakh lakhs lac lacs lpa crore";
const RANGE_WORDS: &str = "to and bis und à - – —";
/// What ends the words about an amount.
const ENDS: &str = "+ , ; . ( ) | · ! - – — plus and with und sowie";
/// Words beside an amount that leave it the pay.
const NEUTRAL: &str = "gross brutto brut base basic depending dependent doe based negotiable full part fulltime vollzeit teilzeit \
    pro rata fte from ab starting at between je nach super superannuation incl inc";
/// Words besides `pro rata` by which an amount is what full time would pay, and how many tokens from it they may be.
const PRO_RATA: &str = "prorata prorated fte anteilig";
const PRO_RATA_REACH: usize = 10;
/// What an employer adds to the pay, so that the amount before `+` is the pay.
const ADDITIONS: &str = "bonus bonuses benefits commission equity pension ote";
/// Tokens before and after an amount that are about it.
const BEFORE: usize = 10;
const AFTER: usize = 4;
/// No pay is as large, in the smallest unit of any currency.
const AMOUNT_MAX: u64 = 1 << 48;
/// Amounts that are looked at.
const AMOUNTS_MAX: usize = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Period {
    Hour,
    Day,
    Week,
    Month,
    Year,
}

/// What says that an amount is the pay, the strongest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Ground {
    Label,
    /// It stands alone, as boards show it.
    Alone,
    /// A word such as `salary` is beside it.
    Word,
    None,
    /// A word such as `bonus` is.
    Extra,
}

/// An amount or a range in a line.
#[derive(Clone, Debug)]
pub(super) struct Amount {
    line: usize,
    zone: Zone,
    /// In the first of `currencies`.
    from: u64,
    to: u64,
    /// The codes that its sign may mean.
    currencies: &'static str,
    period: Option<Period>,
    /// Whether only its size suggests the period.
    is_period_assumed: bool,
    ground: Ground,
    form: Form,
    /// The words that state it.
    wording: String,
}

/// How much of what is written its numbers say.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Form {
    Exact,
    Bound(PayBound),
    /// An unknown word joins two amounts.
    LikelyRange,
    /// Unknown words stand beside it.
    Qualified,
    /// It is the pay for full time, and the job has fewer hours.
    ProRata,
}

/// The end of a range that a single amount states.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PayBound {
    Minimum,
    Maximum,
}

/// Reads the pay that an employer typed: a range where that says all, and otherwise the words.
#[doc(hidden)]
pub fn read_typed_pay(text: &str, town: Option<Town>) -> Option<AdvertAnswer> {
    let amounts = amounts(&lines::of(text, &[]));
    match amounts.first()? {
        first if first.form == Form::Exact && first.period != Some(Period::Week) => {
            read_pay_in(text, town).map(AdvertAnswer::Pay)
        }
        _ => short(text).map(AdvertAnswer::PayWording),
    }
}

/// The minimum or maximum that a pay's wording states, if its currency and period are certain.
#[doc(hidden)]
pub fn read_pay_bound(wording: &str, town: Option<Town>) -> Option<(PayBound, Pay)> {
    let [amount]: [Amount; 1] = amounts(&lines::of(&format!("Pay: {wording}"), &[])).try_into().ok()?;
    let Amount { form: Form::Bound(bound), period: Some(period), .. } = amount else { return None };
    let countries = Vec::from_iter(town.map(|town| town.region().country().to_owned()));
    let [pay]: [Pay; 1] = amount.readings(&countries).try_into().ok()?;
    (period != Period::Week && amount.ground < Ground::None && amount.is_usual()).then_some((bound, pay))
}

/// What a line labelled as the pay says in place of an amount, and its number: `Salary: NHS Band 5`.
pub(super) fn without_amount(lines: &[Line<'_>]) -> Option<(String, usize)> {
    let line = lines.iter().find(|line| has(PAY_WORDS, &line.label) && line.value != line.text)?;
    Some((short(line.value)?, line.number))
}

fn short(words: &str) -> Option<String> {
    Some(shown(words)).filter(|words| (1..=PAY_WORDING_BYTES_MAX).contains(&words.len()))
}

/// Reads what a job pays from an advert or a line of it: `EUR 3,900 to 4,600 a month`, `18,50 € pro Stunde`.
pub fn read_pay(text: &str) -> Option<Pay> {
    read_pay_in(text, None)
}

/// The same for a job in a town, whose country decides a sign such as `$`.
#[doc(hidden)]
pub fn read_pay_in(text: &str, town: Option<Town>) -> Option<Pay> {
    let mut amounts = amounts(&lines::of(text, &[]));
    amounts.sort_by_key(|amount| (amount.ground, amount.from == amount.to));
    let countries = Vec::from_iter(town.map(|town| town.region().country().to_owned()));
    amounts
        .iter()
        .filter(|amount| amount.period != Some(Period::Week))
        .find_map(|amount| amount.pay(amount.currencies_in(&countries).first()?, amount.period?))
}

/// The amounts of an advert, with the likeliest pay first.
pub(super) fn amounts(lines: &[Line<'_>]) -> Vec<Amount> {
    let mut amounts: Vec<Amount> = lines.iter().flat_map(in_line).take(AMOUNTS_MAX).collect();
    amounts.sort_by_key(|amount| (amount.ground, amount.period.is_none(), amount.is_ceiling()));
    amounts
}

/// The currencies that the likeliest pay may be in.
pub(super) fn likely_currencies(amounts: &[Amount]) -> Vec<&'static str> {
    let first = amounts.first().filter(|amount| amount.period.is_some() || amount.ground < Ground::None);
    first.iter().flat_map(|amount| amount.currencies.split(' ')).collect()
}

/// The pay of a job in one of `countries`, or the question about it; and the words and the line of a pay that gives no
/// certain range.
pub(super) fn settle(amounts: &[Amount], countries: &[String]) -> (Found<Pay>, Option<(String, usize)>) {
    let answers = |amounts: &[&Amount]| {
        let mut all: Vec<AdvertAnswer> = Vec::new();
        for pay in amounts.iter().flat_map(|amount| amount.answers(countries)) {
            all.extend((!all.contains(&pay) && all.len() < QUESTION_ANSWERS).then_some(pay));
        }
        all
    };
    let stated: Vec<&Amount> = amounts
        .iter()
        .filter(|amount| amount.ground < Ground::None && !amount.readings(countries).is_empty())
        .collect();
    let Some(first) = stated.first() else {
        let is_possible = |amount: &&Amount| match amount.ground {
            Ground::Extra => amount.zone == Zone::Head && amount.period.is_some(),
            _ => {
                amount.period.is_some() && amount.is_usual() || amount.zone == Zone::Head && amount.is_usual()
            }
        };
        let possible: Vec<&Amount> = amounts.iter().filter(is_possible).collect();
        let found = possible.first().map_or(Found::Nothing, |first| {
            let doubt = if first.ground == Ground::Extra { Doubt::Premium } else { Doubt::Pay };
            Found::asking(doubt, Some(first.line), answers(&possible))
        });
        return (found, None);
    };
    // Boards round what they show at the top.
    let differs = |other: &&Amount| {
        other.period == first.period && (10 * other.from < 9 * first.from || 10 * other.to > 11 * first.to)
    };
    let is_alike = |other: &&&Amount| {
        other.period == first.period && 10 * other.from <= 11 * first.from && 10 * other.to >= 9 * first.to
    };
    let is_exact = |amount: &Amount| [amount.from, amount.to].map(|one| one % ROUND != 0);
    let fullest = stated
        .iter()
        .rev()
        .filter(is_alike)
        .max_by_key(|one| (one.form == Form::ProRata, one.from < one.to, is_exact(one)));
    // A board may show an allowance as the pay.
    let is_ceiling = |other: &Amount| {
        other.is_ceiling() && !first.is_ceiling() && (other.from, other.to) == (first.from, first.to)
    };
    let (is_disputed, first) =
        (stated.iter().any(differs) || amounts.iter().any(is_ceiling), fullest.unwrap_or(first));
    let written =
        short(&first.wording).filter(|_| !is_disputed && first.is_usual()).map(|words| (words, first.line));
    let doubt = match first.readings(countries).as_slice() {
        _ if written.is_some() && !first.is_range() => return (Found::Nothing, written),
        _ if is_disputed || first.form != Form::Exact || first.period.is_none() || !first.is_usual() => {
            Doubt::Pay
        }
        _ if first.period == Some(Period::Week) => Doubt::Week,
        // `$22,000` is a month's pay in Mexico.
        [only] if first.is_period_assumed && !has(HARD_CURRENCIES, only.currency.as_str()) => Doubt::Pay,
        [only] => return (Found::Value(only.clone(), first.line), None),
        _ => Doubt::Currency,
    };
    let answers = answers(if doubt == Doubt::Pay { &stated } else { &stated[..1] });
    (Found::asking(doubt, Some(first.line), answers), written)
}

impl Amount {
    fn is_ceiling(&self) -> bool {
        self.form == Form::Bound(PayBound::Maximum)
    }

    /// Whether a [`Pay`] may say all of it.
    fn is_range(&self) -> bool {
        matches!(self.form, Form::Exact | Form::LikelyRange)
    }

    fn answers(&self, countries: &[String]) -> Vec<AdvertAnswer> {
        match self.is_range() {
            true => self.readings(countries).into_iter().map(AdvertAnswer::Pay).collect(),
            false => Vec::from_iter(short(&self.wording).map(AdvertAnswer::PayWording)),
        }
    }

    /// Its currency in one of these countries, or else all that it may have. A code begins with that of its country.
    fn currencies_in(&self, countries: &[String]) -> Vec<&'static str> {
        let all = || self.currencies.split(' ');
        let local: Vec<_> =
            all().filter(|code| countries.iter().any(|country| code.starts_with(country))).collect();
        if local.is_empty() { all().collect() } else { local }
    }

    fn is_within(&self, usual: &RangeInclusive<u64>) -> bool {
        !has(HARD_CURRENCIES, &self.currencies[..3])
            || [self.from, self.to].iter().all(|one| usual.contains(&(one / 100)))
    }

    /// The periods that its size allows.
    fn usual_periods(&self) -> impl Iterator<Item = Period> {
        PERIODS.iter().filter(|(.., usual)| self.is_within(usual)).map(|(period, ..)| *period)
    }

    fn is_usual(&self) -> bool {
        self.usual_periods().any(|usual| self.period.is_none_or(|own| own == usual))
    }

    /// Every pay that it may mean.
    fn readings(&self, countries: &[String]) -> Vec<Pay> {
        let unstated = || self.usual_periods().filter(|period| *period != Period::Week).collect();
        let periods: Vec<Period> = self.period.map_or_else(unstated, |own| vec![own]);
        let currencies = self.currencies_in(countries);
        currencies
            .iter()
            .flat_map(|code| periods.iter().filter_map(|period| self.pay(code, *period)))
            .collect()
    }

    fn pay(&self, code: &str, period: Period) -> Option<Pay> {
        let (per, times) = match period {
            Period::Hour => (Per::Hour, 1),
            Period::Day => (Per::Day, 1),
            Period::Week => (Per::Year, WEEKS),
            Period::Month => (Per::Month, 1),
            Period::Year => (Per::Year, 1),
        };
        let (currency, read): (Currency, Currency) = (code.parse().ok()?, self.currencies[..3].parse().ok()?);
        let scaled = |amount: u64| {
            Some(amount.checked_mul(times * 10_u64.pow(currency.digits()))? / 10_u64.pow(read.digits()))
        };
        let (from, to) = (scaled(self.from).filter(|from| *from > 0)?, scaled(self.to)?);
        Some(Pay { currency, from, to, per })
    }
}

fn in_line(line: &Line<'_>) -> Vec<Amount> {
    if !line.text.contains(|c: char| c.is_ascii_digit()) {
        return Vec::new();
    }
    let spellings = [
        ("p.a.", " pa "),
        ("p. a.", " pa "),
        ("p.a", " pa "),
        ("p/a", " pa "),
        ("p.h", " ph "),
        (",-", ""),
        (",–", ""),
    ];
    let text =
        spellings.iter().fold(ungrouped(line.text), |text, (written, plain)| text.replace(written, plain));
    let (written, lower) = (tokens(&text), text.to_lowercase());
    let tokens = Tokens { text: &text, lower: tokens(&lower), written };
    let (mut found, mut at, mut start) = (Vec::new(), 0, 0);
    while at < tokens.written.len() && tokens.lower.len() == tokens.written.len() && found.len() < AMOUNTS_MAX
    {
        match tokens.amount(start, at, line) {
            Some((amount, end)) => {
                // What follows it is the share of it that is paid.
                let is_last =
                    amount.as_ref().is_some_and(|one| one.form == Form::ProRata && one.ground < Ground::None);
                found.extend(amount);
                if is_last {
                    break;
                }
                (at, start) = (end, end);
            }
            None => at += 1,
        }
    }
    found
}

/// The part of a line that has these digits, without a label that only says that it is the pay, if it is short.
fn sentence(line: &Line<'_>, digits: &str) -> Option<String> {
    let says_no_more = line.label.split(' ').all(|word| has(PAY_WORDS, word) || has("range level of", word));
    let text = if line.is_labelled(PAY_WORDS) && says_no_more { line.value } else { line.text };
    let has_digits = |part: &&str| ungrouped(part).contains(digits);
    let part = text.split(['|', '·', '\t']).find(has_digits)?;
    // Not `approx. EUR 40,000`.
    let is_sentence = |rest: &&str| {
        rest.strip_prefix(char::is_uppercase).is_some_and(|tail| tail.starts_with(char::is_lowercase))
    };
    let sentences = part.match_indices(". ").map(|(at, _)| &part[at + 2..]);
    let part = sentences.filter(is_sentence).filter(has_digits).last().unwrap_or(part);
    short(part).or_else(|| short(part.split(". ").find(has_digits)?))
}

/// `35 000` as one number.
fn ungrouped(text: &str) -> String {
    let is_group = |at: usize| {
        let (before, after) = (&text.as_bytes()[..at], &text.as_bytes()[at + 1..]);
        (1..=3).contains(
            &before.iter().rev().take_while(|byte| byte.is_ascii_digit() || b".,".contains(byte)).count(),
        ) && before.last().is_some_and(u8::is_ascii_digit)
            && after.iter().take_while(|byte| byte.is_ascii_digit()).count() == 3
    };
    text.char_indices().filter(|(at, c)| *c != ' ' || !is_group(*at)).map(|(_, c)| c).collect()
}

/// Numbers with their inner marks, words, and single signs.
fn tokens(line: &str) -> Vec<&str> {
    let (mut found, mut rest) = (Vec::new(), line.trim_start());
    while let Some(first) = rest.chars().next() {
        let goes_on = |(at, c): &(usize, char)| match first {
            '0'..='9' => {
                let is_inner = || rest[at + c.len_utf8()..].starts_with(|next: char| next.is_ascii_digit());
                c.is_ascii_digit() || (".,'’".contains(*c) && is_inner())
            }
            _ => *at == 0 || (first.is_alphabetic() && c.is_alphabetic()),
        };
        let end = rest.char_indices().find(|one| !goes_on(one)).map_or(rest.len(), |(at, _)| at);
        found.push(&rest[..end]);
        rest = rest[end..].trim_start();
    }
    found
}

struct Tokens<'t> {
    text: &'t str,
    written: Vec<&'t str>,
    lower: Vec<&'t str>,
}

/// A number as it is written, and the index of the token after it.
#[derive(Clone, Copy)]
struct Number<'t> {
    digits: &'t str,
    is_thousands: bool,
    currencies: Option<&'static str>,
    end: usize,
}

impl<'t> Tokens<'t> {
    fn is(&self, at: usize, list: &str) -> bool {
        self.lower.get(at).is_some_and(|word| has(list, word))
    }

    /// A sign or a code, and the index after it. Most short codes are words too, so they count only in capitals.
    fn currency(&self, at: usize) -> Option<(&'static str, usize)> {
        let (token, lower) = (*self.written.get(at)?, self.lower[at]);
        let is_code = token.len() == 3 && token.bytes().all(|byte| byte.is_ascii_uppercase());
        if self.is(at + 1, "$") && !token.contains(char::is_lowercase) {
            let dollars = currencies(&format!("{lower}$")).or(currencies(lower).filter(|_| is_code));
            return dollars.filter(|_| lower != "$").map(|codes| (codes, at + 2));
        }
        let is_clear = is_code || token.len() > 3 || !token.is_ascii() || has("$ eur usd gbp chf rs", lower);
        currencies(lower)
            .filter(|_| is_clear)
            .map(|codes| (codes, at + 1 + usize::from(lower == "rs" && self.is(at + 1, "."))))
    }

    fn number(&self, at: usize) -> Option<Number<'t>> {
        let (before, at) = self.currency(at).map_or((None, at), |(codes, end)| (Some(codes), end));
        let digits =
            self.written.get(at).copied().filter(|token| token.starts_with(|c: char| c.is_ascii_digit()))?;
        let is_thousands = self.is(at + 1, "k");
        let at = at + 1 + usize::from(is_thousands);
        let opens_next =
            |end: usize| self.lower.get(end).is_some_and(|next| next.starts_with(char::is_numeric));
        let fits = |(codes, end): &(&str, usize)| {
            before.is_none_or(|before| before.contains(codes) && !opens_next(*end))
        };
        let after = self.currency(at).filter(fits);
        Some(Number {
            digits,
            is_thousands,
            currencies: after.map(|(codes, _)| codes).or(before),
            end: after.map_or(at, |(_, end)| end),
        })
    }

    fn period(&self, at: usize) -> Option<Period> {
        let is_named = at > 0 && self.is(at - 1, PER) || self.is(at + 1, "rate");
        let found = PERIODS
            .iter()
            .find(|(_, nouns, others, _)| self.is(at, others) || is_named && self.is(at, nouns));
        found.map(|(period, ..)| *period)
    }

    /// Whether a single amount is a minimum or a maximum, by the tokens before it and those up to the end of its period.
    fn bound(&self, before: Range<usize>, period: Range<usize>) -> Option<PayBound> {
        let is_filler = |at: &usize| self.is(*at, "at of : . is") || self.is(*at, PAY_WORDS);
        let word = (before.start.saturating_sub(2)..before.end).rfind(|at| !is_filler(at));
        let leads = |list: &str| word.is_some_and(|at| self.is(at, list));
        let trails = |list: &str| self.is(period.end, list) && self.lower.len() <= period.end + 1;
        // Not `£40,000 + bonus`, and not `a starting salary of £40,000`.
        let is_open = trails("+ minimum")
            || self.is(period.start, "+")
                && (2..=3).contains(&period.len())
                && self.is(period.end - 2, &format!("+ {PER}"))
            || self.is(period.end, "and or")
                && self.is(period.end + 1, "up more above")
                && !self.is(period.end + 2, "to")
            || leads("starting starts") && self.is(before.end - 1, "at");
        if leads("to upto zu bis max maximum") || trails("max maximum") {
            Some(PayBound::Maximum)
        } else {
            (is_open || leads("from ab least min minimum mindestens")).then_some(PayBound::Minimum)
        }
    }

    /// Whether the word before an amount may change its meaning: `circa`, `à partir de`.
    fn is_qualified(&self, at: usize) -> bool {
        let Some(word) = at.checked_sub(1) else { return false };
        let is_link = self.is(word, "of von") && word > 0 && self.is(word - 1, PAY_WORDS);
        let is_known = is_link
            || self.period(word).is_some()
            || [PAY_WORDS, NEUTRAL, "is be beträgt time"].iter().any(|list| self.is(word, list));
        self.is(word, "~ < >")
            || self.lower[word].starts_with(char::is_alphabetic) && !is_known
            || self.is(word, ".") && word > 0 && self.is(word - 1, "c ca approx")
    }

    /// The words that end at a token and say that the pay is for full time.
    fn pro_rata(&self, at: usize) -> Option<String> {
        let pro = (at.saturating_sub(2)..at).find(|before| self.is(*before, "pro"));
        let full = (at.saturating_sub(3)..at).find(|before| self.is(*before, "full"));
        let start = match () {
            () if self.is(at, "equivalent") => full?,
            () if self.is(at, "rata rated") => pro?,
            () => Some(at).filter(|at| self.is(*at, PRO_RATA))?,
        };
        Some(self.quote(start..at + 1))
    }

    /// The text of some tokens.
    fn quote(&self, at: Range<usize>) -> String {
        let offset = |token: &str| token.as_ptr().addr() - self.text.as_ptr().addr();
        let (first, last) = (self.written[at.start], self.written[at.end - 1]);
        shown(&self.text[offset(first)..offset(last) + last.len()])
    }

    /// The amount at a token, if it can be pay at all, and the index after it. The previous one ended at `start`.
    fn amount(&self, start: usize, at: usize, line: &Line<'_>) -> Option<(Option<Amount>, usize)> {
        let low = self.number(at)?;
        // `£38K/yr - £44K/yr`
        let link = low.end + if self.is(low.end, PER) && self.period(low.end + 1).is_some() { 2 } else { 0 };
        let is_range = self.is(link, RANGE_WORDS)
            && (!self.is(link, "and und") || at > 0 && self.is(at - 1, "between zwischen"));
        let is_sum = |high: &Number<'_>| !self.is(high.end, "% hours hrs std stunden days");
        // `entre 34 100 EUR et 39 200 EUR`
        let is_likely = |high: &Number<'_>| {
            self.lower[link].starts_with(char::is_alphabetic)
                && !self.is(link, ENDS)
                && self.period(link).is_none()
                && high.currencies.is_some()
                && high.digits.len() == low.digits.len()
                && high.digits > low.digits
        };
        let high =
            self.number(link + 1).filter(|high| (is_range || is_likely(high)) && is_sum(high)).unwrap_or(low);
        let currencies =
            [low.currencies, high.currencies].into_iter().flatten().min_by_key(|codes| codes.len())?;
        let read = |number: &Number<'_>| {
            let is_thousands = number.is_thousands || (high.is_thousands && number.digits.len() <= 3);
            // Rupees are grouped by hundreds.
            let digits = if currencies.starts_with("INR") {
                number.digits.replace(',', "")
            } else {
                number.digits.to_owned()
            };
            let text = format!("{digits}{}", if is_thousands { "k" } else { "" });
            Some(price(&text, &currencies[..3].parse().ok()?, None).ok()?.cost.amount)
        };
        let sizes = read(&low).zip(read(&high));
        let Some((from, to)) = sizes.filter(|(from, to)| {
            0 < *from && from <= to && *to <= AMOUNT_MAX && !self.is(high.end, MULTIPLES)
        }) else {
            return Some((None, high.end));
        };
        let first = (start..at).rfind(|at| self.is(*at, ". ; ! | –")).map_or(start, |stop| stop + 1);
        let before = first.max(at.saturating_sub(BEFORE))..at;
        let is_word =
            |at: &usize| self.lower.get(*at).is_some_and(|word| !word.starts_with(char::is_numeric));
        let near = (high.end..high.end + AFTER)
            .take_while(is_word)
            .take_while(|at| !self.is(*at, "plus and with und ;"));
        let stated = near.clone().find_map(|at| Some((self.period(at)?, at + 1)));
        let stated_before = || (low.end..link).chain(before.clone().rev()).find_map(|at| self.period(at));
        let rest = stated.map_or(high.end, |(_, end)| end);
        let mut amount = Amount {
            line: line.number,
            zone: line.zone,
            from,
            to,
            currencies,
            period: stated.map(|(period, _)| period).or_else(stated_before),
            is_period_assumed: false,
            ground: Ground::None,
            form: Form::Exact,
            wording: String::new(),
        };
        let after =
            (high.end..rest + AFTER).take_while(is_word).take_while(|at| *at < rest || !self.is(*at, ENDS));
        let word = before.clone().rfind(|at| self.is(*at, PAY_WORDS) || self.is(*at, EXTRAS));
        let is_plain = |at: usize| !self.lower[at].starts_with(char::is_alphabetic) || self.is(at, NEUTRAL);
        // `Leeds. £38,000 a year`
        let is_sentence =
            at > 0 && self.is(at - 1, ". |") && stated.is_some() && self.lower.len() <= rest + 1;
        // `Leeds, £38-44k, full time`
        let is_listed = line.zone == Zone::Head
            && from < to
            && at > 0
            && self.is(at - 1, ", | ·")
            && (self.lower.len() <= rest || self.is(rest, ", | ·"));
        let opens = start == 0 && (0..at).all(|at| is_plain(at) || self.is(at, "up to time"))
            || start == 0
                && (is_sentence || is_listed)
                && !self.lower[..at].iter().any(|word| *word != "bonus" && has(EXTRAS, word));
        let closes = after.clone().all(|at| at < rest || is_plain(at) || self.is(at, "on time experience"));
        let sentence = sentence(line, low.digits);
        let lead = (before.start.max(at.saturating_sub(AFTER))..at)
            .rev()
            .take_while(|at| !self.is(*at, ": , ("))
            .last()
            .unwrap_or(at);
        let pro_rata = (before.start..rest + PRO_RATA_REACH)
            .find_map(|at| self.pro_rata(at))
            .filter(|_| !matches!(amount.period, Some(Period::Hour | Period::Day)));
        amount.form = match self.bound(before.clone(), high.end..rest) {
            _ if pro_rata.is_some() => Form::ProRata,
            _ if from < to && !is_range => Form::LikelyRange,
            _ if high.end > low.end => Form::Exact,
            Some(bound) => Form::Bound(bound),
            None if self.is_qualified(at)
                || sentence.is_some() && !closes && rest < self.lower.len() && !is_plain(rest) =>
            {
                Form::Qualified
            }
            None => Form::Exact,
        };
        amount.wording = sentence
            .unwrap_or_else(|| self.quote(lead..rest + usize::from(rest == high.end && self.is(rest, "+"))));
        if let Some(words) = pro_rata.filter(|words| !amount.wording.contains(words.as_str())) {
            amount.wording = format!("{} {words}", self.quote(lead..rest));
        }
        let is_added_to =
            self.is(rest, "+ plus") && (rest + 1..rest + 2 + AFTER).any(|at| self.is(at, ADDITIONS));
        amount.ground = if after.clone().any(|at| self.is(at, EXTRAS))
            || word.is_some_and(|word| (word.max(1) - 1..=word).any(|at| self.is(at, EXTRAS)))
            || at > 0 && self.is(at - 1, "+ plus")
        {
            Ground::Extra
        } else if start == 0
            && line.is_labelled(PAY_WORDS)
            && !line.is_labelled(EXTRAS)
            && (opens || word.is_some())
        {
            Ground::Label
        } else if opens
            && closes
            && (line.zone == Zone::Head || from < to || line.zone == Zone::Body && stated.is_some())
        {
            Ground::Alone
        } else if word.is_some()
            || is_added_to && amount.is_usual() && line.zone != Zone::Aside
            || at > 0 && self.is(at - 1, ":") && from < to && stated.is_some() && amount.is_usual()
            || after.take(2).any(|at| self.is(at, PAY_WORDS) || self.is(at, "brutto gross"))
        {
            Ground::Word
        } else {
            Ground::None
        };
        if amount.period.is_none() && amount.ground < Ground::None && has(HARD_CURRENCIES, &currencies[..3]) {
            amount.is_period_assumed = true;
            let is_monthly =
                from < to && near.take(2).any(|at| self.is(at, "brutto")) && amount.is_within(&MONTHLY_GROSS);
            amount.period =
                (from / 100 >= ANNUAL_FROM).then_some(Period::Year).or(is_monthly.then_some(Period::Month));
        }
        Some((Some(amount), high.end))
    }
}
