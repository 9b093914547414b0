# What is announced is signed by a home.
knack init

# Ada's commands wait for what they need.
knack() {
    case $* in
    '--home ada matches') arrived ada Keeper role list; arrived ada Budgets offer list ;;
    '--home ada accept '*) arrived ada Keeper inbox ;;
    esac
    command knack "$@"
}
