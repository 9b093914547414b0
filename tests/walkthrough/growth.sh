# What is announced is signed by a home.
knack init

# Ada's commands wait for what they need.
knack() {
    case $* in
    '--home ada job matches') arrived ada Keeper job list; arrived ada Budgets course list ;;
    '--home ada inquiry accept '*) arrived ada Keeper inquiry inbox ;;
    esac
    command knack "$@"
}
