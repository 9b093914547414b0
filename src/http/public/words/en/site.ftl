# A hub's front page, search and forms.

site-headline = Jobs from employers we know
site-promise = { $hub } chooses the employers and job feeds shown here.
site-sign-in = Sign in
site-imprint = Imprint
site-rules = Rules
site-doors = Start here
site-found = Get found
site-found-what = A profile without your name
site-hire = Hire
site-hire-what = For employers and schools
site-check = Check a certificate
site-check-what = By its number or link
site-words = Job title or skill
site-town = Town
site-within = Within
site-miles = { $miles } miles
site-distance = { $km } km, { $miles } miles
site-search = Search
site-count = { $n ->
    [one] { $n } open job
   *[other] { $n } open jobs
}
site-more = Show more jobs
site-town-unknown = We do not know a town called “{ $town }”, so these jobs are from everywhere.
site-all-jobs = Show all jobs ({ $n })
site-anywhere = Show such jobs in other places ({ $n })
site-report = Report a problem
site-report-how = A person at { $hub } reads every report. You need no account.
site-report-about = Address of the job or certificate (optional)
site-report-note = What happened, and why it is wrong
site-report-email = Your e-mail address, for the outcome (optional)
site-report-faith = By sending, you confirm that this is accurate to the best of your knowledge.
site-hire-how = { $hub } confirms each organisation. You then get a link to post jobs or issue certificates.
site-hire-name = Your organisation’s name
site-hire-kind = We want to
site-hire-employer = Hire
site-hire-agency = Recruit for clients, as an agency
site-hire-school = Issue certificates
site-hire-site = Its website
site-hire-email = Your e-mail address at that domain
site-hire-send = Ask to be confirmed
site-hire-website = Enter your website, such as example.org.
site-hire-address = Use an e-mail address at your website’s domain. If you have none, write to { $contact }.
site-check-number = The certificate’s number or link
site-check-now = Check
site-check-invalid = That is not a certificate’s number. It stands beside the QR code.
site-form-invalid = Something is missing, too long, or not an e-mail address.
site-form-limit = Too much was sent from your network today. Try again tomorrow, or write to { $contact }.
site-form-full = This cannot be taken right now. Please write to { $contact }.
site-case-open = Received
site-case-closed = Decided
site-case-mailed = { $hub } will e-mail you its decision. This page shows it too.
site-case-return = Keep this page’s address: it will show what { $hub } decides.
