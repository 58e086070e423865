package io.gofka.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** The names of types and loggers that users see stay the same when internal classes move. */
final class PublicNameRules {
  /** The folders below the public packages may change with each release. */
  @ArchTest
  static final ArchRule USERS_OF_STREAMS_SEE_ONLY_PUBLIC_TYPES =
      showOnly(
          "io.gofka.streams", "java\\..*|io\\.smallrye\\.mutiny|io\\.gofka\\.(client|streams)");

  /** All others of ours, and the libraries, have other names in the jar for tests. */
  @ArchTest
  static final ArchRule TESTS_SEE_ONLY_TYPES_THAT_KEEP_THEIR_NAMES =
      showOnly("io.gofka.testing", "java\\..*|io\\.gofka\\.testing");

  /** A logger with the name of its class would get another name when the class moves. */
  @ArchTest
  static final ArchRule LOGGERS_ARE_NAMED_IN_ONE_PLACE =
      noClasses().should().callMethod(LoggerFactory.class, "getLogger", Class.class);

  /**
   * The public types of a package name only types of the packages that match, also as type
   * arguments.
   */
  private static ArchRule showOnly(String aPackage, String allowedPackages) {
    return classes()
        .that()
        .resideInAPackage(aPackage)
        .and()
        .arePublic()
        .should(
            new ArchCondition<JavaClass>("show only types of " + allowedPackages) {
              @Override
              public void check(JavaClass type, ConditionEvents events) {
                Stream<JavaClass> ofMembers =
                    type.getMembers().stream()
                        .filter(member -> member.getModifiers().contains(JavaModifier.PUBLIC))
                        .map(JavaMember::getAllInvolvedRawTypes)
                        .flatMap(Set::stream);
                Stream.concat(ofMembers, type.getAllClassesSelfIsAssignableTo().stream())
                    .filter(shown -> !shown.getPackageName().matches(allowedPackages))
                    .forEach(
                        shown ->
                            events.add(
                                SimpleConditionEvent.violated(
                                    type, type.getName() + " shows " + shown.getName())));
              }
            });
  }

  private PublicNameRules() {}
}
