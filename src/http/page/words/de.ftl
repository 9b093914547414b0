# Was die Seite auf Deutsch sagt. Ein Test vergleicht die Namen mit denen der anderen Sprachen.

skip = Zum Inhalt springen
foot = Diese Seite kommt von Ihrem eigenen Computer, nicht aus dem Internet.
menu = Menü
menu-pages = Seiten
menu-home = Start
menu-badges = Fähigkeiten und Nachweise
menu-others-see = Was andere sehen
menu-seen-by = Gesehen von
menu-settings = Einstellungen und Netz
menu-also = Auch in Knack
menu-find = Leute finden
sign-visible = Sichtbar bis { $day }
sign-unconnected = Nicht verbunden
sign-hidden = Verborgen

locked = Diese Seite gehört nur Ihnen
locked-why = Auch andere Menschen und Programme an diesem Computer erreichen diese Adresse. Öffnen Sie die Seite darum aus Knack selbst:
leading-on = Zu Ihrer Seite
nothing = Unter dieser Adresse ist nichts
nothing-home = Zur ersten Seite
trouble = Fehler: { $what }
trouble-try = Was hilft:

weekday-1 = Montag
weekday-2 = Dienstag
weekday-3 = Mittwoch
weekday-4 = Donnerstag
weekday-5 = Freitag
weekday-6 = Samstag
weekday-7 = Sonntag
month-1 = Januar
month-2 = Februar
month-3 = März
month-4 = April
month-5 = Mai
month-6 = Juni
month-7 = Juli
month-8 = August
month-9 = September
month-10 = Oktober
month-11 = November
month-12 = Dezember
date = { $day }. { $month } { $year }
days = { $days ->
    [one] 1 Tag
   *[other] { $days } Tage
}

visible = Sie sind auffindbar bis { $until }
visible-who = Alle im Netz
visible-then = können Sie über Ihre Fähigkeiten finden, ohne Ihren Namen. Danach sind Sie wieder verborgen, außer Sie wollen bleiben.
unconnected = Noch nicht sichtbar: Sie sind nicht verbunden
unconnected-why = Ihr Profil erscheint, sobald ein anderer Computer verbunden ist, und bleibt bis { $until }.
unconnected-join = Einem Netz beitreten
offline = Sie sind nicht verbunden
offline-why = Computer, die Ihr Profil schon haben, können es bis { $until } zeigen. Änderungen und Nachrichten warten, bis Sie wieder verbunden sind.
lease-ending = Ihr Profil läuft bald ab: { $at }
lease-ended = Ihr Profil ist abgelaufen: { $at }
lease-renew = Verlängern
visible-more = Sehen, was andere sehen, oder länger bleiben
hidden-who = Wer hat bestätigt?
hide = Jetzt verbergen
hidden = Niemand kann Sie finden
hidden-why = Sichtbar werden Sie nur, wenn Sie es sagen, und erst nachdem Sie genau gesehen haben, was andere sehen.
hidden-alone = Sie haben sich verborgen: { $at }. Kein anderer Computer war verbunden. Wer Ihren Eintrag hat, erfährt es, sobald er es ist.
hidden-confirmed = Sie haben sich verborgen: { $at }. { $confirmed } von { $asked } Computern haben bestätigt, dass sie Ihren Eintrag gelöscht haben.
hidden-rest = Auf den übrigen endet er von selbst, spätestens { $until }.
show = Auffindbar werden
show-first = Zuerst sehen Sie genau, was andere sehen.
elsewhere = Eine andere Kopie Ihres Zuhauses ist auffindbar bis { $until }
elsewhere-why = Das kann ein anderer Computer von Ihnen sein, oder dieser, bevor er aus einer Sicherung wiederhergestellt wurde.
elsewhere-hide = Auch diese verbergen

next = Was Sie als Nächstes tun können
next-inbox = Jemand hat Ihnen geschrieben
next-inbox-why = Es wartet auf Ihre Antwort, oder es ist eine.
next-restore = Ich habe eine Sicherung
next-restore-why = Holen Sie Nachweise und Nachweis-Adresse von einem anderen Computer zurück.
next-badges = Nachweise hinzufügen
next-badges-why = Unterschriebene Dateien von Schulen, Kammern oder Arbeitgebern, die sagen, was Sie können. Ein Lebenslauf geht auch.
next-alone = Knack ist nicht verbunden
next-alone-why = Bis ein anderer Computer verbunden ist, werden Sie nicht gefunden und können nicht suchen.
next-backup = Sie haben noch keine Sicherung
next-backup-why = Geht dieser Computer kaputt, bringt niemand Ihre Nachweis-Adresse zurück.
next-find = Leute finden
next-find-why = Suchen Sie nach dem, was jemand kann, und sehen Sie, was es belegt.

level-1 = am Anfang
level-2 = Grundlagen
level-3 = geübt
level-4 = erfahren
level-5 = meisterhaft
level-any = jede Stufe
level-least = { $level } oder besser
mode-remote = aus der Ferne
mode-hybrid = teils aus der Ferne
mode-onsite = vor Ort
own-word = Eigene Angabe
proven = Belegt
not-shown = Noch nicht gezeigt
specialists = Für Fachleute
six-checks = Die sechs Prüfungen
remove = Entfernen
add = Hinzufügen
person = Person { $code }
unnamed = jemand, der hier keinen Namen hat (…{ $end })

badges-yours = Diese Seite sehen nur Sie. Was andere sehen, bestimmen Sie woanders.
badges-add = Nachweise hinzufügen
badges-none = Noch keine Nachweise
badges-none-why = Bitten Sie eine Schule, Kammer oder Firma um einen digitalen Nachweis und geben Sie ihr Ihre Nachweis-Adresse. Sie können auch mit eigenen Angaben gefunden werden.
badges-due = Nachweise, um die Sie sich kümmern sollten
badges-sound = Geprüfte Nachweise
badges-more = Mehr zeigen
badge-by = Von { $who }
badge-by-on = Von { $who }, { $day }
badge-remove = Entfernen
badge-remove-why = Er wird auf diesem Computer gelöscht, nicht in Ihren Sicherungen. Um ihn zurückzuhaben, fügen Sie die Datei wieder hinzu.
badge-remove-now = Von diesem Computer entfernen
word = Fähigkeiten nach eigener Angabe
word-why = Kein Nachweis belegt sie. Andere sehen das, und sie zählen weniger.
word-add = Fähigkeit, Beruf oder Zulassung hinzufügen
word-level = Wie gut?

verdict-verified = Geprüft
verdict-unverified = Nicht geprüft
verdict-ends = Endet am { $day }
verdict-recognised = Geprüft und anerkannt
verdict-not-all = Geprüft, nicht alles anerkannt
verdict-not-yet = Noch nicht belegt
verdict-as-of = Nicht widerrufen, Stand { $day }
recheck = Erneut prüfen
recheck-why = Fragt die ausstellende Stelle. Sie erfährt, dass jemand prüft.
verdict-partly = Teilweise belegt

