# A hub's e-mails. None names a sender, a job or a count.

unsubscribe-title = Diese E-Mails abbestellen
notification-code-subject = Ihr Bestätigungscode für { $hub }
notification-code =
    Geben Sie diesen Code in der App ein:

    { $code }

    Falls Sie ihn nicht angefordert haben, ignorieren Sie diese E-Mail.
notification-employer-subject = Neues von Bewerbenden bei { $hub }
notification-employer = Eine Antwort, Bewerbung oder Anfrage ist da. Öffnen Sie die Nachrichten.
notification-waiting-subject = Bei { $hub } wartet etwas auf Sie
notification-waiting = Öffnen Sie die App, um es zu lesen.
notification-request-subject = Jemand hat Sie bei { $hub } kontaktiert
notification-request = Eine Anfrage oder eine Antwort auf eine Bewerbung wartet auf Sie. Sie ist verschlüsselt, daher kann nur die App zeigen, von wem sie kommt.
notification-message-subject = Sie haben eine neue Nachricht bei { $hub }
notification-message = Es gibt Neues zu einer Ihrer Bewerbungen oder Unterhaltungen. Die Nachricht ist verschlüsselt, daher kann nur die App sie zeigen.
notification-decision-subject = { $hub } hat eine Entscheidung getroffen
notification-decision = Sie betrifft Sie oder etwas, das Sie eingereicht haben. Öffnen Sie die App, um sie zu lesen.
notification-read = Nachrichten öffnen
notification-expiry-subject = Ihr Profil bei { $hub } läuft bald ab
notification-expiry = Arbeitgeber finden Sie noch bis zum { $day }. Um auffindbar zu bleiben, verlängern Sie Ihr Profil in der App. Wenn Sie nichts tun, wird es an diesem Tag verborgen.
notification-expired-subject = Ihr Profil bei { $hub } ist abgelaufen
notification-expired = Seit dem { $day } finden Arbeitgeber Sie nicht mehr. Ihr Profil und Ihre Zertifikate sind weiter in der App. Dort können Sie es verlängern.
notification-still-expired-subject = Andere finden Sie bei { $hub } nicht
notification-still-expired = Ihr Profil ist am { $day } abgelaufen. Sie können es in der App verlängern. Dies ist die letzte Erinnerung.
notification-stay = Auffindbar bleiben
notification-deletion-subject = Ihre Daten bei { $hub } werden gelöscht
notification-deletion-mailbox = Ihr Postfach und Ihre Adresse für Benachrichtigungen werden am { $day } gelöscht. Danach können Arbeitgeber Ihnen nicht mehr schreiben.
notification-deletion-vault = Ihr Konto wird mit Profil, Zertifikaten und Nachrichten am { $day } gelöscht. Das lässt sich nicht rückgängig machen.
notification-deletion = Sie haben die App lange nicht genutzt. Um alles zu behalten, öffnen Sie sie vorher. Dadurch werden Sie für Arbeitgeber nicht sichtbar.
notification-keep = Mein Konto behalten
notification-changed-address-subject = Ihre E-Mail-Adresse bei { $hub } wurde geändert
notification-changed-address = Diese Adresse wurde aus Ihrem Profil entfernt oder durch eine andere ersetzt. Wenn Sie das waren, ist nichts zu tun. Sonst öffnen Sie die Einstellungen in der App, melden Sie andere Geräte ab und geben Sie Ihre Adresse wieder ein.
notification-changed-recovery-subject = Ihr Anmeldeweg bei { $hub } wurde geändert
notification-changed-recovery = Der Anmeldeweg für Ihr Profil wurde geändert oder entfernt. Wenn Sie das waren, ist nichts zu tun. Sonst öffnen Sie die Einstellungen in der App, wählen Sie wieder Ihren eigenen Weg und melden Sie andere Geräte ab.
notification-changed-sign-in-key-subject = Ihr Anmeldelink für { $hub } wurde ersetzt
notification-changed-sign-in-key = Ihr alter Anmeldelink ist ungültig, und alle Geräte bis auf eines wurden abgemeldet. Wenn Sie das waren, ist nichts zu tun. Sonst melden Sie sich an, und melden Sie in den Einstellungen andere Geräte ab.
notification-changed-move-subject = Ihr Profil bei { $hub } ist auf einen Computer umgezogen
notification-changed-move = Mit Ihrem Anmeldelink wurde Ihr Profil zu Knack auf einem Computer übertragen; die Handy-App kann es daher nicht öffnen. Wenn Sie das waren, ist nichts zu tun. Sonst kann jemand anderes Ihre Nachrichten lesen und in Ihrem Namen handeln.
notification-changed-help = Hat jemand anderes Ihr Profil übernommen, schreiben Sie an { $contact } und nennen Sie die Referenz { $reference } für die Löschung. Beginnen Sie dann neu, und bitten Sie die Aussteller Ihrer Zertifikate, diese zu widerrufen und neue zu senden.
notification-vault-lost-subject = Öffnen Sie jetzt die App, um Ihr Profil bei { $hub } zu behalten
notification-vault-lost = Der Hub wurde aus einer Sicherung wiederhergestellt, die älter ist als Ihr neuer Anmeldelink. Öffnen Sie die App in dem Browser, den Sie zuletzt dafür verwendet haben: Er hat die einzige Kopie Ihres Profils und lädt sie wieder hoch.
notification-narrowed-subject = { $hub } schützt Ihre Daten besser
notification-narrowed-public = Ihr Profil ist nicht mehr öffentlich. Nur Arbeitgeber, die Ihr Hub oder seine Partner-Hubs bestätigt haben, können es sehen. Öffentliche Kopien laufen innerhalb von 7 Tagen ab.
notification-narrowed-members = Andere Mitglieder können Ihr Profil nicht mehr sehen. Nur Arbeitgeber, die Ihr Hub eingeladen und bestätigt hat, können es sehen.
notification-narrowed = Sie müssen nichts tun. In der App können Sie wählen, wer Sie sieht, sich vor Ihrem Arbeitgeber verbergen und nachsehen, welche Arbeitgeber Ihr Profil erhalten haben.
notification-restored-subject = { $hub } wurde aus einer Sicherung wiederhergestellt
notification-restored = Der Hub verlängert Ihr Profil nicht mehr, daher finden Arbeitgeber Sie bald nicht mehr. Öffnen Sie die App, und veröffentlichen Sie Ihr Profil erneut, wenn die App Sie darum bittet.
notification-restored-employer = Ihre Stellenanzeigen werden derzeit nicht gezeigt. Starten Sie Knack, das sie erneut einreicht.
notification-restored-address = Der Hub hat Ihre E-Mail-Adresse gelöscht. Für weitere E-Mails geben Sie sie in der App wieder ein.
notification-app = App öffnen
notification-hide = Mein Profil vor Arbeitgebern verbergen

