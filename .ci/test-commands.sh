# Checks the test commands of the READMEs as a student sees them. The step "verify" of .ci/run sources this file in the
# student's clone, once that is built. The last checks add a test there.

# Fails with claim $1, after showing what the last command has printed.
refute() {
    cat "$work/said"
    echo "ci: $1" >&2
    exit 1
}

# Runs a command as the student. Sets "status", and "tested" to the modules whose tests ran.
try() {
    echo "ci: [$(minutes $SECONDS)] $*"
    touch "$work/before"
    status=0
    as_student "$@" >"$work/said" 2>&1 || status=$?
    tested=$(find "$clone" -name 'TEST-*.xml' -newer "$work/before" -printf '%P\n' | sed 's|/target/.*||' | sort -u | xargs)
}

said() {
    grep -q "$1" "$work/said"
}

# The small module protocol/workload depends on protocol, whose tests must not run.
check_the_verb() (
    cd "$user/home"
    verb=("$clone/readis" test protocol/workload)
    try "${verb[@]}"
    [ $status = 0 ] && [ "$tested" = protocol/workload ] && said 'Tests run: [1-9]' ||
        refute 'the verb must test exactly one module, from any folder, and print the number of tests'

    try "$clone/readis" test expiry
    [ $status != 0 ] && said expiration && said testing/core ||
        refute 'an unknown module must fail, and list the names'

    try "$clone/readis" test -Dseed=7 protocol/workload
    [ $status != 0 ] && said "before Maven's options" || refute 'a name after an option must fail, and say where it belongs'

    try "${verb[@]}" 'WorkloadTest#mistyped'
    [ $status != 0 ] && said 'No test ran' && ! said passed || refute 'a name that selects no test must fail, and say so'

    broken=$clone/protocol/workload/src/test/java/readis/workload/BrokenProperties.java
    cat >"$broken" <<'END'
package readis.workload;

class BrokenProperties {
    @net.jqwik.api.Property
    @readis.laws.Law("PRO-1")
    boolean fails(@net.jqwik.api.ForAll int number) {
        return number < 42;
    }
}
END
    try "${verb[@]}"
    [ $status != 0 ] && said '^Law PRO-1: ' && tail -n 1 "$work/said" | grep -q 'target/failures/.*BrokenProperties' ||
        refute 'a broken law must fail, and the output must end with its report'
    said "readis test protocol/workload 'BrokenProperties#fails'" || refute 'the report must say how to repeat the failure'
    ! said 'Re-run Maven\|Help 1' || refute "Maven's advice must be left out"

    sed -i 's/number < 42/number < limit/' "$broken"
    try "${verb[@]}"
    [ $status != 0 ] && said 'BrokenProperties.java:\[7,' && said 'symbol: *variable limit' && ! said 'Tests run' ||
        refute 'a compiler error must fail with its place and its details, and without a count of tests'

    sed -i 's/number < limit/new java.util.ArrayList().isEmpty()/' "$broken"
    try "${verb[@]}"
    [ $status != 0 ] && said 'BrokenProperties.java:\[7,.*raw type' || refute 'a compiler warning must fail, and be shown'

    sed -i 's/return .*/return false;/' "$broken"
    echo 'package readis.workload; class CrashTest { @net.jqwik.api.Example void halts() { System.exit(3); } }' \
        >"${broken%/*}/CrashTest.java"
    try "${verb[@]}" -Dsurefire.runOrder=alphabetical
    [ $status != 0 ] && said '^Law PRO-1: ' && said 'Exit Code: 3' || refute 'a broken law must not hide a crashed JVM'
    rm "$broken" "${broken%/*}/CrashTest.java"
)

# Maven runs on the default JDK, or on GitHub's JDK 17, so it has to find JDK 25 for javac, the tests and other programs.
check_plain_maven() (
    export JAVA_HOME=${JAVA_HOME_17_X64:-${JAVA_HOME:-}}
    maven=(mvn --batch-mode "-Dtest.tmpdir=$user/tmp")
    # So that there is something to compile. The build of testing/core also runs a program.
    rm -r target testing/core/target
    try "${maven[@]}" verify -pl testing/core -am -Dtest=GlobTest,TestRedisTest
    [ $status = 0 ] && [ "$tested" = 'protocol testing/core' ] || refute '"mvn verify" must work on an older JDK'

    try "${maven[@]}" -q verify -pl storage/geo -am -Plast
    [ $status = 0 ] && [ "$tested" = storage/geo ] || refute '-Plast must test exactly one module'
    said 'Tests run: [1-9]' && [ "$(wc -l <"$work/said")" -le 15 ] ||
        refute 'a quiet run must print the number of tests, and little else'
)

check_plain_maven
check_the_verb
