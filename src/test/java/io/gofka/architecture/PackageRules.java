package io.gofka.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameEndingWith;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.gofka.architecture.ClassKinds.ADDRESSES;
import static io.gofka.architecture.ClassKinds.FEATURES;
import static io.gofka.architecture.ClassKinds.SHELL;
import static io.gofka.architecture.Imports.inOrder;
import static io.gofka.architecture.Imports.only;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.gofka.protocol.ApiKey;
import io.gofka.support.PackageOrder;
import java.util.stream.Stream;

/** Which way imports point between the top-level packages. */
final class PackageRules {
  /** The top-level packages, and last the classes beside them. */
  private static final String[] TOP_LEVEL =
      Stream.concat(
              PackageOrder.TOP_LEVEL.stream().map(name -> "io.gofka." + name + ".."),
              Stream.of("io.gofka"))
          .toArray(String[]::new);

  @ArchTest static final ArchRule IMPORTS_POINT_ONE_WAY = inOrder(TOP_LEVEL);

  @ArchTest
  static final ArchRule EVERY_PACKAGE_HAS_ITS_PLACE_IN_THE_ORDER =
      classes().should().resideInAnyPackage(TOP_LEVEL);

  @ArchTest
  static final ArchRule CLIENT_KNOWS_NO_NODE =
      only(
          "io.gofka.client..",
          "io.gofka.client..",
          "io.gofka.schema..",
          "io.gofka.protocol..",
          "io.gofka.common..");

  /**
   * Tools reach a cluster only through a client. They know the form of a bucket's error messages.
   */
  @ArchTest
  static final ArchRule TOOLS_KNOW_NO_NODE =
      only(
          "io.gofka.tools..",
          "io.gofka.tools..",
          "io.gofka.streams..",
          "io.gofka.client..",
          "io.gofka.platform.bucket",
          "io.gofka.schema..",
          "io.gofka.protocol..",
          "io.gofka.common..");

  @ArchTest
  static final ArchRule STREAMS_KNOWS_NO_NODE =
      only(
          "io.gofka.streams..",
          "io.gofka.streams..",
          "io.gofka.client..",
          "io.gofka.protocol..",
          "io.gofka.common..");

  @ArchTest
  static final ArchRule LOGS_AND_COORDINATORS_DECIDE_BY_THE_IMAGE =
      noClasses()
          .that(resideInAnyPackage("io.gofka.log..", "io.gofka.coordinator.."))
          .and(DescribedPredicate.not(SHELL))
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("io.gofka.metadata..")
                  .and(DescribedPredicate.not(resideInAnyPackage("io.gofka.metadata.image")))
                  .and(DescribedPredicate.not(ADDRESSES)));

  /** A broker without mirrors loads the handlers, but no class of the client. */
  @ArchTest
  static final ArchRule HANDLERS_OF_MIRRORS_NEED_NO_CLIENT =
      only(
          "io.gofka.mirror.api",
          "io.gofka.mirror.api",
          "io.gofka.broker.api",
          "io.gofka.metadata..",
          "io.gofka.platform..",
          "io.gofka.protocol..",
          "io.gofka.common..");

  /** The controller takes and answers them as they are: they travel to it from other nodes. */
  @ArchTest
  static final ArchRule REQUESTS_AND_RESPONSES_STOP_AT_THE_EDGE_AND_AT_THE_CONTROLLER =
      noClasses()
          .that()
          .resideInAnyPackage(FEATURES)
          .and()
          .resideOutsideOfPackage("io.gofka.metadata..")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("io.gofka.protocol.message..")
                  .and(simpleNameEndingWith("Request").or(simpleNameEndingWith("Response"))));

  /** Their versions belong to the API layer, and to the way between nodes. */
  @ArchTest
  static final ArchRule NO_FEATURE_ASKS_FOR_THE_VERSION_OF_A_REQUEST =
      noClasses()
          .that()
          .resideInAnyPackage(FEATURES)
          .and()
          .resideOutsideOfPackage("io.gofka.metadata.command..")
          .should()
          .dependOnClassesThat()
          .areAssignableTo(ApiKey.class);

  @ArchTest
  static final ArchRule GENERATOR_STAYS_OUT_OF_THE_RUNTIME =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.gofka.protocol.codegen..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.gofka.protocol.codegen..");

  private PackageRules() {}
}
