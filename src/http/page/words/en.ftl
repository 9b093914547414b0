# What the page says in English. A test compares the names with those of the other languages.

skip = Skip to the content
foot = This page comes from your own computer, not from the internet.
menu = Menu
menu-pages = Pages
menu-home = Home
menu-badges = Skills and badges
menu-others-see = What others see
menu-seen-by = Seen by
menu-settings = Settings and network
menu-also = Also in Knack
menu-find = Find people
sign-visible = Visible until { $day }
sign-unconnected = Not connected
sign-hidden = Hidden

locked = This page is yours alone
locked-why = Other people and programs on this computer reach this address too. To get in, open the page from Knack itself:
leading-on = Go to your page
nothing = There is nothing at this address
nothing-home = Go to the first page
trouble = Error: { $what }
trouble-try = What to do:

weekday-1 = Monday
weekday-2 = Tuesday
weekday-3 = Wednesday
weekday-4 = Thursday
weekday-5 = Friday
weekday-6 = Saturday
weekday-7 = Sunday
month-1 = January
month-2 = February
month-3 = March
month-4 = April
month-5 = May
month-6 = June
month-7 = July
month-8 = August
month-9 = September
month-10 = October
month-11 = November
month-12 = December
date = { $day } { $month } { $year }
days = { $days ->
    [one] 1 day
   *[other] { $days } days
}

visible = You can be found until { $until }
visible-who = Anyone in the network
visible-then = can find you by your skills, without your name. Then you are hidden again, unless you choose to stay.
unconnected = Not visible yet: you are not connected
unconnected-why = Your profile goes out as soon as another computer is connected, and stays up until { $until }.
unconnected-join = Join a network
offline = You are not connected
offline-why = Computers that received your profile earlier may show it until { $until }. Changes and messages wait until you are connected again.
lease-ending = Your profile expires soon: { $at }
lease-ended = Your profile has expired: { $at }
lease-renew = Renew it
visible-more = See what others see, or stay longer
hidden-who = Who has confirmed?
hide = Hide me now
hidden = Nobody can find you
hidden-why = You become visible only when you say so, after seeing exactly what others will see.
hidden-alone = You hid yourself on { $at }. No other computer was connected. Those that have your entry are told as soon as they are.
hidden-confirmed = You hid yourself on { $at }. { $confirmed } of { $asked } computers have confirmed that they deleted your entry.
hidden-rest = On the others it ends by itself on { $until } at the latest.
show = Be found
show-first = You will first see exactly what others see.
elsewhere = Another copy of your home can be found until { $until }
elsewhere-why = That can be another computer of yours, or this one before it was restored from a backup.
elsewhere-hide = Hide that one too

next = What you can do next
next-inbox = Somebody has written to you
next-inbox-why = They wait for your answer, or have answered you.
next-restore = I have a backup
next-restore-why = Bring your badges and your badge address back from another computer.
next-badges = Add your badges
next-badges-why = Signed files from schools, chambers or employers that say what you can do. A CV works too.
next-alone = Knack is not connected
next-alone-why = You cannot be found and cannot search until another computer is connected.
next-backup = You have no backup yet
next-backup-why = If this computer breaks, nobody can bring your badge address back.
next-find = Find people
next-find-why = Search by what somebody can do, and see what proves it.

level-1 = beginner
level-2 = basic
level-3 = skilled
level-4 = experienced
level-5 = expert
level-any = any level
level-least = { $level }, or better
mode-remote = remote
mode-hybrid = partly remote
mode-onsite = on site
own-word = Own word
proven = Proven
not-shown = Not shown yet
specialists = For specialists
six-checks = The six checks
remove = Remove
add = Add
person = Person { $code }
unnamed = somebody without a name here (…{ $end })

badges-yours = Only you see this page. What others see, you choose elsewhere.
badges-add = Add badges
badges-none = No badges yet
badges-none-why = Ask a school, chamber or employer for a digital badge, and give them your badge address. You can also be found on your own word.
badges-due = Badges that need you
badges-sound = Verified badges
badges-more = Show more
badge-by = By { $who }
badge-by-on = By { $who }, { $day }
badge-remove = Remove it
badge-remove-why = It is deleted on this computer, not in your backups. To have it back, add its file again.
badge-remove-now = Remove from this computer
word = Skills on your own word
word-why = No badge proves these. Others see that, and they count for less.
word-add = Add a skill, occupation or licence
word-level = How well?

verdict-verified = Verified
verdict-unverified = Not verified
verdict-ends = Ends on { $day }
verdict-recognised = Verified and recognised
verdict-not-all = Verified, not all recognised
verdict-not-yet = Not proven yet
verdict-as-of = Not revoked as of { $day }
recheck = Check again
recheck-why = Asks the issuer, who learns that somebody checks.
verdict-partly = Partly proven

