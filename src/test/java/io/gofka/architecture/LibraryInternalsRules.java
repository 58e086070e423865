package io.gofka.architecture;

import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.regex.Pattern;

/** Only adapters use a library's internals, which any upgrade may change. */
final class LibraryInternalsRules {
  private static final String[] ADAPTERS = {
    "io.gofka.common.internals", "io.gofka.cluster.internals"
  };

  /** Vert.x's TLS factories count too: they depend on how Vert.x builds its pipeline. */
  private static final String INTERNAL_PACKAGES =
      "(io\\.vertx|io\\.netty|com\\.hazelcast)\\b.*\\.(impl|internal|spi\\.tls)\\b.*";

  @ArchTest
  static final ArchRule ONLY_ADAPTERS_USE_THE_INTERNALS_OF_LIBRARIES =
      noClasses()
          .that()
          .resideOutsideOfPackages(ADAPTERS)
          .should()
          .dependOnClassesThat(nameMatching(INTERNAL_PACKAGES))
          .orShould()
          .accessTargetWhere(accessTo("io\\.netty\\..*\\.unsafe\\(.*"));

  /** StreamSocket names only its own handler. */
  @ArchTest
  static final ArchRule ONLY_ADAPTERS_FIND_THE_HANDLERS_OF_VERTX_BY_NAME =
      noClasses()
          .that()
          .resideOutsideOfPackages(ADAPTERS)
          .and()
          .doNotHaveSimpleName("StreamSocket")
          .should()
          .accessTargetWhere(
              accessTo(
                  ".*ChannelPipeline\\.(addBefore|get|context|remove|replace)\\(java.lang.String.*"));

  /** KafkaServerVerticle and TlsHandshake name only their own handlers. */
  @ArchTest
  static final ArchRule ONLY_ADAPTERS_ADD_A_HANDLER_AFTER_A_HANDLER_OF_VERTX =
      noClasses()
          .that()
          .resideOutsideOfPackages(ADAPTERS)
          .and()
          .haveNameNotMatching(".*\\.(KafkaServerVerticle|TlsHandshake)")
          .should()
          .accessTargetWhere(accessTo(".*ChannelPipeline\\.addAfter\\(.*"));

  /** PlainValues opens the user's records. */
  @ArchTest
  static final ArchRule REFLECTION_OPENS_NO_LIBRARY =
      noClasses()
          .that()
          .haveNameNotMatching(".*\\.PlainValues(\\$.*)?")
          .should()
          .accessTargetWhere(
              accessTo("java\\.lang\\..*\\.((set|trySet)Accessible|privateLookupIn)\\(.*"));

  private static DescribedPredicate<JavaAccess<?>> accessTo(String fullNames) {
    Pattern pattern = Pattern.compile(fullNames);
    return DescribedPredicate.describe(
        "the target matches " + fullNames,
        access -> pattern.matcher(access.getTarget().getFullName()).matches());
  }

  private LibraryInternalsRules() {}
}
