# What packaging/try and packaging/checks/builds share.

step() { echo "try: [${SECONDS}s] $*"; }
fail() { echo "try: FAILED: $*" >&2; exit 1; }

# Runs a command ($3 ...), and expects exit status $1 and text $2 in its output.
refused() {
    local status=0 said
    said=$("${@:3}" 2>&1) || status=$?
    [[ $status == "$1" && $said == *"$2"* && $said != *"not found"* ]] || fail "${*:3}: status $status, said: $said"
}

# Creates program $1, which runs the shell command $2.
stand_in() {
    mkdir -p "$(dirname "$1")"
    printf '#!/bin/sh\n%s\n' "$2" >"$1"
    chmod +x "$1"
}

# Creates folder $1 for the PATH, with a "mkfifo" and an "ln" that refuse inside $clone, as some file systems do.
imitate_plain_file_system() {
    for program in mkfifo ln; do
        stand_in "$1/$program" "case \"\$*\" in *'$clone'*) echo '$program: Operation not supported' >&2; exit 1 ;; esac
            exec '$(command -v "$program")' \"\$@\""
    done
}
