# A hub's e-mails. None names a sender, a job or a count.

unsubscribe-title = Stop these e-mails
notification-code-subject = Your confirmation code for { $hub }
notification-code =
    Enter this code in the app:

    { $code }

    If you did not ask for it, ignore this e-mail.
notification-employer-subject = News from candidates at { $hub }
notification-employer = A reply, an application or a request has come. Open Messages to read it.
notification-waiting-subject = Something is waiting for you at { $hub }
notification-waiting = Open the app to read it.
notification-request-subject = Somebody has contacted you at { $hub }
notification-request = A request, or an answer to an application, is waiting for you. It is encrypted, so only the app can show you who sent it.
notification-message-subject = You have a new message at { $hub }
notification-message = There is news in one of your applications or conversations. It is encrypted, so only the app can show it.
notification-decision-subject = { $hub } has made a decision
notification-decision = It concerns you, or something that you submitted. Open the app to read it.
notification-read = Open Messages
notification-expiry-subject = Your profile at { $hub } expires soon
notification-expiry = Employers can find you until { $day }. To stay findable, renew your profile in the app. If you do nothing, it is hidden on that day.
notification-expired-subject = Your profile at { $hub } has expired
notification-expired = Since { $day }, employers cannot find you. Your profile and certificates are still in the app, where you can renew it.
notification-still-expired-subject = Others cannot find you at { $hub }
notification-still-expired = Your profile expired on { $day }. You can renew it in the app. This is the last reminder.
notification-stay = Stay findable
notification-deletion-subject = Your data at { $hub } will be deleted
notification-deletion-mailbox = Your mailbox and your address for notifications will be deleted on { $day }. Employers cannot write to you after that.
notification-deletion-vault = Your account, with your profile, certificates and messages, will be deleted on { $day }. This cannot be undone.
notification-deletion = You have not used the app for a long time. To keep everything, open it before then. That does not make you visible to employers.
notification-keep = Keep my account
notification-changed-address-subject = Your e-mail address at { $hub } was changed
notification-changed-address = This address was removed from your profile, or replaced by another. If that was you, there is nothing to do. If not, open Settings in the app, sign out other devices, and enter your address again.
notification-changed-recovery-subject = How you get back in at { $hub } was changed
notification-changed-recovery = The way to get back into your profile was changed or removed. If that was you, there is nothing to do. If not, open Settings in the app, choose your own way again, and sign out other devices.
notification-changed-sign-in-key-subject = Your sign-in link for { $hub } was replaced
notification-changed-sign-in-key = Your old sign-in link has stopped working, and all devices but one were signed out. If that was you, there is nothing to do. If not, sign in, and sign out other devices under Settings.
notification-changed-move-subject = Your profile at { $hub } has moved to a computer
notification-changed-move = Your sign-in link was used to move your profile to Knack on a computer, so the phone app cannot open it. If that was you, there is nothing to do. If not, someone else can read your messages and act as you.
notification-changed-help = If someone else has taken over your profile, write to { $contact } and give the reference { $reference } to have it erased. Then start again, and ask the issuers of your certificates to revoke them and send new ones.
notification-vault-lost-subject = Open the app now to keep your profile at { $hub }
notification-vault-lost = The hub was restored from a backup made before you replaced your sign-in link. Open the app in the browser that you last used for it: it has the only copy of your profile, and uploads it again.
notification-narrowed-subject = { $hub } protects your data better
notification-narrowed-public = Your profile is no longer public. Only employers that your hub or its partner hubs have confirmed can see it. Public copies expire within 7 days.
notification-narrowed-members = Other members can no longer see your profile. Only employers that your hub has invited and confirmed can see it.
notification-narrowed = You do not need to do anything. In the app, you can choose who sees you, hide from your employer, and see which employers have received your profile.
notification-restored-subject = { $hub } was restored from a backup
notification-restored = The hub has stopped renewing your profile, so employers will soon not find you. Open the app, and publish your profile again if it asks you to.
notification-restored-employer = Your job postings are not shown at present. Start Knack, which hands them in again.
notification-restored-address = The hub has deleted your e-mail address. To get these e-mails again, enter it in the app.
notification-app = Open the app
notification-hide = Hide me from employers

