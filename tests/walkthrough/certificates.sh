# The reader of "Publishing with commands": a badge of a school, and a running node that has joined a friend's.
knack --home friend init
start friend
reader=$(knack init)
known['did:key:z6MksMg1...']=$reader
knack --home school init
knack --home school issue --to "$reader" --skill 'wound care' --level 4 --out wound-care.json
knack import wound-care.json
start .knackmesh --bootstrap "$address"
