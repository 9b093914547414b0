# Certificates, and the e-mails that carry them.

certificate-reference = Employment reference
certificate-worked = has worked for us as
certificate-kind = Certificate
certificate-awarded = has been awarded this certificate for
certificate-skills = Skills
certificate-hours = Hours
certificate-valid-until = Valid until
certificate-scan-to-check = Scan with a phone’s camera, or open
certificate-number = Number
certificate-private = For you alone. Do not hand this page to anybody.
certificate-own-page = On your own page you can share the certificate, or switch its link off:
certificate-scan-for-wallet = Scan this QR code to add the certificate to a wallet on your phone.
certificate-enter-code = To collect the digital certificate, enter this code in Knack.
certificate-scan-for-phone = Or scan this QR code to collect it on your phone.
email-certificate-file = certificate.html
email-qr-file = check-qr-code.png
email-on-phone = On your phone, open this link. You install nothing. If it asks for an invitation, ask us for one:
email-member-link = With it, employers can find you in our job network. They learn your name only if you reply to them. On your phone, open this link to join and to get it. You install nothing. We then know which profile is yours:
email-member-computer = Or on a computer, paste the link into Knack as your invitation.
email-on-computer = Or on a computer:
email-steps =
    1. Open Knack and choose "Find work".
    2. Paste this code as your invitation, or under "Collect a certificate" in My profile.
email-for-wallet = For a wallet on your phone, open this link there. Knack takes it too, under "Collect a certificate".
certificate-pin = You also need the PIN that you get separately.
certificate-check = Check this certificate
certificate-code-terms = The code works once, until { $day }. Do not share it.
certificate-link-terms = The link works once, until { $day }. Do not share it.
certificate-claim-title = Title
certificate-claim-description = Description
email-certificate-subject = Your certificate: { $achievement }
email-reference-subject = Your employment reference: { $achievement }
email-greeting = Dear { $name },
email-address-code-subject = Confirm your address to collect a certificate
email-address-code =
    To collect your certificate from { $issuer }, enter this code:

    { $code }

    Do not give it to anybody. If you did not ask for it, somebody else has opened your link. That person gets nothing without this code, and your link still works.
email-link-code-subject = Confirm your address to open your certificate's page
email-link-code =
    To open your own page of your certificate, enter this code:

    { $code }

    Do not give it to anybody. If you did not ask for it, somebody else has opened your personal link. That person can change nothing without this code.
email-address-code-back = If you began on your phone and have closed that page, go on here:
email-certificate = Congratulations! Your certificate "{ $achievement }" from { $issuer } is attached. Open it to print it.
email-certificate-released = You asked to move your certificate "{ $achievement }" from { $issuer } to another of your accounts. Collect it there; the first one is then revoked. If you did not ask for this, tell the sender.
certificate-released-terms = The code works only in the account that you chose.
email-certificate-updated = { $issuer } has issued a new version of your certificate "{ $achievement }". It replaces the version that you have. Collect the new one, remove the old one if it is still listed, and then publish your profile again.
email-certificate-new-code = { $issuer } has a new signing key, so any earlier code for your certificate "{ $achievement }" has stopped working. This e-mail has the new one. Printed certificates and their links stay valid.
email-certificate-signed-again = { $issuer } has a new signing key, and has issued a new version of your certificate "{ $achievement }". Collect it, so that employers see it as verified. Printed certificates and their links stay valid.
certificate-update-terms = The code works only in the profile with which you first collected this certificate.
email-reference = Your reference as { $achievement } at { $issuer } is attached. Open it to print it.
email-check-link = An employer can check that your certificate is genuine with this link, or with the QR code on it. That needs no app and no account. Only people who have the link can see the page:
email-personal-link = The next link is for you alone, so do not forward this e-mail. There you can add it to LinkedIn, or switch the check link off:
email-digital-copy = If you like, you can also keep a digital copy, which employers can verify. We issue it with Knack, a free program that keeps your certificates and lets employers find you by your skills. If you want it on a computer, ask us for it.
email-expiry-subject = Your certificate ends soon: { $achievement }
email-expiry = Your certificate "{ $achievement }" from { $issuer } is valid until { $day }. After that, it leaves your profile, and employers do not see it as verified. Ask { $issuer } how to renew it.
email-closing = Kind regards
email-certificate-linked = { $issuer } has issued you the certificate "{ $achievement }".
email-unconfirmed = unconfirmed
email-unsubscribe = To get no more e-mails through this hub:
certificate-hosted = { $issuer } uses { $host } to issue certificates. The people who run { $host } can read yours, and see who collects it.