# A workspace's e-mails to the address in an application. They hold no message of a recruiter.
applicant-mail =
    You applied to { $employer } for this job: { $job }

    { $news }

    You reach the employer at { $contact }. To read their messages, open this link in the browser in which you applied:
    { $link }

    If you did not apply, or want no more of these e-mails:
    { $unsubscribe }
applicant-mail-message = The employer has written to you.
applicant-mail-key-replaced = The employer has replaced its signing key, which ends your conversation in the app. This is not a decision about you, and it still has your application.
applicant-mail-proposed = The employer invites you to an interview: { $time }. Please tell them whether you can come.
applicant-mail-accepted = Your interview is confirmed: { $time }.
applicant-mail-cancelled = This interview is called off: { $time }.
applicant-mail-hired = The employer has chosen you for this job.
applicant-mail-applied = The employer has taken back its decision to hire you.
applicant-mail-not_selected = You were not selected this time. Thank you for applying.
applicant-mail-closed = Your application was closed without a decision. Thank you for applying.

# An issuer's e-mails about a result or a status.
notice-subject = News from { $issuer }
notice-other-address = If your account has another e-mail address, sign in with that one.
notice-failed = { $issuer } has recorded your result for “{ $title }”: you have not passed.
notice-declined = { $issuer } has ended your enrolment in “{ $title }” without a certificate.
notice-revoked = { $issuer } has revoked your certificate “{ $title }”. It is no longer valid. If that is a mistake, ask { $issuer }.
notice-suspended = { $issuer } has suspended your certificate “{ $title }”. It does not count as verified at present. If that is a mistake, ask { $issuer }.
notice-lapsed = Your confirmation “{ $title }” has ended, because the member list of { $issuer } no longer confirms it. It does not count as verified. To have it renewed, ask { $issuer }.
notice-reinstated = Your certificate “{ $title }” from { $issuer } is valid again.
confirmation-revoked-subject = News from { $hub }
confirmation-revoked = { $hub } has revoked its confirmation of “{ $licence }”. It is no longer valid. If that is a mistake, ask { $hub }.
confirmation-suspended-subject = News from { $hub }
confirmation-suspended = { $hub } no longer confirms “{ $licence }” for you, for example because its member list does not. It does not count as verified. To have it renewed, ask { $hub }.
confirmation-reinstated-subject = News from { $hub }
confirmation-reinstated = The confirmation of “{ $licence }” by { $hub } is valid again.

alert-mail-subject = Your weekly update from { $hub }
alert-mail-endings = There are no new jobs for you this week.
alert-mail = { $n ->
        [one] One new job fits
       *[other] { $n } new jobs fit
    } your profile.
alert-mail-words = { $n ->
        [one] One new job matches
       *[other] { $n } new jobs match
    } “{ $words }”.
alert-mail-invited = { $n ->
        [one] You are invited to apply for one job. Its employer saw your card, and does not know who you are.
       *[other] You are invited to apply for { $n } jobs. Their employers saw your card, and do not know who you are.
    }
alert-mail-invitation = Invitation: { $job }
alert-mail-newest = These are the newest { $n }.
alert-mail-closes = apply by { $day }
alert-mail-profile-ends = Employers can find your profile until { $day }.
alert-mail-button = See all jobs
alert-mail-stop-link = Stop the job alert
alert-mail-stop = You can stop this job alert in the app, under Jobs.

notification-sign-in-subject = Your sign-in code for { $hub }
notification-sign-in =
    This code signs you in for the next 15 minutes:

    { $code }

    Give it to nobody. If you did not ask for it, do nothing.
