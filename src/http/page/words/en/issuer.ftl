certs-new = Issue certificates
certs-how = Names and e-mail addresses are enough. Each person gets a certificate to print and a code to collect the digital one.
certs-counts = { $issued } issued, { $collected } collected{ $revoked ->
    [0] {""}
   *[other] , { $revoked } revoked
}
certs-older = Show older ones
certs-school = Your school
certs-school-name = School name
certs-school-email = School e-mail
certs-school-email-hint = The sender of the e-mails.
certs-logo = Logo (optional)
certs-logo-hint = PNG or JPEG. You can change it later under Organisation.
certs-certificate = The certificate
certs-title = Title
certs-skills = Skills (optional)
certs-skills-hint = Separate several with semicolons. Employers can find your students by them.
certs-skills-doubtful = Type the standard name for “{ $name }”.
certs-level = Level
certs-date = Date
certs-years = { $years ->
    [one] 1 year
   *[other] { $years } years
}
certs-class = Class
certs-class-hint = Within a class, nobody gets the same certificate twice.
certs-list = The class list
certs-list-drop = Choose your list, or drop it here
certs-list-hint = Excel, LibreOffice or CSV, with columns for name and e-mail. People without e-mail get their code in print. Dates in the list replace the date above.
certs-list-upload = Upload your class list
certs-list-missing = Choose your class list.
certs-list-lost = The uploaded list is no longer in memory. Choose it again.
certs-list-changed = Nothing was issued, because the result differs from the preview that you saw. Check this one.
certs-list-unread = This list could not be read. It needs a row of headings, then one row per person.
certs-preview = Preview
certs-by-id = My list has Knack IDs instead of e-mail addresses
certs-fault-date = Enter a date that is not in the future, such as 2026-06-30.
certs-fault-order = This can mean two days. Write it like 2026-06-30.
certs-order-hint = The other dates are read in the same way.
certs-fault-expired = Enter a day in the future, such as 2030-06-30, or leave the row out.
certs-erase = Delete this person’s data
certs-erase-what = For an erasure request. It revokes the certificate, ends its check link, and deletes the name and address here, for good.
certs-erase-now = Delete permanently
certs-erase-sure = Delete the data of { $name }?
certs-fault-valid = Counted from { $day }, this period is already over.
certs-ready = { $n ->
    [one] 1 certificate is ready to issue
   *[other] { $n } certificates are ready to issue
}
certs-nobody-new = Nobody on this list needs a new certificate
certs-not-yet = Check the details before you issue.
certs-preview-of = Preview
certs-columns-hint = Changing a column reads the list again and discards your corrections.
certs-row = Row
certs-name = Name
certs-email = E-mail
certs-leave-out = Leave out
certs-has-notes = Check that everybody is listed and that the names are spelled correctly. There are notes on how the file was read.
certs-has-one = Already has this certificate
certs-was-revoked = Skipped: was revoked
certs-is-suspended = Skipped: is suspended
certs-range = { $from } to { $to } of { $all }
certs-previous = Previous
certs-next = Next
certs-private = Names and e-mail addresses are not written into the digital certificate.
certs-issue = { $n ->
    [one] Issue 1 certificate
   *[other] Issue { $n } certificates
}
certs-check = Save and check again
certs-send = Send each person their e-mail
certs-send-how = Or download the e-mails and send them from your mail program, or use the table for a mail merge.
certs-files = Files
certs-zip = Download all (zip)
certs-zip-part = Download { $from } to { $to } (zip)
certs-csv = Mail-merge table
certs-add-people = Add people
certs-reach = Keep Knack running so that people can collect.
certs-reach-local = These codes work only in your local network.
certs-reach-machine = These codes work only on this computer.
certs-renew = { $n ->
    [one] Create a new code for 1 person
   *[other] Create new codes for { $n } people
}
certs-stopped = { $n ->
    [one] Since a backup was restored, 1 person’s code does not work.
   *[other] Since a backup was restored, the codes of { $n } people do not work.
}
certs-stopped-review = Send new codes
certs-restored-why = A backup was restored, so Knack stopped all open codes: they may have been collected or revoked after the backup was made. With a new code, a person could collect a second time. Check before you create one.
certs-search = Search
certs-no-match = Nobody matches your search.
certs-print = Print certificate
certs-print-how = To print or save as PDF, press Ctrl+P (Cmd+P on a Mac).
certs-back = Back
certs-download = Download certificate
certs-download-email = Download e-mail
certs-state-collected = Collected
certs-collected-on = Collected on { $day }
certs-expired-on = Expired on { $day }
certs-ended-on = Ended on { $day }
certs-left-roll = The member list no longer confirms this person, so nothing can be sent or collected. Only a later list renews it.
certs-now-person = The entry now reads { $name }, { $email }.
certs-now-code = A new code was made, or the e-mail was sent.
certs-now-link = The check link was switched off or replaced.
certs-now-void = People who need a new code now: { $n }.
certs-now-list = The list was edited or checked in another window.
certs-state-waiting = Not collected yet
certs-state-expired = Code expired
certs-state-restored = Code stopped by a restore
certs-code-until = Code valid until
certs-resend = Resend
certs-resend-why = This creates a new code, for a new e-mail or printed certificate. The old code stops working.
certs-resend-now = Create a new code
certs-correct = Correct the name
certs-correct-what = The certificate stays valid, and its check link shows the corrected name.
certs-correct-now = Save the name
certs-corrected = The name is corrected. If they have a paper copy, print it again.
certs-name-same = The name is unchanged.
certs-corrected-only = If they have other certificates from you, correct those too.
certs-other-name = Another certificate for this e-mail address still says { $name }. Open it to correct it:
certs-corrected-link = Your hub cannot replace a certificate, so this one has a new check link. Send it to them.
certs-training-hours = Hours of training
certs-training-hours-hint = Optional. The certificate and its check page show them.
certs-training-hours-fault = Enter the hours as a number, such as 8 or 7.5.
certs-resent = The new code is ready. Now send the e-mail.
certs-revoke-code = The certificate has not been collected. Its code will stop working.
certs-irrevocable = This certificate was collected without a revocation list, so it cannot be revoked.
certs-revoke-page = Revoke the printed certificate only
certs-revoke-unseen = A revocation shows only on the check page. The digital certificate was collected without a revocation list, and stays valid for employers.
certs-revoke-listed = Others will see the revocation once you publish the new revocation list on your website.
certs-revoked-code = The code no longer works, and no digital certificate was issued with it.
certs-revoked-unseen = Revoked in your own records only. It was issued without a revocation list, so for employers it still verifies as valid. Ask the person to delete it.
certs-revoked-listed = Others see the revocation once the new revocation list is on your website.
collect-title = Collect a certificate
collect-how = The issuer sent you a code by e-mail, or printed it on your certificate.
collect-code = Collection code
collect-code-hint = You can paste the whole e-mail, or a link that a school or an employer sent for a wallet.
collect-now = Collect my certificate
collect-privacy = This connects you to the issuer's network. The issuer learns your Knack ID, and Knack checks with its hub or site now and then whether the certificate is still valid. Nothing is published.
collect-done = You have collected your certificate
collect-from = from { $name }
collect-done-next = It is now in your profile, and employers see it once you publish. It does not contain your name or e-mail address.
collect-to-profile = Go to my profile
collect-waiting = The issuer cannot be reached right now
collect-waiting-why = Your code is saved. Knack keeps trying while it runs, and adds the certificate to your profile. If this takes more than a few days, contact the issuer.
collect-at-hub = Your request is waiting for the issuer
collect-at-hub-why = If the issuer is online, this takes about a minute. Otherwise a hub keeps your request, and you can close Knack. Open it again in a day or two, and the certificate is added to your profile.
collect-reload = Refresh
collect-give-up = Stop trying
collect-dismiss = Dismiss
collect-refused = A certificate could not be collected
collect-note-waiting = A certificate will be collected as soon as the issuer is online
collect-prove = Confirm that this certificate is yours
collect-prove-why = The issuer is sending a code to the address that it has for you: { $address }. If one has come already, use that. You enter it once, and your account keeps its own address.
collect-address-code = Code from the e-mail
collect-address-code-hint = It looks like 4d1f-a93c-77e0.
collect-prove-help = If you cannot read mail at that address, ask the issuer to correct it and to send you a new link.
collect-prove-again = Send the code again
collect-note-code = Enter the code from your e-mail to collect a certificate
error-collection-address-code = This is not the code that was sent to the certificate’s address. Use the one in the latest e-mail.
error-pickup-not-found = There is no such recipient.
error-pickup-name = Enter a name. It must not be very long or contain garbled characters.
error-pickup-email = Enter one e-mail address, such as ada@example.org, or leave it empty.
error-pickup-date = The date is in the future, or the certificate would already have expired.
error-licence-not-authorised = The title or a skill is a licence that the law requires. Ask the association to allow you to issue it, or change them.
error-pickup-duplicate = An earlier row has the same address, or the same name and no address to tell them apart. Change this row, or leave it out.
error-pickup-no-issuer = Enter your school's name under Organisation first.
error-pickup-no-address = Knack has no address at which people can reach it. Check your connection.
error-pickup-closed = This certificate was already collected or revoked, so it gets no new code.
error-collection-invalid = There is no complete code in this text. A code begins with KNACK1. Try pasting the whole e-mail.
error-collection-several = This text contains several codes. Paste one at a time.
error-collection-unknown = The issuer does not know this code. Ask for a new one.
error-collection-expired = This code has expired. If Knack e-mailed it to you, look for a new e-mail now. If none comes, ask the issuer for a new code.
error-collection-replaced = This code was replaced. Use the one in the issuer's latest e-mail.
error-collection-revoked = The issuer has revoked this certificate.
error-collection-suspended = The issuer no longer confirms this, so it cannot be collected.
error-share-barred = The hub’s operator has switched this certificate’s link off. It gets no new link or code.
error-roll-needs-list = A membership is confirmed by the member list, which can end it again. Upload a list with this person.
error-collection-taken = This code has already been used. If that was not you, ask its sender to revoke that certificate and to send you a new one.
error-collection-restored = The issuer restored a backup, which stopped this code. Ask for a new one.
error-course-closed = This course takes no enrolments in Knack. Please ask the school.
error-enrolments-full = You are enrolled in too many courses. Cancel one of them first.
error-collections-full = Too many codes are waiting. Stop trying some of them first.
award-title = Issue to Knack IDs
award-how = For people who gave you their Knack ID. Nothing is issued before you have seen the preview.
award-by-name = I only have names and e-mail addresses
award-badge = The certificate
award-name = Certificate
award-skill = Skill (optional)
award-criteria = Criteria
award-level-table = As in the column “level” of the list
award-valid = Valid for
award-no-end = No expiry
award-round = Class
award-round-hint = Within a class, nobody gets the same certificate twice.
award-cancel = Can be revoked
award-people = Recipients
award-who = Recipients
award-drop = Choose your list, or drop it here
award-kinds = Excel, LibreOffice or CSV, with the Knack IDs in a column called “did”. The columns “name” and “email” stay with you.
award-choose = Upload your list
award-check = Preview
award-faults = { $faults ->
    [one] Fix 1 problem in your list
   *[other] Fix { $faults } problems in your list
}
award-faults-why = Nothing has been issued. Correct the list and upload it again.
award-ready = { $badges ->
    [one] 1 certificate is ready to issue
   *[other] { $badges } certificates are ready to issue
}
award-ready-why = Nothing has been issued yet.
award-reads = What the certificate says
award-stays-title = Stays with you
award-stays = The names and e-mail addresses in your list. A certificate is issued to a Knack ID.
award-yes = Yes
award-no = No
award-person = Name
award-state = Status
award-new = New
award-revoked = Issue again to people whose certificate was revoked
award-skipped = These people are skipped
award-was-revoked = their certificate was revoked
award-is-suspended = their certificate is suspended
award-notes = How the list was read
award-had = Already issued
award-sign = { $badges ->
    [one] Issue 1 certificate
   *[other] Issue { $badges } certificates
}
award-sign-why = A certificate cannot be changed once it is issued.
award-not-yet = Cancel
award-before = { $badges ->
    [one] 1 person already has this certificate and gets no second one.
   *[other] { $badges } people already have this certificate and get no second one.
}
award-done = { $badges ->
    [one] 1 certificate issued
   *[other] { $badges } certificates issued
}
award-done-why = Download them and send each person theirs.
award-save = Download all (zip)
award-by = Issued by
award-revoke = Revoke
awarded-none = You have not issued any certificates yet
awarded-none-why = Here you will see who has collected theirs, and can resend or revoke one.
awarded-find = Name, e-mail or certificate
awarded-direct = Issued to Knack IDs
awarded-unnamed = No name recorded
awarded-on = Issued
standing-cancelled = Revoked
standing-fixed = Cannot be revoked
cancel-why = Reason (optional)
cancel-hint = For your own records. It is not published.
cancel-what = A revoked certificate never becomes valid again. A suspension can be ended.
cancel-now = Revoke permanently
hold = Suspend
hold-end = Reinstate
lists = Revocation lists
lists-why = Download each list and upload it to your website without changing its name, or pass it to whoever looks after the website. Repeat this after every revocation, and at least every 30 days.
lists-cancelled = Revoked certificates
lists-hold = Suspended certificates
lists-where = Upload to
lists-save = Download list
lists-outdated = You restored a backup. The published list has to be merged first.
lists-look = Check my website
lists-look-why = Knack downloads the published lists.
log-title = Transparency log
log-why = It proves when a certificate was issued, even after your website is gone.
log-good = Every certificate is in it
log-unproven = Some certificates have no proof yet. Publish the log again.
log-pending = { $badges ->
    [one] 1 entry is not published yet
   *[other] { $badges } entries are not published yet
}
award-row = Row { $row }
award-listed = { $listed } of { $all }
awarded-do = Action
standing-good = Valid
lists-set = { $set } of { $all }
award-until = Valid until
lists-good = Published, and up to date
lists-good-until = Published, and good until { $day }
lists-ending = Published, but ends on { $day }: download and upload it again
lists-behind = The published list is older than yours: download and upload it again
lists-missing = There is no such list at this address
lists-unknown = Your website could not be reached
certs-select-name = Select a name to resend or revoke.
certs-no-email = No e-mail: print only
certs-no-email-rows = { $n ->
    [one] 1 person has no e-mail address and gets no e-mail. Hand over the printed certificate: the code is on it.
   *[other] { $n } people have no e-mail address and get no e-mail. Hand over the printed certificates: the codes are on them.
}
certs-no-email-more = The others are marked in the table below.
certs-print-for = Print for { $name }
certs-email-optional = Leave it empty to hand over the code in print.
certs-resent-print = The new code is ready. Print the certificate and hand it over.
award-fault-id = The Knack ID is missing or not valid.
award-fault-level = The level must be a number from 1 to 5.
award-fault-changed = This person already has this certificate, with another skill or ID. If that one is wrong, revoke it first, and then include people whose certificate was revoked.
award-fault-twice = This person is already in an earlier row.
award-fault-other = This could not be used.
award-fault-no-ids = The list needs exactly one column called “did”, with the Knack IDs.
award-fault-no-levels = The list has no column “level”. Choose a level here, or add the column.
revocation-title = Revocation
revocation-set-up = Set up revocation
revocation-without = Without a revocation list on your website, you cannot take back a digital certificate once someone has it: for employers it stays valid. The list covers only certificates that you issue after setting it up.
revocation-how = To take back a certificate, you keep two small files on your website. Employers look there to see whether a certificate is still valid. The files contain no names.
revocation-duty = The files must be uploaded again at least every 30 days. While they are missing or out of date, employers cannot confirm that your certificates are valid.
revocation-is-on = Revocation is set up. Certificates that you issue from now on can be revoked.
revocation-folder = Folder on your website
revocation-folder-hint = For example www.school.example/certificates. Ask whoever looks after your website. Choose an address that will last: it cannot be changed in certificates already issued.
revocation-save = Save address
revocation-skip = Continue without revocation
revocation-stop = Turn off for new certificates
revocation-now-at = The lists are now published at { $url }.
revocation-now-off = Revocation is now turned off.
revocation-continue = Continue
revocation-change = Change the address of the lists
revocation-publish = Publish the new list
error-status-url-invalid = Enter the address of a folder, such as www.school.example/certificates, without spaces, accents or question marks. The website must use https.
error-status-url-needed = Some certificates that need the list have not been collected yet. Wait until they are, or revoke them first.
collect-refresh = Check for revocations
collect-refresh-why = Knack downloads the revocation lists from the websites of the issuers.
collect-refresh-failed = Not every issuer could be reached
collect-refresh-failed-why = Their certificates keep their last known status. Try again later, and tell the issuer if it keeps happening.