check-unchanged = Er ist unverändert
check-unchanged-why = Genau wie unterschrieben.
check-changed = Er wurde nach der Unterschrift verändert
check-changed-why = Er belegt nichts.
check-unsigned = Die Unterschrift konnte noch niemand prüfen
check-unsigned-why = Der Schlüssel des Ausstellers ist hier nicht bekannt.
check-recognised = Sie erkennen an, wer ihn ausgestellt hat
check-recognised-why = Auf Ihrer Liste, oder auf einer, der Sie folgen.
check-distrusted = Sie misstrauen dem, der ihn ausgestellt hat
check-distrusted-why = Wegen Ihrer Liste, oder einer, der Sie folgen.
check-out-of-scope = Sie erkennen den Aussteller an, aber nicht für diese Fähigkeit
check-out-of-scope-why = Ihre Liste nennt andere Fähigkeiten.
check-unrecognised = Sie haben nicht gesagt, ob Sie den Aussteller anerkennen
check-unrecognised-why = Der Nachweis kann trotzdem echt sein.
check-log-doubt = Das Datum ist nicht bestätigt
check-log-doubt-why = Das öffentliche Register der ausstellenden Stelle belegt es nicht. Fragen Sie nach.
check-log-rejection = Das Register bestätigt den Nachweis nicht
check-log-rejection-why = Der Eintrag wurde für ungültig erklärt, oder die verlangten Zeugen fehlen.
check-of-another = Er handelt von jemand anderem
check-of-another-why = Über diese Person belegt er nichts.
check-yours = Er gehört Ihnen
check-yours-why = Auf Sie ausgestellt.
check-theirs = Er gehört dieser Person
check-theirs-why = Gezeigt von der Person, von der er handelt.
check-bare = Eine Datei allein sagt nicht, wem sie gehört
check-bare-why = Das kann nur die Person zeigen, von der sie handelt.
check-not-cancelled = Er wurde nicht widerrufen
check-not-cancelled-why = Sonst stünde er auf der Liste des Ausstellers.
check-on-hold = Der Aussteller hat ihn ausgesetzt
check-on-hold-why = Fragen Sie ihn, warum. Bis das endet, zählt er nicht.
check-cancelled = Der Aussteller hat ihn widerrufen
check-cancelled-why = Er belegt nichts mehr.
check-not-cancelled-then = Bei der letzten Nachfrage war er nicht widerrufen
check-not-cancelled-then-why = Das ist zu lange her, um zu zählen.
check-not-asked = Der Aussteller wurde noch nicht gefragt
check-not-asked-why = Ob er widerrufen wurde, ist hier nicht bekannt.
check-no-list = Niemand kann sagen, ob er widerrufen wurde
check-no-list-why = Der Aussteller führt darüber keine Liste.
check-valid = Er ist gültig
check-valid-why = Seine Zeit hat begonnen und ist nicht zu Ende.
check-ends-soon = Er ist gültig, aber nicht mehr lange
check-ends-soon-why = Fragen Sie den Aussteller, ob er verlängert werden kann.
check-not-begun = Seine Zeit hat noch nicht begonnen
check-not-begun-why = Von dann an zählt er.
check-ended = Er ist abgelaufen
check-ended-why = Fragen Sie den Aussteller, ob er verlängert werden kann.
check-no-period = Niemand kann sagen, ob er gültig ist
check-no-period-why = So weit konnte er nicht gelesen werden.
check-fresh = Die Auskunft ist frisch
check-fresh-why = Die Liste des Ausstellers ist neu.
check-old-news = Die Auskunft ist alt
check-old-news-why = Bis es eine neuere gibt, zählt er für niemanden als geprüft.
check-no-news = Noch keine Auskunft
check-no-news-why = Die Liste des Ausstellers ist hier nicht bekannt.
check-no-news-due = Keine Auskunft zu erwarten
check-no-news-due-why = Es gibt keine Liste, die alt sein könnte.

add-what = Ein Nachweis ist eine unterschriebene Datei von einer Schule, Kammer oder Firma, die sagt, was Sie können. Vielleicht kam er per E-Mail oder in eine Wallet-App.
drop = Dateien hier ablegen
drop-or = oder auf diesem Computer auswählen
drop-kinds = Nachweise als Datei oder Bild, Lernakten oder ein Lebenslauf. Sie bleiben auf diesem Computer.
drop-label = Dateien mit Nachweisen auswählen
drop-now = Diese Dateien hinzufügen
add-next = Sehen, was andere sehen würden
became = { $files ->
    [one] Was aus Ihrer Datei wurde
   *[other] Was aus Ihren { $files } Dateien wurde
}
became-nothing = Es wurde keine Datei ausgewählt.
added = Hinzugefügt
passed-over = Teile ausgelassen
not-added = Nicht hinzugefügt
your-turn = Sie sind dran
claims-cv = Ein Lebenslauf belegt für sich nichts, doch andere können ihn als Ihre eigene Angabe lesen. Was davon können Sie?
claims-named = Der Text nennt Fähigkeiten, die er nicht belegt. Was davon können Sie?
claims-none = Darin fand sich keine Fähigkeit, die wir kennen. Sie können Fähigkeiten mit Namen hinzufügen.
claims-unknown = Uns nicht bekannt und weggelassen: { $names }
claims-more = { $count } weitere anzeigen
claims-unstated = nicht angegeben
claims-levels = Ohne Angabe gilt die mittlere Stufe. Eine Stufe, die Sie früher angegeben haben, wird nie gesenkt.
claims-language = Der Text ist nicht auf Englisch. Wir haben daher nur nach Berufen, Zulassungen, Sprachen und Technologien gesucht. Weitere Fähigkeiten können Sie mit Namen hinzufügen.
claims-cut = Die Datei ist sehr lang; ihr Ende wurde nicht gelesen.
claims-take = Angekreuzte hinzufügen

see-all = Das ist alles, was andere über Sie lesen.
see-unpublished = Nichts ist veröffentlicht. Das lesen andere, wenn Sie veröffentlichen.
see-published = Jetzt veröffentlicht
see-published-why = Das lesen andere, bis Sie Ihre Änderungen veröffentlichen oder sich verbergen.
see-draft = Entwurf: noch nicht veröffentlicht
see-draft-empty = Ihr Entwurf ist leer
see-shown = Andere sehen
see-person-why = Nicht Ihr Name. Er bleibt gleich, wenn Sie sich verbergen und wiederkommen; so erkennen andere diesen Eintrag.
see-badge = Nachweis von { $who }, { $month }
see-untick = Nehmen Sie das Häkchen weg, wo etwas fehlen soll.
see-terms = Ändern, wo und wie Sie arbeiten möchten
see-again = Mit dem Angekreuzten noch einmal ansehen
see-long = Wie lange?
see-same = Wie jetzt
see-present = Wer bekommt Ihre Nachweise, wenn er fragt?
see-publish = Genau das zeigen
see-publish-why = Verbergen können Sie sich jederzeit mit einem Druck.
see-changed = Seit Sie hingesehen haben, hat sich etwas geändert
see-changed-why = Niemandem wurde etwas gezeigt. Sehen Sie es noch einmal an.
see-nothing = Es gibt noch nichts, womit man Sie finden könnte
see-nothing-why = Fügen Sie einen Nachweis hinzu, oder eine Fähigkeit nach eigener Angabe. Dann sehen Sie hier, was andere lesen würden.
see-word = Eine Fähigkeit nach eigener Angabe hinzufügen
see-exact = Für Fachleute: der genaue Eintrag
present-ask = Niemand, bevor ich Ja sage
present-ask-why = Jede Frage wartet in Ihrem Posteingang.
present-verified-org = Organisationen, die belegen, wer sie sind
present-verified-org-why = Sie bekommen Ihre Nachweise sofort, ohne Sie vorher zu fragen.
present-anyone = Alle, die fragen
present-anyone-why = Sofort, wer es auch ist.
term-region = Region
term-languages = Arbeitssprachen
term-modes = Arbeitsweise
term-available = Kann anfangen
stays = Bleibt bei Ihnen
stays-name = Ihr Name, Ihre E-Mail-Adresse und Telefonnummer
stays-badges = Die Nachweise selbst: Andere lesen, dass Sie sie haben, und bekommen sie nur von Ihnen
stays-rest = Alles andere auf diesem Computer
stays-never = Alter, Geschlecht, Herkunft, Religion und Gesundheit werden nicht gespeichert, also kann niemand danach suchen.
guess = Könnte jemand erraten, dass Sie es sind?
guess-why = Vielleicht: Seltene Fähigkeiten in einer kleinen Region passen auf wenige. Verbundene Computer sehen die Internet-Adresse des Ihren, wie jede Website, die Sie besuchen.

seen-all = Wem Ihre Nachweise gezeigt wurden, die neuesten zuerst.
seen-none = Niemand hat Ihre Nachweise
seen-none-why = Wenn Sie jemandem etwas zeigen, steht es hier.
seen-purpose = Der genannte Zweck: { $purpose }

