# A hub's privacy notice.

policy-responsible = Wer verantwortlich ist
policy-stored = Was der Hub speichert
policy-seen = Was der Hub sieht
policy-audience = Wer Sie finden kann
policy-choices = Ihre Möglichkeiten
policy-choices-leave = Der Hub verarbeitet Ihre Daten, weil Sie ihn darum gebeten haben. In Knack können Sie jederzeit Ihr Profil verbergen oder den Hub verlassen. Danach wird Ihr Postfach gelöscht, sobald späte Antworten eintreffen konnten. Sicherungskopien können Daten länger enthalten.
policy-choices-rights = Für Auskunft, Berichtigung oder sofortige Löschung schreiben Sie an den Kontakt oben. Sie können sich auch bei einer Datenschutzbehörde beschweren.
policy-title = Datenschutzhinweise
policy-stored-postings = Stellen und Kurse, die Sie ausschreiben, mit ihren Anzeigen, bis sie ablaufen oder Sie sie zurückziehen. Sie sind öffentlich.
policy-stored-alert = Ihre Job-Mail, wenn Sie eine bestellen: Suchwörter, Ort, Entfernung und die schon genannten Stellen, bis Sie sie abbestellen oder Ihre Adresse entfernen. Für Stellenvorschläge nutzt der Hub nur dies und Ihr veröffentlichtes Profil.
policy-stored-links = Zertifikate und Portfolios hinter Prüflinks, verschlüsselt, bis der Link beendet wird und höchstens zehn Jahre. Der Hub liest sie, wenn jemand den Link öffnet. Widerrufslisten der Aussteller nennen niemanden und sind öffentlich.
policy-stored-address = Ihre E-Mail-Adresse, wenn Sie Benachrichtigungen wünschen. Sie zeigt dem Betreiber, wer hinter Ihrem Pseudonym steht, und sein E-Mail-Anbieter sieht sie. Benachrichtigungen nennen weder Inhalt noch Absender.
policy-seen-connections = Er sieht Ihre IP-Adresse, wann Sie sich verbinden, Ihre Suchen, wer Ihrem Pseudonym schreibt und ob Sie antworten. Er nutzt IP-Adressen, um Missbrauch zu begrenzen, und protokolliert sie nicht. Diese Seiten setzen keine Cookies und laden nichts von Dritten.
policy-seen-proxy = Verbindungen laufen über den Webserver des Betreibers, der ein eigenes Protokoll führen kann.
policy-seen-messages = Wenn Sie die Handy-App mit der Wiederherstellung per E-Mail nutzen, die voreingestellt ist, wo sie angeboten wird, verwahrt der Hub Ihren Anmeldeschlüssel. Die Betreiber könnten dann Ihre Daten und Nachrichten lesen und in Ihrem Namen handeln. Wenn Sie Knack nur als Programm auf Ihrem eigenen Computer genutzt haben, hat der Hub Ihre Schlüssel nicht und kann verschlüsselte Nachrichten nicht lesen. Lesen kann er in jedem Fall Bewerbungen, die er für Sie weiterleitet, und Nachrichten an oder von Arbeitgebern mit einer älteren Version von Knack.
policy-app = Wenn Sie die Handy-App nutzen
policy-stored-mailbox = Ihr Postfach, unter einem Pseudonym, bis { $days } Tage nach Ihrem letzten Kontakt. Darf ein Arbeitgeber Ihre Bewerbung oder Antwort länger aufbewahren, bleibt es bis 30 Tage danach. Sobald Sie in der Handy-App veröffentlichen oder sich bewerben, bleibt es bis { $kept } Tage nach Ihrem letzten Besuch. Hat der Hub Ihre Adresse, warnt er Sie vor der Löschung.
policy-stored-profile = Das Profil, das Sie veröffentlichen, so lange Sie wählen und höchstens { $days } Tage.
policy-stored-messages = Verschlüsselte Nachrichten, bis sie abgeholt sind und höchstens { $days } Tage; Löschanfragen höchstens { $erasure } Tage.
policy-app-stored = Der Hub speichert Ihre Schlüssel, Ihr Profil, Ihre Zertifikate und Nachrichten, verschlüsselt mit Ihrem Anmeldeschlüssel, bis Sie alles löschen oder bis { $days } Tage nach Ihrem letzten Besuch. Ohne Wiederherstellung per E-Mail erhält er diesen Schlüssel nicht, aber er stellt die App bereit, sodass ein unehrlicher Hub ihn abgreifen könnte. Er sieht, welche Listen von Ausstellern und welche Anzeigen die App abruft. Ihr Browser behält den Schlüssel und eine verschlüsselte Kopie, bis Sie sich abmelden.
policy-seen-totals = Er führt Monatssummen der Mitglieder, Stellen, Aufrufe, Bewerbungen und Einstellungen. Sie nennen niemanden und bleiben, wenn Ihre Daten gelöscht werden. Damit ein Aufruf nur einmal am Tag zählt, hält er einen Hashwert aus IP-Adresse, Browser und Stelle im Arbeitsspeicher und speichert nichts davon dauerhaft.
policy-seen-workspaces = Der Hub betreibt als Auftragsverarbeiter auch die Arbeitsbereiche einiger Arbeitgeber und Schulen. Was Sie diesen senden, kann er lesen, und er kann dann erkennen, dass ein Profil Ihres ist. Knack sagt Ihnen das, bevor Sie etwas senden.
policy-backups = Der Hub erstellt laufend verschlüsselte Sicherungen. Was Sie löschen, ist nach { $days } Tagen auch daraus entfernt.
policy-stored-cases = Meldungen und Anfragen, samt einer darin genannten E-Mail-Adresse, bis { $days } Tage nach der Entscheidung. Nummer oder Foto einer Zulassung bis zur Entscheidung, höchstens { $checks } Tage. Ein bestätigtes Badge, ein Prüfwert einer bestätigten Nummer und wem sie gehören, bis die Bestätigung endet.
policy-app-recovery = Bei der Wiederherstellung per E-Mail, die voreingestellt ist, wo sie angeboten wird, verwahrt der Hub auch Ihren Anmeldeschlüssel mit Ihrer Adresse, und die Betreiber könnten Ihre Daten öffnen. Beides wird gelöscht, wenn Sie einen anderen Weg wählen oder die Adresse in der App entfernen. Das Abbestellen der E-Mails löscht beides nicht. Eine entfernte Adresse erhält dazu eine letzte E-Mail. Eine Adresse, für die Sie nur einen Anmeldecode anfordern, geht an den Mail-Anbieter und bleibt einen Tag lang als Hash gespeichert.
