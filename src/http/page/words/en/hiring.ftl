hire-new = New job
hire-all-shortlists = Shortlist of all jobs, with export
hire-count-matches = { $n ->
    [one] 1 match
   *[other] { $n } matches
}
hire-count-new = { $n ->
    [one] 1 new match
   *[other] { $n } new matches
}
hire-count-replies = { $n ->
    [one] 1 reply
   *[other] { $n } replies
}
hire-count-waiting = { $n } waiting
hire-count-unread = { $n ->
    [one] 1 unread message
   *[other] { $n } unread messages
}
hire-any-distance = { $town }, any distance
hire-no-town = No town was recognised, so people everywhere are listed.
hire-add-town = Add a town
hire-anywhere = any location
hire-paste = Paste your job advert
hire-paste-how = Knack reads the title, town and skills, and keeps looking for people who match. Nothing is published until you post the job.
hire-advert = Job advert
hire-advert-hint = No advert yet? A job title and a town are enough, such as: Electrician, Bremen
hire-advert-file = Or upload it as a file (PDF, Word or text)
hire-advert-none = Paste the advert, or choose its file.
hire-advert-both = Use either the pasted text or a file, not both.
hire-organisation = Your organisation
hire-organisation-why = You enter this once. People see it when you contact them.
hire-organisation-name = Organisation name
hire-organisation-website = Website (optional)
hire-organisation-contact = Contact e-mail or phone
hire-find-matches = Save and find matches
hire-read = Read the advert
hire-review = Is this right?
hire-review-gone = Knack no longer has this advert. Paste it again.
hire-review-saved = You have saved this job
hire-review-open = Open the job
hire-review-how = { $n ->
    [0] This is what we read in your advert.
    [one] We read your advert and have one question.
   *[other] We read your advert and have { $n } questions.
} Nothing is saved or posted yet.
hire-review-line = Line { $n }:
hire-review-question = Question { $n }
hire-filters = Filters
hire-filters-remove = Remove the filters
hire-review-beginners = The advert is for beginners. List only people at entry level
doubt-town = Where is the work?
doubt-pay = Is this the pay?
doubt-premium = This seems to be paid on top. Is it the whole pay?
doubt-currency = In which currency is the pay?
doubt-week = A posting cannot state weekly pay. Post it as 52 weeks?
doubt-remote = Is the job remote?
doubt-closes = Which day is the closing date?
doubt-occupation = Which occupation is this job?
doubt-occupation-unanswered = You can enter any occupation below. Without one, people are compared with the job title, its possible meanings and the skills.
doubt-pay-unanswered = Without an answer, the pay is shown as written.
hire-occupation-needed = No skills were found in this advert. Enter the occupation.
settle-occupation = Choose the occupation
settle-uncompared = Not compared
settle-compared = Compared already
settle-more = { $n } more
settle-title = Review requirements
settle-now-changed = Another decision on “{ $text }” was saved.
settle-how = Profiles were not compared with these parts of your advert. Decide what to do with each.
settle-skill = Skill, licence or words that it means
settle-skill-hint = Any words will do. Join alternatives with “or”, and put “;” between requirements.
settle-skill-offered = These look like names. Check them; profiles are then searched for these words. Join alternatives with “or”, and put “;” between requirements.
settle-skill-wrong = Enter a skill, a licence or some words.
settle-require = Require it
settle-ask = Ask applicants
settle-question = Question for applicants, to answer by yes or no
settle-question-topics = Ask about the work. Do not ask about age, health, family, religion, origin or present pay.
settle-own-question = Write your own question
screening-title = The employer's questions
screening-answers = Answers (self-declared)
screening-yes = Yes
screening-no = No
screening-skip = Skip
desk-by-answers = Answers
desk-any-answers = Any answers
screening-filter-yes = Without a "No"
settle-interview = Ask at interview
settle-not-needed = Not needed
settle-open = Undo
doubt-none = No, leave it out
doubt-unanswered = Without an answer it is left out.
doubt-town-unanswered = You can enter a town below. Without one, people match wherever they live.
doubt-enter = Enter it below, or it is left out.
band-close = Close match
band-partial = Partial match
band-distant = Low similarity
hire-edit = Edit
hire-post = Post this job
hire-posted-until = Posted until { $day }
hire-posting-ended = The posting ended on { $day }.
hire-withdraw = Withdraw the posting
hire-withdraw-ask = Withdraw “{ $title }”?
hire-withdraw-result = The job is then no longer shown, and nobody can apply. People who have applied stay, and are not told. If you post it again before its closing date, it keeps its address.
hire-now-posted = The job is posted.
hire-now-on-board = The job is posted, and meant for the job board.
hire-now-unposted = The job is not posted.
hire-now-open = The position is not filled.
hire-now-filled = The position is filled.
hire-now-area = Knack now searches here: { $area }.
hire-now-edited = The job or your organisation was edited. Check the details below.
hire-required = Required
hire-preferred = Preferred
hire-unread-hint = To require a tool, add its name to the skills above. To require a certificate or a membership, add its title in quotation marks.
hire-stages = Stages
hire-stage-matches = Matches
hire-stage-contacted = Contacted
hire-stage-interested = Interested
hire-stage-shortlist = Shortlist
hire-stage-closed = Closed
hire-tab-new = { $n } new
hire-new-mark = New
hire-state-queued = Contacted
hire-state-waiting = Contacted
hire-state-undeliverable = Not delivered
hire-state-unanswered = No reply in time
hire-state-interested = Interested
hire-state-applied = Applied
hire-state-shortlisted = Shortlisted
hire-state-declined = Declined
hire-state-ended = Conversation ended
hire-state-erased = Data deleted
hire-conversation = Open conversation
hire-read-reply = Read new reply
hire-no-profile = Applied without a profile
hire-profile-gone = This profile was withdrawn or has expired.
hire-met = { $met } of { $all } required
hire-no-skills = No skills listed
hire-further = Further people
hire-further-why = They have something in common with the job, but do not count as matches.
hire-confirmed = { $days ->
    [0] Profile renewed today
    [one] Profile renewed 1 day ago
   *[other] Profile renewed { $days } days ago
}
hire-not-listed = Not listed
hire-listed = Listed
hire-lacks = { $licence } not listed
hire-licence-not-stated = licence not stated
hire-words-wrong = Enter a few words. A star may follow three or more letters.
hire-words-exactly = To require just these words, write “words:{ $name }”.
hire-no-level = no level stated
hire-below = { $level }, less than the job asks for
hire-similar = similar: { $skill }
hire-also-preferred = Also has
hire-notes = Notes
hire-save-notes = Save notes
hire-add-to-shortlist = Add to shortlist
hire-select = Select
hire-select-somebody = Select at least one person.
hire-compare = Compare
hire-comparison = Comparison
hire-compare-title = { $people ->
    [one] Compare 1 person
   *[other] Compare { $people } people
}
hire-candidate = Candidate
hire-contact = { $people ->
    [0] Contact selected people
    [one] Contact 1 person
   *[other] Contact { $people } people
}
hire-pages = Pages of results
hire-previous = Previous page
hire-next = Next page
hire-range = { $first } to { $last } of { $all }
hire-empty-matches = No matches yet
hire-empty-nobody = Nobody with this kind of work has a published profile right now. Knack keeps looking.
hire-empty-nobody-next = You can also post the job, or edit what it requires.
hire-empty-filled = The position is filled, so Knack has stopped looking.
hire-empty-contacted = You are not waiting for any reply.
hire-empty-interested = People who say yes or apply appear here.
hire-empty-shortlist = Add people from Interested. You can then export the list for colleagues.
hire-empty-shortlist-to-review = People whom a recruiter shortlists appear here.
hire-empty-closed = People who are turned down, decline or do not reply in time appear here.
hire-not-connected = You are not connected, so Knack cannot see other people's profiles.
hire-connect = Connect with an invitation
hire-farther = { $people ->
    [one] 1 person fits but lives farther away.
   *[other] { $people } people fit but live farther away.
}
hire-widen = Search within { $distance }
hire-widen-any = Search at any distance
hire-searched = Last searched: { $when }. Knack keeps looking while it runs.
hire-not-searched = This job has not been searched yet.
hire-has-more = More people match; these are the best { $people }.
hire-search-again = Search now
hire-contact-how = Each person gets their own request, and does not learn who else you contact.
hire-greeting = Hello, your profile matches our job: { $title }. Would you like to talk?
hire-they-read = What they will read
hire-employer = Employer
hire-title = Job title
hire-pay = Pay
hire-message = Message
hire-reply-within = Reply within
hire-keep-for = We delete their reply after
hire-days = { $n } days
hire-send = { $people ->
    [one] Send to 1 person
   *[other] Send to { $people } people
}
hire-cancel = Cancel
hire-recipients = Recipients
hire-silence = You learn a name only if the person gives it. Somebody who declines need not tell you.
hire-left-out = { $people ->
    [one] 1 selected person is left out: already contacted, or no longer published.
   *[other] { $people } selected people are left out: already contacted, or no longer published.
}
hire-edit-title = Edit job
hire-occupation = Occupation
hire-occupation-hint = People in this or a similar occupation are matches.
hire-required-skills = Required skills
hire-preferred-skills = Preferred skills
hire-skills-hint = One skill, certificate or name of a tool per line. Join alternatives with “or”.
hire-pay-hint = Such as: EUR 3,900 to 4,600 a month
hire-pay-wrong = Enter the pay with currency and period, such as EUR 3,900 to 4,600 a month.
hire-closes = Closing date
hire-closes-hint = Without a date, the posting ends in 30 days.
hire-closes-wrong = Enter a date, such as 2027-01-31.
hire-text-hint = Candidates read this text, and everybody can while the job is posted. Changing it does not change the fields above.
hire-alternatives-count = A requirement can have at most { $most } alternatives.
hire-save = Save
hire-post-how = People can then apply, and appear under Interested. Knack renews the posting until its closing date while it runs.
hire-public = Everybody in the Knack network can read this
hire-filled = Position filled
hire-filled-on = Position filled on { $day }
hire-fill-how = { $people ->
    [0] Nobody is waiting. Knack withdraws the posting and stops looking.
    [one] 1 person is waiting to hear from you. Knack also withdraws the posting and stops looking.
   *[other] { $people } people are waiting to hear from you. Knack tells them, withdraws the posting and stops looking.
}
hire-now-waits = { $who } is now waiting too.
hire-now-waiting = { $people ->
    [0] Nobody is waiting.
    [one] 1 person is waiting.
   *[other] { $people } people are waiting.
}
hire-fill-who = Who got the job?
hire-fill-who-hint = They read that they are hired, and your conversation stays open. Interviews with everybody else are called off.
hire-fill-nobody = None of these people
hire-fill-choose = Tick who got the job, or “None of these people”.
hire-hired = Hired: { $who }.
hire-hired-erased = Hired: { $people ->
        [one] one person
       *[other] { $people } people
    } whose data has been deleted.
