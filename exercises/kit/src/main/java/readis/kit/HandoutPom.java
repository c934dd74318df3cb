package readis.kit;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The `pom.xml` of an exercise in a handout: there is no project above it, only a folder of jars.
///
/// JUnit alone comes from Maven's repositories: Surefire looks for it there to find out how to run tests.
final class HandoutPom {

    private static final Pattern JUNIT = Pattern.compile("junit-(?:jupiter|platform)[a-z-]*-(\\d[\\w.]*)\\.jar$");
    private static final Pattern FINAL_NAME = Pattern.compile("<finalName>(.*)</finalName>");
    private static final Pattern TIMEOUT = Pattern.compile("<surefire\\.timeout>(.*)</surefire\\.timeout>");

    private static final String HEAD = """
            <?xml version="1.0" encoding="UTF-8"?>
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <modelVersion>4.0.0</modelVersion>
              <groupId>readis</groupId>
              <artifactId>exercise-%1$s</artifactId>
              <version>0.1.0</version>

              <properties>
                <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
                <maven.compiler.release>25</maven.compiler.release>
                <maven.compiler.parameters>true</maven.compiler.parameters>
                <toolchain.phase>validate</toolchain.phase>
                <!-- Seeds all randomness in tests. -Dseed=N overrides it. -->
                <seed>1</seed>
                <!-- Timeout in seconds, to stop infinite loops. -->
                <surefire.timeout>%3$s</surefire.timeout>
                <!-- Maven warns about every systemPath that names the project's folder directly. -->
                <lib>${project.basedir}/../../lib</lib>
              </properties>

              <dependencies>
                <dependency>
                  <groupId>org.junit.jupiter</groupId>
                  <artifactId>junit-jupiter</artifactId>
                  <version>%2$s</version>
                </dependency>
                <dependency>
                  <groupId>org.junit.platform</groupId>
                  <artifactId>junit-platform-launcher</artifactId>
                  <version>%2$s</version>
                </dependency>
            """;

    private static final String JAR = """
                <dependency>
                  <groupId>readis.handout</groupId>
                  <artifactId>%s</artifactId>
                  <version>1</version>
                  <scope>system</scope>
                  <systemPath>${lib}/%s</systemPath>
                </dependency>
            """;

    private static final String TAIL = """
              </dependencies>

              <build>
                <finalName>%s</finalName>
                <plugins>
                  <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-resources-plugin</artifactId>
                    <version>3.5.0</version>
                  </plugin>
                  <!-- Finds an installed JDK 25, whatever JDK runs Maven. -->
                  <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-toolchains-plugin</artifactId>
                    <version>3.3.0</version>
                    <executions>
                      <execution>
                        <phase>${toolchain.phase}</phase>
                        <goals>
                          <goal>select-jdk-toolchain</goal>
                        </goals>
                        <configuration>
                          <version>[25,)</version>
                        </configuration>
                      </execution>
                    </executions>
                  </plugin>
                  <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-compiler-plugin</artifactId>
                    <version>3.15.0</version>
                  </plugin>
                  <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-surefire-plugin</artifactId>
                    <version>3.5.5</version>
                    <configuration>
                      <includes>
                        <include>**/*Test.java</include>
                        <include>**/*Properties.java</include>
                      </includes>
                      <excludedGroups>long | ci</excludedGroups>
                      <failIfNoTests>true</failIfNoTests>
                      <trimStackTrace>true</trimStackTrace>
                      <!-- Options meant for other programs could conflict with those below. -->
                      <excludedEnvironmentVariables>
                        JAVA_TOOL_OPTIONS,JDK_JAVA_OPTIONS,_JAVA_OPTIONS
                      </excludedEnvironmentVariables>
                      <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED</argLine>
                      <systemPropertyVariables>
                        <readis.seed>${seed}</readis.seed>
                        <org.slf4j.simpleLogger.defaultLogLevel>off</org.slf4j.simpleLogger.defaultLogLevel>
                      </systemPropertyVariables>
                    </configuration>
                  </plugin>
                </plugins>
              </build>

              <profiles>
                <profile>
                  <id>maven-runs-on-25</id>
                  <activation>
                    <jdk>[25,)</jdk>
                  </activation>
                  <properties>
                    <toolchain.phase>none</toolchain.phase>
                  </properties>
                </profile>
              </profiles>
            </project>
            """;

    private HandoutPom() {
    }

    /// @param jars the names of all jars in the handout's folder `lib`
    static String text(Exercise exercise, List<String> jars) {
        String original = Sources.read(exercise.folder().resolve("pom.xml"));
        StringBuilder text = new StringBuilder(
                HEAD.formatted(exercise.id(), versionOfJunit(jars), setting(TIMEOUT, original, "300")));
        jars.stream().filter(jar -> !JUNIT.matcher(jar).find())
                .forEach(jar -> text.append(JAR.formatted(jar.replaceFirst("\\.jar$", ""), jar)));
        return text.append(TAIL.formatted(setting(FINAL_NAME, original, "exercise-" + exercise.id()))).toString();
    }

    private static String setting(Pattern element, String pom, String otherwise) {
        Matcher found = element.matcher(pom);
        return found.find() ? found.group(1) : otherwise;
    }

    private static String versionOfJunit(List<String> jars) {
        return jars.stream().map(JUNIT::matcher).filter(Matcher::find).map(found -> found.group(1)).findFirst()
                .orElseThrow(() -> new KitException("there is no JUnit among " + jars));
    }
}
