# Checks of the launcher in $clone under unusual conditions. Sourced by packaging/try, whose functions it uses.

step "the user's JVM options"
for options in 'JAVA_TOOL_OPTIONS=-XX:+UseParallelGC -Xmx48m' '_JAVA_OPTIONS=-XX:+UseZGC -Xmx102400k' \
        'JDK_JAVA_OPTIONS=-Xshare:off -XX:MinHeapFreeRatio=20 -XX:InitialTenuringThreshold=7 -XX:+UseBiasedLocking' \
        READIS_JAVA_OPTS=-XX:MaxHeapFreeRatio=30 JAVA_TOOL_OPTIONS=-Xmaxf0.3 JAVA_TOOL_OPTIONS=-Xmaxf.03 \
        'READIS_JAVA_OPTS=-XX:+UseParallelGC -XX:MaxHeapFreeRatio=3' READIS_JAVA_OPTS=-XX:MaxHeapFreeRatio=04 \
        READIS_JAVA_OPTS=-XX:GCPauseIntervalMillis=100; do
    env "$options" "$clone/readis" --version >/dev/null 2>&1 || fail "the server with $options"
    env "$options" "$clone/readis" cli --version >/dev/null 2>&1 || fail "the client with $options"
done
flags=$(JDK_JAVA_OPTIONS='-XX:MaxRAMPercentage=40 -XX:+PrintFlagsFinal' "$clone/readis" --version 2>&1)
grep -q 'MaxRAMPercentage *= 40' <<<"$flags" || fail "the launcher overrides JDK_JAVA_OPTIONS"
echo -XX:G1HeapRegionSize=256m >"$work/regions"
for options in -XX:G1HeapRegionSize=256m @regions -XX:VMOptionsFile=regions; do
    flags=$(cd "$work" && READIS_JAVA_OPTS="$options -Xmx2g -XX:+PrintFlagsFinal" "$clone/readis" --version 2>&1)
    grep -q 'GCCardSizeInBytes *= 512' <<<"$flags" || fail "small cards with $options, with which G1 hangs"
done

step 'where no JVM can work'
(mkdir "$work/deleted" && cd "$work/deleted" && rmdir "$PWD" && refused 1 'cd to another one' "$clone/readis" --version)
(ulimit -v 1000000 && [[ $(cd "$work" && "$clone/readis" --version 2>&1) == *'ulimit -v'* ]]) || fail 'no advice'

# Waits for text $1 in the terminal, and then types $2.
answer() {
    for _ in {1..600}; do
        if grep -qF "$1" "$work/screen"; then printf '%b' "$2"; return; fi
        sleep 0.1
    done
    fail "the terminal does not show '$1': $(cat "$work/screen")"
}

step 'the REPL on an unknown terminal, with a log file and a folder that takes no snapshot'
mkdir "$work/repl"
: >"$work/screen"
{
    answer 'socket>' 'SET k v\r'
    answer OK ''
    first_log=$(grep -ao 'log: .*\.log' "$work/screen")
    HOME=$work SHELL=/bin/sh readis=$clone/readis script --quiet --command '"$readis" --port 0 --no-such-setting 1' \
        /dev/null >/dev/null </dev/null || true
    grep -q 'readis: ready' "${first_log#log: }" || touch "$work/log-emptied"
    mkdir "$work/repl/dump.rdb"
    printf 'exit\r'
    answer 'press Enter to try again' ''
    rmdir "$work/repl/dump.rdb"
    printf '\r'
    answer 'status 0' ''
} | TERM=unheard-of HOME=$work SHELL=/bin/sh PATH=$work/plain:$PATH readis=$clone/readis folder=$work/repl script --quiet \
    --command '"$readis" --port 0 --unixsocket socket --dir "$folder" --logfile log; echo status $?' \
    /dev/null >"$work/screen"
[ -s "$work/repl/dump.rdb" ] || fail 'the second attempt to save'
[ ! -e "$work/log-emptied" ] || fail "a second start has emptied the first one's log"
! grep Exception "$work/screen" || fail 'a stack trace in the REPL'