hire-hired-write = Write to them
hire-fill-to-others = Message to everybody else
hire-fill-message = The position has been filled. Thank you for your time.
hire-fill-confirm = Send and close the job
hire-delete = Delete job
hire-delete-how = This deletes the job and its matches, and withdraws its posting. Requests that have no reply yet are closed. Conversations stay in Messages.
hire-delete-waiting = { $people ->
    [one] 1 person is still waiting. Applicants are told only that the job has closed. To send your own message, choose:
   *[other] { $people } people are still waiting. Applicants are told only that the job has closed. To send your own message, choose:
}
error-saved-job-not-found = This job no longer exists.
error-saved-job-invalid = A job needs a short title, an occupation or at least one skill, and an advert of ordinary length.
error-screening-about-person = Applicants are not asked about age, health, family, religion, origin or present pay. Ask about the work.
error-screening-full = This job has as many questions as it can have. Remove one first.
error-screening-invalid = Enter a short question that this job does not ask yet.
error-saved-jobs-full = You have too many saved jobs. Delete one that you no longer need.
error-position-filled = This position is already filled.
error-not-a-candidate = A selected person has withdrawn their profile or no longer matches. Nothing was changed or sent.
error-already-contacted = A selected person was already contacted about this job. Nothing was sent again.
error-candidate-hired = A selected person is hired for this job. Nobody was turned down.
find-what = Job title or skills
find-what-hint = Such as: nurse, or (Java OR Python) "machine learning" NOT sales, or recruit*
find-what-missing = Enter a job title or a skill.
find-more = More filters
find-least-level = Minimum level of the skills
find-experience = Experience, at least
find-education = Education, at least
find-years = { $n }+ years
find-any = Any
find-pay = Full-time pay, up to
find-conditions-hint = People who do not say stay in the list. Vocational training counts as any degree.
find-any-level = any level
find-by-advert = Search with a job advert
find-search = Search
find-asking = Knack is still searching. You can leave this page and come back.
find-look-again = Refresh
find-save = Save as a job
find-read-as = Read as
find-like = Work like
find-preferably = Preferably with
find-preferably-hint = People who have this come first
find-with = With
find-without = Without
find-only = Only
find-unsearched = Not limited to
find-unsearched-hint = To search by place, enter a town
find-and = and
find-or = or
find-not = not
find-kind-job = This job, or similar work
find-kind-title = Job title
find-kind-skill = Skill
find-kind-licence = Licence or certificate
find-words-or-title = These words, or the occupation
find-words-or-skill = These words, or the skill
find-words-or-licence = These words, or the licence
find-kind-words = Exact words, anywhere
find-kind-start = Start of a word
find-kind-inside = Part of a word
find-kind-filter = Filter
find-exact = Search for the exact words
find-spelling = Did you mean { $words }?
find-mistake = { $kind ->
    [nothing_positive] This search only excludes people. Add what they should have.
    [protected] You cannot search by age, sex, origin or another protected characteristic.
    [too_large] This search is too long. Split it into several.
   *[other] This search has a mistake at character { $at }.
}
find-mistake-found = { $found ->
    [empty] The search is empty.
    [ends_early] A term is missing at the end.
    [operator_first] A term is missing before this operator.
    [dash_alone] A dash stands alone. To exclude a word, put the dash right before it.
    [unclosed_parenthesis] This bracket is never closed.
    [unopened_parenthesis] This bracket was never opened.
    [early_parenthesis] A term is missing before this bracket.
    [unclosed_quotation] This quotation mark is never closed.
    [unclosed_address] This angle bracket is never closed.
    [comparison_first] A skill is missing before this comparison.
    [stray_comparison] A level can only follow a single skill.
    [tilde_alone] A skill must follow ~ directly.
    [tilde_of_several] Only one skill can follow ~.
    [no_words] A term needs a letter or digit, and must be short. A star follows three or more letters, as in recruit*.
    [unknown_match] Write match:exact or match:claims.
    [negated_setting] This cannot follow NOT or ~.
    [nothing_struck] This is not part of the job title or advert.
    [all_struck] All of this job is struck out.
    [binds_nothing] This applies to the skills in its own brackets, and there are none.
    [negated_condition] You cannot exclude people by experience, education, contract, work permit or pay.
    [missing_level] A level from 1 to 5 is missing.
    [no_level] Levels go from 1 to 5.
    [missing_value] This filter has no value.
    [wrong_value] The filter does not know this value.
    [wrong_address] This is not the address of a skill.
    [wrong_term] This term cannot be read. Put words in quotation marks.
    [wrong_job] This job cannot be read. Type a job title.
    [nameless_credential] The name of the certificate is missing.
    [too_far] This distance is too great.
    [ambiguous_town] Several towns have this name. Add the state or country.
    [postcode] Postcodes are not known. Type the name of the town.
    [unknown_town] This town is not known. Try the nearest larger one.
    [unknown_skill] This is no known skill.
    [unknown_title] This is like no known job title.
    [ambiguous_skill] Several skills have this name.
    [unknown_filter] No filter has this name. To search for words with a colon, put them in quotation marks.
   *[other] This cannot be read.
}
find-mistake-nothing = Nothing was searched.
find-terms-met = Your terms
find-own-words = “{ $words }” in their own words
find-further-why = They have a related skill or a similar occupation instead of one of your terms, and do not count as matches.
find-number = Candidate numbers cannot be searched. Look for this person in your jobs, messages or shortlist.
find-unknown = Knack does not know this job title or skill, and no matching profile mentions it: { $words }
find-has-more = Only the best { $most } profiles were looked at. Add a town or a skill to narrow the search.
find-without-distance = Search at any distance
find-without-country = Search in all countries
find-without-languages = Search without the languages
find-without-level = Search at any level
find-evidence = Evidence
find-why = Why this match?
find-back = Back to the results
found = { $people ->
    [one] 1 person
   *[other] { $people } people
}
found-none = No matches
found-none-why = No published profile fits. Try fewer skills, or save this search as a job and Knack keeps looking.
found-partial = Not all of the network was searched, so people may be missing.
found-gone = { $people ->
    [one] 1 profile of this search is no longer shown. Search again for current results.
   *[other] { $people } profiles of this search are no longer shown. Search again for current results.
}
found-unknown = These results cannot be checked now
found-unchecked = Your hub or part of the network has not answered. { $people ->
    [one] 1 profile of this search is hidden until Knack can check that it is still published.
   *[other] { $people } profiles of this search are hidden until Knack can check that they are still published.
}
found-weak = Nobody is a good match. These people do other work, and share only some skills with the job.
found-unproven = Certificate on request
found-unproven-why = These people say that they match, and show their certificates only when they reply.
why-no-badge = No certificate was shown to you.
points = Points. A rare skill gives more than a common one.
points-all = Total
complete = How complete is this?
complete-alone = You are not connected. Only the { $entries } profiles on this computer were searched.
complete-requests = Requests to other computers: { $asked }, of which answered: { $answered }.
complete-asked = { $asked ->
    [one] Knack asked 1 other computer, and { $answered } answered.
   *[other] Knack asked { $asked } other computers, and { $answered } answered.
}
complete-missing = { $people ->
    [0] It probably missed nobody.
    [one] It probably missed 1 person.
   *[other] It probably missed { $people } people.
}
complete-withheld = { $people ->
    [one] 1 person is left out because a certificate could not be confirmed.
   *[other] { $people } people are left out because a certificate could not be confirmed.
}
complete-hub-complete = { $hub } searched for you.
complete-hub-partial = { $hub } searched for you, but did not reach all of the network.
complete-hub-truncated = { $hub } returned only its best matches. Narrow your search to see others.
complete-hub-outdated = { $hub } runs a version of Knack that cannot search the network for you.
complete-hub-busy = { $hub } is busy, or your searches for today are used up. Try again later.
complete-hub-refused = { $hub } does not admit you. Ask its operator for an invitation.
complete-hub-unreachable = { $hub } did not answer.
complete-hub-sees = These hubs see what you search for.
complete-hub-limited = You have reached your limit of new profiles at { $hub }. It ends { $when }.
complete-hub-no-profiles = { $hub } does not show you its members.
complete-hub-some-profiles = { $hub } sent only some of its profiles.
found-hubs = Searched { $searched } of { $hubs ->
    [one] 1 hub.
   *[other] { $hubs } hubs.
}
found-hubs-see = Your hubs and their partners see your organisation's name and what you search for. Members see that you received their profile.
found-unconfirmed = Members show their profiles only to confirmed employers, and no hub has confirmed you. Ask a hub's operator to confirm your organisation as one that hires, or to send you an invitation for employers.
found-cards = Members of other hubs
found-cards-why = Only confirmed employers see their profiles. A card shows a member's occupation and a few self-declared skills.
card-invite = Invite to apply
card-invite-how = This person is shown your job, and nothing else. You hear back only if they apply.
card-job = Job
card-send = Send the invitation
card-invited = The hub has your invitation.
card-search-again = New search
card-no-job = You can invite people only to a posted job.
card-post-job = Post a job
card-ask = Ask to be confirmed
card-ask-how = { $hub } shows its members' profiles to the employers that it has confirmed.
card-ask-form = Open the hub's form
card-ask-contact = Its contact: { $contact }
card-ask-nobody = This hub names no website or contact.
card-ask-then = If it agrees, you get a link. Enter that link here:
found-cards-at = { $hub }: { $cards ->
    [one] 1 card
   *[other] { $cards } cards
}
hire-hubs-see = The hubs that are searched see your name and this job.
find-show-more = Show more
employer-hubs-title = Hubs that you search
employer-hubs-partners = Searches also ask their partners: { $hubs }.
employer-hubs-link = Invitation for employers
employer-hubs-hint = Paste the link that the hub's operator sent you.
employer-hubs-not-one = This is not an invitation for employers. Ask the hub's operator for one.
employer-hubs-join = Join the hub
employer-hubs-leave = Leave
complete-fair = The order depends on occupation, skills and certificates only. Nobody can search by age, gender or origin.
why-occupation = their occupation, { $percent } % like the job
why-skills = Their skills are { $percent } % like the job
why-proof = certificate for this kind of work
why-typical = typical of the job
why-title = job title, { $percent }% like the job's
why-same-words = words that the job has too
why-like-words = Their keywords are { $percent }% like the job's
why-proven = certificate
why-covered = listed
why-word = no certificate shown
why-on-request = certificate on request
why-tier = { $tier ->
    [evidence] backed by evidence of work
    [peer] confirmed by another person
    [accredited] certificate of an accredited issuer
   *[issuer] certificate
}
why-counts-for = counts for { $asked }, as { $relation }
why-related = related to what you asked for
why-further = another issuer certified a similar skill
why-age = { $months ->
    [one] issued 1 month ago
   *[other] issued { $months } months ago
}
why-level = is { $level }, you asked for { $asked }
why-no-level = has no stated level
why-level-any = is { $level }
shortlist-how = Each person is removed automatically when the time for which you may keep their data ends.
shortlist-none = Your shortlist is empty
shortlist-none-why = You can shortlist anybody who is interested in a job.
shortlist-no-certificate = No certificate shown
shortlist-partly = Not all certificates verified
shortlist-contact = Contact:
shortlist-until = Kept until { $day }.
shortlist-hidden = Their profile is not published.
shortlist-remove = Remove from shortlist
shortlist-remove-ask = Remove { $who } from the shortlist?
shortlist-remove-result = This deletes the entry, and takes the person off the shortlist of every job. They are not told.
shortlist-now-changed = This entry of the shortlist has changed.
shortlist-now-listed = This person is on the shortlist.
shortlist-now-unlisted = This person is not on the shortlist.
shortlist-file = An export is not deleted automatically. It states by when you must delete it, and Knack reminds you, also if somebody asks for erasure.
hire-stage-not-a-fit = Not a fit
hire-state-matched = Match
hire-state-dismissed = Not a fit
hire-empty-not-a-fit = People whom you mark as not a fit appear here. They are not told.
hire-empty-rest = You have gone through all matches
hire-select-best = Select best { $people }
hire-select-best-why = The first people here who meet at least half of the requirements
proof-verified = Verified
proof-unverified = Certificate not verified
proof-request = Certificate on request
proof-declared = Self-declared
proof-similar = Similar skill
proof-missing = Not listed
proof-invalid = No longer valid
desk-name-differs = A certificate has another name. Ask for an ID.
desk-table = Candidates and the job's requirements
desk-filter = Filter and sort
desk-apply = Apply
desk-by-meets = Requirements met
desk-by-proof = Proof
desk-by-km = Distance
desk-by-career = Career stage
desk-any-meets = Everybody
desk-any-proof = Any proof
desk-any-km = Any distance
desk-any-career = Any career stage
desk-meets = Meets { $n } or more
desk-meets-all = Meets all { $n }
desk-proof-certificate = Has a certificate
desk-proof-verified = Has a verified one
desk-within = Within { $distance }
desk-sort = Order
desk-sort-best = Best first
desk-sort-new = New first
desk-sort-nearest = Nearest first
desk-sort-updated = Last updated first
desk-sort-good = Good fits first
desk-filtered = Nobody passes these filters. People who state no area or career stage are left out by a filter on it.
desk-unfilter = Remove the filters
desk-distance = Distance
desk-has = Meets
desk-preferred = { $name } (preferred)
desk-stage = Stage
desk-good = Good fit
desk-bad = Not a fit
desk-unrated = Not rated
desk-unread = Unread
desk-select-good = Select good fits
desk-key = Key to the marks
desk-keys = ↑ ↓ move between people
desk-more-verified = { $n } more
desk-more-needs = { $n ->
    [one] 1 more skill in the details
   *[other] { $n } more skills in the details
}
desk-dismissed = { $n ->
    [one] { $who } is hidden as not a fit, and is not told.
   *[other] { $n } people are hidden as not a fit, and are not told.
}
desk-undo = Undo
desk-no-area = People who publish no area are listed last, unless they are a close match.
desk-back = Back to the list
desk-contact = Contact
desk-own-words = In their own words
desk-skills = Skills and licences
desk-other-skills = Also in the profile
desk-notes-who = they can ask to see these
desk-why = Why this rank?
desk-why-how = Your good fits come first, then holders of a required licence, then these points count. People who resemble your good fits move up, and those like your dismissals move down.
hire-reopen = Reopen job
hire-copy = Copy job
desk-by-reached = Stage
desk-any-reached = Any stage
milestone-interview = Interview
milestone-offer = Offer
milestone-hired = Hired
milestone-rejected = Turned down
milestone-before-interview = Interviewed before
milestone-before-offer = Had an offer
milestone-before-hired = Already hired
milestone-before-rejected = Turned down before
applicants-other-jobs = Your other jobs
applicants-message = Message and contact
applicants-from-cv = Read from the CV
applicants-from-cv-how = Knack read the CV for the marks with a quotation. It can misread or miss things, so read the CV before you decide.
applicants-cv-not-compared = CV not compared
applicants-write-there = The conversation has ended. To reach them again, use these contact details.
applicants-unhired = The hire is taken back, and they are told.
hire-fill-rejected = Somebody whom you turned down
hire-fill-rejected-hint = Their conversation has ended, so tell them yourself.
applicants-cv-picture = The CV as a photo
applicants-cv-unread = This file has no text that can be shown. Download it to read it.
applicants-cv-partial = Only a part can be shown. Download the file to read all of it.
applicants-select-all = Select all
applicants-select-bad = Select poor fits
applicants-move-to = Move to
applicants-move = Move
applicants-to-shortlist = To shortlist
applicants-to-interview = To interview
applicants-to-offer = To offer
applicants-to-interested = Back to Interested
applicants-unhire = Undo hire
applicants-unhire-ask = Take back the hire of { $who }?
applicants-unhire-result = Knack tells { $who } that you have taken the hire back. An interview that is still to come is called off.
applicants-turn-down = Turn down
applicants-turn-down-how = Each person gets their own message. This ends the conversation and calls off any interview.
applicants-left-out = These people are left out, and get no message. { $who }.
applicants-turn-down-hint = Knack fills in each name and the job title.
applicants-turn-down-title = { $people ->
    [one] Turn down 1 person
   *[other] Turn down { $people } people
}
applicants-told = { $people ->
    [one] 1 person was turned down, and is now under Closed.
   *[other] { $people } people were turned down, and are now under Closed.
}
applicants-moved = { $people ->
    [one] 1 person was moved, and is not told.
   *[other] { $people } people were moved, and are not told.
}
exports-as = Export
exports-as-xlsx = Spreadsheet
exports-as-html = Dossier to print
exports-as-json-resume = JSON Resume
exports-as-zip = All, with CVs
exports-title = Your exports
exports-how = These files hold candidates' data. Knack cannot delete them, nor the copies that you passed on.
exports-until = Delete by { $day }
exports-overdue = Delete now: the retention period has ended
exports-erasure = Delete now: a candidate asked for erasure
exports-deleted = I have deleted it and its copies
exports-deleted-all = I have deleted all { $n } that are due, and their copies
exports-due = The retention period has ended. Delete these files and their copies: { $files }
exports-due-erasure = A candidate asked for erasure. Delete these files and their copies: { $files }
error-note-too-long = These notes are too long. Shorten them.
error-export-not-found = This export is already recorded as deleted.
error-exports-full = Too many exports are recorded. Delete some, and say so under Your exports.
