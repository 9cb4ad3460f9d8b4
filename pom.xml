<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.seatkeeper</groupId>
  <artifactId>seatkeeper-parent</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>Seatkeeper</name>
  <description>An on-sale engine: sells seats to everyone at once, never twice, and keeps selling when a machine dies.</description>
  <inceptionYear>2025</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <modules>
    <module>test-support</module>
    <module>core</module>
    <module>replication</module>
    <module>simulation</module>
    <module>ticket-reader</module>
    <module>page-bundles</module>
    <module>checks</module>
    <module>node</module>
    <module>testbed</module>
    <module>server</module>
    <module>distribution</module>
    <module>clients</module>
    <module>system-tests</module>
    <module>benchmarks</module>
    <module>deployment-tests</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2025-01-01T00:00:00Z</project.build.outputTimestamp>
    <java.version>25</java.version>
    <!-- -Dtest=Name runs in every module of a partial build: those without it pass. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>

    <!-- The JDK that compiles and runs everything, whatever Maven itself runs on. -->
    <seatkeeper.jdk>[25,26)</seatkeeper.jdk>

    <agrona.version>2.6.0</agrona.version>
    <archunit.version>1.5.0</archunit.version>
    <axe-core.version>4.11.3</axe-core.version>
    <assertj.version>3.27.7</assertj.version>
    <avaje-jsonb.version>3.11</avaje-jsonb.version>
    <errorprone.version>2.52.0</errorprone.version>
    <!-- The last that brings every model: Kubernetes', the Prometheus operator's, cert-manager's. -->
    <fabric8.version>7.5.2</fabric8.version>
    <closure-compiler.version>v20250820</closure-compiler.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <fastcsv.version>4.0.0</fastcsv.version>
    <stripe.version>31.1.0</stripe.version>
    <fastexcel.version>0.19.0</fastexcel.version>
    <google-java-format.version>1.37.0</google-java-format.version>
    <!-- The JSON parser that Vert.x brings. -->
    <jackson-core.version>2.21.6</jackson-core.version>
    <hcl4j.version>0.9.8</hcl4j.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jmh.version>1.37</jmh.version>
    <json-schema-validator.version>2.0.8</json-schema-validator.version>
    <jspecify.version>1.0.1</jspecify.version>
    <jazzer.version>0.30.0</jazzer.version>
    <junit.version>6.1.3</junit.version>
    <kubernetes-client.version>27.0.0</kubernetes-client.version>
    <logback.version>1.5.38</logback.version>
    <micrometer.version>1.17.2</micrometer.version>
    <!-- The one that Vert.x brings. -->
    <netty.version>4.2.20.Final</netty.version>
    <nullaway.version>0.14.3</nullaway.version>
    <opentelemetry.version>1.68.0</opentelemetry.version>
    <!-- Tests read with it what a collector would. -->
    <opentelemetry-proto.version>1.11.0-alpha</opentelemetry-proto.version>
    <picocli.version>4.7.7</picocli.version>
    <playwright.version>1.62.0</playwright.version>
    <protobuf.version>4.36.2</protobuf.version>
    <ratis.version>3.3.0</ratis.version>
    <slf4j.version>2.0.18</slf4j.version>
    <snakeyaml-engine.version>3.1</snakeyaml-engine.version>
    <surefire.version>3.5.4</surefire.version>
    <teavm.version>0.16.0</teavm.version>
    <vertx.version>5.2.3</vertx.version>
    <pdfbox.version>3.0.8</pdfbox.version>
    <acme4j.version>4.0.0</acme4j.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <!-- The last one that TeaVM compiles for the door's page. -->
    <zxing.version>3.4.1</zxing.version>
    <greenmail.version>2.1.13</greenmail.version>

    <webjars.lit.version>3.3.2</webjars.lit.version>
    <webjars.lit-element.version>4.2.2</webjars.lit-element.version>
    <webjars.lit-html.version>3.3.2</webjars.lit-html.version>
    <webjars.pdfjs-dist.version>4.10.38</webjars.pdfjs-dist.version>
    <webjars.reactive-element.version>2.1.2</webjars.reactive-element.version>
    <webjars.ssr-dom-shim.version>1.5.1</webjars.ssr-dom-shim.version>
    <webjars.trusted-types.version>2.0.7</webjars.trusted-types.version>
    <webjars.uplot.version>1.6.30</webjars.uplot.version>

    <!-- The options every Seatkeeper JVM needs: native access for Netty, Unsafe for Ratis' Netty, its exported package for Agrona. -->
    <seatkeeper.jvm.options>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow --add-exports=java.base/jdk.internal.misc=ALL-UNNAMED -XX:+UseCompactObjectHeaders</seatkeeper.jvm.options>

    <!-- What tests run on, in modules whose tests wait more than they reckon: the second compiler would cost more than it saves.
         The serial collector, with the small room for code that one compiler gets, stopped all tests for up to 1.7 s at a time.
         Virtual threads are not preempted: with one carrier thread per core, two busy ones would stop the nodes of all other tests. -->
    <seatkeeper.tests.jvm>-XX:TieredStopAtLevel=1 -XX:+UseG1GC -XX:ReservedCodeCacheSize=256m -Djdk.virtualThreadScheduler.parallelism=12</seatkeeper.tests.jvm>

    <!-- More options for integration tests. .ci/run moves their temporary directory to a file system in memory. -->
    <seatkeeper.tests.temp>${java.io.tmpdir}</seatkeeper.tests.temp>
    <seatkeeper.tests.integration-jvm>"-Djava.io.tmpdir=${seatkeeper.tests.temp}"</seatkeeper.tests.integration-jvm>

    <!-- Checks of Error Prone for libraries and annotations that nothing here uses: a third of the compiler's time. On one line, which javac needs. -->
    <errorprone.for-others>-Xep:ASTHelpersSuggestions:OFF -Xep:AndroidInjectionBeforeSuper:OFF -Xep:AssistedInjectAndInjectOnSameConstructor:OFF -Xep:AsyncCallableReturnsNull:OFF -Xep:AsyncFunctionReturnsNull:OFF -Xep:AutoValueBoxedValues:OFF -Xep:AutoValueBuilderDefaultsInConstructor:OFF -Xep:AutoValueConstructorOrderChecker:OFF -Xep:AutoValueFinalMethods:OFF -Xep:AutoValueImmutableFields:OFF -Xep:AutoValueSubclassLeaked:OFF -Xep:BugPatternNaming:OFF -Xep:BundleDeserializationCast:OFF -Xep:CacheLoaderNull:OFF -Xep:CheckNotNullMultipleTimes:OFF -Xep:CloseableProvides:OFF -Xep:CompatibleWithAnnotationMisuse:OFF -Xep:DaggerProvidesNull:OFF -Xep:DirectInvocationOnMock:OFF -Xep:DoNotMock:OFF -Xep:DoNotMockAutoValue:OFF -Xep:EmptySetMultibindingContributions:OFF -Xep:ExpensiveLenientFormatString:OFF -Xep:FloggerArgumentToString:OFF -Xep:FloggerFormatString:OFF -Xep:FloggerLogString:OFF -Xep:FloggerLogVarargs:OFF -Xep:FloggerPerWithoutRateLimit:OFF -Xep:FloggerSplitLogStatement:OFF -Xep:FloggerStringConcatenation:OFF -Xep:ForOverride:OFF -Xep:FragmentInjection:OFF -Xep:FragmentNotInstantiable:OFF -Xep:FutureTransformAsync:OFF -Xep:FuturesGetCheckedIllegalExceptionType:OFF -Xep:GuiceAssistedInjectScoping:OFF -Xep:GuiceAssistedParameters:OFF -Xep:GuiceInjectOnFinalField:OFF -Xep:GuiceNestedCombine:OFF -Xep:Immutable:OFF -Xep:InjectInvalidTargetingOnScopingAnnotation:OFF -Xep:InjectMoreThanOneScopeAnnotationOnClass:OFF -Xep:InjectOnBugCheckers:OFF -Xep:InjectOnConstructorOfAbstractClass:OFF -Xep:InjectOnMemberAndConstructor:OFF -Xep:InjectScopeAnnotationOnInterfaceOrAbstractClass:OFF -Xep:InjectedConstructorAnnotations:OFF -Xep:InlineMeInliner:OFF -Xep:InlineMeSuggester:OFF -Xep:InlineMeValidator:OFF -Xep:IsLoggableTagLength:OFF -Xep:JUnit3FloatingPointComparisonWithoutDelta:OFF -Xep:JUnit3TestNotRun:OFF -Xep:JUnit4ClassAnnotationNonStatic:OFF -Xep:JUnit4ClassUsedInJUnit3:OFF -Xep:JUnit4EmptyMethods:OFF -Xep:JUnit4SetUpNotRun:OFF -Xep:JUnit4TearDownNotRun:OFF -Xep:JUnit4TestNotRun:OFF -Xep:JUnit4TestsNotRunWithinEnclosed:OFF -Xep:JavaxInjectOnAbstractMethod:OFF -Xep:JavaxInjectOnFinalField:OFF -Xep:JodaConstructors:OFF -Xep:JodaDateTimeConstants:OFF -Xep:JodaDurationWithMillis:OFF -Xep:JodaInstantWithMillis:OFF -Xep:JodaNewPeriod:OFF -Xep:JodaPlusMinusLong:OFF -Xep:JodaTimeConverterManager:OFF -Xep:JodaToSelf:OFF -Xep:JodaWithDurationAddedLong:OFF -Xep:LiteEnumValueOf:OFF -Xep:LiteProtoToString:OFF -Xep:MemoizeConstantVisitorStateLookups:OFF -Xep:MisformattedTestData:OFF -Xep:MislabeledAndroidString:OFF -Xep:MisplacedScopeAnnotations:OFF -Xep:MissingRefasterAnnotation:OFF -Xep:MixedDescriptors:OFF -Xep:MockIllegalThrows:OFF -Xep:MockNotUsedInProduction:OFF -Xep:MockitoUsage:OFF -Xep:MoreThanOneInjectableConstructor:OFF -Xep:MultimapKeys:OFF -Xep:OutlineNone:OFF -Xep:OverlappingQualifierAndScopeAnnotation:OFF -Xep:OverridesGuiceInjectableMethod:OFF -Xep:OverridesJavaxInjectableMethod:OFF -Xep:ParcelableCreator:OFF -Xep:PreconditionsCheckNotNullRepeated:OFF -Xep:PreconditionsInvalidPlaceholder:OFF -Xep:PreferInstanceofOverGetKind:OFF -Xep:ProtoDurationGetSecondsGetNano:OFF -Xep:ProtoTimestampGetSecondsGetNano:OFF -Xep:ProtoTruthMixedDescriptors:OFF -Xep:ProvidesMethodOutsideOfModule:OFF -Xep:QualifierOrScopeOnInjectMethod:OFF -Xep:RectIntersectReturnValueIgnored:OFF -Xep:RestrictedApi:OFF -Xep:RobolectricShadowDirectlyOn:OFF -Xep:RuleNotRun:OFF -Xep:RxReturnValueIgnored:OFF -Xep:StaticMockMember:OFF -Xep:SwigMemoryLeak:OFF -Xep:TestParametersNotInitialized:OFF -Xep:TheoryButNoTheories:OFF -Xep:TreeToString:OFF -Xep:TruthAssertExpected:OFF -Xep:TruthConstantAsserts:OFF -Xep:TruthGetOrDefault:OFF -Xep:TruthIncompatibleType:OFF -Xep:UseBinds:OFF -Xep:WakelockReleasedDangerously:OFF</errorprone.for-others>

    <!-- How many test classes run at a time. Most tests wait, so modules may say more; those that measure or need the whole machine are @Isolated. -->
    <seatkeeper.tests.at-once>2</seatkeeper.tests.at-once>

    <!-- The tiers, by JUnit tag (docs/CONTRIBUTING.md). mvn test runs the tests without a tag, mvn verify adds "integration",
         -Pslow adds "slow", and -Plong adds "long" too. -Dtest=Name runs a test whatever its tags are. -->
    <seatkeeper.tests.not-unit>integration,slow,long</seatkeeper.tests.not-unit>
    <seatkeeper.tests.integration>integration,slow,long</seatkeeper.tests.integration>
    <seatkeeper.tests.left-out>slow,long</seatkeeper.tests.left-out>

    <!-- Modules that have only integration tests move these steps to later phases, and -Pafter-test leaves them out. -->
    <seatkeeper.phase.compile>compile</seatkeeper.phase.compile>
    <seatkeeper.phase.process-classes>process-classes</seatkeeper.phase.process-classes>
    <seatkeeper.phase.test-compile>test-compile</seatkeeper.phase.test-compile>
    <seatkeeper.phase.test>test</seatkeeper.phase.test>

    <!-- For a test without a @Timeout of its own, and for all tests of one module. -->
    <seatkeeper.tests.timeout>5 m</seatkeeper.tests.timeout>
    <seatkeeper.tests.fork-timeout-seconds>3600</seatkeeper.tests.fork-timeout-seconds>

    <!-- A failed test keeps its temporary directories, with the nodes' logs and data. Classes with an @Order run first. -->
    <seatkeeper.tests.junit>
      junit.jupiter.execution.parallel.enabled = true
      junit.jupiter.execution.parallel.mode.default = same_thread
      junit.jupiter.execution.parallel.mode.classes.default = concurrent
      junit.jupiter.execution.parallel.config.strategy = fixed
      junit.jupiter.execution.parallel.config.fixed.parallelism = ${seatkeeper.tests.at-once}
      junit.jupiter.execution.parallel.config.fixed.max-pool-size = ${seatkeeper.tests.at-once}
      junit.jupiter.execution.parallel.config.executor-service = worker_thread_pool
      junit.jupiter.execution.timeout.threaddump.enabled = true
      junit.jupiter.execution.timeout.mode = disabled_on_debug
      junit.jupiter.tempdir.cleanup.mode.default = on_success
      junit.jupiter.testclass.order.default = org.junit.jupiter.api.ClassOrderer$OrderAnnotation
    </seatkeeper.tests.junit>

    <!-- Only failures and totals are printed. What tests and their nodes log is in target/surefire-reports and target/failsafe-reports. -->
    <seatkeeper.tests.quiet>true</seatkeeper.tests.quiet>
    <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>

    <!-- -Dformat.skip leaves the format check out; -Pformat rewrites the sources instead of checking them. The script
         ./format names those that have changed. -->
    <format.skip>false</format.skip>
    <format.files>*/src/**/*.java</format.files>
    <format.mode>--dry-run</format.mode>
    <format.exit>--set-exit-if-changed</format.exit>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>

      <dependency>
        <groupId>io.seatkeeper</groupId>
        <artifactId>seatkeeper-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.seatkeeper</groupId>
        <artifactId>seatkeeper-replication</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.seatkeeper</groupId>
        <artifactId>seatkeeper-ticket-reader</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.seatkeeper</groupId>
        <artifactId>seatkeeper-page-bundles</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.seatkeeper</groupId>
        <artifactId>seatkeeper-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.seatkeeper</groupId>
        <artifactId>seatkeeper-node</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.seatkeeper</groupId>
        <artifactId>seatkeeper-testbed</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.seatkeeper</groupId>
        <artifactId>seatkeeper-test-support</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.seatkeeper</groupId>
        <artifactId>seatkeeper-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.seatkeeper</groupId>
        <artifactId>seatkeeper-simulation</artifactId>
        <version>${project.version}</version>
      </dependency>

      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.agrona</groupId>
        <artifactId>agrona</artifactId>
        <version>${agrona.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-common</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-server-api</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-server</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-grpc</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-metrics-default</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-core</artifactId>
        <version>${vertx.version}</version>
        <exclusions>
          <!-- Asked for only when Maven runs on a newer JDK: the program must not depend on that. -->
          <exclusion>
            <groupId>tools.jackson.core</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-transport-classes-epoll</artifactId>
        <version>${netty.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-transport-native-epoll</artifactId>
        <version>${netty.version}</version>
        <classifier>linux-x86_64</classifier>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-transport-native-epoll</artifactId>
        <version>${netty.version}</version>
        <classifier>linux-aarch_64</classifier>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-transport-classes-io_uring</artifactId>
        <version>${netty.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-transport-native-io_uring</artifactId>
        <version>${netty.version}</version>
        <classifier>linux-x86_64</classifier>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-transport-native-io_uring</artifactId>
        <version>${netty.version}</version>
        <classifier>linux-aarch_64</classifier>
      </dependency>
      <dependency>
        <groupId>io.avaje</groupId>
        <artifactId>avaje-jsonb</artifactId>
        <version>${avaje-jsonb.version}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.core</groupId>
        <artifactId>jackson-core</artifactId>
        <version>${jackson-core.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-compress</artifactId>
        <version>${commons-compress.version}</version>
      </dependency>
      <dependency>
        <groupId>de.siegmar</groupId>
        <artifactId>fastcsv</artifactId>
        <version>${fastcsv.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-mail-client</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>org.shredzone.acme4j</groupId>
        <artifactId>acme4j-client</artifactId>
        <version>${acme4j.version}</version>
      </dependency>
      <!-- What acme4j needs, newer than it asks for. -->
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bc-jdk18on-bom</artifactId>
        <version>${bouncycastle.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.apache.pdfbox</groupId>
        <artifactId>pdfbox</artifactId>
        <version>${pdfbox.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.zxing</groupId>
        <artifactId>core</artifactId>
        <version>${zxing.version}</version>
      </dependency>
      <dependency>
        <groupId>com.icegreen</groupId>
        <artifactId>greenmail</artifactId>
        <version>${greenmail.version}</version>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>com.stripe</groupId>
        <artifactId>stripe-java</artifactId>
        <version>${stripe.version}</version>
      </dependency>
      <dependency>
        <groupId>org.dhatim</groupId>
        <artifactId>fastexcel</artifactId>
        <version>${fastexcel.version}</version>
      </dependency>
      <dependency>
        <groupId>org.dhatim</groupId>
        <artifactId>fastexcel-reader</artifactId>
        <version>${fastexcel.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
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
        <exclusions>
          <!-- It names its own tests' library among what it needs at run time. -->
          <exclusion>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter-api</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-core</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-api</artifactId>
        <version>${opentelemetry.version}</version>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-sdk-common</artifactId>
        <version>${opentelemetry.version}</version>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-sdk-trace</artifactId>
        <version>${opentelemetry.version}</version>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-exporter-otlp</artifactId>
        <version>${opentelemetry.version}</version>
        <exclusions>
          <!-- The JDK's own client sends: opentelemetry-exporter-sender-jdk. -->
          <exclusion>
            <groupId>io.opentelemetry</groupId>
            <artifactId>opentelemetry-exporter-sender-okhttp</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-exporter-sender-jdk</artifactId>
        <version>${opentelemetry.version}</version>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry.proto</groupId>
        <artifactId>opentelemetry-proto</artifactId>
        <version>${opentelemetry-proto.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>jul-to-slf4j</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>

      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>lit</artifactId>
        <version>${webjars.lit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>lit-html</artifactId>
        <version>${webjars.lit-html.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>lit-element</artifactId>
        <version>${webjars.lit-element.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>lit__reactive-element</artifactId>
        <version>${webjars.reactive-element.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>lit-labs__ssr-dom-shim</artifactId>
        <version>${webjars.ssr-dom-shim.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>types__trusted-types</artifactId>
        <version>${webjars.trusted-types.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>pdfjs-dist</artifactId>
        <version>${webjars.pdfjs-dist.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>uplot</artifactId>
        <version>${webjars.uplot.version}</version>
      </dependency>

      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>com.code-intelligence</groupId>
        <artifactId>jazzer</artifactId>
        <version>${jazzer.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <!-- For tests: the schema of Grafana's dashboards. Its YAML reader stays out. -->
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${json-schema-validator.version}</version>
        <exclusions>
          <exclusion>
            <groupId>com.fasterxml.jackson.dataformat</groupId>
            <artifactId>jackson-dataformat-yaml</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson-core.version}</version>
      </dependency>
      <dependency>
        <groupId>com.bertramlabs.plugins</groupId>
        <artifactId>hcl4j</artifactId>
        <version>${hcl4j.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-apps</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-autoscaling</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-batch</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-core</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-networking</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-policy</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>openshift-model-monitoring</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>certmanager-model</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kubernetes</groupId>
        <artifactId>client-java-api</artifactId>
        <version>${kubernetes-client.version}</version>
      </dependency>
      <!-- axe-core itself, for tests of the page; what its Java side needs stays out. -->
      <dependency>
        <groupId>com.deque.html.axe-core</groupId>
        <artifactId>playwright</artifactId>
        <version>${axe-core.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>${playwright.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- What every module uses. -->
  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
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
          <artifactId>maven-jar-plugin</artifactId>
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
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.1.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.9.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>3.10.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <executions>
            <execution>
              <id>default-compile</id>
              <phase>${seatkeeper.phase.compile}</phase>
            </execution>
            <execution>
              <id>default-testCompile</id>
              <phase>${seatkeeper.phase.test-compile}</phase>
            </execution>
          </executions>
          <configuration>
            <release>${java.version}</release>
            <fork>true</fork>
            <showWarnings>true</showWarnings>
            <failOnWarning>true</failOnWarning>
            <parameters>true</parameters>
            <!-- The compiler's own JVM lives for seconds: the second compiler and the large collector cost it half its time. -->
            <compilerArgs>
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <arg>-J-XX:+UseSerialGC</arg>
              <arg>-J-Xmn400m</arg>
              <arg>-J-Xms1g</arg>
              <arg>-Xlint:all,-processing,-serial,-classfile</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <executions>
            <execution>
              <id>default-test</id>
              <phase>${seatkeeper.phase.test}</phase>
            </execution>
          </executions>
          <configuration>
            <argLine>${seatkeeper.jvm.options} ${seatkeeper.tests.jvm} -XX:+EnableDynamicAgentLoading -Djava.awt.headless=true</argLine>
            <excludedGroups>${seatkeeper.tests.not-unit}</excludedGroups>
            <redirectTestOutputToFile>${seatkeeper.tests.quiet}</redirectTestOutputToFile>
            <statelessTestsetInfoReporter implementation="org.apache.maven.plugin.surefire.extensions.SurefireStatelessTestsetInfoReporter">
              <disable>${seatkeeper.tests.quiet}</disable>
            </statelessTestsetInfoReporter>
            <forkedProcessTimeoutInSeconds>${seatkeeper.tests.fork-timeout-seconds}</forkedProcessTimeoutInSeconds>
            <properties>
              <configurationParameters>
                ${seatkeeper.tests.junit}
                junit.jupiter.execution.timeout.default = ${seatkeeper.tests.timeout}
              </configurationParameters>
            </properties>
            <includes>
              <include>**/*Test.java</include>
            </includes>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <argLine>${seatkeeper.jvm.options} ${seatkeeper.tests.jvm} -XX:+EnableDynamicAgentLoading -Djava.awt.headless=true ${seatkeeper.tests.integration-jvm}</argLine>
            <groups>${seatkeeper.tests.integration}</groups>
            <excludedGroups>${seatkeeper.tests.left-out}</excludedGroups>
            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
            <redirectTestOutputToFile>${seatkeeper.tests.quiet}</redirectTestOutputToFile>
            <statelessTestsetInfoReporter implementation="org.apache.maven.plugin.surefire.extensions.SurefireStatelessTestsetInfoReporter">
              <disable>${seatkeeper.tests.quiet}</disable>
            </statelessTestsetInfoReporter>
            <forkedProcessTimeoutInSeconds>${seatkeeper.tests.fork-timeout-seconds}</forkedProcessTimeoutInSeconds>
            <properties>
              <configurationParameters>
                ${seatkeeper.tests.junit}
                junit.jupiter.execution.timeout.default = ${seatkeeper.tests.timeout}
              </configurationParameters>
            </properties>
            <includes>
              <include>**/*Test.java</include>
            </includes>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <!-- Maven itself may run on an older JDK: everything that compiles or runs our code uses a JDK 25 found here. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>select-jdk</id>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>${seatkeeper.jdk}</version>
              <!-- Select one even when Maven's own JDK would do: the format check takes java from it, not from the PATH. -->
              <useJdk>Never</useJdk>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <id>integration-tests</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- What tests need, here and in the modules: with -Dmaven.test.skip a first build does not download it. -->
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>org.junit.jupiter</groupId>
          <artifactId>junit-jupiter</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.assertj</groupId>
          <artifactId>assertj-core</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- Error Prone and NullAway take most of the compiler's time. ./seatkeeper builds without them: -Dlint.skip. -->
    <profile>
      <id>lint</id>
      <activation>
        <property>
          <name>!lint.skip</name>
        </property>
      </activation>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                  <arg>-Xplugin:ErrorProne -XepExcludedPaths:.*/target/generated-(test-)?sources/.* -XepOpt:NullAway:AnnotatedPackages=io.seatkeeper -Xep:NullAway:ERROR ${errorprone.for-others}</arg>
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
                <annotationProcessorPaths>
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${errorprone.version}</version>
                  </path>
                  <path>
                    <groupId>com.uber.nullaway</groupId>
                    <artifactId>nullaway</artifactId>
                    <version>${nullaway.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <!-- mvn verify -Pafter-test: only what mvn test has left to do, on the classes that it has compiled. -->
    <profile>
      <id>after-test</id>
      <properties>
        <format.skip>true</format.skip>
        <seatkeeper.phase.compile>none</seatkeeper.phase.compile>
        <seatkeeper.phase.process-classes>none</seatkeeper.phase.process-classes>
        <seatkeeper.phase.test-compile>none</seatkeeper.phase.test-compile>
        <seatkeeper.phase.test>none</seatkeeper.phase.test>
      </properties>
    </profile>
    <profile>
      <id>slow</id>
      <properties>
        <seatkeeper.tests.left-out>long</seatkeeper.tests.left-out>
      </properties>
    </profile>
    <profile>
      <id>long</id>
      <properties>
        <seatkeeper.tests.left-out />
        <seatkeeper.tests.fork-timeout-seconds>14400</seatkeeper.tests.fork-timeout-seconds>
      </properties>
    </profile>
    <!-- mvn verify -Plong-only: the tests that -Pslow leaves out, and no others. -->
    <profile>
      <id>long-only</id>
      <properties>
        <seatkeeper.phase.test>none</seatkeeper.phase.test>
        <seatkeeper.tests.left-out>!long</seatkeeper.tests.left-out>
        <seatkeeper.tests.fork-timeout-seconds>14400</seatkeeper.tests.fork-timeout-seconds>
      </properties>
    </profile>
    <!-- mvn -Dtest=Name verify: whoever names a test wants it. -->
    <profile>
      <id>named</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <seatkeeper.tests.not-unit />
        <seatkeeper.tests.timeout>1 h</seatkeeper.tests.timeout>
        <skipITs>true</skipITs>
        <!-- Some tests are measurements, and print their figures. -->
        <seatkeeper.tests.quiet>false</seatkeeper.tests.quiet>
      </properties>
    </profile>
    <!-- The same for Failsafe's way of naming a test. -->
    <profile>
      <id>named-integration</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <seatkeeper.tests.left-out />
      </properties>
    </profile>
    <!-- ./try has Maven find the libraries and make what is neither Java nor a copy. It compiles the rest itself, apart from
         Maven's own classes: those have passed every check. Tests are known by the folder target/test-classes. -->
    <profile>
      <id>try</id>
      <properties>
        <format.skip>true</format.skip>
        <jacoco.skip>true</jacoco.skip>
      </properties>
      <build>
        <directory>${project.basedir}/target/try/target</directory>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <skipMain>true</skipMain>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <skip>true</skip>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>list-libraries</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>build-classpath</goal>
                </goals>
                <configuration>
                  <outputFile>${project.build.directory}/libraries.txt</outputFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- mvn -Pformat process-sources: rewrites the sources in google-java-format. -->
    <profile>
      <id>format</id>
      <properties>
        <format.mode>--replace</format.mode>
        <format.exit>--replace</format.exit>
      </properties>
    </profile>
  </profiles>
</project>