check-unchanged = It is unchanged
check-unchanged-why = Exactly as the issuer signed it.
check-changed = It was changed after it was signed
check-changed-why = It proves nothing.
check-unsigned = Nobody could check the signature yet
check-unsigned-why = What the issuer publishes about its key is not known here.
check-recognised = You recognise who awarded it
check-recognised-why = On your list, or on one that you follow.
check-distrusted = You distrust who awarded it
check-distrusted-why = Because of your list, or of one that you follow.
check-out-of-scope = You recognise them, but not for this skill
check-out-of-scope-why = Your list names other skills.
check-unrecognised = You have not said whether you recognise who awarded it
check-unrecognised-why = The badge can be genuine all the same.
check-log-doubt = Its date is not confirmed
check-log-doubt-why = The issuer's public log does not bear it out. Ask why.
check-log-rejection = The issuer's log does not confirm it
check-log-rejection-why = Its entry was disavowed, or lacks the witnesses that you require.
check-of-another = It is about somebody else
check-of-another-why = It proves nothing about this person.
check-yours = It is yours
check-yours-why = Made out to you.
check-theirs = It belongs to this person
check-theirs-why = Shown to you by the person it is about.
check-bare = A file alone cannot tell whose it is
check-bare-why = Only the person it is about can show that.
check-not-cancelled = It was not cancelled
check-not-cancelled-why = The issuer would list it if it were.
check-on-hold = The issuer put it on hold
check-on-hold-why = Ask the issuer why. It does not count until that ends.
check-cancelled = The issuer cancelled it
check-cancelled-why = It proves nothing any more.
check-not-cancelled-then = It was not cancelled when last asked
check-not-cancelled-then-why = That is too long ago to count.
check-not-asked = The issuer has not been asked yet
check-not-asked-why = Whether it was cancelled is not known here.
check-no-list = Nobody can say whether it was cancelled
check-no-list-why = The issuer keeps no list of that.
check-valid = It is valid
check-valid-why = Its time has begun and has not ended.
check-ends-soon = It is valid, but not for long
check-ends-soon-why = Ask the issuer whether it can be renewed.
check-not-begun = Its time has not begun
check-not-begun-why = It counts from then on.
check-ended = It has ended
check-ended-why = Ask the issuer whether it can be renewed.
check-no-period = Nobody can say whether it is valid
check-no-period-why = It could not be read as far as that.
check-fresh = The news is fresh
check-fresh-why = The issuer's list is recent.
check-old-news = The news is old
check-old-news-why = Until there is newer news, nobody counts it as verified.
check-no-news = No news yet
check-no-news-why = The issuer's list is not known here.
check-no-news-due = No news to expect
check-no-news-due-why = There is no list that could be old.

add-what = A badge is a signed file from a school, chamber or employer that says what you can do. You may have got it by e-mail or in a wallet app.
drop = Drop files here
drop-or = or choose them on this computer
drop-kinds = Badge files and pictures, learner records, or a CV. They stay on this computer.
drop-label = Choose badge files
drop-now = Add these files
add-next = See what others would see
became = { $files ->
    [one] What became of your file
   *[other] What became of your { $files } files
}
became-nothing = No file was chosen.
added = Added
passed-over = Parts left out
not-added = Not added
your-turn = Your turn
claims-cv = A CV proves nothing by itself, but others may read it as your own word. Which of these are yours?
claims-named = Its text names skills that it does not prove. Which of these are yours?
claims-none = No skill that we know was found in it. You can add skills by name.
claims-unknown = Not among the skills we know, and left out: { $names }
claims-more = Show { $count } more
claims-unstated = not stated
claims-levels = A level that is not stated counts as the middle one. A level that you gave earlier is never lowered.
claims-language = This text is not in English, so we looked only for job titles, licences, languages and technologies. You can add other skills by name.
claims-cut = This file is very long, and its end was not read.
claims-take = Add those I ticked

see-all = This is all that others read about you.
see-unpublished = Nothing is published. This is what others will read when you publish.
see-published = Published now
see-published-why = Others read this until you publish your changes or hide.
see-draft = Draft: not published yet
see-draft-empty = Your draft is empty
see-shown = Others see
see-person-why = Not your name. It stays the same when you hide and come back, so others can recognise this entry.
see-badge = Badge by { $who }, { $month }
see-untick = Untick what you want to leave out.
see-terms = Change where and how you want to work
see-again = Look again with what I ticked
see-long = For how long?
see-same = As now
see-present = Who gets your badges on asking?
see-publish = Show exactly this
see-publish-why = You can hide with one press at any time.
see-changed = Something changed since you looked
see-changed-why = Nothing was shown to anybody. Look at it once more.
see-nothing = There is nothing to be found by yet
see-nothing-why = Add a badge, or a skill on your own word. Then you see here what others would read.
see-word = Add a skill on my own word
see-exact = For specialists: the exact record
present-ask = Nobody, until I say yes
present-ask-why = Each question waits in your inbox.
present-verified-org = Organisations that prove who they are
present-verified-org-why = They get your badges at once, without asking you first.
present-anyone = Anyone who asks
present-anyone-why = At once, whoever it is.
term-region = Region
term-languages = Languages of work
term-modes = Way of working
term-available = Can start
stays = Stays with you
stays-name = Your name, e-mail and phone number
stays-badges = The badges themselves: others read that you have them, and get them only from you
stays-rest = Everything else on this computer
stays-never = Age, gender, origin, religion and health are not stored, so they cannot be searched for.
guess = Could somebody guess that it is you?
guess-why = Perhaps: rare skills in a small region fit few people. Computers connected to yours see its internet address, like any website you visit.

