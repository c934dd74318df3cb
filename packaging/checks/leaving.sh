# Checks of how plain ./readis in $clone ends. Sourced by packaging/try after launcher.sh, whose function "answer" it uses.

ctrl_c='\003' ctrl_z='\032' ctrl_backslash='\034'
folder=$work/leaving

# Starts ./readis from an interactive bash, stores a key, and lets the command "$@" type the rest. A build in the background
# ignores some signals, so env restores them.
in_terminal() {
    rm -rf "$folder" && mkdir "$folder"
    : >"$work/screen"
    {
        # If a check fails, the terminal must still close.
        trap 'pkill -KILL -f -- "$folder" || true; printf "exit 0\r"' EXIT
        answer 'shell$' '"$readis" --port 0 --unixsocket socket --dir "$folder" --busy-reply-threshold 50; echo status=$?\r'
        answer 'socket>' 'SET k unsaved\r'
        answer OK ''
        "$@"
    } | env --default-signal TERM=xterm HOME="$work" SHELL=/bin/sh readis="$clone/readis" folder="$folder" \
        script --quiet --command "PS1='shell$ ' exec bash --norc -i" /dev/null >"$work/screen"
}

# Waits until the reply to the command $2 ... contains $1.
await_reply() {
    for _ in {1..100}; do
        if [[ $(timeout 1 redis-cli -s "$folder/socket" "${@:2}" 2>&1) == *"$1"* ]]; then return; fi
        sleep 0.1
    done
    fail "the reply to ${*:2} lacks '$1': $(cat "$work/screen")"
}

check_no_server() {
    ! pgrep -f -- "--dir $folder" >/dev/null || fail 'the server has outlived the launcher'
}

# Leaves the REPL while the Lua script $1 runs, and waits for the launcher's advice.
leave_during_script() {
    printf 'EVAL "%s" 0\r' "$1"
    await_reply BUSY PING
    : >"$work/screen"
    printf '%b' "$ctrl_c"
    answer 'socket>' 'exit\r'
    answer 'Ctrl-C now exits without saving' ''
}

kill_script_as_advised() {
    leave_during_script 'while true do end'
    advice=$(grep -ao "\./readis cli .* SCRIPT KILL" "$work/screen")
    (cd "$clone" && sh -c "$advice" >/dev/null)
    answer 'status=0' ''
    check_no_server
}

give_up_the_data() {
    leave_during_script "redis.call('SET', 'half', 1) while true do end"
    await_reply UNKILLABLE SCRIPT KILL
    printf '%b' "$ctrl_c"
    answer 'status=0' ''
    check_no_server
}

quit_during_a_command() {
    printf 'BLPOP queue 0\r'
    await_reply blocked_clients:1 INFO clients
    printf '%b' "$ctrl_backslash"
    answer 'status=131' ''
    check_no_server
}

# When its terminal closes, a shell sends SIGHUP to the process group of each job.
hang_up_while_saving_fails() {
    mkdir "$folder/dump.rdb"
    launcher=$(pgrep --oldest -f -- "--dir $folder")
    kill -HUP -- "-$launcher"
    answer 'cannot save the data' ''
    await_reply unsaved GET k
    answer 'Ctrl-C to exit' "$ctrl_c"
    answer 'status=129' ''
}

monitor_in_the_background() {
    printf 'MONITOR\r'
    await_reply cmd=monitor CLIENT LIST
    printf '%b' "$ctrl_z"
    answer Stopped 'bg\r'
    for number in {1..20}; do
        await_reply "marker $number" ECHO "marker $number"
        answer "marker $number" ''
    done
}

step 'leaving during an endless script, which is then killed as the launcher advises'
in_terminal kill_script_as_advised
grep -q unsaved "$folder/dump.rdb" || fail 'the data was not saved after SCRIPT KILL'

step 'leaving during a script that has written'
in_terminal give_up_the_data
[ ! -e "$folder/dump.rdb" ] || fail 'half of a script was saved'

step 'Ctrl-\ during a command'
in_terminal quit_during_a_command
grep -q unsaved "$folder/dump.rdb" || fail 'the data was not saved after Ctrl-\'

step 'a failed save after SIGHUP'
in_terminal hang_up_while_saving_fails

step 'Ctrl-Z and bg during MONITOR'
in_terminal monitor_in_the_background
