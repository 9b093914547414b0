# What ends soon, on screens and in e-mails. In a subject, $hub is the hub or the workspace.

ending-title = Ending soon
ending-all = See what ends soon
ending-none = Nothing ends soon. A job or a portfolio that has ended can be posted or shared again.
ending-renewed = Renewed until { $day }.
ending-more = Further ones: { $n }

ending-confirmation-subject = { $hub }: renew your confirmation
ending-confirmation = { $label }: confirmed until { $day }.
ending-confirmation-advice = After that, employers do not see it as verified.
ending-confirmation-renew = Renew the confirmation

ending-portfolio-subject = Your portfolio link at { $hub } ends soon
ending-portfolio = The link to your portfolio works until { $day }.
ending-portfolio-advice = If you keep it, the link stays the same. Otherwise you need not do anything.
ending-portfolio-renew = Keep the link for 90 days

ending-staff-subject = A consent of yours at { $hub } ends soon
ending-staff = Your employer counts your skills until { $day }.
ending-staff-advice = If you do nothing, your list is deleted then.
ending-staff-renew = Stay counted for a year

ending-job-subject = A job at { $hub } closes soon
ending-job = The job “{ $label }” is open until { $day }.
ending-job-advice = After that, nobody can apply.
ending-job-renew = Keep it open for 30 days

ending-project-subject = A project at { $hub } ends soon
ending-project = The project “{ $label }” ends on { $day }.
ending-project-advice = Its members get their certificates only if you mark it as completed, and they confirm that, by then.
ending-project-renew = Open Projects

ending-course-subject = A course at { $hub } closes soon
ending-course = The course “{ $label }” is listed until { $day }.
ending-course-advice = After that, nobody can enrol.
ending-course-renew = Keep it open for 30 days

ending-retention-subject = Applications at { $hub } are deleted soon
ending-retention = Applications for “{ $label }” are deleted by { $day }.
ending-retention-advice = Decide on them, or ask the applicants whether you may keep them longer.
ending-retention-renew = Decide, or ask to keep them

ending-status-subject = Certificates of { $hub } will stop verifying
ending-status = Uploads of your status lists to { $label } fail. Your certificates verify until { $day }.
ending-status-advice = Revocations are not published meanwhile. Knack keeps trying. Ask the hub’s operator what is wrong.
ending-status-renew = Open your certificates

ending-dated-subject = { $hub }: your certificate will stop verifying
ending-dated = Your certificates from { $label } show as verified until { $day }.
ending-dated-advice = Their issuer has stopped confirming that they are valid. Ask it for new certificates.
ending-dated-renew = Open your profile

ending-links-subject = Check links of { $hub } end soon
ending-links = The check links of your oldest certificates work until { $day }.
ending-links-advice = After that, the QR codes on those certificates lead nowhere.
ending-links-renew = Keep the links for ten years

ending-linkage-subject = The website of { $hub } needs a new verification file
ending-linkage = The verification file at { $label } is valid until { $day }.
ending-linkage-advice = Download a new file, and have it published in place of the present one.
ending-linkage-renew = Get the new file

ending-move-subject = The paused workspace of { $hub } will be deleted
ending-move = The hub keeps the paused workspace of { $label } until { $day }.
ending-move-advice = If it runs on your own server, you need not do anything. Otherwise download its backup, or resume it.
ending-move-renew = Resume it, or download the backup
workspace-still-paused-subject = The workspace of { $name } is still paused
workspace-still-paused = The move of { $name } to its own server is not finished, so the hub keeps the workspace. While it is paused, nobody there can answer applicants or revoke a certificate. Download its backup and restore it on your server, or resume it:
workspace-deleted-subject = The workspace of { $name } is deleted
workspace-deleted = An owner or the hub's operator has deleted the workspace of { $name }, with its keys and data. Its jobs and applications have ended, and its certificates can no longer be checked.
workspace-deleted-moved-subject = The hub's copy of the workspace of { $name } is deleted
workspace-deleted-moved = The workspace of { $name } has moved to its own server, and the hub has deleted its copy. Printed links keep working.
workspace-hub-contact = If you have questions, write to { $contact }.
workspace-last-message = Our workspace on Knack is being deleted, so this conversation ends.

ending-issued-subject = Licence confirmations of { $hub } end soon
ending-issued = A member’s “{ $label }” is confirmed until { $day }.
ending-issued-advice = The member can ask you to confirm it again. You can also renew it with a member list for that licence.
ending-issued-renew = Upload a member list

ending-roll-subject = Members of { $hub } lose their confirmation soon
ending-roll = Some members on your list are confirmed until { $day }.
ending-roll-advice = After that, employers do not see them as verified. Your current member list renews them.
ending-roll-renew = Upload a member list

ending-request-subject = { $hub }: licence requests lapse soon
ending-request = A licence request waits for your decision until { $day }.
ending-request-advice = After that, it is deleted, and the member has to ask again.
ending-request-renew = Review the requests
