# Certificates, and the e-mails that carry them.

certificate-reference = Tätigkeitsnachweis
certificate-worked = war bei uns tätig als
certificate-kind = Zertifikat
certificate-awarded = erhält dieses Zertifikat für
certificate-skills = Kenntnisse
certificate-hours = Stunden
certificate-valid-until = Gültig bis
certificate-scan-to-check = Mit der Handykamera scannen oder öffnen:
certificate-number = Nummer
certificate-private = Nur für Sie. Geben Sie diese Seite nicht weiter.
certificate-own-page = Auf Ihrer eigenen Seite können Sie das Zertifikat teilen oder seinen Link abschalten:
certificate-scan-for-wallet = Scannen Sie diesen QR-Code, um das Zertifikat in eine Wallet auf Ihrem Handy zu übernehmen.
certificate-enter-code = Um das digitale Zertifikat abzuholen, geben Sie diesen Code in Knack ein.
certificate-scan-for-phone = Oder scannen Sie diesen QR-Code, um es auf dem Handy abzuholen.
email-certificate-file = Zertifikat.html
email-qr-file = QR-Code.png
email-on-phone = Öffnen Sie auf dem Handy diesen Link. Sie installieren nichts. Wird eine Einladung verlangt, fragen Sie uns danach:
email-member-link = Damit finden Arbeitgeber Sie in unserem Stellennetz. Ihren Namen erfahren sie nur, wenn Sie ihnen antworten. Öffnen Sie diesen Link auf dem Telefon, um beizutreten und den Nachweis zu erhalten. Sie installieren nichts. Wir wissen dann, welches Profil Ihres ist:
email-member-computer = Am Computer fügen Sie den Link in Knack als Einladung ein.
email-on-computer = Oder am Computer:
email-steps =
    1. Öffnen Sie Knack und wählen Sie „Arbeit finden“.
    2. Fügen Sie diesen Code als Einladung ein, oder in Ihrem Profil unter „Zertifikat abholen“.
email-for-wallet = Für eine Wallet auf Ihrem Handy öffnen Sie dort diesen Link. Knack nimmt ihn auch, unter „Zertifikat abholen“.
certificate-pin = Sie brauchen außerdem die PIN, die Sie getrennt erhalten.
certificate-check = Dieses Zertifikat prüfen
certificate-code-terms = Der Code gilt einmal, bis zum { $day }. Geben Sie ihn nicht weiter.
certificate-link-terms = Der Link gilt einmal, bis zum { $day }. Geben Sie ihn nicht weiter.
certificate-claim-title = Titel
certificate-claim-description = Beschreibung
email-certificate-subject = Ihr Zertifikat: { $achievement }
email-reference-subject = Ihr Tätigkeitsnachweis: { $achievement }
email-greeting = Guten Tag { $name },
email-address-code-subject = Bestätigen Sie Ihre Adresse, um ein Zertifikat abzuholen
email-address-code =
    Um Ihr Zertifikat von { $issuer } abzuholen, geben Sie diesen Code ein:

    { $code }

    Geben Sie ihn nicht weiter. Wenn Sie ihn nicht angefordert haben, hat jemand anderes Ihren Link geöffnet. Ohne diesen Code erhält die Person nichts, und Ihr Link gilt weiter.
email-link-code-subject = Bestätigen Sie Ihre Adresse, um die Seite Ihres Zertifikats zu öffnen
email-link-code =
    Um Ihre eigene Seite Ihres Zertifikats zu öffnen, geben Sie diesen Code ein:

    { $code }

    Geben Sie ihn niemandem. Wenn Sie ihn nicht angefordert haben, hat jemand anderes Ihren persönlichen Link geöffnet. Ohne diesen Code kann diese Person nichts ändern.
email-address-code-back = Wenn Sie auf dem Handy begonnen und die Seite geschlossen haben, geht es hier weiter:
email-certificate = herzlichen Glückwunsch! Ihr Zertifikat „{ $achievement }“ von { $issuer } finden Sie im Anhang. Öffnen Sie ihn zum Drucken.
email-certificate-released = Sie möchten Ihr Zertifikat „{ $achievement }“ von { $issuer } in ein anderes Ihrer Konten übernehmen. Holen Sie es dort ab; das erste wird dann widerrufen. Wenn Sie das nicht veranlasst haben, teilen Sie es dem Absender mit.
certificate-released-terms = Der Code gilt nur in dem Konto, das Sie gewählt haben.
email-certificate-updated = { $issuer } hat eine neue Fassung Ihres Zertifikats „{ $achievement }“ ausgestellt. Sie ersetzt Ihre bisherige Fassung. Holen Sie die neue ab, entfernen Sie die alte, falls sie noch angezeigt wird, und veröffentlichen Sie dann Ihr Profil erneut.
email-certificate-new-code = { $issuer } hat einen neuen Signaturschlüssel; frühere Codes für Ihr Zertifikat „{ $achievement }“ gelten daher nicht mehr. Diese E-Mail enthält den neuen. Gedruckte Zertifikate und ihre Links bleiben gültig.
email-certificate-signed-again = { $issuer } hat einen neuen Signaturschlüssel und eine neue Fassung Ihres Zertifikats „{ $achievement }“ ausgestellt. Holen Sie sie ab, damit Arbeitgeber es als bestätigt sehen. Gedruckte Zertifikate und ihre Links bleiben gültig.
certificate-update-terms = Der Code gilt nur in dem Profil, mit dem Sie dieses Zertifikat zuerst abgeholt haben.
email-reference = den Nachweis Ihrer Tätigkeit als { $achievement } bei { $issuer } finden Sie im Anhang. Öffnen Sie ihn zum Drucken.
email-check-link = Ein Arbeitgeber kann die Echtheit mit diesem Link oder dem aufgedruckten QR-Code prüfen, ohne App und ohne Konto. Nur wer den Link hat, sieht die Seite:
email-personal-link = Der nächste Link ist nur für Sie; leiten Sie diese E-Mail deshalb nicht weiter. Dort können Sie den Nachweis zu LinkedIn hinzufügen oder den Prüflink abschalten:
email-digital-copy = Wenn Sie möchten, können Sie auch eine digitale Fassung behalten, die Arbeitgeber prüfen können. Wir stellen sie mit Knack aus, einem kostenlosen Programm, das Ihre Zertifikate aufbewahrt und mit dem Arbeitgeber Sie anhand Ihrer Kenntnisse finden. Für Ihren Computer erhalten Sie es von uns.
email-expiry-subject = Ihr Zertifikat endet bald: { $achievement }
email-expiry = Ihr Zertifikat „{ $achievement }“ von { $issuer } gilt bis { $day }. Danach entfällt es in Ihrem Profil, und Arbeitgeber sehen es nicht mehr als bestätigt. Fragen Sie bei { $issuer } nach, wie Sie es verlängern können.
email-closing = Mit freundlichen Grüßen
email-certificate-linked = { $issuer } hat Ihnen das Zertifikat „{ $achievement }“ ausgestellt.
email-unconfirmed = nicht bestätigt
email-unsubscribe = Wenn Sie keine E-Mails mehr über diesen Hub möchten:
certificate-hosted = { $issuer } stellt Zertifikate über { $host } aus. Die Betreiber von { $host } können Ihres lesen und sehen, wer es abholt.
