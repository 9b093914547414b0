welcome = What would you like to do?
welcome-what = Knack connects people and employers directly, by skills and certificates, with no platform in between.
welcome-restore = Restore a backup
role-work = Find work
role-work-what = Upload your CV, and let employers find you.
role-hire = Hire people
role-hire-what = Paste a job advert, and see who matches.
role-issue = Issue certificates
role-issue-what = Upload a class list with names and e-mail addresses.
role-sample = Explore with sample data
role-sample-what = Try all three with invented people. Nothing leaves this computer.
role-switch = Switch role:
nav-home = Home
nav-profile = My profile
nav-jobs = Jobs
nav-messages = Messages
nav-privacy = Privacy
nav-search = Search
nav-organisation = Organisation
nav-certificates = Certificates
nav-recipients = Recipients
nav-courses = Courses
nav-settings = Settings
nav-tools = More tools
nav-connected = Connected
nav-not-connected = Not connected
nav-not-visible = Not visible
form-required = Fill in this field.
form-vanished = Something that the page showed is no longer there.
form-edited-elsewhere = This was changed elsewhere while you were editing. The other version is shown at the field. Take over what you need, and save again.
form-faults = { $n ->
    [one] There is a problem
   *[other] There are { $n } problems
}
