# What the phone app's page says before, or without, the app's own messages.

shell-starting = This app is starting.
shell-needs-script = This app needs JavaScript.
shell-label = Status
shell-working = One moment…
shell-downloading = Downloading: # MB
shell-offline = The download was interrupted, or your association’s site cannot be reached. Nothing is lost: check your connection, and try again.
shell-crashed = This app could not finish this. If you chose a file, it cannot be read: try another, or type your job title. What you saved before is safe.
shell-unsupported = This browser cannot run this app: it lacks WebAssembly, as in Lockdown Mode, or is too old. Open the link in another one.
shell-file = The file cannot be opened. Choose it again.
shell-retry = Try again
shell-forgets = This browser stores nothing for this app: it is full, or set that way. You are signed out when you close or reload this page.
shell-passkey = No passkey was used: it was cancelled, or this device's passkeys cannot protect a key. Try again, or choose another way.