seen-all = To whom your badges were shown, the newest first.
seen-none = Nobody has your badges
seen-none-why = When you show something to somebody, it stands here.
seen-purpose = They said it is for: { $purpose }

find = Find people by what they can do
find-how = Enter a job title or skills, such as ICU nurse or wound care.
find-must = They must be able to
find-skill = Skill or occupation
find-level = Level for { $skill }
find-region = Where
find-region-hint = DE for a country, DE-HH for a part of it
find-language-hint = de for German, en for English
find-now = Search
find-asking = Your computer is still asking others. You can leave this page and come back.
find-look = Look again
found = { $people ->
    [one] 1 person
   *[other] { $people } people
}
found-none = Nobody fits all of that
found-none-why = Leave out a skill, a level or the region, and search again.
why = Why place { $rank }, and what proves it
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

net = Is the network working?
net-works = Yes. You can find others.
net-broken = No. What is marked below needs you.
net-alone = No other computer is connected
net-alone-why = Ask a friend for an invitation, or check your internet connection.
net-connected = { $n ->
    [one] Connected to 1 computer
   *[other] Connected to { $n } computers
}
net-connected-why = Through them you reach the whole network.
net-reached = Others can reach you
net-reached-why = Your router lets them through.
net-unreached = Others cannot reach you directly
net-unreached-why = You can search. To be asked, your computer needs another one that passes questions on; it looks for one.
net-relayed = Others reach you by way of { $n ->
    [one] another computer
   *[other] { $n } other computers
}
net-relayed-why = They can read nothing of what they pass on.
net-clock = This computer's clock is right
net-clock-why = As far as the others can tell.
net-clock-wrong = This computer's clock is wrong by { $n } minutes
net-clock-wrong-why = Others do not take your entry. Set the clock, and have it kept right by itself.
net-full = This computer cannot save anything
net-full-why = Free some space on its disk. Knack then goes on by itself.
net-kept = { $n ->
    [one] 1 entry is known here
   *[other] { $n } entries are known here
}
net-kept-why = Searches look there first.
address = Your badge address
address-why = Give it to whoever awards you a badge. Everybody who has it can tell that badges belong to one person.
address-copy = Copy my badge address
copied = Copied
backup = Backup
backup-at = Last backup: { $at }
backup-none = You have no backup yet
backup-why = If this computer breaks, your badges can be awarded again, but not to the same badge address.
language = Language

menu-awarded = Awarded badges
yes = Yes
no = No
years = { $years ->
    [one] 1 year
   *[other] { $years } years
}
award = Award badges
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

join = Join others, and invite them
join-by = An invitation that you were sent
join-hint = Paste the whole line, or the name of a website that invites.
join-now = Join
invite = To invite somebody, send them this line. It says where your computer is, and nothing about you.
invite-copy = Copy the invitation
backup-phrase = A passphrase for it
backup-again = Once more
backup-save = Save a backup
backup-hint = Keep the file on another device, and the passphrase elsewhere. Whoever has both is you.

award-by = Awarded by
award-until = Valid until
why-level-any = is { $level }
trust = Schools and others you recognise
trust-is = Recognised
trust-not = Distrusted
trust-followed = Because of a list that you follow.
trust-issuer = Its badge address or website
trust-name = What you call it
trust-add = Recognise it
trust-offer = Do you recognise who awarded it?
trust-offer-why = Compare this address with what the issuer says on its own website. Anybody can claim a name.

terms = Where and how you want to work
terms-why = Others can search for this. What you leave empty is not said.
save = Save

inbox = Inbox
inbox-how = Here people ask you whether you want to talk. Nobody learns who you are before you say yes.
inbox-none = Nobody has written yet
inbox-none-why = Whoever finds you can ask you something. It waits here until you decide.
inbox-waiting = Waiting for your answer
inbox-answered = Answered, or over
inbox-sent = People you asked
inbox-due = Answer by { $until }
inbox-back = Back to the inbox
stranger = Somebody you do not know
new = new
you = You
not-now = Not now

