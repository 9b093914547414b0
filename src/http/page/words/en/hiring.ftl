level-any = any level
level-least = { $level }, or better
not-shown = Not shown yet
verdict-not-yet = Not proven yet
verdict-partly = Partly proven
find = Find people by what they can do
find-how = Enter a job title or skills, such as ICU nurse or wound care.
find-must = They must be able to
find-skill = Skill or occupation
find-region = Where
find-asking = Your computer is still asking others. You can leave this page and come back.
found = { $people ->
    [one] 1 person
   *[other] { $people } people
}
found-none = Nobody fits all of that
found-none-why = Leave out a skill, a level or the region, and search again.
why-no-badge = No badge was shown to you.
points = Points. A rare skill gives more than a common one.
points-all = Together
complete = How complete is this?
complete-alone = No other computer was reached. These are the { $entries } entries that your own computer knows.
complete-asked = { $asked ->
    [one] Your computer asked 1 other, and { $answered } answered.
   *[other] Your computer asked { $asked } others, and { $answered } answered.
}
complete-missing = { $people ->
    [0] It probably missed nobody.
    [one] It probably missed 1 person.
   *[other] It probably missed { $people } people.
}
complete-withheld = { $people ->
    [one] 1 person fitted at first and is left out: what was shown did not hold.
   *[other] { $people } people fitted at first and are left out: what was shown did not hold.
}
complete-fair = The order follows from what people can do, and from nothing else. Age, gender and origin cannot be searched for.
why-occupation = their occupation, { $percent } % like the job
why-skills = Their skills are { $percent } % like the job
why-proof = proof of this kind of work
why-typical = typical of the job
why-proven = proven
why-covered = can do it
why-word = own word, not proven
why-related = related to what you asked for
why-further = another issuer proved something like it
why-age = { $months ->
    [one] awarded 1 month ago
   *[other] awarded { $months } months ago
}
why-level = is { $level }, you asked for { $asked }
why-level-any = is { $level }
ask-tick = Ask this person
ask-ticked = Ask those I ticked
ask-ticked-why = You first write what they will read.
found-unproven = Fit by their own word, and have to be asked
found-unproven-why = They show their badges only to those whom they say yes to.
shortlist-how = People you consider. Each leaves the list by themselves, on the day until which you may keep their data.
shortlist-none = Nobody is on it yet
shortlist-none-why = Ask somebody. When they have said yes, you can put them here.
shortlist-until = On the list until { $day }.
shortlist-hidden = They cannot be found any more.
shortlist-remove = Take off the list
shortlist-table = Save as a table
shortlist-page = Save as a page to print
shortlist-file = A file does not forget by itself. Delete it when the first person leaves this list.
