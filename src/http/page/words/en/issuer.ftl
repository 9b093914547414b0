yes = Yes
years = { $years ->
    [one] 1 year
   *[other] { $years } years
}
award-how = Say what the badge proves, and choose a table of the people who get it. Nothing is signed before you have seen all of it.
award-badge = The badge
award-name = Badge
award-skill = Skill that it proves, if any
award-criteria = What had to be shown for it
award-level-table = as in the column “level” of the table
award-valid = Valid for
award-no-end = No end
award-round = Round
award-round-hint = In one round everybody gets this badge once. For the next course, change it.
award-cancel = It can be cancelled
award-no-cancel = These badges cannot be cancelled later: Knack does not know where your website lists cancelled ones (status_url in the settings).
award-people = Who gets it
award-drop = Drop your table here
award-kinds = A CSV file or a workbook of Excel or LibreOffice. Its first row names the columns. The column “did” has the badge addresses; “name” and “email” stay with you.
award-choose = Choose a table
award-check = Check this table
award-faults = { $faults ->
    [one] 1 thing in the table needs you
   *[other] { $faults } things in the table need you
}
award-faults-why = Nothing has been awarded. Mend the table, and choose it again.
award-row = Row { $row }
award-again = Back to the badge
award-ready = { $badges ->
    [one] Award 1 badge?
   *[other] Award { $badges } badges?
}
award-ready-why = Every row is good. Nothing has been signed yet.
award-reads = Whoever is shown the badge reads
award-stays = The names and e-mail addresses in your table. A badge is made out to a badge address, not to a name.
award-who = Who gets it
award-listed = { $listed } of { $all }
award-person = Person
award-state = State
award-new = new
award-revoked = Award it again to people whose badge was cancelled
award-skipped = These people get no badge
award-was-revoked = their badge was cancelled
award-is-suspended = their badge is on hold
award-notes = How the table was read
award-had = awarded before
award-sign = { $badges ->
    [one] Sign and award 1 badge
   *[other] Sign and award { $badges } badges
}
award-sign-why = You can cancel a badge later if it was made so, but everybody who checks it will see that it existed.
award-not-yet = Not yet
award-before = { $badges ->
    [one] 1 person has this badge already, and gets no second one.
   *[other] { $badges } people have this badge already, and get no second one.
}
award-done = { $badges ->
    [one] 1 badge is signed
   *[other] { $badges } badges are signed
}
award-done-why = Save them, and send each person theirs.
award-save = Save the badges
awarded-none = You have awarded nothing yet
awarded-none-why = Badges that you sign stand here, with a way to cancel them.
awarded-find = Name of a person or badge
awarded-on = Awarded
awarded-do = Action
standing-good = Valid
standing-hold = On hold
standing-cancelled = Cancelled
standing-fixed = Cannot be cancelled
cancel = Cancel
cancel-why = Why?
cancel-hint = For your own memory. Others see that the badge was cancelled, not why.
cancel-now = Cancel for good
hold = Put on hold
hold-end = End the hold
lists = How others learn what you cancelled
lists-why = They read lists on your website. Save each list after a change, at least once a month, and put it there.
lists-cancelled = Cancelled badges
lists-hold = Badges put on hold
lists-set = { $set } of { $all }
lists-where = Belongs at
lists-save = Save the new list
lists-outdated = This home was restored from a backup. Run knack issuer status-list export first.
award-by = Awarded by
award-until = Valid until
lists-look = Look at my website
lists-look-why = It learns that somebody looked.
lists-good = Published, and up to date
lists-good-until = Published, and good until { $day }
lists-ending = Published, but ends on { $day }: save and publish it again
lists-behind = The published list is older than yours: save and publish it again
lists-missing = There is no such list at this address
lists-unknown = Your website could not be asked
log-why = It proves when a badge was awarded, also when your website is gone.
log-good = Every badge is in it
log-unproven = Some badges have no proof beside them yet. Run knack issuer log publish again.
log-pending = { $badges ->
    [one] 1 badge waits to be put in it. Run knack issuer log publish.
   *[other] { $badges } badges wait to be put in it. Run knack issuer log publish.
}
