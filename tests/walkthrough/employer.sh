# Two people who have published, with credentials of a school; a list of a chamber that recognises the school.
for name in school chamber nurse medic; do
    declare "$name=$(knack --home $name init)"
done
knack --home school issue --to "$nurse" --skill 'wound care' --level 4 --out wound-care.json
knack --home school issue --to "$nurse" --skill 'first aid' --level 3 --out first-aid.json
knack --home school issue --to "$medic" --skill 'first aid' --level 5 --out medic.json
knack --home nurse import wound-care.json first-aid.json
knack --home medic import medic.json
knack --home nurse profile --region DE-BE --mode onsite --claim 'palliative care=3'
knack --home medic profile --region DE-HH --claim 'wound care=3'
start nurse
known['/ip4/192.0.2.7/tcp/4001/p2p/12D3KooWF4Lu...']=$address
start medic --bootstrap "$address"
knack --home nurse publish --present anyone
knack --home medic publish
knack --home nurse credential present --challenge n-0S6_WzA2Mj --domain https://hospital.example --skill 'wound care' >shown.json
knack --home chamber trust add "$school" --name 'Nursing School' --skill 'wound care'
knack --home chamber trust export --name 'Chamber of Nurses' --out list.json
known['did:key:z6Mkp2KG...']=$chamber
known['did:key:z6MkoHtP...']=$school
