# Skill trends

tools-trends = Skill trends
tools-trends-what = Which skills employers ask for more often than before, and which less.
trends-title = Skill trends
trends-how = Which skills employers ask for, and how that changes.
trends-period = Period
trends-last-13w = Last 3 months
trends-last-26w = Last 6 months
trends-last-1y = Last year
trends-last-2y = Last 2 years
trends-last-5y = Last 5 years
trends-source = Job postings
trends-source-trusted = From trusted employers ({ $postings })
trends-source-imported = From imported files ({ $postings })
trends-source-anyone = From anyone, unverified ({ $postings })
trends-show = Show trends
trends-none = No job postings for this selection
trends-none-why = While Knack is running, it counts the jobs that are posted. You can also import past job postings below.
trends-none-trusted = No employer on your trust list has posted a job. Add employers to the list, choose postings from anyone, or import past job postings below.
trends-sample = Sample
trends-earlier = Earlier
trends-later = Later
trends-span = { $from } to { $to }
trends-size = { $postings ->
    [one] 1 posting
   *[other] { $postings } postings
}, { $employers ->
    [one] 1 employer
   *[other] { $employers } employers
}
trends-unverified = These employers are not verified. One person can pose as any number of them, and so fake a trend.
trends-incomplete = Weeks in which there was no room to count every posting: { $n }.
trends-too-little = Too little data for a trend. It takes two periods with at least { $n } employers each.
trends-no-trend = No clear trend. In a sample of this size, every change could be chance.
trends-rising = Rising
trends-falling = Falling
trends-most = Most asked for
trends-unclear = No clear change
trends-little = Too little data
trends-from-to = { $earlier } earlier, { $later } later
trends-chart = Line chart of the share of job postings that ask for { $skill }: { $change }
trends-values = Values of this chart
trends-figures = The figures
trends-caption = Share of job postings, for { $shown } of { $all } skills and occupations. Every employer has the same weight, however many jobs it posts.
trends-skill = Skill or occupation
trends-change = Change
trends-trend = Trend
trends-points = { $n } points
trends-import = Import past job postings
trends-import-how = Upload a table (CSV or Excel) with the columns Job title, Date posted, Company and Description, saved job pages, or exports in the schema.org JobPosting format (JSON or JSON Lines). Only counts are kept, and no posting counts twice.
trends-files = Files with job postings
trends-import-do = Import
trends-import-none = No job posting in these files could be counted.
trends-imported = Job postings added: { $added }. Already counted: { $known }.
trends-without-region = Without a recognised place, so left out when you choose a country: { $n }.
trends-without-employer = Without an employer's name, so counted as one employer: { $n }.
trends-skipped = Not counted
trends-forget = Delete imported job postings
trends-forget-what = This deletes the counts of all files that you imported. The counts from the network stay.
trends-forget-do = Delete all imported counts
trends-source-hub = From your hub
trends-occupation = Occupation
trends-occupation-all = All occupations
trends-counted = Counted: { $size }.
trends-no-skills = No skills were recognised in these postings.
trends-held = You have this
trends-in-demand = In demand ({ $occupation }):
trends-skill-rising = { $skill } (rising)
trends-more = More skill trends
trends-none-hub = A job counts in the week in which your hub first lists it. Try a longer period.
trends-hub-sample = These figures describe the jobs at your hub and its partners, not the whole job market.
trends-hub-sees = Your hub sees the filters that you choose here.
trends-old-hub = Your hub does not offer skill trends yet. Ask its operator to update it.
trends-no-hub = You have not joined a hub.
trends-own = Show your own counts
server-trends-none-why = Jobs are counted as they are posted.
server-trends-none-trusted = No employer on your trust list has posted a job. You can choose postings from anyone.
console-trends = Trends
tools-staff = Staff skills
tools-staff-what = A map of your staff’s skills that follows their certificates.