# A workspace's e-mails to the address in an application. They hold no message of a recruiter.
applicant-mail =
    Sie haben sich bei { $employer } auf diese Stelle beworben: { $job }

    { $news }

    Sie erreichen den Arbeitgeber unter { $contact }. Um seine Nachrichten zu lesen, öffnen Sie diesen Link in dem Browser, in dem Sie sich beworben haben:
    { $link }

    Falls Sie sich nicht beworben haben oder diese E-Mails nicht mehr möchten:
    { $unsubscribe }
applicant-mail-message = Der Arbeitgeber hat Ihnen geschrieben.
applicant-mail-key-replaced = Der Arbeitgeber hat seinen Signaturschlüssel ersetzt; damit endet Ihre Unterhaltung in der App. Das ist keine Entscheidung über Sie, und Ihre Bewerbung liegt ihm weiter vor.
applicant-mail-proposed = Der Arbeitgeber lädt Sie zu einem Vorstellungsgespräch ein: { $time }. Bitte teilen Sie ihm mit, ob Sie kommen können.
applicant-mail-accepted = Ihr Vorstellungsgespräch ist bestätigt: { $time }.
applicant-mail-cancelled = Dieses Vorstellungsgespräch ist abgesagt: { $time }.
applicant-mail-hired = Der Arbeitgeber hat sich für Sie entschieden.
applicant-mail-applied = Der Arbeitgeber hat seine Zusage zurückgenommen.
applicant-mail-not_selected = Sie wurden diesmal leider nicht ausgewählt. Vielen Dank für Ihre Bewerbung.
applicant-mail-closed = Ihre Bewerbung wurde ohne Entscheidung geschlossen. Vielen Dank für Ihre Bewerbung.

