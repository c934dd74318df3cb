<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>readis</groupId>
  <artifactId>readis</artifactId>
  <version>0.1.0</version>
  <packaging>pom</packaging>
  <name>Readis</name>
  <description>Redis, rebuilt in Java so that it can be read.</description>

  <!-- Each module depends only on modules listed before it. -->
  <modules>
    <module>protocol</module>
    <module>storage/structures</module>
    <module>storage/keyspace</module>
    <module>storage/strings</module>
    <module>storage/lists</module>
    <module>storage/sets</module>
    <module>storage/hashes</module>
    <module>storage/sortedsets</module>
    <module>storage/streams</module>
    <module>storage/bitmaps</module>
    <module>storage/hyperloglog</module>
    <module>storage/geo</module>
    <module>storage</module>
    <module>storage/fixtures</module>
    <module>expiration</module>
    <module>transactions</module>
    <module>pubsub</module>
    <module>scripting</module>
    <module>security</module>
    <module>observability</module>
    <module>persistence/disk</module>
    <module>persistence/rdb</module>
    <module>persistence/snapshot</module>
    <module>persistence/aof</module>
    <module>persistence</module>
    <module>replication</module>
    <module>sentinel</module>
    <module>cluster</module>
    <module>tagging</module>
    <module>namespaces</module>
    <module>runtime/process</module>
    <module>runtime/clients</module>
    <module>runtime/config</module>
    <module>runtime/dispatch</module>
    <module>runtime/network</module>
    <module>runtime/modules</module>
    <module>runtime/persistence</module>
    <module>runtime/replication</module>
    <module>runtime/sentinel</module>
    <module>runtime/cluster</module>
    <module>runtime/info</module>
    <module>runtime/debug</module>
    <module>runtime/admin</module>
    <module>tools/files</module>
    <module>tools/nodes</module>
    <module>tools/bench</module>
    <module>tools/demos</module>
    <module>server</module>
    <module>client-cli</module>
    <module>testing</module>
    <module>docs</module>
    <module>docs/site</module>
    <module>exercises/kit</module>
  </modules>

  <properties>
    <!-- The exec plugin looks this name up in the toolchain; see the profile maven-runs-on-25. -->
    <java.executable>java</java.executable>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- Only what other projects depend on is published: the modules of "testing". -->
    <maven.deploy.skip>true</maven.deploy.skip>

    <archunit.version>1.5.0</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <commonmark.version>0.32.0</commonmark.version>
    <highlightjs.version>11.11.1</highlightjs.version>
    <error-prone.version>2.42.0</error-prone.version>
    <gson.version>2.14.0</gson.version>
    <jedis.version>8.0.2</jedis.version>
    <jline.version>4.5.0</jline.version>
    <jmh.version>1.37</jmh.version>
    <!-- 1.10 and later print an unrelated banner into every test run: stay on 1.9.3. -->
    <jqwik.version>1.9.3</jqwik.version>
    <jsoup.version>1.21.2</jsoup.version>
    <junit.version>6.1.3</junit.version>
    <lettuce.version>7.9.0.RELEASE</lettuce.version>
    <luajava.version>4.0.2</luajava.version>
    <mockito.version>5.24.0</mockito.version>
    <picocli.version>4.7.7</picocli.version>
    <playwright.version>1.55.0</playwright.version>
    <prometheus.version>1.7.0</prometheus.version>
    <snakeyaml-engine.version>3.0.1</snakeyaml-engine.version>
    <slf4j.version>2.0.20</slf4j.version>

    <!-- docs/CONTRIBUTING.md says which tests each profile runs. -->
    <test.profile>quick</test.profile>
    <excluded.tags>long | ci</excluded.tags>
    <excluded.classes>**/*OracleProperties.java</excluded.classes>
    <!-- A module that runs no test proves nothing: that is a failure, unless somebody names the tests to run (below). -->
    <failIfNoTests>true</failIfNoTests>
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <!-- All that tests draw by chance comes from this seed, so that a build fails always or never. -Dseed=N gives another one,
         -Plong a new one each time. -->
    <seed>1</seed>
    <!-- Errors. An exercise forgives them: there somebody is still at work. -->
    <warnings.are>-Werror</warnings.are>
    <!-- "java" options that a module's tests need beyond those of every module. -->
    <test.jvm.options/>
    <!-- Most test JVMs exit before the optimizing compiler would pay for the core that it takes. -->
    <test.jit>-XX:TieredStopAtLevel=1</test.jit>
    <!-- Whether a missing redis-server 7.2 fails the build. Otherwise the comparisons with it are skipped. -->
    <oracle.required>false</oracle.required>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-simple</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.snakeyaml</groupId>
        <artifactId>snakeyaml-engine</artifactId>
        <version>${snakeyaml-engine.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>party.iroiro.luajava</groupId>
        <artifactId>luajava</artifactId>
        <version>${luajava.version}</version>
      </dependency>
      <dependency>
        <groupId>party.iroiro.luajava</groupId>
        <artifactId>lua51</artifactId>
        <version>${luajava.version}</version>
      </dependency>
      <dependency>
        <groupId>party.iroiro.luajava</groupId>
        <artifactId>lua51-platform</artifactId>
        <version>${luajava.version}</version>
        <classifier>natives-desktop</classifier>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>redis.clients</groupId>
        <artifactId>jedis</artifactId>
        <version>${jedis.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>${gson.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- Every module proves itself with the same tools. -->
  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <version>${jqwik.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>${assertj.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Mocks interfaces and non-final classes, and needs no Java agent, which would slow every test JVM's start. -->
    <dependency>
      <groupId>org.mockito</groupId>
      <artifactId>mockito-subclass</artifactId>
      <version>${mockito.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.0</version>
          <configuration>
            <archive>
              <manifest>
                <!-- So the version above is the only place of it: the programs read it from their jars. -->
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
          <executions>
            <!-- A module's arbitraries, laws and test doors serve the modules above it. The jar is there, if empty, also
                 when the launcher builds without tests: the modules above name it. -->
            <execution>
              <id>share-the-tests</id>
              <goals>
                <goal>test-jar</goal>
              </goals>
              <configuration>
                <skip>false</skip>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <configuration>
            <!-- Otherwise every library that is copied again is a warning. -->
            <silent>true</silent>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- Finds an installed JDK 25, whatever JDK runs Maven. When there is none, Maven's message quotes the execution's
           id: that is where it can say what to do. The goal is not marked thread-safe, but it fills its cache of JDKs in this
           module, which is built alone; .mvn/jvm.config silences the warning. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>find-a-JDK-25-or-install-one-from-adoptium.net</id>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,)</version>
              <discoverToolchains>true</discoverToolchains>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.15.0</version>
        <configuration>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-serial,-this-escape</arg>
            <arg>${warnings.are}</arg>
            <!-- When Maven runs on an older JDK, it starts javac twice per module, for about a second each. -->
            <arg>-J-XX:TieredStopAtLevel=1</arg>
            <arg>-J-XX:+UseSerialGC</arg>
            <arg>-J-Xms256m</arg>
          </compilerArgs>
        </configuration>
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
          <excludes>
            <exclude>**/*$*</exclude>
            <exclude>${excluded.classes}</exclude>
          </excludes>
          <excludedGroups>${excluded.tags}</excludedGroups>
          <trimStackTrace>true</trimStackTrace>
          <!-- English: the digits of what the programs write, as their main methods have it. -->
          <argLine>-Duser.language=en ${test.jit} --enable-native-access=ALL-UNNAMED ${test.jvm.options}</argLine>
          <systemPropertyVariables>
            <readis.seed>${seed}</readis.seed>
            <readis.profile>${test.profile}</readis.profile>
            <oracle.required>${oracle.required}</oracle.required>
            <org.slf4j.simpleLogger.defaultLogLevel>off</org.slf4j.simpleLogger.defaultLogLevel>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- No toolchain is selected when Maven's own JDK is new enough, and a bare java would then come from the PATH. -->
    <profile>
      <id>maven-runs-on-25</id>
      <activation>
        <jdk>[25,)</jdk>
      </activation>
      <properties>
        <java.executable>${java.home}/bin/java</java.executable>
      </properties>
    </profile>
    <!-- mvn -Ppackages -DskipTests package: a .tar.gz and a .deb that need no JDK, in packaging/target. -->
    <profile>
      <id>packages</id>
      <modules>
        <module>packaging</module>
      </modules>
    </profile>
    <!-- A test named with -Dtest= need not be in every module, and runs even if it is tagged "ci". -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <excluded.tags>long</excluded.tags>
        <failIfNoTests>false</failIfNoTests>
      </properties>
    </profile>
    <!-- What "mvn verify" leaves out: the comparisons with Redis, and the tests tagged "ci". -->
    <profile>
      <id>ci</id>
      <properties>
        <test.profile>ci</test.profile>
        <excluded.classes/>
        <excluded.tags>long</excluded.tags>
        <oracle.required>true</oracle.required>
        <failIfNoTests>false</failIfNoTests>
      </properties>
    </profile>
    <profile>
      <id>long</id>
      <properties>
        <test.profile>long</test.profile>
        <excluded.classes/>
        <test.jit/>
        <excluded.tags/>
        <maven.build.timestamp.format>yyyyMMddHHmmss</maven.build.timestamp.format>
        <seed>${maven.build.timestamp}</seed>
      </properties>
    </profile>
    <!-- Error Prone, for new code: bash .ci/lint. A finding is an error, as every warning. -->
    <profile>
      <id>lint</id>
      <build>
        <!-- What it compiles stays apart from what runs. -->
        <directory>${project.basedir}/target/lint</directory>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <!-- Error Prone uses the inside of javac, which a JVM opens only when it starts. -->
              <fork>true</fork>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${error-prone.version}</version>
                </path>
              </annotationProcessorPaths>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-Xplugin:ErrorProne ${lint.options}</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
              </compilerArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- A student's classes meet other inputs each time, as in the grader. -->
    <profile>
      <id>exercise</id>
      <activation>
        <file>
          <exists>${basedir}/exercise.properties</exists>
        </file>
      </activation>
      <properties>
        <seed/>
      </properties>
    </profile>
  </profiles>
</project>
