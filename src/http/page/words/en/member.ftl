reply-cv-other = Send another CV
reply-certificates-sent = { $n ->
    [0] Add certificates
   *[other] With your certificates: { $titles }
}
app-trust-without-mail = You trust the hub with your data: it stores them encrypted, and provides this app.
app-purpose-member = { $hub } invites you. A code confirms that it is you.
tab-seen = Seen by
start-title = Let good employers find you
start-hub = { $hub } invites you.
start-cv = Start from your CV
start-cv-how = It is read on this device.
start-wishes = Say what you want
start-wishes-how = Work, pay and how far you travel.
start-answers = Hear from employers
start-answers-how = You choose whom to answer.
start-cv-choose = Choose my CV
start-without-cv = Start without a CV
profile-level-none = No level
wish-work = Work as
wish-other-work = Other jobs that you would take
wish-another = Another job
wish-another-title = Which job?
wish-travel = Up to
wish-hours-full-time = Full time
wish-hours-part-time = Part time
wish-hours-either = Either
wish-pay = Full-time pay from (optional)
wish-per = Per
wish-per-year = year
wish-per-month = month
wish-per-day = day
wish-per-hour = hour
wish-median = Such jobs here pay about { $pay }.
wish-pay-wrong = Enter an amount with its currency, such as 38,000 GBP, or leave the field empty.
wish-start = When could you start?
wish-start-now = Now
wish-start-1-month = 1 month
wish-start-2-months = 2 months
wish-start-later = 3+ months
wish-sponsor = Do you need a visa sponsor? (optional)
wish-yes = Yes
wish-no = No
wish-contracts = Kinds of contract (none means any)
wish-move = I would move for a job
wish-experience = Experience in this work
wish-latest-role = Latest role
wish-education = Education
wish-fluency = Your { $language }
wish-from-cv = In your CV:
wish-titles-full = These are too many job titles, or they are too long together. Leave one out.
hide-whom = Who should not see you?
hide-what = They cannot find or open your profile, and they are not told.
hide-list = Hidden from
hide-latest = Your latest employer
hide-earlier = An earlier employer
hide-issuer = Issued a certificate, and also hires
hide-listed = At your hub
hide-listed-as = At your hub as { $names }
hide-unlisted = Not at your hub yet; a tick holds if it joins
hide-similar = At your hub, with a name like “{ $name }”. Untick it if you mean somebody else.
hide-another = Add an employer
hide-another-hint = Name or website
hide-agencies = Hide from agencies too
hide-agencies-why = One may recruit for your employer.
hide-limit = Somebody who can see you could still tell them.
hide-narrows = Your profile is for everybody. Once you hide from somebody, only confirmed employers can read it.
hide-unreadable = “{ $text }” names no single employer. Enter its name or its own website.
hide-unconfirmed = { $hub } has not confirmed whom you hide from yet, so they may still see you. It is sent again while this app runs.
hide-was-public = Your profile has been public, so they may know your candidate number.
hide-change = Change
hide-nobody = Nobody
hide-all-agencies = All agencies
sightings-what = They received your profile in the last 90 days.
sightings-none = No employer has received your profile in the last 90 days.
sightings-no-hub = Without a hub, everybody can read your published profile, and nobody records who does.
sightings-confirmed = Confirmed by { $hub }
sightings-hide = Hide me
sightings-hidden = Hidden
review-fold-audience = Who sees it, and for how long
audience-heading-everybody = What everybody sees
audience-heading-uncounted = What confirmed employers see
audience-public = Anybody can read and copy this, your employer too.
audience-confirmed = Employers are confirmed by { $hub } or its partners.
audience-confirmed-own = Employers are confirmed by { $hub }.
audience-no-card = The public sees nothing.
audience-card = Show the public this card
audience-reveal = Also show “{ $title }”
audience-reveal-why = It names { $issuer }, and so reveals where you work.
audience-fields = Also show everybody
audience-pay = Pay wish
audience-wishes = Wishes
audience-travel = How far you travel
audience-start = Start
audience-fluency = Command of languages
audience-words = Words from your CV
audience-who = Who can read your profile?
audience-employers = Confirmed employers
audience-employers-why = Those of { $hub } and of its partners.
audience-own = Only the employers of { $hub }
audience-own-why = Not those of its partners.
audience-everybody = Everybody
audience-everybody-why = You can hide from nobody, and copies may stay public.
audience-changed = Who can read your profile has changed. Check it again.
audience-check-public = Nothing was published yet. Check what everybody will see, and publish again.
home-visible-until = until { $until }
home-visible-public = Everybody can read your profile, without your name.
home-upgraded = Only confirmed employers can read your profile. You can hide from some of them, and tell the others more.
sightings-title = { $n ->
    [0] Not seen yet
    [one] Seen by 1 employer
   *[other] Seen by { $n } employers
}
audience-heading = { $n ->
    [0] What confirmed employers will see
    [one] What 1 confirmed employer sees
   *[other] What { $n } confirmed employers see
}