find = Leute finden, die es können
find-how = Nennen Sie einen Beruf, etwa Pflegefachkraft, oder Fähigkeiten auf Englisch, etwa wound care.
find-must = Gesucht wird
find-skill = Fähigkeit oder Beruf
find-level = Stufe für { $skill }
find-region = Wo
find-region-hint = DE für ein Land, DE-HH für einen Teil davon
find-language-hint = de für Deutsch, en für Englisch
find-now = Suchen
find-asking = Ihr Computer fragt noch andere. Sie können diese Seite verlassen und wiederkommen.
find-look = Noch einmal nachsehen
found = { $people ->
    [one] 1 Person
   *[other] { $people } Personen
}
found-none = Auf niemanden passt das alles
found-none-why = Lassen Sie eine Fähigkeit, eine Stufe oder die Region weg und suchen Sie noch einmal.
why = Warum Platz { $rank }, und was es belegt
why-no-badge = Ihnen wurde kein Nachweis gezeigt.
points = Punkte. Eine seltene Fähigkeit gibt mehr als eine häufige.
points-all = Zusammen
complete = Wie vollständig ist das?
complete-alone = Kein anderer Computer wurde erreicht. Das sind die { $entries } Einträge, die Ihr eigener kennt.
complete-asked = { $asked ->
    [one] Ihr Computer hat 1 anderen gefragt; Antworten: { $answered }.
   *[other] Ihr Computer hat { $asked } andere gefragt; Antworten: { $answered }.
}
complete-missing = { $people ->
    [0] Vermutlich fehlt niemand.
    [one] Vermutlich fehlt 1 Person.
   *[other] Vermutlich fehlen { $people } Personen.
}
complete-withheld = { $people ->
    [one] 1 Person passte zuerst und ist weggelassen: Was sie zeigte, hielt nicht.
   *[other] { $people } Personen passten zuerst und sind weggelassen: Was sie zeigten, hielt nicht.
}
complete-fair = Die Reihenfolge folgt aus dem, was Menschen können, und aus nichts sonst. Nach Alter, Geschlecht und Herkunft kann niemand suchen.

net = Funktioniert das Netz?
net-works = Ja. Sie können andere finden.
net-broken = Nein. Was unten markiert ist, braucht Sie.
net-alone = Kein anderer Computer ist verbunden
net-alone-why = Bitten Sie Bekannte um eine Einladung, oder prüfen Sie Ihre Internetverbindung.
net-connected = { $n ->
    [one] Mit 1 Computer verbunden
   *[other] Mit { $n } Computern verbunden
}
net-connected-why = Über sie erreichen Sie das ganze Netz.
net-reached = Andere können Sie erreichen
net-reached-why = Ihr Router lässt sie durch.
net-unreached = Andere können Sie nicht direkt erreichen
net-unreached-why = Suchen können Sie. Um gefragt zu werden, braucht Ihr Computer einen anderen, der Fragen weitergibt; er sucht einen.
net-relayed = Andere erreichen Sie über { $n ->
    [one] einen anderen Computer
   *[other] { $n } andere Computer
}
net-relayed-why = Was sie weitergeben, können sie nicht lesen.
net-clock = Die Uhr dieses Computers geht richtig
net-clock-why = Soweit die anderen es sagen können.
net-clock-wrong = Die Uhr dieses Computers geht um { $n } Minuten falsch
net-clock-wrong-why = Andere nehmen Ihren Eintrag nicht an. Stellen Sie die Uhr, und lassen Sie sie von selbst richtig halten.
net-full = Dieser Computer kann nichts speichern
net-full-why = Schaffen Sie Platz auf der Festplatte. Danach geht es von selbst weiter.
net-kept = { $n ->
    [one] 1 Eintrag ist hier bekannt
   *[other] { $n } Einträge sind hier bekannt
}
net-kept-why = Dort sehen Suchen zuerst nach.
address = Ihre Nachweis-Adresse
address-why = Geben Sie sie denen, die Ihnen einen Nachweis ausstellen. Wer sie hat, kann erkennen, dass Nachweise zu einer Person gehören.
address-copy = Meine Nachweis-Adresse kopieren
copied = Kopiert
backup = Sicherung
backup-at = Letzte Sicherung: { $at }
backup-none = Sie haben noch keine Sicherung
backup-why = Geht dieser Computer kaputt, können Nachweise neu ausgestellt werden, aber nicht auf dieselbe Nachweis-Adresse.
language = Sprache

menu-awarded = Ausgestellte Nachweise
yes = Ja
no = Nein
years = { $years ->
    [one] 1 Jahr
   *[other] { $years } Jahre
}
award = Nachweise ausstellen
award-how = Sagen Sie, was der Nachweis belegt, und wählen Sie eine Tabelle derer, die ihn bekommen. Unterschrieben wird erst, wenn Sie alles gesehen haben.
award-badge = Der Nachweis
award-name = Nachweis
award-skill = Fähigkeit, die er belegt (auf Englisch, optional)
award-criteria = Was dafür zu zeigen war
award-level-table = wie in der Spalte „level“ der Tabelle
award-valid = Gültig für
award-no-end = Ohne Ende
award-round = Durchgang
award-round-hint = In einem Durchgang bekommt jeder diesen Nachweis einmal. Ändern Sie das für den nächsten Kurs.
award-cancel = Er kann widerrufen werden
award-no-cancel = Diese Nachweise können später nicht widerrufen werden: Knack weiß nicht, wo Ihre Website Widerrufe aufführt (status_url in den Einstellungen).
award-people = Wer ihn bekommt
award-drop = Ihre Tabelle hier ablegen
award-kinds = Eine CSV-Datei oder eine Mappe von Excel oder LibreOffice. Die erste Zeile nennt die Spalten. In der Spalte „did“ stehen die Nachweis-Adressen; „name“ und „email“ bleiben bei Ihnen.
award-choose = Eine Tabelle auswählen
award-check = Diese Tabelle prüfen
award-faults = { $faults ->
    [one] 1 Stelle der Tabelle braucht Sie
   *[other] { $faults } Stellen der Tabelle brauchen Sie
}
award-faults-why = Es wurde nichts ausgestellt. Verbessern Sie die Tabelle, und wählen Sie sie noch einmal aus.
award-row = Zeile { $row }
award-again = Zurück zum Nachweis
award-ready = { $badges ->
    [one] 1 Nachweis ausstellen?
   *[other] { $badges } Nachweise ausstellen?
}
award-ready-why = Jede Zeile ist gut. Noch ist nichts unterschrieben.
award-reads = Wem der Nachweis gezeigt wird, der liest
award-stays = Die Namen und E-Mail-Adressen in Ihrer Tabelle. Ein Nachweis lautet auf eine Nachweis-Adresse, nicht auf einen Namen.
award-who = Wer ihn bekommt
award-listed = { $listed } von { $all }
award-person = Person
award-state = Stand
award-new = neu
award-revoked = Auch an Personen ausstellen, deren Nachweis widerrufen wurde
award-skipped = Diese Personen bekommen keinen Nachweis
award-was-revoked = der Nachweis wurde widerrufen
award-is-suspended = der Nachweis ist ausgesetzt
award-notes = Wie die Tabelle gelesen wurde
award-had = schon ausgestellt
award-sign = { $badges ->
    [one] 1 Nachweis unterschreiben und ausstellen
   *[other] { $badges } Nachweise unterschreiben und ausstellen
}
award-sign-why = Widerrufen können Sie später, wenn der Nachweis es vorsieht. Wer ihn prüft, sieht dann, dass es ihn gab.
award-not-yet = Noch nicht
award-before = { $badges ->
    [one] 1 Person hat diesen Nachweis schon und bekommt keinen zweiten.
   *[other] { $badges } Personen haben diesen Nachweis schon und bekommen keinen zweiten.
}
award-done = { $badges ->
    [one] 1 Nachweis ist unterschrieben
   *[other] { $badges } Nachweise sind unterschrieben
}
award-done-why = Speichern Sie sie, und schicken Sie jeder Person den ihren.
award-save = Nachweise speichern
awarded-none = Sie haben noch nichts ausgestellt
awarded-none-why = Was Sie unterschreiben, steht dann hier und kann widerrufen werden.
awarded-find = Name einer Person oder eines Nachweises
awarded-on = Ausgestellt
awarded-do = Aktion
standing-good = Gültig
standing-hold = Ausgesetzt
standing-cancelled = Widerrufen
standing-fixed = Nicht widerrufbar
cancel = Widerrufen
cancel-why = Warum?
cancel-hint = Nur für Sie. Andere sehen, dass er widerrufen wurde, nicht warum.
cancel-now = Endgültig widerrufen
hold = Aussetzen
hold-end = Wieder gelten lassen
lists = Wie andere erfahren, was Sie widerrufen haben
lists-why = Sie lesen Listen auf Ihrer Website. Speichern Sie jede Liste nach einer Änderung, mindestens einmal im Monat, und stellen Sie sie dorthin.
lists-cancelled = Widerrufene Nachweise
lists-hold = Ausgesetzte Nachweise
lists-set = { $set } von { $all }
lists-where = Gehört nach
lists-save = Neue Liste speichern
lists-outdated = Dieses Zuhause wurde aus einer Sicherung wiederhergestellt. Führen Sie zuerst knack issuer status-list export aus.

