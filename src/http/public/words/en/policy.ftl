# A hub's privacy notice.

policy-responsible = Who is responsible
policy-stored = What the hub stores
policy-seen = What the hub sees
policy-audience = Who can find you
policy-choices = Your choices
policy-choices-leave = The hub processes your data because you asked it to. In Knack you can hide your profile or leave the hub at any time. After you leave, your mailbox is deleted once late replies have had time to arrive. Backups may hold data for longer.
policy-choices-rights = For access, correction or immediate deletion, write to the contact above. You can also complain to a data protection authority.
policy-title = Privacy notice
policy-stored-postings = Jobs and courses that you post, with their adverts, until they close or you withdraw them. They are public.
policy-stored-alert = Your job alert, if you ask for one: its words, town and distance, and which jobs it has named, until you stop it or remove your address. To suggest jobs, the hub uses only this and the profile that you publish.
policy-stored-links = Certificates and portfolios behind check links, encrypted, until the link is ended and at most ten years. The hub reads one whenever somebody opens its link. An issuer’s revocation lists, which name nobody, are public.
policy-stored-address = Your e-mail address, if you ask for notifications. It tells the operator who is behind your pseudonym, and the operator's mail provider sees it. Notifications contain no content and no sender. If you stop them, the hub keeps a keyed hash of the address, so that nobody at the hub writes to it.
policy-seen-connections = It sees your IP address, when you connect, your searches, who writes to your pseudonym, and whether you reply. It uses IP addresses to limit abuse and does not log them. These pages set no cookies and load nothing from others.
policy-seen-proxy = Connections pass through the operator's web server, which may keep its own log.
policy-seen-messages = If you sign in to the phone app with a code by e-mail, which is the default where it is offered, the hub keeps your sign-in key. Its operator could then read your data and messages, and act as you. If you have only used Knack installed on your own computer, the hub does not have your keys and cannot read encrypted messages.
policy-app = If you use the phone app
policy-stored-mailbox = Your mailbox, under a pseudonym, until { $days } days after your last contact. If an employer may keep your application or reply for longer, it stays until 30 days after that. Once you publish or apply in the phone app, it stays for { $kept } days after your last visit. If the hub has your address, it warns you before the deletion.
policy-stored-profile = The profile that you publish, for as long as you choose and at most { $days } days.
policy-stored-messages = Encrypted messages, until they are fetched and at most { $days } days; deletion requests at most { $erasure } days.
policy-app-stored = The hub stores your keys, profile, certificates and messages, encrypted with your sign-in key, until you erase them or for { $days } days after your last visit. If you sign in only with a passkey or your link, it does not get that key, but it provides the app, so a dishonest hub could take it. It sees which issuers' lists and which adverts the app asks for. Your browser keeps the key and an encrypted copy until you sign out.
policy-seen-totals = It keeps monthly totals of members, jobs, job views, applications and hires. They name nobody, and stay when your data is deleted. To count a view only once a day, it keeps a hash of IP address, browser and job in memory, and stores none of these.
policy-seen-workspaces = The hub also hosts some employers and schools, as their processor. It can read what you send to those, and can then tell that a profile is yours. Knack says so before you send anything.
policy-backups = The hub continuously writes encrypted backups. What you delete is gone from them after { $days } days.
policy-stored-cases = Reports and requests, with any e-mail address in them, until { $days } days after the decision. A report may be passed on to the hub of its subject, without the reporter. A licence number or photo until the decision, and for at most { $checks } days. A confirmed badge, a fingerprint of a confirmed number, and whose they are, until the confirmation ends.
policy-stored-confirmations = If the operator confirms your licence or membership: your name, and what its member list gives as your e-mail address, member number, grade and end date. These stay until the operator deletes them. The operator can then tell which profile is yours.
policy-app-recovery = If you sign in with a code by e-mail, which is the default where it is offered, the hub also keeps your sign-in key with your address, and its operator could open your data. Both are deleted when you choose another way or remove the address in the app. Unsubscribing from e-mails deletes neither. A removed address gets one last e-mail about its removal. An address that you only ask a sign-in code for is passed to the mail provider, and kept as a hash for a day.
