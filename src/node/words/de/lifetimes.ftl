# What ends soon, on screens and in e-mails. In a subject, $hub is the hub or the workspace.

ending-title = Läuft bald ab
ending-all = Ansehen, was bald abläuft
ending-none = Nichts läuft bald ab. Eine abgelaufene Stelle oder ein abgelaufenes Portfolio können Sie erneut veröffentlichen.
ending-renewed = Verlängert bis zum { $day }.
ending-more = Weitere: { $n }

ending-confirmation-subject = { $hub }: Erneuern Sie Ihre Bestätigung
ending-confirmation = { $label }: bestätigt bis zum { $day }.
ending-confirmation-advice = Danach sehen Arbeitgeber dies nicht mehr als bestätigt.
ending-confirmation-renew = Bestätigung erneuern

ending-portfolio-subject = Ihr Portfolio-Link bei { $hub } läuft bald ab
ending-portfolio = Der Link zu Ihrem Portfolio gilt bis zum { $day }.
ending-portfolio-advice = Wenn Sie ihn behalten, bleibt der Link derselbe. Sonst müssen Sie nichts tun.
ending-portfolio-renew = Link 90 Tage behalten

ending-staff-subject = Eine Ihrer Einwilligungen bei { $hub } endet bald
ending-staff = Ihr Arbeitgeber zählt Ihre Kenntnisse bis zum { $day }.
ending-staff-advice = Wenn Sie nichts tun, wird Ihre Liste dann gelöscht.
ending-staff-renew = Ein weiteres Jahr zählen lassen

ending-job-subject = Eine Stellenanzeige von { $hub } läuft bald ab
ending-job = Die Stelle „{ $label }“ ist bis zum { $day } ausgeschrieben.
ending-job-advice = Danach kann sich niemand mehr bewerben.
ending-job-renew = Noch 30 Tage anzeigen

ending-project-subject = Ein Projekt von { $hub } endet bald
ending-project = Das Projekt „{ $label }“ endet am { $day }.
ending-project-advice = Die Mitglieder erhalten ihre Nachweise nur, wenn Sie es bis dahin als abgeschlossen markieren und sie das bestätigen.
ending-project-renew = Projekte öffnen

ending-course-subject = Ein Kursangebot von { $hub } läuft bald ab
ending-course = Der Kurs „{ $label }“ wird bis zum { $day } angezeigt.
ending-course-advice = Danach kann sich niemand mehr anmelden.
ending-course-renew = Noch 30 Tage anzeigen

ending-retention-subject = Bewerbungen bei { $hub } werden bald gelöscht
ending-retention = Bewerbungen für „{ $label }“ werden bis zum { $day } gelöscht.
ending-retention-advice = Entscheiden Sie darüber, oder bitten Sie um eine längere Aufbewahrung.
ending-retention-renew = Entscheiden oder um Verlängerung bitten

ending-status-subject = Zertifikate von { $hub } sind bald nicht mehr prüfbar
ending-status = Ihre Statuslisten lassen sich nicht zu { $label } hochladen. Ihre Zertifikate sind bis zum { $day } prüfbar.
ending-status-advice = Widerrufe werden so lange nicht veröffentlicht. Knack versucht es weiter. Fragen Sie den Betreiber des Hubs nach der Ursache.
ending-status-renew = Zertifikate öffnen

ending-dated-subject = { $hub }: Ihr Nachweis gilt bald nicht mehr als bestätigt
ending-dated = Ihre Nachweise von { $label } gelten bis zum { $day } als bestätigt.
ending-dated-advice = Der Aussteller bestätigt ihre Gültigkeit nicht mehr. Bitten Sie ihn um neue Nachweise.
ending-dated-renew = Profil öffnen

ending-links-subject = Prüflinks von { $hub } laufen bald ab
ending-links = Die Prüflinks Ihrer ältesten Zertifikate gelten bis zum { $day }.
ending-links-advice = Danach führen die QR-Codes auf diesen Zertifikaten ins Leere.
ending-links-renew = Links zehn Jahre behalten

ending-linkage-subject = Die Website von { $hub } braucht eine neue Bestätigungsdatei
ending-linkage = Die Bestätigungsdatei auf { $label } gilt bis zum { $day }.
ending-linkage-advice = Laden Sie eine neue Datei herunter, und lassen Sie die bisherige damit ersetzen.
ending-linkage-renew = Neue Datei holen

ending-move-subject = Der angehaltene Arbeitsbereich von { $hub } wird gelöscht
ending-move = Der Hub bewahrt den angehaltenen Arbeitsbereich von { $label } bis zum { $day } auf.
ending-move-advice = Läuft er schon auf Ihrem Server, müssen Sie nichts tun. Laden Sie sonst die Sicherung herunter, oder setzen Sie ihn fort.
ending-move-renew = Fortsetzen oder Sicherung herunterladen
workspace-still-paused-subject = Der Arbeitsbereich von { $name } ist noch angehalten
workspace-still-paused = Der Umzug von { $name } auf den eigenen Server ist nicht abgeschlossen, deshalb bewahrt der Hub den Arbeitsbereich auf. Solange er angehalten ist, kann dort niemand Bewerbungen beantworten oder ein Zertifikat widerrufen. Laden Sie die Sicherung herunter und stellen Sie sie auf Ihrem Server wieder her, oder setzen Sie ihn fort:
workspace-deleted-subject = Der Arbeitsbereich von { $name } ist gelöscht
workspace-deleted = Ein Inhaber oder der Betreiber des Hubs hat den Arbeitsbereich von { $name } mit seinen Schlüsseln und Daten gelöscht. Seine Stellen und Bewerbungen sind beendet, und seine Zertifikate lassen sich nicht mehr prüfen.
workspace-deleted-moved-subject = Die Kopie des Arbeitsbereichs von { $name } auf dem Hub ist gelöscht
workspace-deleted-moved = Der Arbeitsbereich von { $name } ist auf den eigenen Server umgezogen, und der Hub hat seine Kopie gelöscht. Gedruckte Links bleiben gültig.
workspace-hub-contact = Bei Fragen schreiben Sie an { $contact }.
workspace-last-message = Unser Arbeitsbereich bei Knack wird gelöscht. Deshalb endet diese Unterhaltung.

ending-issued-subject = Von { $hub } bestätigte Zulassungen laufen bald ab
ending-issued = „{ $label }“ ist für ein Mitglied bis zum { $day } bestätigt.
ending-issued-advice = Das Mitglied kann Sie um eine neue Bestätigung bitten. Sie können sie auch mit einer Mitgliederliste für diese Zulassung verlängern.
ending-issued-renew = Mitgliederliste hochladen

ending-roll-subject = Mitglieder von { $hub } verlieren bald ihre Bestätigung
ending-roll = Einige Mitglieder Ihrer Liste sind bis zum { $day } bestätigt.
ending-roll-advice = Danach sehen Arbeitgeber sie nicht mehr als bestätigt. Ihre aktuelle Mitgliederliste verlängert die Bestätigungen.
ending-roll-renew = Mitgliederliste hochladen

ending-request-subject = { $hub }: Anfragen zu Zulassungen verfallen bald
ending-request = Eine Anfrage zu einer Zulassung wartet bis zum { $day } auf Ihre Entscheidung.
ending-request-advice = Danach wird sie gelöscht, und das Mitglied muss erneut anfragen.
ending-request-renew = Anfragen prüfen
