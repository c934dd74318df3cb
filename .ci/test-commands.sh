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

    try "${verb[@]}" 'GlobTest,readis.protocol.GlobTest,WorkloadTest,readis.workload.**.*Test,readis/workload/*'
    [ $status != 0 ] && said 'No test ran for GlobTest or readis.protocol.GlobTest\. ' ||
        refute 'each named class must run, or fail the run; a pattern is left to Surefire'

    skipped=$clone/protocol/workload/src/test/java/readis/workload/SkippedTest.java
    echo 'package readis.workload; import org.junit.jupiter.api.*;
        class SkippedTest { @Test @Disabled("it needs Lua") void a() { } @Test void b() { Assumptions.abort("no sh"); } }' >"$skipped"
    try "${verb[@]}" SkippedTest
    said 'skipped: it needs Lua' && said 'skipped: no sh' && ! said spelling || refute 'skipped tests must give their reasons'
    rm "$skipped"

    broken=$clone/protocol/workload/src/test/java/readis/workload/BrokenProperties.java
    cat >"$broken" <<'END'
package readis.workload;

class BrokenProperties {
    @net.jqwik.api.Property
    @readis.laws.Law("PRO-1") @net.jqwik.api.Label("Numbers are small")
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

    try "${verb[@]}" 'readis.workload.BrokenProperties#fails' -Dmaven.test.failure.ignore=true
    said 'FAILED protocol/workload' || refute 'a module with an ignored failure must not be called passed'
    [ $status = 0 ] || refute 'a property that is named with its package, and has a label, must count as run'

    sed -i 's/number < 42/number < limit/' "$broken"
    try "${verb[@]}"
    [ $status != 0 ] && said 'BrokenProperties.java:\[7,' && said 'symbol: *variable limit' && ! said 'Tests run' ||
        refute 'a compiler error must fail with its place and its details, and without a count of tests'
    [ "$(grep -c 'BrokenProperties.java:\[7,' "$work/said")" = 1 ] || refute 'a compiler error must be printed once'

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

# runtime/heap has tests of its own, and others in server.
check_tests_in_server() (
    try ./readis test runtime/heap
    [ $status = 0 ] && [ "$tested" = 'runtime/heap server' ] || refute 'a module must also run its tests in server'
    reports=$(find server/target/surefire-reports -name 'TEST-*.xml' -newer "$work/before")
    grep -q HeapLimitTest <<<"$reports" && ! grep -q HelloTest <<<"$reports" || refute 'only the listed tests must run'
)

# Writes a class with the constant $1 into protocol, with an old date, as a restored file has.
set_limit() {
    echo "package readis.protocol; public interface Scratch { int LIMIT = $1; }" >"$constant"
    touch -t 200001010000 "$constant"
}

# The test checks its JVM's limits, and fails with the values that it sees.
check_stale_output() (
    cd "$clone/protocol/workload"
    constant=../src/main/java/readis/protocol/Scratch.java
    test=src/test/java/readis/workload/ScratchTest.java
    resource=src/test/resources/scratch.txt
    verb=("$clone/readis" test . ScratchTest)
    cat >$test <<'END'
package readis.workload;

class ScratchTest {
    @org.junit.jupiter.api.Test
    void shows() {
        throw new AssertionError("limit " + readis.protocol.Scratch.LIMIT
                + ", resource " + (getClass().getResource("/scratch.txt") != null) + ", depth " + depth(100_000)
                + ", small heap " + (Runtime.getRuntime().maxMemory() <= 2000L << 20));
    }

    private static int depth(int calls) {
        return calls == 0 ? 0 : depth(calls - 1) + 1;
    }
}
END
    set_limit 1
    install -D /dev/null $resource
    try "${verb[@]}"
    said 'limit 1, resource true, depth 100000, small heap true' || refute 'a test must get a large stack and a small heap'

    set_limit 2
    rm $resource
    rmdir --ignore-fail-on-non-empty "${resource%/*}"
    try "$clone/readis" test .. -DskipTests
    try "${verb[@]}"
    said 'limit 2, resource false' || refute "a test must see a deletion, and another module's constant with an old date"

    echo 'written by an IDE' >target/test-classes/readis/workload/ScratchTest.class
    try "${verb[@]}"
    said 'limit 2, resource false' || refute 'a class that another program has written must not run'
    rm $constant $test
)

# The loop that a student repeats. Its first build skips the tests and finds none compiled, as in a fresh clone.
check_edit_loop() (
    edited=client-cli/src/main/java/readis/client/Scratch.java
    moved=expiration/src/main/java/readis/expiration/ClockDeadlines.java
    rm -r protocol/target/test-classes
    for round in 1 2; do
        echo "package readis.client; interface Scratch { int ROUND = $round; }" >$edited
        # New line numbers change only the bodies of methods.
        sed -i '1i // An edit.' $moved
        touch "$work/round"
        for verb in --version 'simulate --help' 'test protocol/workload'; do
            # shellcheck disable=SC2086 # a verb and its argument
            try ./readis $verb
            [ $status = 0 ] || refute "./readis $verb has failed"
        done
    done
    compiled=$(find . -name '*.class' -newer "$work/round" -printf '%P\n' | sed 's|/target/.*||' | sort -u | xargs)
    [ "$compiled" = 'client-cli expiration' ] || refute "two modules were edited, but these were compiled: $compiled"
    rm $edited
    sed -i 1,2d $moved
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
check_tests_in_server
check_stale_output
check_edit_loop
