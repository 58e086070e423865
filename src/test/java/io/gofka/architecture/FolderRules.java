package io.gofka.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.gofka.architecture.ClassKinds.ADDRESSES;
import static io.gofka.architecture.Imports.inOrder;
import static io.gofka.architecture.Imports.only;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.stream.Stream;

/** Which way imports point inside a top-level package. {@link LogRules} covers {@code log}. */
final class FolderRules {
  @ArchTest
  static final ArchRule BUS_KNOWS_NO_FEATURE =
      only("io.gofka.platform.bus..", "io.gofka.platform.bus..", "io.gofka.common..");

  @ArchTest
  static final ArchRule PARTS_OF_THE_PLATFORM_SHARE_ONLY_THE_BUS =
      slices()
          .matching("io.gofka.platform.(*)..")
          .should()
          .notDependOnEachOther()
          .ignoreDependency(alwaysTrue(), resideInAnyPackage("io.gofka.platform.bus"))
          .ignoreDependency(
              resideInAnyPackage("io.gofka.platform.bucket"),
              nameMatching(".*\\.config\\.Remote(Config|Requests.*)"));

  @ArchTest
  static final ArchRule METADATA_FOLDERS =
      inOrder(
          "io.gofka.metadata.image",
          "io.gofka.metadata.raft..",
          "io.gofka.metadata.record",
          "io.gofka.metadata.command",
          "io.gofka.metadata.election",
          "io.gofka.metadata.decision",
          "io.gofka.metadata.recovery",
          "io.gofka.metadata.controller",
          "io.gofka.metadata.node");

  @ArchTest
  static final ArchRule RAFT_KNOWS_NOTHING_OF_WHAT_IT_REPLICATES =
      only(
          "io.gofka.metadata.raft..",
          "io.gofka.metadata.raft..",
          "io.gofka.platform..",
          "io.gofka.common..");

  @ArchTest
  static final ArchRule RAFT_FOLDERS =
      inOrder(
          "io.gofka.metadata.raft",
          "io.gofka.metadata.raft.core",
          "io.gofka.metadata.raft.formation",
          "io.gofka.metadata.raft.storage",
          "io.gofka.metadata.raft.shell");

  @ArchTest
  static final ArchRule RUNTIME_KNOWS_NO_COORDINATOR =
      noClasses()
          .that()
          .resideInAPackage("io.gofka.coordinator.runtime..")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage("io.gofka.coordinator..")
                  .and(
                      DescribedPredicate.not(
                          resideInAnyPackage("io.gofka.coordinator.runtime.."))));

  @ArchTest
  static final ArchRule COORDINATORS_ASK_EACH_OTHER_OVER_THE_BUS =
      slices()
          .matching("io.gofka.coordinator.(*)..")
          .should()
          .notDependOnEachOther()
          .ignoreDependency(
              alwaysTrue(), resideInAnyPackage("io.gofka.coordinator.runtime..").or(ADDRESSES))
          .ignoreDependency(
              resideInAnyPackage("io.gofka.coordinator.group.."),
              resideInAnyPackage("io.gofka.coordinator.share.state"));

  @ArchTest
  static final ArchRule BROKER_FOLDERS =
      inOrder("io.gofka.broker.telemetry..", "io.gofka.broker.api..", "io.gofka.broker.network..");

  private static final String[] FOLDERS_OF_STREAMS =
      Stream.of(
              "state",
              "operator",
              "topology",
              "task",
              "access",
              "query",
              "assign",
              "status",
              "instance",
              "driver")
          .map(name -> "io.gofka.streams." + name + "..")
          .toArray(String[]::new);

  @ArchTest static final ArchRule STREAMS_FOLDERS = inOrder(FOLDERS_OF_STREAMS);

  @ArchTest
  static final ArchRule EVERY_FOLDER_OF_STREAMS_HAS_ITS_PLACE_IN_THE_ORDER =
      classes()
          .that()
          .resideInAPackage("io.gofka.streams.*..")
          .should()
          .resideInAnyPackage(FOLDERS_OF_STREAMS);

  private FolderRules() {}
}