state-waiting = No answer yet
state-undeliverable = It could not be delivered
state-silent = No answer in time
state-late = Its time is over
state-accepted = Said yes
state-agreed = You said yes
state-declined = Said no
state-refused = You said no
state-ended = Ended

asks-who = { $who } asks whether you want to talk.
asks-known = You know who asks, or somebody you recognise vouches for them
asks-unknown = They have not proven who they are
asks-unknown-why = Anybody could have written this. If you know them, ask them on a way you already use.
asks-text = They write
asks-purpose = What for
asks-skills = They want to see
asks-keep = They keep it for
asks-keep-for = { $days }, then they delete it. That is a promise.
asks-contact = Questions about your data

show-to = { $who } will see
show-asked = They asked for it.
show-not-asked = They did not ask for it.
show-no-badge = No badge. You can be found on your own word alone.
show-contact = How can they reach you?
show-contact-hint = An e-mail address or a phone number. You can leave it empty, and write to them here.
show-text = Do you want to write something?
show-now = Say yes, and show exactly this
show-then = What happens to it
show-until = They promise to delete it by { $day }.
show-sooner = You can ask them to delete it sooner.
show-read = Nobody can make them forget what they have read.
show-again = They will know you again
show-again-why = Badges carry your badge address. If you show them another one later, they can tell that it is you.

no-or = Or say no
no-now = Say no
no-more = Say no, and let them ask me nothing more
no-why = They learn only of a yes. No, later and a computer that is switched off look alike to them.
no-reason = Say no, and tell them why
no-reason-text = What they read
no-reason-now = Say no and send this
said-no = You said no
said-no-why = They learn nothing. To them it looks like silence.

letters = What you wrote each other
letters-none = Nothing yet.
delivery-queued = Queued, not delivered yet. It is sent when both computers are online.
delivery-delivered = Delivered
delivery-failed = Not delivered
answer-expired = The retention period has ended. What they showed and wrote is deleted.
seen-restored = You restored a backup of { $day }. Anybody who saw your data between the backup and the restore is missing here.
seen-restored-ask = Ask everybody listed here, and all connected computers, to delete my data
letter-to = Write to { $who }
letter-send = Send
letter-end = End the conversation
letter-end-why = Then neither of you can write here any more.
letter-accepted = said yes
letter-declined = said no
letter-ended = ended the conversation
letter-contact = Can be reached at

rules = Who may ask you
rules-anyone = Everybody
rules-anyone-why = Who they are, they may prove or not. You see which.
rules-organisations = Organisations that you recognise
rules-organisations-why = Those for whom somebody on your list vouches.
rules-nobody = Nobody
rules-nobody-why = You can still be found. Questions are turned away, and nobody is told.
rules-a-day = Questions a day
rules-all = as many as come
rules-blocked = May ask you nothing more
rules-unblock = Let them ask again

ask-tick = Ask this person
ask-ticked = Ask those I ticked
ask-ticked-why = You first write what they will read.
ask = { $people ->
    [one] Ask 1 person
   *[other] Ask { $people } people
}
ask-how = They do not learn who else you ask. You learn who they are only if they say yes.
ask-read = They will read this
ask-whom = You ask
ask-role = For which work?
ask-role-hint = In a few words, such as: Night nurse, Bremen
ask-text = Your offer
ask-text-hint = Say hours, place and pay. Offers without pay get fewer answers.
ask-purpose = What do you need their badges for?
ask-purpose-usual = Filling this post
ask-contact = Where they reach you about their data
ask-reply = They answer by
ask-keep = You keep what they show for
ask-acting = A badge that says for whom you act
ask-acting-nobody = none
ask-send = { $people ->
    [one] Send this to 1 person
   *[other] Send this to { $people } people
}
ask-silence = No answer can mean many things
ask-silence-why = Not read, switched off, hidden, or no. Nobody can tell these apart, and that protects everybody.
asked-whom = You asked { $who }.
asked-until = They can answer until { $until }
asked-text = What they read
answer-shown = What they showed you
answer-bare = They want to talk, and have shown no badge.
answer-until = You promised to delete it. It is deleted here by itself on { $day }.