check-link = Check link
check-link-what = Anybody who has this link, or scans the QR code on the certificate, sees the name, the title and whether it is valid. Only the recipient should pass it on.
check-link-copy = Copy link
check-link-pending = Your hub has not been reached yet, so this link does not work yet. Keep Knack running.
check-link-undelivered = Your hub does not have your latest links or revocations yet, so others do not see them. Keep Knack running; it tries again by itself.
check-link-ended = This link was switched off. Create a new one only if the recipient asks for it.
check-link-renew = Create a new link
check-link-none = With a hub there is nothing to upload, and each certificate gets a QR code that employers can check.
check-link-no-domain = Employers who check your certificates will read “Issuer not verified”, since anybody can use a name. That changes only for certificates that you issue after entering your website.
check-link-prove = Verify your website
check-link-join = Add a hub
certs-private-link = Each certificate gets a link and a QR code that show its name and title to whoever has them. The recipient can switch them off. E-mail addresses are never shown.
certs-revoke-served = Employers who check this certificate see that it is revoked, and its code stops working.
certs-revoke-told = The recipient gets an e-mail about it, without your reason.
revocation-served = Your hub or site publishes your revocations by itself. You need this only if you want the lists on another website.
mail-server = Mail server
mail-server-what = Knack sends the certificates through your own mail server, from your own address.
mail-server-hint = The outgoing (SMTP) server from your mail program’s settings, such as smtp.school.example. Add :465 or another port if it is not 587.
mail-user = User name (optional)
mail-password = Password (optional)
mail-sender = Sender
mail-password-hint = These settings and the password are saved on this computer and in its backups.
mail-save = Test and save
mail-save-and-send = Save and send
mail-forget = Forget the mail server
mail-forget-sure = Forget the mail server?
mail-forget-what = Its password is deleted. Knack sends no certificates until you enter a server again.
mail-now-none = No mail server is set.
mail-now-unsent = People who have had no e-mail now: { $n }.
mail-through = From { $from }, through { $server }.
mail-change = Change the mail server
mail-send = { $n ->
        [one] Send 1 e-mail
       *[other] Send { $n } e-mails
    }
