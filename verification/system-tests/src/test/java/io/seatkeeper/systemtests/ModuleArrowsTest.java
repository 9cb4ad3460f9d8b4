package io.seatkeeper.systemtests;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Holds the modules to the arrows between them, and the libraries to the modules that may know
 * them.
 */
class ModuleArrowsTest {
  private static final JavaClasses SEATKEEPER =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("io.seatkeeper");

  /**
   * The node's packages are called {@code server}: shops' payment providers are written for them.
   */
  private static final String NODE = "io.seatkeeper.server.*..";

  private static final String PROGRAM = "io.seatkeeper.server";

  private static final String FEATURES =
      "events sales orders payment tickets accounting mail imports webhooks pages";

  /** A module's packages, and those of other modules that it may not know. */
  record Arrow(String module, List<String> unknown) {
    ArchRule rule() {
      return noClasses()
          .that()
          .resideInAPackage(module)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(unknown.toArray(String[]::new));
    }

    @Override
    public String toString() {
      return module + " knows nothing of " + unknown;
    }
  }

  static List<Arrow> arrows() {
    String core = "io.seatkeeper.core..";
    String replication = "io.seatkeeper.replication..";
    String simulation = "io.seatkeeper.simulation..";
    String testbed = "io.seatkeeper.testbed..";
    return List.of(
        new Arrow(core, List.of(replication, simulation, NODE, testbed, PROGRAM)),
        new Arrow(replication, List.of(simulation, NODE, testbed, PROGRAM)),
        new Arrow(simulation, List.of(replication, NODE, testbed, PROGRAM)),
        new Arrow(NODE, List.of(simulation, testbed, PROGRAM, "io.seatkeeper.reader..")),
        new Arrow(testbed, List.of(PROGRAM)));
  }

  @ParameterizedTest
  @MethodSource("arrows")
  void shouldSatisfyEveryModuleDependencyRule(Arrow arrow) {
    arrow.rule().check(SEATKEEPER);
  }

  /**
   * A feature must work alike in a restored cluster and in one with cells, without code of its own
   * for either. It sees them only through interfaces such as {@code PendingDecisions}.
   */
  @Test
  void shouldKeepRestoresCellsAndMovesOutOfOrdinaryFeatures() {
    noClasses()
        .that()
        .resideInAPackage(NODE)
        .and()
        .resideOutsideOfPackages(groups("restore", "cells", "moves", "cluster", "http", "cli"))
        .and()
        .resideOutsideOfPackages(PROGRAM + ".api", PROGRAM + ".api.kinds")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(groups("restore", "cells", "moves"))
        .check(SEATKEEPER);
  }

  /**
   * A feature says whom it asks through {@code CellCall}, {@code Cells} and {@code EventHomes}. The
   * exceptions have formats that name cells: the change feed's cursor, the prefix of a receipt's
   * number, and the place of the record of scanner codes.
   */
  @Test
  void shouldKeepTheTopologyAndThePhasesOfMovesOutOfOrdinaryFeatures() {
    String features = FEATURES + " personaldata appearance translations workspace files";
    noClasses()
        .that()
        .resideInAnyPackage(groups(features.split(" ")))
        .and()
        .haveNameNotMatching(".*\\.(changefeed\\..*|ReceiptNumbers|TicketsFeature)")
        .should()
        .dependOnClassesThat()
        .haveNameMatching("io\\.seatkeeper\\..*\\.Cell(Directory|Registry|Move|Move\\$.*)?")
        .check(SEATKEEPER);
  }

  @Test
  void shouldKeepFeaturesOutOfTheFoldersThatAllOfThemUse() {
    noClasses()
        .that()
        .resideInAnyPackage(groups("state", "files"))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(groups(FEATURES.split(" ")))
        .check(SEATKEEPER);
  }

  private static String[] groups(String... names) {
    return Stream.of(names).map(name -> PROGRAM + "." + name + "..").toArray(String[]::new);
  }

  @Test
  void shouldGiveServicesTheirCollaboratorsInsteadOfFeaturesOrTheContext() {
    noClasses()
        .that()
        .resideOutsideOfPackages(PROGRAM + ".api", PROGRAM + ".http")
        .and()
        .areNotAssignableTo(ApiFeature.class)
        .and()
        .areNotAssignableTo(ApiContext.class)
        .should()
        .dependOnClassesThat(assignableTo(ApiFeature.class).or(assignableTo(ApiContext.class)))
        .check(SEATKEEPER);
  }

  @Test
  void shouldHaveNoPackageCycles() {
    slices().matching("io.seatkeeper.(**)").should().beFreeOfCycles().check(SEATKEEPER);
  }

  /** A class's name says which one is meant. */
  @Test
  void shouldGiveEachClassANameOfItsOwn() {
    Map<String, List<String>> homes =
        SEATKEEPER.stream()
            .filter(type -> type.isTopLevelClass() && !isGenerated(type))
            .collect(groupingBy(JavaClass::getSimpleName, mapping(JavaClass::getName, toList())));

    assertThat(homes.values()).filteredOn(names -> names.size() > 1).isEmpty();
  }

  private static boolean isGenerated(JavaClass type) {
    return type.getPackageName().equals("io.seatkeeper.core.codec.wire")
        || type.getSimpleName().endsWith("JsonAdapter")
        || type.getSimpleName().endsWith("JsonComponent")
        || type.getSimpleName().equals("package-info");
  }

  @Test
  void shouldKeepTheStateToItsEngine() {
    noClasses()
        .that()
        .resideOutsideOfPackages("io.seatkeeper.core.engine..", "io.seatkeeper.core.state..")
        .should()
        .dependOnClassesThat(
            DescribedPredicate.describe(
                "can change the state",
                type ->
                    type.getPackageName().equals("io.seatkeeper.core.state")
                        && !type.isInterface()
                        && !type.isRecord()
                        && !type.isAssignableTo(RuntimeException.class)))
        .because("SeatEngine.apply is the only writer; everyone else sees views")
        .check(SEATKEEPER);
  }

  @Test
  void shouldKeepTheRaftLibraryInReplication() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.seatkeeper.replication..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.ratis..")
        .because("the boundary stays real so that the choice of a Raft library can be made again")
        .check(SEATKEEPER);
  }

  @Test
  void shouldKeepProtobufInTheCodec() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.seatkeeper.core.codec..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("com.google.protobuf..", "io.seatkeeper.core.codec.wire..")
        .check(SEATKEEPER);
  }

  @Test
  void shouldKeepTheTracesLibraryInOnePackage() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.seatkeeper.server.telemetry..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.opentelemetry..")
        .because("the log tells a CommandTrace, and does not know who listens")
        .check(SEATKEEPER);
  }

  @Test
  void shouldKeepTheHttpLibraryInTheServer() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.seatkeeper.core..", "io.seatkeeper.replication..", "io.seatkeeper.simulation..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.vertx..", "io.netty..", "io.avaje..", "picocli..", "io.micrometer..")
        .check(SEATKEEPER);
  }
}
