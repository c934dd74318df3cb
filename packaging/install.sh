# Installs and uninstalls Readis. Sourced by ./readis and packaging/packages.
#
# Each installation has its own folder, PREFIX/lib/readis/TIMESTAMP, and PREFIX/bin/readis is a link into it. So an upgrade
# is atomic, and a running server keeps its classes. Files that this script did not create are never replaced or removed.

# Each link: its target in the installation, then its path below PREFIX.
links='bin/readis bin/readis
share/readis.1 share/man/man1/readis.1
share/readis.bash share/bash-completion/completions/readis
share/readis.fish share/fish/vendor_completions.d/readis.fish
share/_readis share/zsh/site-functions/_readis'

# The name of an installation's folder.
timestamp='[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]-[0-9][0-9][0-9][0-9][0-9][0-9]'

install() {
    choose_prefix "$@"
    case $prefix in *:*) fail "Java cannot run from a path that contains a colon. Choose a folder other than $prefix" ;; esac
    can_write_to "$prefix/lib/readis" && can_write_to "$prefix/bin" ||
        fail "cannot write to $prefix: $cause. Choose a folder of your own, such as: ./readis install ~/.local"
    takes_links "$prefix/bin" ||
        fail "the file system of $prefix has no symbolic links. Choose another folder, such as: ./readis install ~/.local"
    resolve_prefix
    installed=$prefix/bin/readis
    require_free_places
    # Under sudo, build as the calling user, who could not overwrite root's build output later.
    [ "${SUDO_USER:-root}" = root ] || sudo -H -u "$SUDO_USER" sh "$home/readis" check --help >/dev/null
    prepare tools
    folder=$prefix/lib/readis/$(date +%Y%m%d-%H%M%S)
    mkdir "$folder" || fail 'another installation is in progress: try again'
    trap 'rm -rf "$folder"' EXIT
    trap 'exit 130' HUP INT TERM
    say "installing into $folder ..."
    sh "$home/packaging/image" "$folder" "$server_jar" "$client_jar" "$tools_jar"
    (cd "$folder" && find . -depth >installed-files)
    place_links "$prefix" "$folder"
    trap - EXIT
    remove_older "$folder"
    set_up_service
    say "installed $("$installed" --version) as $installed. For the manual, run: man readis"
    case :$PATH: in *":$prefix/bin:"*) ;; *) say "to run it by name, add $prefix/bin to PATH" ;; esac
}

uninstall() {
    choose_prefix "$@"
    [ -d "$prefix/lib/readis" ] || fail "nothing is installed below $prefix"
    [ -w "$prefix/lib/readis" ] && [ -w "$prefix/bin" ] || fail "you may not write to $prefix"
    resolve_prefix
    ! is_running "$prefix/lib/readis" || fail "a server is still running from $prefix/lib/readis: stop it first"
    remove_service
    printf '%s\n' "$links" | while read -r _ place; do
        if is_ours "$prefix/$place"; then rm "$prefix/$place"; fi
    done
    remove_older ''
    rmdir "$prefix/lib/readis" 2>/dev/null || say "kept the files in $prefix/lib/readis that Readis did not install"
    say "removed from $prefix; data and configuration were kept"
}

