# ./readis test [MODULE] [TEST] [MAVEN OPTION ...]: translates its arguments into one "mvn verify". Sourced by ./readis.
# The progress and the report come from testing/summary, which runs inside Maven.

# Prints the folder of each module that the pom with prefix $1 lists outside its profiles, and of their own modules.
module_folders() {
    for module in $(sed -n '1,/<\/modules>/s|.*<module>\(.*\)</module>.*|\1|p' "$home/${1}pom.xml"); do
        printf '%s\n' "$1$module"
        (module_folders "$1$module/")
    done
}

# Prints the modules in folder $1, separated by commas.
modules_in() {
    module_folders '' | folder=$1 awk 'index($0 "/", ENVIRON["folder"] "/") == 1' | paste -s -d , -
}

# Prints folder $1 relative to the repository's root. A bare name is first looked up there, as the pages and reports give
# it, and then in the current folder.
from_root() {
    if [ -d "$1" ] && [ -z "$(modules_in "${1%/}")" ]; then folder=$(readlink -f -- "$1"); else folder=$home/${1#./}; fi
    folder=${folder%/}
    case $folder in
        "$home") echo . ;;
        "$home"/*) printf '%s\n' "${folder#"$home"/}" ;;
        # Outside the repository.
        *) folder=${1#./} && printf '%s\n' "${folder%/}" ;;
    esac
}

# A folder's path may contain "Test" too.
names_module() {
    case $1 in
        -*) return 1 ;;
        *Test* | *Properties* | *[#*]*) [ -d "$1" ] ;;
    esac
}

unknown_module() {
    say "unknown module '$1'. Name one of these, or a folder such as runtime that contains several:"
    module_folders '' | sort | paste -s -d ' ' - | fold -s -w 110 | sed 's/^/    /' >&2
    say 'to test an exercise, run ./readis grade with its ID'
    exit 2
}

is_name() { [ "${1#-}" = "$1" ]; }

# Maven would take a misplaced name for a phase. After other options than these, a name may be the option's value.
refuse_late_names() {
    while [ $# -ge 2 ]; do
        case $1 in -[DP]?*) ! is_name "$2" || wrong_usage "put '$2' before Maven's options" ;; esac
        shift
    done
}

run_tests() {
    refuse_late_names "$@"
    tested=. modules=
    if names_module "${1:--}"; then
        tested=$(from_root "$1")
        modules=$(modules_in "$tested")
        [ -n "$modules" ] || [ "$tested" = . ] || unknown_module "$1"
        shift
    fi
    if is_name "${1:--}"; then
        ! is_name "${2:--}" || wrong_usage "unknown argument '$2'. Separate several tests by commas"
        selection=$1
        shift
        set -- "-Dtest=$selection" "$@"
    else
        # Some tests of these modules are in server. testing/summary/ServerTests.java selects them.
        case $tested/ in runtime/*) modules=$modules,server ;; esac
    fi
    find_jdk
    need_maven
    lock
    say 'building and testing (the first time Maven also fetches libraries) ...'
    become_maven verify "-Dreadis.tested=$tested" ${modules:+-pl "$modules" -am} "$@"
}