sim = Simulated networks
sim-how = The same program as in the real network, in simulated time. Nothing leaves this computer.
sim-new = New simulation
sim-what = What happens?
sim-runs = How many runs?
sim-runs-hint = Each run draws other people and other delays. From three runs on you see how much that matters.
sim-start = Start
sim-change = Change something in it, or use a file of your own
sim-settings = What should be different?
sim-settings-hint = One value a line, such as
sim-file = A scenario file, instead of the choice above
sim-done = { $percent } % done.
sim-leave = You can leave this page, and come back.
sim-stop = Stop it
sim-last = The newest results:
sim-earlier = Results
sim-of = { $runs ->
    [one] 1 run
   *[other] { $runs } runs
}
sim-partial = Stopped early
sim-partial-why = What was measured until then is here.
sim-back = Back to the simulations
sim-one = This is one run. Another one draws other people and other delays, so do not conclude from it alone.
sim-numbers = In numbers
sim-means = Means over the runs, with the range in which the mean lies in 95 of 100 cases
sim-plots = Plots
sim-plots-more = More plots
sim-save = Save the report
sim-remove = Remove these results
sim-same = The same scenario, number of run and version always have the same history, so others can check yours.
metric-recall-mean = People found, of those who fit
metric-query-latency-p50-ms = Time a search takes, half of all
metric-messages-per-query = Messages for a search
metric-bytes-per-query = Data for a search
metric-discoverable-p50-s = Until a new entry can be found, half of all
metric-messages-per-publication = Messages for a new entry
metric-bytes-per-publication = Data for a new entry
metric-withdrawal-half-life-s = Until half of the others have forgotten somebody who hides
metric-coverage-end-share = Entries known at the end
metric-recovery-s = Until everything is as before after a split
metric-scraped-people-share = People known to those who collect entries
metric-scraped-half-s = Until those know half of all people
metric-found-share = Look-ups that found their target
metric-look-up-latency-p50-ms = Time a look-up takes, half of all
metric-hops-mean = Steps to the target
metric-messages-per-look-up = Messages for a look-up
metric-bytes-per-look-up = Data for a look-up

grow = What is missing for a job?
grow-how = Compared on your computer. Nobody learns what you look at here.
grow-role = Occupation
grow-now = Compare
grow-more = Use job texts, and find courses
grow-text = A job text, pasted here
grow-jobs = Or files with job texts
grow-jobs-hint = With several you see which skill opens most of them.
grow-courses = Courses
grow-courses-hint = A table with the columns title, gains, needs, cost and days, or a page that a school published.
grow-by = What do you want to save?
grow-by-cost = money
grow-by-days = time
grow-left-out = Left out
grow-notes = How the job was read
courses-notes = How the courses were read
grow-licence = Required licence or certificate
grow-have = You have { $have } of the { $all } skills
grow-lack = Missing
grow-nice = Welcome, but no must
grow-or = or { $others }
grow-met = You have it
grow-prove = You say so; they ask for proof
grow-raise = You have it at a lower level
grow-ask = Probably yours already
grow-near = Near to what you do
grow-new = New to you
grow-claim = Yes, I can do this
grow-most = Which skill opens most
grow-opens = { $jobs ->
    [one] All that you lack for 1 job
   *[other] All that you lack for { $jobs } jobs
}
grow-wanted = { $jobs ->
    [one] 1 of them asks for it.
   *[other] { $jobs } of them ask for it.
}
grow-way = Courses that close the gap
grow-way-none = None of these courses helps with this job.
grow-way-sum = { $cost } and { $days } together, in this order:
grow-gives = Leads to { $skills }.
grow-register = Register at
grow-unoffered = No course leads to
grow-free = No fee
grow-way-unproven = This is the best way that was found. There may be a better one.
by-work = Evidence

jobs = Jobs that fit
jobs-how = Employers announce them to everybody, and your computer compares. Nobody learns what you look at.
jobs-show = Show
jobs-none = No job is announced here
jobs-none-why = What is announced arrives by itself while Knack is connected to others.
jobs-no-skills = Knack does not know yet what you can do.
jobs-ready = { $percent } % ready
jobs-have = You have
jobs-wanted = Employers who ask for it: { $all }. Of them you recognise { $known }.
job-gone = This job is no longer announced
job-gone-why = It has ended, or its employer withdrew or renewed it.
job-asks = What it asks for
job-pay-hour = { $from } to { $to } an hour
job-pay-day = { $from } to { $to } a day
job-pay-month = { $from } to { $to } a month
job-pay-year = { $from } to { $to } a year
job-no-course = No course is announced by a school that you or this employer recognise.
job-any = Count schools that I do not recognise, too
job-others = Courses that do not count now: { $courses }
job-currency = Currency
job-way = Find the way
apply = What an application shows
apply-none = No badge of yours proves a skill that this job asks for, so Knack has nothing to add to an application.
apply-shows = Your badge address, and these badges with what their issuers wrote in them:
apply-proves = They prove: { $skills }.
apply-lacks = No badge proves: { $skills }.
apply-how = Knack sends nothing. You get a file that is made out to this employer, and hand it in yourself.
apply-save = Save the application
apply-at = Apply at
notice-by = By { $who }, until { $day }.
notice-own = By you, until { $day }.
notice-recognised = You recognise them
notice-unvouched = It is not certain that this is theirs
notice-listed = { $from } to { $to } of { $all }
notice-more = Show more

