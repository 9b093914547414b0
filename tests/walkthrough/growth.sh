# What is announced is signed by a home.
knack init

# A reader types more slowly than the network carries. Ada's commands wait for what they need.
arrived() { # TEXT COMMAND...
    local end=$((SECONDS + WAIT_S))
    until [[ $(command knack --home ada "${@:2}" 2>&1) == *"$1"* ]] || ((SECONDS > end)); do sleep 0.1; done
}
knack() {
    case $* in
    '--home ada matches') arrived Keeper role list; arrived Budgets offer list ;;
    '--home ada accept '*) arrived Keeper inbox ;;
    esac
    command knack "$@"
}