# An issuer's e-mails about a result or a status.
notice-subject = Neues von { $issuer }
notice-other-address = Falls Ihr Konto eine andere E-Mail-Adresse hat, melden Sie sich mit dieser an.
notice-failed = { $issuer } hat Ihr Ergebnis für „{ $title }“ eingetragen: Sie haben nicht bestanden.
notice-declined = { $issuer } hat Ihre Anmeldung zu „{ $title }“ ohne Zertifikat beendet.
notice-revoked = { $issuer } hat Ihr Zertifikat „{ $title }“ widerrufen. Es ist nicht mehr gültig. Falls das ein Irrtum ist, wenden Sie sich an { $issuer }.
notice-suspended = { $issuer } hat Ihr Zertifikat „{ $title }“ ausgesetzt. Es gilt derzeit nicht als bestätigt. Falls das ein Irrtum ist, wenden Sie sich an { $issuer }.
notice-lapsed = Ihre Bestätigung „{ $title }“ ist abgelaufen, weil die Mitgliederliste von { $issuer } sie nicht mehr deckt. Sie gilt nicht als bestätigt. Für eine Verlängerung wenden Sie sich an { $issuer }.
notice-reinstated = Ihr Zertifikat „{ $title }“ von { $issuer } ist wieder gültig.
confirmation-revoked-subject = Neues von { $hub }
confirmation-revoked = { $hub } hat die Bestätigung von „{ $licence }“ widerrufen. Sie ist nicht mehr gültig. Falls das ein Irrtum ist, wenden Sie sich an { $hub }.
confirmation-suspended-subject = Neues von { $hub }
confirmation-suspended = { $hub } bestätigt „{ $licence }“ für Sie nicht mehr, etwa weil die Mitgliederliste das nicht mehr deckt. Es gilt nicht als bestätigt. Für eine Verlängerung wenden Sie sich an { $hub }.
confirmation-reinstated-subject = Neues von { $hub }
confirmation-reinstated = Die Bestätigung von „{ $licence }“ durch { $hub } ist wieder gültig.

alert-mail-subject = Ihr Wochenüberblick von { $hub }
alert-mail-endings = Diese Woche gibt es keine neuen Stellen für Sie.
alert-mail = { $n ->
        [one] Eine neue Stelle passt
       *[other] { $n } neue Stellen passen
    } zu Ihrem Profil.
alert-mail-words = { $n ->
        [one] Eine neue Stelle passt
       *[other] { $n } neue Stellen passen
    } zu „{ $words }“.
alert-mail-invited = { $n ->
        [one] Sie sind eingeladen, sich auf eine Stelle zu bewerben. Der Arbeitgeber kennt nur Ihre Karte.
       *[other] Sie sind eingeladen, sich auf { $n } Stellen zu bewerben. Die Arbeitgeber kennen nur Ihre Karte.
    }
alert-mail-invitation = Einladung: { $job }
alert-mail-newest = Dies sind die neuesten { $n }.
alert-mail-closes = Bewerbung bis { $day }
alert-mail-profile-ends = Arbeitgeber finden Ihr Profil noch bis { $day }.
alert-mail-button = Alle Stellen ansehen
alert-mail-stop-link = Job-Mail abbestellen
alert-mail-stop = Sie können diese Job-Mail in der App unter Stellen abbestellen.

notification-sign-in-subject = Ihr Anmeldecode für { $hub }
notification-sign-in =
    Mit diesem Code melden Sie sich in den nächsten 15 Minuten an:

    { $code }

    Geben Sie ihn niemandem. Wenn Sie ihn nicht angefordert haben, müssen Sie nichts tun.