courses = Courses on offer
courses-how = Schools announce them to everybody. You search on your computer, and no school learns of it.
courses-search = Skill or title
courses-none = No such course is announced
courses-needs = You need before: { $skills }.
courses-recognise = Do you recognise this school?
courses-draft = Look at the courses
courses-guessed = These skills are guessed from the description. Tick those that the course leads to.
courses-register = Page on which people register
courses-announce = Announce these courses

announce = Announce jobs and courses
announce-how = Everybody can read what you announce, with your badge address. You do not learn who looked.
announce-own = You announce
announce-none = You announce nothing now.
announce-job = Job
announce-course = Course
announce-withdraw = Withdraw
announce-new-job = A new job
announce-new-courses = New courses
announce-file = Or a file with the text
announce-occupation = Or an occupation
announce-draft = Nothing is announced yet. What has the title of something that you announce takes its place.
announce-shown = Everybody will read
hire-draft = Draft the job
hire-title = Title
hire-excluding = The title says “{ $word }”. That leaves people out for what they are, not for what they can do.
hire-need = How much it is needed
hire-must = a must
hire-nice = welcome
hire-out = strike out
hire-proof = with a badge
hire-accepts = You take the word of
hire-change = Update the draft
hire-apply = Page on which people apply
hire-announce = Announce this job

evidence = Evidence from work
evidence-how = Knack counts the days on which somebody worked with a skill. It reads a folder on this computer, runs nothing in it and sends nothing.
evidence-folder = Folder
evidence-folder-hint = Its whole path. A code repository, or documents and tables with the columns skill, measure, value and day.
evidence-author = Author
evidence-author-hint = For a repository: the e-mail address in the commits.
evidence-policy = Count by a policy of my own
evidence-policy-text = The text of the policy
evidence-count = Count
evidence-notes = What was left out or assumed
evidence-none = Nothing there speaks for a skill
evidence-found = What the work shows
evidence-tier = Such a badge always counts as evidence, below the word of a colleague or a school, and never for more than “skilled”. Dates and authors of files can be forged: sign for people whom you know.
evidence-not-yet = not enough yet
evidence-commits = Commits: { $records }. Days with work: { $days } of { $span }.
evidence-records = Documents and results: { $records }. Days with work: { $days } of { $span }.
evidence-threshold = “{ $level }” takes { $days } days with work, spread over { $span } days or more.
evidence-to = Badge address of the person whose work it is
evidence-to-hint = Is it your own work? Then somebody who knows you counts again on their computer, and signs.
evidence-named = The author must have committed this address in a file { $file }.
evidence-sign = Sign what I ticked, and save it
evidence-holds = Each badge names you and holds the counts, but no path and no text. Hand the file to its holder.

restore = Bring back your backup
restore-how = You are then who you were, with the same badge address and badges. Nobody can find you until you say so again.
restore-file = Your backup file
restore-phrase = The passphrase you chose for it
restore-now = Restore it
restore-taken = This home has been used already
restore-taken-why = A backup would replace what is in it. Ask somebody who knows the command “knack node restore” to put it into a home of its own.
restoring = Your backup is being restored
restoring-why = This takes a few seconds. Then this page leads on by itself.

doctor = Every check
doctor-skipped = Not looked at: nothing to see yet.
doctor-home-good = Your keys are there, and only you can read them
doctor-home = Your keys are missing, or others can read them
doctor-home-why = The list for specialists names the file and the command that mends it.
doctor-settings-good = The settings can be read
doctor-settings = The settings cannot be read
doctor-settings-why = Somebody changed config.toml by hand. The list for specialists says what is wrong in it.
doctor-addresses-good = Invitations stay good when this computer starts again
doctor-addresses = Invitations may end when this computer starts again
doctor-addresses-why = The list for specialists has the command that keeps them.
doctor-disk-good = There is enough room on the disk
doctor-disk = The disk is nearly full
doctor-disk-why = Free some space, or what you do here may not be saved.
doctor-clock-good = This computer's clock has not gone back
doctor-clock = This computer's clock went back
doctor-clock-why = Set it, and have it kept right by itself.
doctor-store-good = Your badges can be read and saved
doctor-store = Nothing can be saved now
doctor-store-why = Free some space on the disk. Knack then goes on by itself.
doctor-index-good = Searches look at everything that is known here
doctor-index = Searches miss some of what is known here
doctor-index-why = Start Knack again.
doctor-listening-good = This computer takes connections
doctor-listening = This computer takes no connections
doctor-listening-why = Somebody emptied the list of addresses in the settings. Others can then not ask you.
doctor-datagrams-good = Nothing that arrives here is lost
doctor-datagrams = Some of what arrives here is lost
doctor-datagrams-why = Searches are slower than they could be. The list for specialists has the command that helps.
doctor-bootstrap-good = The computers by which you join answer
doctor-bootstrap = Some computers by which you join do not answer
doctor-bootstrap-why = They are tried again by themselves. If none ever answers, ask a friend for an invitation.
doctor-peers-good = Other computers are connected
doctor-peers = No other computer is connected
doctor-peers-why = Ask a friend for an invitation, or check your internet connection.
doctor-versions-good = All connected computers understand this one
doctor-versions = Some connected computers do not understand this one
doctor-versions-why = Yours or theirs is out of date. Get the newest Knack.
doctor-gossip-good = News arrives as soon as there is some
doctor-gossip = News arrives late for now
doctor-gossip-why = This passes by itself a few seconds after joining.
doctor-reachability-good = Others can reach this computer
doctor-reachability = Others cannot reach this computer yet
doctor-reachability-why = Wait for a minute. If it stays so, your router lets nobody through.
doctor-time-good = This computer's clock agrees with the others
doctor-time = This computer's clock is wrong
doctor-time-why = Others do not take your entry. Set the clock, and have it kept right by itself.
doctor-network-good = The network
doctor-network = The network
doctor-network-why = Start Knack again.

