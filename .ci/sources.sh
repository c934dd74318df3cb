# Sourced by the checks that give all modules to one javac. Sets JAVA_HOME, roots (the source folders) and class_path (the
# libraries).
JAVA_HOME=$(./readis jdk)
export JAVA_HOME

# .ci/run asks once for all its steps.
if [ -z "${LIBRARIES_ARE_LISTED:-}" ]; then
    echo 'asking Maven for the libraries'
    mvn --batch-mode --quiet -Plint,browser,long -Dmaven.main.skip -Dmaven.test.skip test-compile \
        dependency:build-classpath -DexcludeGroupIds=readis,io.github.readis -Dmdep.outputFile=target/libraries.txt \
        </dev/null
fi

roots=()
libraries=()
while read -r pom; do
    module=$(dirname "$pom")
    [ -f "$module/target/libraries.txt" ] || continue
    IFS=: read -ra jars <<<"$(<"$module/target/libraries.txt")"
    libraries+=("${jars[@]}")
    for root in "$module"/src/*/java; do
        [ ! -d "$root" ] || roots+=("$root")
    done
done < <(git ls-files --cached --others --exclude-standard '*pom.xml')
class_path=$(printf '%s\n' "${libraries[@]}" | awk '!seen[$0]++' | paste -sd :)
