# shellcheck shell=bash
# The few verbs of Docker Compose that scenarios.sh uses, on local processes. Each service runs its real command as process
# 1, in the chroot $root and with its own IP address. A name resolves only while its service runs, and each "up" moves
# the services to each other's addresses. Memory limits are visible but not enforced. Grafana is left out.
: "${packaging:?}" "${root:?}"

state=/run/compose
generation=0
declare -A address=() process=()

create_network() {
    mount -t tmpfs none /run
    mkdir "$state"
    ip link set lo up
    ip link add name compose up type bridge
    ip address add 192.0.2.1/24 dev compose
}

# Prints the arguments of the Dockerfile's instruction $1 in its last stage.
instruction() { tac "$packaging/../Dockerfile" | sed '/^FROM /q' | tac | sed -n "s/^$1 //p"; }

# Applies the last stage to $root, with folder $1 as the result of the build stage.
build_image() {
    local source target
    while read -r source target; do
        if [[ $source == --from=* ]]; then source=$1 target=${target#* }; else source=$packaging/../$source; fi
        cp -aT "$source" "$root$target"
    done < <(instruction COPY)
    chroot "$root" sh -ec "$(instruction RUN)"
    cp "$(command -v prometheus)" "$root/usr/local/bin"
    install -d -m 777 "$root/prometheus"
    echo 'hosts: files' >"$root/etc/nsswitch.conf"
    user=$(instruction USER)
    environment=(env -i "--chdir=$(instruction WORKDIR)" PATH=/usr/local/bin:/usr/bin:/bin)
}

# Applies the jq filter $2 to the definition of service $1.
setting() { jq -r ".services[\"$1\"] | $2" "$state/model"; }

network_of() { setting "$1" ".network_mode // \"$1\" | ltrimstr(\"service:\")"; }

connect() {
    ip netns add "$1"
    ip link add name "v-$1" up master compose type veth peer name eth0 netns "$1"
    ip -n "$1" address add "${address[$1]}/24" dev eth0
    ip -n "$1" link set eth0 up
    ip -n "$1" link set lo up
}

publish_names() {
    local name
    for name in "${!address[@]}"; do [ -z "${process[$name]:-}" ] || echo "${address[$name]} $name"; done >"$root/etc/new"
    echo "127.0.0.1 localhost $HOSTNAME" >>"$root/etc/new"
    mv "$root/etc/new" "$root/etc/hosts"
}

# Mounts what service $1 sees. A new volume is a copy of the image's folder, with its owner.
mount_volumes() {
    local type source target
    mount -t proc proc "$root/proc"
    mount -t tmpfs none "$root/tmp"
    mount -t tmpfs none "$root/dev/shm"
    mount -t tmpfs none "$root/sys"
    mkdir -p "$root/sys/fs/cgroup" "$state/volumes"
    setting "$1" '.mem_limit // "max"' >"$root/sys/fs/cgroup/memory.max"
    while IFS=$'\t' read -r type source target; do
        if [ "$type" = volume ]; then
            [ -d "$state/volumes/$source" ] || cp -a "$root$target" "$state/volumes/$source"
            mount --bind "$state/volumes/$source" "$root$target"
        else
            mkdir -p "$root$target"
            mount --bind --read-only "$source" "$root$target"
        fi
    done < <(setting "$1" ".volumes[]? // {type: \"volume\", source: \"$1\", target: \"/data\"}
        | [.type, .source, .target] | @tsv")
}

compose_start() {
    local command entrypoint
    if [ "$1" = prometheus ]; then entrypoint='["prometheus"]'; else entrypoint=$(instruction ENTRYPOINT); fi
    mapfile -t command < <(setting "$1" "(.entrypoint // $entrypoint) + (.command // $(instruction CMD)) | .[]")
    export root state
    export -f mount_volumes setting
    # shellcheck disable=SC2016 # the inner shell's arguments
    nsenter "--net=/run/netns/$(network_of "$1")" unshare --mount --pid --fork \
        bash -ec 'mount_volumes "$0"; exec "$@"' "$1" chroot "--userspec=$user" "$root" "${environment[@]}" \
        "${command[@]}" >>"$state/$1.log" 2>&1 &
    process[$1]=$!
    publish_names
}

# Sends signal $1 to service $2, and returns its exit status.
end_service() {
    local status=0
    pkill "-$1" -P "${process[$2]}"
    wait "${process[$2]}" || status=$?
    unset "process[$2]"
    publish_names
    return "$status"
}

compose_stop() { end_service TERM "$1" || fail "$1 did not exit cleanly on SIGTERM"; }
compose_kill() { end_service KILL "$1" || true; }
compose_logs() { tail -n 25 "$state"/*.log || true; }
compose_port() { echo "${address[$1]}:$(setting "$1" ".ports[].target | select(. == $2)")"; }

compose_exec() {
    nsenter --target "$(pgrep -P "${process[$2]}")" --mount --net --pid \
        chroot "--userspec=$user" "$root" "${environment[@]}" "${@:3}" </dev/null
}

health() {
    local check
    mapfile -t check < <(setting "$1" ".healthcheck.test[1:] // $(instruction 'HEALTHCHECK .* CMD') | .[]")
    compose_exec -T "$1" "${check[@]}" && echo healthy
}

compose_up() {
    local names name index=$((++generation))
    docker-compose config --format json >"$state/model"
    mapfile -t names < <(jq -r '.services | del(.grafana) | keys[]' "$state/model")
    for name in "${names[@]}"; do
        address[$name]=192.0.2.$((10 + index++ % ${#names[@]}))
        connect "$name"
        compose_start "$name"
    done
    for name in "${names[@]}"; do [ "$name" = prometheus ] || await '^healthy$' health "$name"; done
}

compose_down() {
    local name
    # Reverse order of the start: sentinels stop before the servers that they monitor.
    for name in $(printf '%s\n' "${!process[@]}" | sort -r); do compose_stop "$name"; done
    for name in "${!address[@]}"; do
        ip link delete "v-$name"
        ip netns delete "$name"
    done
    ip neighbour flush dev compose
    address=()
    [ "${1:-}" != --volumes ] || rm -r "$state/volumes" "$state"/*.log
}

compose() { "compose_$1" "${@:2}"; }
