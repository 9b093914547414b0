"""The masculine form of each gendered word of job titles, for make.py: from ESCO's pairs of names, and by suffix rules."""

import collections
import re
from collections.abc import Callable, Iterator

# Words after which a title names its subject, not the person. `titles/gender.rs` has the same list.
PREPOSITIONS = {
    "de", "del", "des", "du", "d", "en", "di", "da", "della", "dei", "do", "dos", "das", "em", "in", "im", "fur", "fuer",
    "van", "voor", "w", "na", "ds", "la", "pentru",
}

# `masculine ending>feminine ending`, normalised. Model-labelled.
RULES = {
    "de": ">in e>in mann>frau pfleger>schwester llter>llte gter>gte nder>nde cher>che",
    "es": "o>a or>ora e>a e>esa tor>triz",
    "fr": "eur>euse teur>trice eur>eure er>ere ien>ienne on>onne if>ive e>ee t>te d>de l>le n>ne e>esse chef>cheffe",
    "it": "o>a e>a tore>trice ore>ora e>essa o>essa",
    "nl": "er>ster der>ster er>erin aar>ares aar>aarster is>esse teur>trice eur>euse eur>eure man>vrouw "
    "t>te g>ge oog>oge k>kin er>eres kok>kokkin boer>boerin per>opster ker>akster mer>emster ster>steres",
    "pl": ">ka arz>arka k>czka k>ca ca>czyni a>ka y>a i>a g>zka owiec>owczyni awiec>awcowa >owa mistrz>mistrzyni",
    "pt": "o>a or>ora tor>triz ao>a es>esa",
    "ro": ">a or>oare or>oara >easa >ita u>a er>iera",
}
# How words for people end, in the languages whose titles end with them and form compounds.
PERSONS = {
    "de": "(er|eur|ist|[ae]nt|at|oge|mann|wirt|schmied|koch|arzt|or|är|ekt|af|nom|hilfe|chef|ot|anwalt|peut)$",
    "nl": "(er|aar|eur|ist|[ae]nt|oog|man|kok|ris|peut|ect|aat|aaf|kundig)$",
}
# A compound is read by its last part, if that has so many letters.
PART_LETTERS = 4
# Pairs that follow no rule, and adjectives that stand before the noun. Model-labelled.
PAIRS = {
    "de": "mann/frau pfleger/schwester zimmerer/zimmermann koch/köchin arzt/ärztin "
    "examinierter/examinierte leitender/leitende gelernter/gelernte",
    "nl": "man/vrouw verpleger/verpleegster verkoper/verkoopster schoonmaker/schoonmaakster kelner/serveerster "
    "kapper/kapster bakker/bakster lasser/lasster naaier/naaister kassier/caissière",
    "pl": "główny/główna starszy/starsza młodszy/młodsza położny/położna opiekun/opiekunka pielęgniarz/pielęgniarka "
    "medyczny/medyczna socjalny/socjalna biurowy/biurowa handlowy/handlowa księgowy/księgowa",
    "pt": "garçom/garçonete",
    "ro": "medical/medicală",
}


def heads(language: str, names: list[list[str]]) -> Iterator[str]:
    """The words that name the person in most of their uses."""
    uses = collections.Counter(word for name in names for word in name)
    leads = collections.Counter(word for name in names for word in {name[0], name[-(language in PERSONS)]})
    return (word for word, count in leads.items() if 2 * count > uses[word] and len(word) > 2)


def masculine_forms(language: str, listed: list[str], normalised: Callable[[str], str]) -> dict[str, str]:
    """From both forms of a word, normalised, to the spelling of the masculine one."""
    split = [[re.findall(r"[^\W\d_]+", form.lower()) for form in name.split("/")] for name in listed]
    names = [form for forms in split for form in forms if form]
    votes: dict[str, collections.Counter[str]] = collections.defaultdict(collections.Counter)
    for forms in split:
        if len(forms) == 2 and len(forms[0]) == len(forms[1]):
            for his, hers in zip(*forms, strict=True):
                if his != hers and len(his) > 3 and normalised(his)[:3] == normalised(hers)[:3]:
                    votes[normalised(hers)][his] += 1
    found = {hers: his.most_common(1)[0][0] for hers, his in votes.items()}
    for pair in PAIRS.get(language, "").split():
        found[normalised(pair.split("/")[1])] = pair.split("/")[0]
    leading = sorted(heads(language, names))
    persons = [word for word in leading if re.search(PERSONS.get(language, ""), word)]
    subjects = {normalised(word) for name in names for word in name} - set(map(normalised, leading))
    masculine = set(map(normalised, found.values()))
    for his in persons:
        word = normalised(his)
        for ending, other in (rule.split(">") for rule in RULES[language].split()):
            hers = word.removesuffix(ending) + other
            if word.endswith(ending) and word not in found and hers not in subjects and hers not in masculine:
                found.setdefault(hers, his)
    found = {hers: his for hers, his in found.items() if normalised(his) not in found}
    spelling = {normalised(his): his for his in sorted(found.values())}
    found = {hers: spelling[normalised(his)] for hers, his in found.items()} | spelling
    if language not in PERSONS:
        return found
    parts: dict[str, str] = {}
    for word in sorted(found, key=len):
        by_part = masculine_word(language, word, parts)
        if by_part is None or normalised(by_part) != normalised(found[word]):
            parts[word] = found[word]
    return parts


def masculine_word(language: str, word: str, forms: dict[str, str]) -> str | None:
    """The masculine form of a normalised word, or of the longest last part of a compound."""
    starts = range(max(1, len(word) - PART_LETTERS + 1) if language in PERSONS else 1)
    return next((word[:at] + forms[word[at:]] for at in starts if word[at:] in forms), None)