lists-look = Look at my website
lists-look-why = It learns that somebody looked.
lists-good = Published, and up to date
lists-good-until = Published, and good until { $day }
lists-ending = Published, but ends on { $day }: save and publish it again
lists-behind = The published list is older than yours: save and publish it again
lists-missing = There is no such list at this address
lists-unknown = Your website could not be asked
log = The public log of your badges
log-why = It proves when a badge was awarded, also when your website is gone.
log-good = Every badge is in it
log-unproven = Some badges have no proof beside them yet. Run knack issuer log publish again.
log-pending = { $badges ->
    [one] 1 badge waits to be put in it. Run knack issuer log publish.
   *[other] { $badges } badges wait to be put in it. Run knack issuer log publish.
}

seen-now = Have your badges now
seen-past = Over, or taken back
seen-got = { $day }.
seen-until = deletes it by { $day }
seen-over = Its time is over
seen-asked = Asked to delete it
seen-deleted = Confirmed as deleted on { $day }
seen-back = Take it back from { $who }
seen-tell = { $who } has to be told by you
seen-tell-why = Knack knows no computer of theirs. Ask them to delete it, here:
deleted = Who has deleted what you took back
deleted-of = { $done } of { $all } computers have confirmed that they deleted it
deleted-rest = The others are switched off or out of reach. They are asked again, and your entry in the network ends there by itself.
deleted-worth = What a confirmation is worth
deleted-worth-why = It is a signed promise, and you can hold them to it. It is no proof: nobody can look into another computer.

rules-hide = Organisations that may not ask you
rules-hide-hint = For example your employer. Give the address of their website. They can still find your entry, like everybody else.
rules-hidden = Turned away
promises = Do they keep promises?
promises-kept = To you: answered in time, { $kept } out of { $all } times.
found-unproven = Fit by their own word, and have to be asked
found-unproven-why = They show their badges only to those whom they say yes to.
answer-recalled = They took back what they showed you. It is deleted here.
shortlist = Shortlist
shortlist-how = People you consider. Each leaves the list by themselves, on the day until which you may keep their data.
shortlist-none = Nobody is on it yet
shortlist-none-why = Ask somebody. When they have said yes, you can put them here.
shortlist-until = On the list until { $day }.
shortlist-hidden = They cannot be found any more.
shortlist-remove = Take off the list
shortlist-note = What do you want to remember of them?
shortlist-add = Put on the shortlist
shortlist-table = Save as a table
shortlist-page = Save as a page to print
shortlist-file = A file does not forget by itself. Delete it when the first person leaves this list.

menu-projects = Projects
projects-why = Teams on which everybody has proven what their seat needs. All members see the same, without anybody in the middle.
projects-none = You are on no project
projects-none-why = Somebody who wants you on a team sends you a line. Paste it below to read what is needed, and what it gives.
project-read = Read a contract
project-line = The line that you were sent
project-read-now = Read it
project-awaited = The contract is on its way
project-awaited-why = It comes from the computer of whoever invited you, as soon as that one is online.
project-look-again = Look again
project-filled = { $filled } of { $seats } seats are filled.
project-ends = It ends on { $day }.
project-counts = What { $who } says counts.
project-open = Looking for people
project-active = Complete and proven
project-suspended = On hold
project-complete = Succeeded
project-ended = Time is over
project-void = The sponsor told people different things
project-fits = Proven
project-vacant = Free
project-revoked = A badge was cancelled
project-expired = A badge has ended
project-on-hold = A badge is on hold
project-unproven = Not proven
project-unheard = Not heard of yet
project-misplaced = Does not belong here
project-nobody = Nobody has it yet.
project-needs = What it needs
project-gives = What you earn
project-yours = You have: { $badge }
project-not-yours = No badge of yours proves it
project-asks = Who asks for it
project-give = Give the seat
project-ask = Ask for this seat
project-ask-why = Everybody who was invited then sees who you are, and the badges that the seat needs. You see those of the members.
project-assign = Give the free seats to those who fit
project-finish = It is done
project-agree = I agree: it is done
project-earned = You earned a badge with it. It is among
project-invite = Invite others
project-forget = Delete the contract here
project-forget-why = What others showed for it is deleted from this computer. What you earned stays.
project-forget-now = Delete it

