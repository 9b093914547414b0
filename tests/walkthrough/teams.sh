# A college, a sponsor that recognises it, and two people with its badges; all nodes run.
for name in college ada ben; do
    declare "$name=$(knack --home $name init)"
done
knack init
knack --home college issue --to "$ada" --skill kubernetes --level 4 --out ada.json
knack --home college issue --to "$ben" --skill 'project management' --level 4 --out ben.json
knack --home ada import ada.json
knack --home ben import ben.json
knack trust add "$college" --name 'City college'
start .knackmesh
start ada --bootstrap "$address"
start ben --bootstrap "$address"

# A reader types more slowly than the network carries. Each step waits for the one that it follows.
arrived() { # TEXT HOME
    local end=$((SECONDS + WAIT_S))
    until [[ $(command knack --home "$2" team status "$contract" --json) == *"$1"* ]] || ((SECONDS > end)); do sleep 0.1; done
}
knack() {
    case $* in
    *' team join '*) contract=${5%@*} ;;
    'team assign') arrived "$ada" .knackmesh; arrived "$ben" .knackmesh ;;
    *' team agree') arrived 'team agree' "$2" ;;
    esac
    command knack "$@"
}