mail-send-one = Send the e-mail
mail-send-again = Send the e-mail again
mail-sent = { $n ->
        [one] 1 e-mail sent.
       *[other] In total, { $n } e-mails sent.
    }
mail-queued = { $n } waiting.
mail-failed = { $n } refused: select the name to correct the address.
mail-unconfirmed = { $n } not confirmed by the mail server: ask the person before you send it again.
mail-waits = Sending is paused, and goes on by itself while Knack runs.
mail-state-queued = E-mail waiting
mail-state-sent = E-mail sent
mail-state-failed = E-mail refused
mail-state-unconfirmed = E-mail not confirmed
reference-organisation = Your organisation
reference-contact = Its e-mail address
reference-no-link = Without a hub, the printed reference gets no link or QR code, so an employer cannot check it in a browser.
reference-role = Job title
reference-from = First day
reference-until = Last day (empty if still employed)
reference-skills-hint = Those that the person has shown in this job. Separate several with semicolons.
reference-fault-order = The last day is before the first.
reference-issue = Issue the reference
error-relay-invalid = The mail server’s name or the sender’s address is not valid.
error-relay-unreachable = The mail server was not reached, or refused the login. Check its name and port, the user name and the password.
error-relay-needs-token = This account takes no password, and needs OAuth. Download the e-mails and send them from your mail program, or have your administrator set up a token command.
collect-arrived = Your certificate has arrived
collect-share = Share
collect-seen = Close

