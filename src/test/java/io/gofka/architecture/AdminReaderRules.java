package io.gofka.architecture;

import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Releases of Kafka answer and refuse in different ways, so each answer is decoded only once. */
final class AdminReaderRules {
  @ArchTest
  static final ArchRule TOOLS_USE_THE_READERS_OF_THE_CLIENT =
      noClasses()
          .that()
          .resideInAnyPackage("io.gofka.tools..", "io.gofka.dashboard..", "io.gofka.cli..")
          .should()
          .dependOnClassesThat(
              nameMatching(
                  ".*\\.(DescribeLogDirs|DescribeConfigs|ListOffsets)(Request|Response).*"))
          .because("LogDirectories, ResourceSettings and LeaderOffsets read these answers");

  private AdminReaderRules() {}
}