why-occupation = angegebener Beruf, passt zu { $percent } % zur Stelle
why-skills = Die Fähigkeiten passen zu { $percent } % zur Stelle
why-proof = Nachweis für diese Tätigkeit
why-typical = typisch für die Stelle
why-proven = belegt
why-covered = kann es
why-word = eigene Angabe, nicht belegt
why-related = verwandt mit dem, was Sie suchen
why-further = ein anderer Aussteller hat Ähnliches belegt
why-age = { $months ->
    [one] vor 1 Monat ausgestellt
   *[other] vor { $months } Monaten ausgestellt
}
why-level = ist { $level }, gesucht war { $asked }

join = Anderen beitreten und sie einladen
join-by = Eine Einladung, die Sie bekommen haben
join-hint = Fügen Sie die ganze Zeile ein, oder den Namen einer Website, die einlädt.
join-now = Beitreten
invite = Um jemanden einzuladen, schicken Sie diese Zeile. Sie sagt, wo Ihr Computer ist, und nichts über Sie.
invite-copy = Einladung kopieren
backup-phrase = Ein Passwortsatz dafür
backup-again = Noch einmal
backup-save = Sicherung speichern
backup-hint = Bewahren Sie die Datei auf einem anderen Gerät auf und den Passwortsatz woanders. Wer beides hat, ist Sie.

award-by = Ausgestellt von
award-until = Gültig bis
why-level-any = ist { $level }
trust = Schulen und andere, die Sie anerkennen
trust-is = Anerkannt
trust-not = Misstraut
trust-followed = Wegen einer Liste, der Sie folgen.
trust-issuer = Nachweis-Adresse oder Website
trust-name = Wie Sie sie nennen
trust-add = Anerkennen
trust-offer = Erkennen Sie an, wer ihn ausgestellt hat?
trust-offer-why = Vergleichen Sie diese Adresse mit dem, was auf der Website des Ausstellers steht. Einen Namen kann jeder behaupten.

terms = Wo und wie Sie arbeiten möchten
terms-why = Danach können andere suchen. Was Sie leer lassen, wird nicht gesagt.
save = Speichern

inbox = Posteingang
inbox-how = Hier fragen andere, ob Sie reden möchten. Niemand erfährt, wer Sie sind, bevor Sie Ja sagen.
inbox-none = Noch hat niemand geschrieben
inbox-none-why = Wer Sie findet, kann Sie etwas fragen. Es wartet hier, bis Sie entscheiden.
inbox-waiting = Wartet auf Ihre Antwort
inbox-answered = Beantwortet oder vorbei
inbox-sent = Von Ihnen gefragt
inbox-due = Antwort bis { $until }
inbox-back = Zurück zum Posteingang
stranger = Jemand Unbekanntes
new = neu
you = Sie
not-now = Nicht jetzt

state-waiting = Noch keine Antwort
state-undeliverable = Nicht zustellbar
state-silent = Keine Antwort in der Frist
state-late = Die Frist ist vorbei
state-accepted = Hat Ja gesagt
state-agreed = Sie haben Ja gesagt
state-declined = Hat Nein gesagt
state-refused = Sie haben Nein gesagt
state-ended = Beendet

asks-who = { $who } fragt, ob Sie reden möchten.
asks-known = Sie kennen, wer fragt, oder jemand, den Sie anerkennen, steht dafür ein
asks-unknown = Wer fragt, ist nicht nachgewiesen
asks-unknown-why = Jeder könnte das geschrieben haben. Wenn Sie den Absender kennen, fragen Sie auf einem Weg nach, den Sie schon nutzen.
asks-text = Die Nachricht
asks-purpose = Wofür
asks-skills = Gefragt ist nach
asks-keep = Aufbewahrt wird es
asks-keep-for = { $days }, dann wird es gelöscht. Das ist ein Versprechen.
asks-contact = Fragen zu Ihren Daten

show-to = Das sieht { $who }
show-asked = Danach wurde gefragt.
show-not-asked = Danach wurde nicht gefragt.
show-no-badge = Keinen Nachweis. Sie sind allein mit eigenen Angaben zu finden.
show-contact = Wie sind Sie zu erreichen?
show-contact-hint = Eine E-Mail-Adresse oder Telefonnummer. Sie können es leer lassen und hier schreiben.
show-text = Möchten Sie etwas dazu schreiben?
show-now = Ja sagen und genau das zeigen
show-then = Was damit geschieht
show-until = Versprochen ist, es bis zum { $day } zu löschen.
show-sooner = Sie können verlangen, dass es früher gelöscht wird.
show-read = Niemand kann Gelesenes vergessen machen.
show-again = Man wird Sie wiedererkennen
show-again-why = Nachweise tragen Ihre Nachweis-Adresse. Wenn Sie später einen weiteren zeigen, ist zu erkennen, dass Sie es sind.

no-or = Oder Nein sagen
no-now = Nein sagen
no-more = Nein sagen und nichts mehr fragen lassen
no-why = Wer fragt, erfährt nur von einem Ja. Nein, später und ein ausgeschalteter Computer sehen von dort gleich aus.
no-reason = Nein sagen und den Grund nennen
no-reason-text = Was zu lesen sein wird
no-reason-now = Nein sagen und das senden
said-no = Sie haben Nein gesagt
said-no-why = Wer gefragt hat, erfährt nichts. Es sieht aus wie Schweigen.

letters = Was Sie einander geschrieben haben
letters-none = Noch nichts.
delivery-queued = Noch nicht zugestellt. Es wird gesendet, sobald beide Computer online sind.
delivery-delivered = Zugestellt
delivery-failed = Nicht zugestellt
answer-expired = Die Aufbewahrungsfrist ist abgelaufen. Nachweise und Nachrichten sind gelöscht.
seen-restored = Sie haben eine Sicherung vom { $day } wiederhergestellt. Wer Ihre Daten zwischen Sicherung und Wiederherstellung gesehen hat, fehlt hier.
seen-restored-ask = Alle hier Genannten und alle verbundenen Computer um Löschung meiner Daten bitten
letter-to = An { $who } schreiben
letter-send = Senden
letter-end = Gespräch beenden
letter-end-why = Dann kann hier keiner von Ihnen mehr schreiben.
letter-accepted = hat Ja gesagt
letter-declined = hat Nein gesagt
letter-ended = hat das Gespräch beendet
letter-contact = Zu erreichen unter

