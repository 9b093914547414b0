# A hub's job board.

vacancies-title = Jobs
vacancies-none = No job is posted here at the moment.
vacancies-older = Older jobs
vacancies-apply = How to apply
vacancies-employer = Employer
vacancies-location = Location
vacancies-apply-page = On the employer's page:
vacancies-apply-contact = Contact the employer:
vacancies-apply-with-profile = In Knack, with your profile and certificates: search the list of jobs for this title, and open it.
vacancies-partner = From the job board of { $hub }
vacancies-confirmed-by = { $hub } has confirmed who the employer is. The advert is the employer’s own.
vacancies-source = Source: { $source }. This hub has not confirmed the employer.
vacancies-share = Share this job:
vacancies-remote-anywhere = Remote
vacancies-join = How to join this hub
vacancies-unchecked = An employer's name is its own statement. This hub has not confirmed it.
vacancies-gone = This job is not posted here
vacancies-gone-why = It may have closed, been withdrawn, or be waiting for approval.
vacancies-no-board = This hub has no public job board. Members find jobs in Knack.
vacancies-unavailable = The jobs cannot be shown right now. Please try again.
vacancies-remote = { $place } (remote)
vacancies-hosted = The people who run { $host } host this employer, and can read an application made in Knack.
vacancies-confirmed = This hub has confirmed who the employer is. The advert is the employer’s own.
