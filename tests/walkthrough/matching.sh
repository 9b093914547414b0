# A curriculum vitae, a job text, and a node to ask.
printf '%s\n' 'I install and repair electrical equipment.' 'Welding, Python.' >cv.txt
printf '%s\n' 'We look for somebody who writes Rust and runs Kubernetes.' >job.txt
knack init
knack --home other init
start other
knack node config set bootstrap "[\"$address\"]"
start .knackmesh
# A node loads the model for its first job query, and a debug build may answer that one late.
knack --home other query --role job.txt || true