rules = Wer Sie fragen darf
rules-anyone = Alle
rules-anyone-why = Ob nachgewiesen ist, wer fragt, sehen Sie.
rules-organisations = Organisationen, die Sie anerkennen
rules-organisations-why = Solche, für die jemand von Ihrer Liste einsteht.
rules-nobody = Niemand
rules-nobody-why = Sie sind weiter zu finden. Fragen werden abgewiesen, und niemand erfährt es.
rules-a-day = Fragen am Tag
rules-all = so viele, wie kommen
rules-blocked = Darf Sie nichts mehr fragen
rules-unblock = Wieder fragen lassen

ask-tick = Diese Person fragen
ask-ticked = Angekreuzte fragen
ask-ticked-why = Zuerst schreiben Sie, was zu lesen sein wird.
ask = { $people ->
    [one] 1 Person fragen
   *[other] { $people } Personen fragen
}
ask-how = Niemand erfährt, wen Sie sonst fragen. Wer jemand ist, erfahren Sie nur bei einem Ja.
ask-read = Das wird zu lesen sein
ask-whom = Gefragt werden
ask-role = Für welche Arbeit?
ask-role-hint = In wenigen Worten, etwa: Nachtdienst in der Pflege, Bremen
ask-text = Ihr Angebot
ask-text-hint = Nennen Sie Stunden, Ort und Lohn. Ohne Lohn antworten weniger.
ask-purpose = Wofür brauchen Sie die Nachweise?
ask-purpose-usual = Besetzung dieser Stelle
ask-contact = Wo Sie für Fragen zu den Daten erreichbar sind
ask-reply = Antwort bis
ask-keep = Sie behalten Gezeigtes
ask-acting = Ein Nachweis, für wen Sie handeln
ask-acting-nobody = keiner
ask-send = { $people ->
    [one] An 1 Person senden
   *[other] An { $people } Personen senden
}
ask-silence = Keine Antwort kann vieles heißen
ask-silence-why = Nicht gelesen, ausgeschaltet, verborgen oder Nein. Niemand kann das unterscheiden, und das schützt alle.
asked-whom = Sie haben { $who } gefragt.
asked-until = Antwort ist möglich bis { $until }
asked-text = Was zu lesen ist
answer-shown = Was Ihnen gezeigt wurde
answer-bare = Die Person möchte reden und hat keinen Nachweis gezeigt.
answer-until = Sie haben versprochen, es zu löschen. Hier wird es am { $day } von selbst gelöscht.

sim = Simulierte Netze
sim-how = Dasselbe Programm wie im echten Netz, in simulierter Zeit. Nichts verlässt diesen Computer.
sim-new = Neue Simulation
sim-what = Was geschieht?
sim-runs = Wie viele Läufe?
sim-runs-hint = Jeder Lauf zieht andere Menschen und andere Verzögerungen. Ab drei Läufen sehen Sie, wie viel das ausmacht.
sim-start = Starten
sim-change = Etwas daran ändern oder eine eigene Datei nehmen
sim-settings = Was soll anders sein?
sim-settings-hint = Ein Wert je Zeile, etwa
sim-file = Eine Szenario-Datei statt der Auswahl oben
sim-done = { $percent } % fertig.
sim-leave = Sie können diese Seite verlassen und wiederkommen.
sim-stop = Anhalten
sim-last = Die neuesten Ergebnisse:
sim-earlier = Ergebnisse
sim-of = { $runs ->
    [one] 1 Lauf
   *[other] { $runs } Läufe
}
sim-partial = Vorzeitig angehalten
sim-partial-why = Was bis dahin gemessen wurde, steht hier.
sim-back = Zurück zu den Simulationen
sim-one = Das ist ein Lauf. Ein anderer zieht andere Menschen und andere Verzögerungen; schließen Sie nicht allein daraus.
sim-numbers = In Zahlen
sim-means = Mittel über die Läufe, mit dem Bereich, in dem es in 95 von 100 Fällen liegt
sim-plots = Diagramme
sim-plots-more = Mehr Diagramme
sim-save = Bericht speichern
sim-remove = Diese Ergebnisse entfernen
sim-same = Gleiches Szenario, gleiche Nummer des Laufs und gleiche Version haben immer dieselbe Geschichte. So können andere Ihre nachprüfen.
metric-recall-mean = Gefundene von denen, die passen
metric-query-latency-p50-ms = Dauer einer Suche, Hälfte aller
metric-messages-per-query = Nachrichten für eine Suche
metric-bytes-per-query = Daten für eine Suche
metric-discoverable-p50-s = Bis ein neuer Eintrag zu finden ist, Hälfte aller
metric-messages-per-publication = Nachrichten für einen neuen Eintrag
metric-bytes-per-publication = Daten für einen neuen Eintrag
metric-withdrawal-half-life-s = Bis die Hälfte der anderen vergessen hat, wer sich verbirgt
metric-coverage-end-share = Am Ende bekannte Einträge
metric-recovery-s = Bis nach einer Teilung alles wie vorher ist
metric-scraped-people-share = Menschen, die Sammler von Einträgen kennen
metric-scraped-half-s = Bis diese die Hälfte aller kennen
metric-found-share = Abfragen, die ihr Ziel fanden
metric-look-up-latency-p50-ms = Dauer einer Abfrage, Hälfte aller
metric-hops-mean = Schritte bis zum Ziel
metric-messages-per-look-up = Nachrichten für eine Abfrage
metric-bytes-per-look-up = Daten für eine Abfrage

grow = Was fehlt für eine Stelle?
grow-how = Auf Ihrem Computer verglichen. Niemand erfährt, was Sie hier ansehen.
grow-role = Beruf
grow-now = Vergleichen
grow-more = Stellentexte nehmen und Kurse finden
grow-text = Ein Stellentext, hier eingefügt
grow-jobs = Oder Dateien mit Stellentexten
grow-jobs-hint = Bei mehreren sehen Sie, welche Fähigkeit die meisten öffnet.
grow-courses = Kurse
grow-courses-hint = Eine Tabelle mit den Spalten title, gains, needs, cost und days, oder eine Seite, die eine Schule veröffentlicht hat.
grow-by = Was möchten Sie sparen?
grow-by-cost = Geld
grow-by-days = Zeit
grow-left-out = Ausgelassen
grow-notes = So wurde die Stelle gelesen
courses-notes = So wurden die Kurse gelesen
grow-licence = Erforderliche Zulassung oder Bescheinigung
grow-have = Sie haben { $have } von { $all } Fähigkeiten
grow-lack = Es fehlen
grow-nice = Willkommen, aber kein Muss
grow-or = oder { $others }
grow-met = Haben Sie
grow-prove = Sagen Sie; verlangt ist ein Nachweis
grow-raise = Haben Sie auf niedrigerer Stufe
grow-ask = Wahrscheinlich können Sie es schon
grow-near = Nah an dem, was Sie tun
grow-new = Neu für Sie
grow-claim = Ja, das kann ich
grow-most = Welche Fähigkeit am meisten öffnet
grow-opens = { $jobs ->
    [one] Alles, was Ihnen für 1 Stelle fehlt
   *[other] Alles, was Ihnen für { $jobs } Stellen fehlt
}
grow-wanted = { $jobs ->
    [one] 1 davon verlangt sie.
   *[other] { $jobs } davon verlangen sie.
}
grow-way = Kurse, die die Lücke schließen
grow-way-none = Keiner dieser Kurse hilft für diese Stelle.
grow-way-sum = Zusammen { $cost } und { $days }, in dieser Reihenfolge:
grow-gives = Führt zu: { $skills }.
grow-register = Anmelden unter
grow-unoffered = Kein Kurs führt zu
grow-free = Keine Gebühr
grow-way-unproven = Das ist der beste Weg, der gefunden wurde. Es kann einen besseren geben.
by-work = Arbeitsbeleg