# The default is /usr/local for root, and ~/.local for other users.
choose_prefix() {
    [ $# -le 1 ] || wrong_usage "unknown argument '$2'"
    is_default=
    case ${1:-} in
        -*) wrong_usage "unknown option '$1'" ;;
        /*) prefix=$1 ;;
        ?*) prefix=$PWD/$1 ;;
        '')
            is_default=yes
            if [ "$(id -u)" -eq 0 ]; then prefix=/usr/local; else prefix=$HOME/.local; fi ;;
    esac
}

# Link targets and process lists are compared with the prefix, so it must be a real path.
resolve_prefix() { prefix=$(cd -- "$prefix" && pwd -P); }

takes_links() { ln -s trial "$1/.trial.$$" 2>/dev/null && rm "$1/.trial.$$"; }

# Whether $1 is a link into one of our installations.
is_ours() {
    # shellcheck disable=SC2254 # a pattern
    case $(readlink -- "$1") in "$prefix"/lib/readis/$timestamp/*) ;; *) return 1 ;; esac
}

is_our_unit() { [ ! -L "$1" ] && grep -qsxF 'Documentation=man:readis(1)' "$1"; }

# Fails if path $1 exists and function $2 does not recognize it.
require_free() {
    { [ ! -e "$1" ] && [ ! -L "$1" ]; } || "$2" "$1" ||
        fail "$1 was not installed by this command. Move it elsewhere, or choose another folder: ./readis install PREFIX"
}

require_free_places() {
    printf '%s\n' "$links" | while read -r _ place; do require_free "$prefix/$place" is_ours; done || exit
    require_free "$(units_folder)/readis.service" is_our_unit
    require_free "$(units_folder)/readis@.service" is_our_unit
}

# Creates the links below $1 that point into folder $2. Each is replaced atomically.
place_links() {
    printf '%s\n' "$links" | while read -r file place; do
        mkdir -p "$1/$(dirname "$place")"
        ln -s "$2/$file" "$1/$place.$$"
        mv -f "$1/$place.$$" "$1/$place"
    done
}

# Whether a process runs from folder $1 or below it.
is_running() {
    case $(command_lines) in *"$1/"*runtime/bin/java*) ;; *) return 1 ;; esac
}

# Removes every installation that is not in use, except $1.
remove_older() {
    # shellcheck disable=SC2231 # a pattern
    for older in "$prefix"/lib/readis/$timestamp; do
        if [ "$older" = "$1" ] || [ -L "$older" ] || [ ! -f "$older/java/readis-cli.aot" ]; then continue; fi
        if is_running "$older"; then
            say 'a server is still running the previous version: restart it to upgrade'
        else
            remove_installed_files "$older"
            rmdir "$older" 2>/dev/null || say "kept the files that were added to $older"
        fi
    done
}

# Removes what was installed into folder $1, and keeps later additions such as a user's module. If the installation has no
# file list, its files are those that are no newer than the client's cache, which is written last.
remove_installed_files() (
    cd "$1"
    files=$(cat installed-files 2>/dev/null || find . -depth \( -type d -o ! -cnewer java/readis-cli.aot \))
    printf '%s\n' "$files" | while IFS= read -r file; do
        if [ -d "$file" ] && [ ! -L "$file" ]; then rmdir "$file" 2>/dev/null || true; else rm -f "$file"; fi
    done
)

# --- systemd ---------------------------------------------------------------------------------------------------------

# Root installs system services; other users install user services.
service_kind() {
    if [ "$(id -u)" -eq 0 ]; then echo system; else echo user; fi
}

# The folder below the prefix where systemd looks for units.
units_folder() {
    if [ "$(service_kind)" = system ]; then echo "$prefix/lib/systemd/system"; else echo "$prefix/share/systemd/user"; fi
}

# Writes readis.service and the template readis@.service into folder $2, for program $1 and service kind $3.
write_units() {
    mkdir -p "$2"
    own_part=
    [ "$3" = system ] || own_part='/^# System services only/,/^$/d; s/multi-user/default/'
    # Escape % for systemd, then & and | for sed.
    program=$(printf '%s\n' "$1" | sed -e 's/%/%%/g' -e 's/[&|]/\\&/g')
    sed -e "s|@readis@|$program|" -e "$own_part" "$home/packaging/readis.service" >"$2/readis.service"
    sed -e 's|/readis\.conf|/%i.conf|' -e 's|/readis\.env|/%i.env|' -e 's|^Description=.*|& (%i)|' \
        -e 's|^[SRL][a-z]*Directory=.*|&-%i|' -e 's|^WorkingDirectory=.*|&-%i|' "$2/readis.service" >"$2/readis@.service"
}

# Writes the units. With systemd running and the default prefix, also creates the configuration. Starts no server.
set_up_service() {
    [ "$system" = Linux ] || return 0
    case $installed in
        *[\"\'\\]*) say 'no service was installed: systemd rejects paths with quotes or backslashes'; return ;;
    esac
    write_units "$installed" "$(units_folder)" "$(service_kind)"
    [ -d /run/systemd/system ] && [ -n "$is_default" ] || return 0
    "$folder/share/prepare-service"
    if [ "$(id -u)" -eq 0 ]; then
        systemctl daemon-reload
        say 'to start a server now and at every boot: systemctl enable --now readis'
    else
        systemctl --user daemon-reload 2>/dev/null || true
        say 'to start a server whenever you log in: systemctl --user enable --now readis'
    fi
}

remove_service() {
    if [ -d /run/systemd/system ] && [ -n "$is_default" ] && [ "$(id -u)" -eq 0 ]; then
        systemctl disable readis.service 2>/dev/null || true
    fi
    for unit in "$(units_folder)/readis.service" "$(units_folder)/readis@.service"; do
        if is_our_unit "$unit"; then rm "$unit"; fi
    done
}