menu-organisation = Organisations in numbers
organisation-why = What can a staff do, and what would two do together? Maps name nobody: every number stands for at least five people.
organisation-maps = One map, or two to compare (from knack workforce export)
organisation-role = Work that is planned: an occupation
organisation-people = For so many people
organisation-look = Look
organisation-how = Whoever the staff trusts makes a map, such as the works council. The guide to teams says how.
organisation-counted = At least { $people } people, counted on { $day }.
organisation-skill = Skill
organisation-level = Level
organisation-least = People, at least
organisation-wanted = Wanted
organisation-most = Lacking, at most
organisation-listed = The first { $listed } of { $all } rows are shown.
organisation-rounded = Numbers are rounded down to multiples of { $k }. A skill that is not here may still be had by a few.
organisation-common = { $percent } % of what both can do is the same
organisation-lacking = What would be lacking
seen-receipt = Save the receipt

advice-wrong-passphrase = Go back and try again. Without the passphrase nobody can read the backup.
advice-not-a-backup = Go back and choose a file that Knack saved as a backup.
advice-backup-unreadable = Check that the file is complete and that this computer has free space, then try again.
advice-home-not-blank = A backup can only be restored where Knack has not been used yet, such as on a new computer.
advice-invalid-invitation = Go back and paste the whole line that you were sent.
advice-invalid-settings = Correct config.toml in your Knack folder, then try again.

advice-not-issued = Go back to the awarded badges, and choose one from the list.
advice-no-status = Ask its holder to delete it. For future badges, tick "It can be cancelled".
advice-status-list-unknown = Go back to the awarded badges, and save one of the lists there.
advice-status-outdated = Knack has to read the published lists first. In a terminal, run: knack issuer status-list export --out DIR --from URL
advice-evidence-policy = Correct the policy, or leave the field empty to use the built-in one.
advice-evidence-insufficient = Count again, and tick only skills that reach a level.

advice-unknown-occupation = Choose an occupation from the suggestions, or paste the text of the job advert.
advice-advert-without-skills = Paste the part of the advert that lists the requirements, or name an occupation.
advice-invalid-role = Choose a file with the text of the job advert, or name an occupation.
advice-invalid-catalogue = Choose a table with the columns title, gains, cost and days.
advice-no-course-to-post = Go back: each course needs a skill and a page to register on.
advice-job-unproven = Open the job to see what you lack and which courses teach it.
advice-posting-not-found = It has already ended or been withdrawn. Reload the list.
advice-contract-not-found = Open the list of projects, or paste your invitation there.
advice-contract-pending = Try again when the sponsor is online.
advice-contract-step-refused = Go back and reload the project to see its state and what you can do next.
advice-seat-unproven = Add a badge from one of the issuers that the project names.
advice-invalid-map = Ask the surveyor for the signed map file.

advice-consent-not-found = Open “Seen by” again, and choose from the list.
advice-not-shortlisted = Open the shortlist again: this person may have been removed already.
advice-candidate-unverified = Open their answer in your inbox. It shows whether they agreed, and which checks their badges passed.
advice-inquiry-not-found = Open your inbox, and choose from the list.
advice-inquiry-invalid = Go back, correct the form, and send it again.
advice-inquiry-answered = Open it in your inbox to see your answer.
advice-conversation-closed = You can write only after a yes, and until one of you ends the conversation.
advice-skills-unproven = Go back and tick other skills, or tick none to agree without showing a badge.

add-email = Your e-mail address (optional)
add-email-hint = Only for a badge that was awarded to an e-mail address. It is compared on this computer, and not kept.
became-proofs-only = A log proof is kept only with its badge. Choose both files together.
advice-email-needed = Enter the e-mail address that it was awarded to, and add the file again.
advice-email-mismatch = Enter another e-mail address of yours, and add the file again.
advice-fetch-needed = Checking it means asking its issuer, which this screen does not do. In a terminal, run: knack import --fetch FILE
advice-not-authentic = Ask the issuer for the original file.
advice-not-personal = Choose a badge that was awarded to you.
advice-damaged-proof = Nothing was added. Ask the issuer for the log proof again, or add the badge without it.
advice-credential-not-in-wallet = It was removed already. Reload your badges.