jobs = Passende Stellen
jobs-how = Arbeitgeber schreiben sie für alle aus, und Ihr Computer vergleicht. Niemand erfährt, was Sie ansehen.
jobs-show = Anzeigen
jobs-none = Hier ist keine Stelle ausgeschrieben
jobs-none-why = Was ausgeschrieben wird, kommt von selbst an, solange Knack mit anderen verbunden ist.
jobs-no-skills = Knack weiß noch nicht, was Sie können.
jobs-ready = Zu { $percent } % bereit
jobs-have = Sie haben
jobs-wanted = Arbeitgeber, die das verlangen: { $all }. Davon erkennen Sie { $known } an.
job-gone = Diese Stelle ist nicht mehr ausgeschrieben
job-gone-why = Sie ist abgelaufen, oder der Arbeitgeber hat sie zurückgezogen oder erneuert.
job-asks = Was verlangt wird
job-pay-hour = { $from } bis { $to } in der Stunde
job-pay-day = { $from } bis { $to } am Tag
job-pay-month = { $from } bis { $to } im Monat
job-pay-year = { $from } bis { $to } im Jahr
job-no-course = Keine Schule, die Sie oder dieser Arbeitgeber anerkennen, bietet einen Kurs an.
job-any = Auch Schulen zählen, die ich nicht anerkenne
job-others = Kurse, die jetzt nicht zählen: { $courses }
job-currency = Währung
job-way = Den Weg finden
apply = Was eine Bewerbung zeigt
apply-none = Keiner Ihrer Nachweise belegt eine Fähigkeit, die hier verlangt wird. Knack kann einer Bewerbung daher nichts beilegen.
apply-shows = Ihre Nachweis-Adresse und diese Nachweise, mit dem, was die Aussteller hineingeschrieben haben:
apply-proves = Sie belegen: { $skills }.
apply-lacks = Kein Nachweis belegt: { $skills }.
apply-how = Knack verschickt nichts. Sie bekommen eine Datei, die auf diesen Arbeitgeber lautet, und reichen sie selbst ein.
apply-save = Bewerbung speichern
apply-at = Bewerben unter
notice-by = Von: { $who }, bis { $day }.
notice-own = Von Ihnen, bis { $day }.
notice-recognised = Von Ihnen anerkannt
notice-unvouched = Es ist nicht sicher, dass das von dort stammt
notice-listed = { $from } bis { $to } von { $all }
notice-more = Weitere anzeigen

courses = Angebotene Kurse
courses-how = Schulen bieten sie allen an. Sie suchen auf Ihrem Computer, und keine Schule erfährt davon.
courses-search = Fähigkeit oder Titel
courses-none = Kein solcher Kurs wird angeboten
courses-needs = Vorausgesetzt wird: { $skills }.
courses-recognise = Erkennen Sie diese Schule an?
courses-draft = Kurse ansehen
courses-guessed = Diese Fähigkeiten sind aus der Beschreibung geraten. Kreuzen Sie an, zu welchen der Kurs führt.
courses-register = Seite, auf der man sich anmeldet
courses-announce = Diese Kurse anbieten

announce = Stellen und Kurse ausschreiben
announce-how = Alle können lesen, was Sie ausschreiben, mit Ihrer Nachweis-Adresse. Sie erfahren nicht, wer es ansieht.
announce-own = Sie schreiben aus
announce-none = Sie schreiben zurzeit nichts aus.
announce-job = Stelle
announce-course = Kurs
announce-withdraw = Zurückziehen
announce-new-job = Eine neue Stelle
announce-new-courses = Neue Kurse
announce-file = Oder eine Datei mit dem Text
announce-occupation = Oder ein Beruf
announce-draft = Noch ist nichts ausgeschrieben. Was so heißt wie etwas, das Sie schon ausschreiben, ersetzt es.
announce-shown = Alle werden lesen
hire-draft = Stelle entwerfen
hire-title = Titel
hire-excluding = Im Titel steht „{ $word }“. Das schließt Menschen aus für das, was sie sind, nicht für das, was sie können.
hire-need = Wie nötig es ist
hire-must = ein Muss
hire-nice = willkommen
hire-out = streichen
hire-proof = mit Nachweis
hire-accepts = Sie erkennen an
hire-change = Entwurf aktualisieren
hire-apply = Seite, auf der man sich bewirbt
hire-announce = Diese Stelle ausschreiben

evidence = Belege aus der Arbeit
evidence-how = Knack zählt die Tage, an denen jemand mit einer Fähigkeit gearbeitet hat. Es liest einen Ordner auf diesem Computer, führt darin nichts aus und verschickt nichts.
evidence-folder = Ordner
evidence-folder-hint = Der ganze Pfad. Ein Code-Repository, oder Dokumente und Tabellen mit den Spalten skill, measure, value und day.
evidence-author = Autorin oder Autor
evidence-author-hint = Bei einem Repository: die E-Mail-Adresse in den Commits.
evidence-policy = Nach eigenen Regeln zählen
evidence-policy-text = Der Text der Regeln
evidence-count = Zählen
evidence-notes = Was ausgelassen oder angenommen wurde
evidence-none = Nichts darin spricht für eine Fähigkeit
evidence-found = Was die Arbeit zeigt
evidence-tier = Ein solcher Nachweis zählt immer als Arbeitsbeleg, weniger als das Wort von Kollegen oder einer Schule, und höchstens auf Stufe 3 von 5. Daten und Autoren von Dateien lassen sich fälschen: Unterschreiben Sie für Menschen, die Sie kennen.
evidence-not-yet = reicht noch nicht
evidence-commits = Commits: { $records }. Tage mit Arbeit: { $days } von { $span }.
evidence-records = Dokumente und Ergebnisse: { $records }. Tage mit Arbeit: { $days } von { $span }.
evidence-threshold = „{ $level }“ braucht { $days } Tage mit Arbeit, verteilt auf mindestens { $span } Tage.
evidence-to = Nachweis-Adresse der Person, deren Arbeit es ist
evidence-to-hint = Ist es Ihre eigene Arbeit? Dann zählt jemand, der Sie kennt, am eigenen Computer nach und unterschreibt.
evidence-named = Die Person muss diese Adresse selbst in einer Datei { $file } eingecheckt haben.
evidence-sign = Angekreuztes unterschreiben und speichern
evidence-holds = Jeder Nachweis nennt Sie und enthält die Zahlen, aber keinen Pfad und keinen Text. Geben Sie die Datei der Person.

restore = Sicherung zurückholen
restore-how = Sie sind dann wieder, wer Sie waren, mit derselben Nachweis-Adresse und denselben Nachweisen. Niemand findet Sie, bevor Sie es wieder sagen.
restore-file = Ihre Sicherungsdatei
restore-phrase = Der Passwortsatz, den Sie dafür gewählt haben
restore-now = Zurückholen
restore-taken = Hier wurde schon etwas getan
restore-taken-why = Eine Sicherung würde es ersetzen. Wer den Befehl „knack node restore“ kennt, kann sie in einen eigenen Ordner zurückholen.
restoring = Ihre Sicherung wird zurückgeholt
restoring-why = Das dauert einige Sekunden. Dann geht es von selbst weiter.