enrol = Enrol
enrol-name = Your name
enrol-email = Your e-mail address
enrol-how = { $school } gets your name, e-mail address and Knack ID, and contacts you about dates and fees.
enrol-publish = When I pass, show employers my certificates from { $school }. The school can then tell that my profile is mine.
enrol-own = My courses
enrol-cancel = Cancel my enrolment
enrol-cancel-ask = Cancel your enrolment in “{ $title }”?
enrol-cancel-result = The school is told that you will not take the course.
enrol-now-changed = The school has changed the course’s title, price, length or host.
enrol-gone = This course takes no enrolments any more
enrol-sent = Enrolment sent
enrol-sent-why = The school gets it when it is next online.
enrol-enrolled = Enrolled
enrol-enrolled-why = Your certificate is reserved, and comes to your profile when you pass.
enrol-passed = Passed
enrol-passed-why = Your certificate is on its way.
enrol-certified = Passed
enrol-certified-why = The certificate is in your profile. Publish your profile to show it to employers.
enrol-published = Passed
enrol-published-why = The certificate was added to your profile.
enrol-failed = Not passed
enrol-failed-why = The school has recorded that you did not pass, so there is no certificate.
enrol-closed = Ended
enrol-closed-why = This enrolment has ended without a certificate. Please ask the school.
courses-enrolments = People can also enrol in Knack if a course has a registration page
results-title = Record results
results-how = These people have enrolled in your courses. Those who pass get their certificate when they next open Knack.
results-waiting = { $n ->
    [one] 1 student has enrolled and has no result yet.
   *[other] { $n } students have enrolled and have no result yet.
}
results-none = Nobody is waiting for a result
results-states = The certificate states: { $skills } ({ $level })
results-all = Select all
results-more = { $n } more follow when these have their results.
results-passed = Passed: issue certificates
results-failed = Not passed
results-select = Select at least one person.
results-issued = { $n ->
    [one] 1 certificate was issued.
   *[other] { $n } certificates were issued.
}
results-unsent = No e-mail was sent, because no mail server is set. Students get their certificate when they next open Knack.
results-duplicate = Listed twice, or already certified
results-sure = Record these people as not passed?
results-sure-why = They are told so, and get no certificate. They can enrol again.
results-pass-sure = Issue certificates to these people?
results-pass-sure-why = They are told that they have passed. You can revoke a certificate, but not take the result back.
results-now-decided = Somebody whom you selected has a result by now, or has cancelled.
results-recorded = { $n ->
    [one] 1 person was recorded as not passed.
   *[other] { $n } people were recorded as not passed.
}
enrol-cancelled = Your cancellation goes to the school