doctor = Alle Prüfungen
doctor-skipped = Nicht geprüft: Es gibt noch nichts zu sehen.
doctor-home-good = Ihre Schlüssel sind da, und nur Sie können sie lesen
doctor-home = Ihre Schlüssel fehlen, oder andere können sie lesen
doctor-home-why = Die Liste für Fachleute nennt die Datei und den Befehl, der es behebt.
doctor-settings-good = Die Einstellungen sind lesbar
doctor-settings = Die Einstellungen sind nicht lesbar
doctor-settings-why = Jemand hat config.toml von Hand geändert. Die Liste für Fachleute sagt, was darin falsch ist.
doctor-addresses-good = Einladungen gelten weiter, wenn dieser Computer neu startet
doctor-addresses = Einladungen enden vielleicht, wenn dieser Computer neu startet
doctor-addresses-why = Die Liste für Fachleute nennt den Befehl, der sie erhält.
doctor-disk-good = Auf der Festplatte ist genug Platz
doctor-disk = Die Festplatte ist fast voll
doctor-disk-why = Schaffen Sie Platz, sonst wird vielleicht nicht gespeichert, was Sie hier tun.
doctor-clock-good = Die Uhr dieses Computers geht nicht nach
doctor-clock = Die Uhr dieses Computers wurde zurückgestellt
doctor-clock-why = Stellen Sie sie richtig, am besten automatisch.
doctor-store-good = Ihre Nachweise sind lesbar und werden gespeichert
doctor-store = Im Moment wird nichts gespeichert
doctor-store-why = Schaffen Sie Platz auf der Festplatte. Knack macht dann von selbst weiter.
doctor-index-good = Suchen sehen alles, was hier bekannt ist
doctor-index = Suchen übersehen manches, was hier bekannt ist
doctor-index-why = Starten Sie Knack neu.
doctor-listening-good = Dieser Computer nimmt Verbindungen an
doctor-listening = Dieser Computer nimmt keine Verbindungen an
doctor-listening-why = Jemand hat die Liste der Adressen in den Einstellungen geleert. Andere können Sie dann nicht fragen.
doctor-datagrams-good = Nichts, was hier ankommt, geht verloren
doctor-datagrams = Manches, was hier ankommt, geht verloren
doctor-datagrams-why = Suchen dauern länger als nötig. Die Liste für Fachleute nennt den Befehl, der hilft.
doctor-bootstrap-good = Die Computer, über die Sie ins Netz kommen, antworten
doctor-bootstrap = Manche Computer, über die Sie ins Netz kommen, antworten nicht
doctor-bootstrap-why = Sie werden von selbst wieder versucht. Antwortet nie einer, bitten Sie um eine Einladung.
doctor-peers-good = Andere Computer sind verbunden
doctor-peers = Kein anderer Computer ist verbunden
doctor-peers-why = Bitten Sie um eine Einladung oder prüfen Sie Ihre Internetverbindung.
doctor-versions-good = Alle verbundenen Computer verstehen diesen
doctor-versions = Manche verbundenen Computer verstehen diesen nicht
doctor-versions-why = Ihrer oder jene sind veraltet. Holen Sie das neueste Knack.
doctor-gossip-good = Neuigkeiten kommen sofort an
doctor-gossip = Neuigkeiten kommen im Moment verspätet an
doctor-gossip-why = Das gibt sich einige Sekunden nach dem Verbinden.
doctor-reachability-good = Andere erreichen diesen Computer
doctor-reachability = Andere erreichen diesen Computer noch nicht
doctor-reachability-why = Warten Sie eine Minute. Bleibt es so, lässt Ihr Router niemanden durch.
doctor-time-good = Die Uhr dieses Computers stimmt mit den anderen überein
doctor-time = Die Uhr dieses Computers geht falsch
doctor-time-why = Andere nehmen Ihren Eintrag nicht an. Stellen Sie die Uhr, am besten automatisch.
doctor-network-good = Das Netz
doctor-network = Das Netz
doctor-network-why = Starten Sie Knack neu.

lists-look = Auf meiner Website nachsehen
lists-look-why = Sie erfährt, dass jemand nachgesehen hat.
lists-good = Veröffentlicht und aktuell
lists-good-until = Veröffentlicht und gültig bis { $day }
lists-ending = Veröffentlicht, endet aber am { $day }: neu speichern und veröffentlichen
lists-behind = Die veröffentlichte Liste ist älter als Ihre: neu speichern und veröffentlichen
lists-missing = Unter dieser Adresse steht keine solche Liste
lists-unknown = Ihre Website war nicht zu erreichen
log = Das öffentliche Verzeichnis Ihrer Nachweise
log-why = Es belegt, wann ein Nachweis ausgestellt wurde, auch wenn es Ihre Website nicht mehr gibt.
log-good = Jeder Nachweis steht darin
log-unproven = Einigen Nachweisen fehlt noch der Beleg. Führen Sie knack issuer log publish noch einmal aus.
log-pending = { $badges ->
    [one] 1 Nachweis wartet darauf, aufgenommen zu werden. Führen Sie knack issuer log publish aus.
   *[other] { $badges } Nachweise warten darauf, aufgenommen zu werden. Führen Sie knack issuer log publish aus.
}

seen-now = Haben Ihre Nachweise jetzt
seen-past = Vorbei oder zurückgenommen
seen-got = { $day }.
seen-until = löscht es bis zum { $day }
seen-over = Die Zeit ist vorbei
seen-asked = Um Löschung gebeten
seen-deleted = Löschung am { $day } bestätigt
seen-back = Von { $who } zurücknehmen
seen-tell = { $who } müssen Sie selbst Bescheid geben
seen-tell-why = Knack kennt keinen Computer davon. Bitten Sie hier um Löschung:
deleted = Wer gelöscht hat, was Sie zurückgenommen haben
deleted-of = { $done } von { $all } Computern haben die Löschung bestätigt
deleted-rest = Die übrigen sind ausgeschaltet oder nicht erreichbar. Sie werden wieder gefragt, und Ihr Eintrag im Netz endet dort von selbst.
deleted-worth = Was eine Bestätigung wert ist
deleted-worth-why = Sie ist ein unterschriebenes Versprechen, auf das Sie sich berufen können. Ein Beweis ist sie nicht: Niemand kann in einen anderen Computer sehen.

rules-hide = Organisationen, die Sie nicht fragen dürfen
rules-hide-hint = Zum Beispiel Ihr Arbeitgeber. Nennen Sie die Adresse der Website. Ihr Eintrag bleibt dort zu finden wie überall.
rules-hidden = Abgewiesen
promises = Werden Versprechen gehalten?
promises-kept = Ihnen gegenüber: { $kept } von { $all } Mal rechtzeitig geantwortet.
found-unproven = Passen nach eigener Angabe und müssen gefragt werden
found-unproven-why = Sie zeigen ihre Nachweise nur, wenn sie Ja sagen.
answer-recalled = Was Ihnen gezeigt wurde, ist zurückgenommen und hier gelöscht.
shortlist = Auswahl
shortlist-how = Menschen, die infrage kommen. Alle verlassen die Liste von selbst an dem Tag, bis zu dem Sie ihre Daten behalten dürfen.
shortlist-none = Noch niemand
shortlist-none-why = Fragen Sie jemanden. Nach einem Ja können Sie die Person hier aufnehmen.
shortlist-until = Auf der Liste bis { $day }.
shortlist-hidden = Nicht mehr zu finden.
shortlist-remove = Von der Liste nehmen
shortlist-note = Was möchten Sie sich merken?
shortlist-add = In die Auswahl aufnehmen
shortlist-table = Als Tabelle speichern
shortlist-page = Als Seite zum Drucken speichern
shortlist-file = Eine Datei vergisst nicht von selbst. Löschen Sie sie, sobald die erste Person diese Liste verlässt.

menu-projects = Projekte
projects-why = Teams, in denen jeder belegt hat, was sein Platz verlangt. Alle Mitglieder sehen dasselbe, ohne jemanden dazwischen.
projects-none = Sie sind in keinem Projekt
projects-none-why = Wer Sie im Team haben will, schickt Ihnen eine Zeile. Fügen Sie sie unten ein und lesen Sie, was gebraucht wird und was Sie davon haben.
project-read = Einen Vertrag lesen
project-line = Die Zeile, die Sie bekommen haben
project-read-now = Lesen
project-awaited = Der Vertrag ist unterwegs
project-awaited-why = Er kommt vom Computer dessen, der Sie eingeladen hat, sobald dieser online ist.
project-look-again = Noch einmal nachsehen
project-filled = { $filled } von { $seats } Plätzen sind besetzt.
project-ends = Er endet am { $day }.
project-counts = Es zählt, was { $who } sagt.
project-open = Sucht Leute
project-active = Vollständig und belegt
project-suspended = Ruht
project-complete = Gelungen
project-ended = Die Zeit ist um
project-void = Der Auftraggeber hat Verschiedenes gesagt
project-fits = Belegt
project-vacant = Frei
project-revoked = Ein Nachweis wurde widerrufen
project-expired = Ein Nachweis ist abgelaufen
project-on-hold = Ein Nachweis ruht
project-unproven = Nicht belegt
project-unheard = Noch nichts gehört
project-misplaced = Gehört nicht hierher
project-nobody = Noch hat ihn niemand.
project-needs = Was er verlangt
project-gives = Was Sie dabei erwerben
project-yours = Sie haben: { $badge }
project-not-yours = Keiner Ihrer Nachweise belegt es
project-asks = Wer ihn haben möchte
project-give = Platz geben
project-ask = Um diesen Platz bitten
project-ask-why = Alle Eingeladenen sehen dann, wer Sie sind, und die Nachweise, die der Platz verlangt. Sie sehen die der Mitglieder.
project-assign = Freie Plätze an alle geben, die passen
project-finish = Es ist geschafft
project-agree = Ich stimme zu: Es ist geschafft
project-earned = Sie haben dabei einen Nachweis erworben. Er steht unter
project-invite = Andere einladen
project-forget = Den Vertrag hier löschen
project-forget-why = Was andere dafür gezeigt haben, wird auf diesem Computer gelöscht. Was Sie erworben haben, bleibt.
project-forget-now = Löschen

menu-organisation = Organisationen in Zahlen
organisation-why = Was kann eine Belegschaft, und was könnten zwei zusammen? Karten nennen niemanden: Jede Zahl steht für mindestens fünf Menschen.
organisation-maps = Eine Karte, oder zwei zum Vergleichen (aus knack workforce export)
organisation-role = Geplante Arbeit: ein Beruf
organisation-people = Für so viele Leute
organisation-look = Ansehen
organisation-how = Eine Karte macht, wem die Belegschaft vertraut, etwa der Betriebsrat. Die Anleitung zu Teams sagt, wie.
organisation-counted = Mindestens { $people } Menschen, gezählt am { $day }.
organisation-skill = Fähigkeit
organisation-level = Stufe
organisation-least = Menschen, mindestens
organisation-wanted = Gesucht
organisation-most = Fehlend, höchstens
organisation-listed = Die ersten { $listed } von { $all } Zeilen werden gezeigt.
organisation-rounded = Zahlen sind auf Vielfache von { $k } abgerundet. Was hier fehlt, können trotzdem einige wenige.
organisation-common = { $percent } % dessen, was beide können, ist dasselbe
organisation-lacking = Was fehlen würde
seen-receipt = Beleg speichern

advice-wrong-passphrase = Gehen Sie zurück und versuchen Sie es noch einmal. Ohne den Passwortsatz kann niemand die Sicherung lesen.
advice-not-a-backup = Gehen Sie zurück und wählen Sie eine Datei, die Knack als Sicherung gespeichert hat.
advice-backup-unreadable = Prüfen Sie, ob die Datei vollständig ist und dieser Computer freien Speicherplatz hat, und versuchen Sie es noch einmal.
advice-home-not-blank = Eine Sicherung lässt sich nur dort zurückholen, wo Knack noch nicht benutzt wurde, etwa auf einem neuen Computer.
advice-invalid-invitation = Gehen Sie zurück und fügen Sie die ganze Zeile ein, die Sie erhalten haben.
advice-invalid-settings = Korrigieren Sie config.toml in Ihrem Knack-Ordner und versuchen Sie es noch einmal.

advice-not-issued = Gehen Sie zurück zu den ausgestellten Nachweisen und wählen Sie einen aus der Liste.
advice-no-status = Bitten Sie die Person, den Nachweis zu löschen. Kreuzen Sie bei künftigen Nachweisen „Er kann widerrufen werden“ an.
advice-status-list-unknown = Gehen Sie zurück zu den ausgestellten Nachweisen und speichern Sie dort eine der Listen.
advice-status-outdated = Knack muss zuerst die veröffentlichten Listen lesen. Führen Sie im Terminal aus: knack issuer status-list export --out DIR --from URL
advice-evidence-policy = Korrigieren Sie die Regeln, oder lassen Sie das Feld leer, um die eingebauten zu verwenden.
advice-evidence-insufficient = Zählen Sie noch einmal und kreuzen Sie nur Fähigkeiten an, die eine Stufe erreichen.

advice-unknown-occupation = Wählen Sie einen Beruf aus den Vorschlägen oder fügen Sie den Text der Stellenanzeige ein.
advice-advert-without-skills = Fügen Sie den Teil der Anzeige mit den Anforderungen ein oder nennen Sie einen Beruf.
advice-invalid-role = Wählen Sie eine Datei mit dem Text der Stellenanzeige oder nennen Sie einen Beruf.
advice-invalid-catalogue = Wählen Sie eine Tabelle mit den Spalten title, gains, cost und days.
advice-no-course-to-post = Gehen Sie zurück: Jeder Kurs braucht eine Fähigkeit und eine Seite zur Anmeldung.
advice-job-unproven = Öffnen Sie die Stelle, um zu sehen, was Ihnen fehlt und welche Kurse es vermitteln.
advice-posting-not-found = Die Anzeige ist schon abgelaufen oder zurückgezogen. Laden Sie die Liste neu.
advice-contract-not-found = Öffnen Sie die Liste der Projekte oder fügen Sie dort Ihre Einladung ein.
advice-contract-pending = Versuchen Sie es erneut, wenn der Auftraggeber online ist.
advice-contract-step-refused = Gehen Sie zurück und laden Sie das Projekt neu, um den Stand und den nächsten Schritt zu sehen.
advice-seat-unproven = Fügen Sie einen Nachweis von einem der Aussteller hinzu, die das Projekt nennt.
advice-invalid-map = Bitten Sie die zählende Stelle um die signierte Datei.

advice-consent-not-found = Öffnen Sie „Gesehen von“ erneut und wählen Sie aus der Liste.
advice-not-shortlisted = Öffnen Sie die Auswahl erneut: Vielleicht wurde die Person schon entfernt.
advice-candidate-unverified = Öffnen Sie die Antwort im Posteingang. Dort steht, ob die Person zugestimmt hat und welche Prüfungen ihre Nachweise bestanden haben.
advice-inquiry-not-found = Öffnen Sie den Posteingang und wählen Sie aus der Liste.
advice-inquiry-invalid = Gehen Sie zurück, korrigieren Sie das Formular und senden Sie es erneut.
advice-inquiry-answered = Öffnen Sie die Anfrage im Posteingang, um Ihre Antwort zu sehen.
advice-conversation-closed = Schreiben können Sie erst nach einem Ja und nur, bis eine Seite das Gespräch beendet.
advice-skills-unproven = Gehen Sie zurück und kreuzen Sie andere Fähigkeiten an, oder keine, um ohne Nachweis zuzustimmen.

add-email = Ihre E-Mail-Adresse (optional)
add-email-hint = Nur für einen Nachweis, der an eine E-Mail-Adresse verliehen wurde. Sie wird auf diesem Computer verglichen und nicht gespeichert.
became-proofs-only = Ein Log-Beleg wird nur mit seinem Nachweis gespeichert. Wählen Sie beide Dateien zusammen aus.
advice-email-needed = Geben Sie die E-Mail-Adresse ein, an die er verliehen wurde, und fügen Sie die Datei erneut hinzu.
advice-email-mismatch = Geben Sie eine andere Ihrer E-Mail-Adressen ein und fügen Sie die Datei erneut hinzu.
advice-fetch-needed = Zur Prüfung muss der Aussteller gefragt werden, was diese Seite nicht tut. Führen Sie in einem Terminal aus: knack import --fetch DATEI
advice-not-authentic = Bitten Sie den Aussteller um die Originaldatei.
advice-not-personal = Wählen Sie einen Nachweis, der Ihnen verliehen wurde.
advice-damaged-proof = Es wurde nichts hinzugefügt. Bitten Sie den Aussteller erneut um den Log-Beleg oder fügen Sie den Nachweis ohne ihn hinzu.
advice-credential-not-in-wallet = Es wurde bereits entfernt. Laden Sie Ihre Nachweise neu.
