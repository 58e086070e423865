package io.gofka.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import java.util.Arrays;

/** Builds rules for the imports between packages. */
final class Imports {
  private Imports() {}

  static ArchRule only(String aPackage, String... allowed) {
    return noClasses()
        .that()
        .resideInAPackage(aPackage)
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("io.gofka..")
                .and(DescribedPredicate.not(resideInAnyPackage(allowed))))
        .as(aPackage + " imports nothing of ours but " + String.join(", ", allowed));
  }

  /** Each package may import those named before it, not those behind. */
  static ArchRule inOrder(String... packages) {
    CompositeArchRule rule = null;
    for (int i = 0; i < packages.length - 1; i++) {
      ArchRule next =
          noClasses()
              .that()
              .resideInAPackage(packages[i])
              .should()
              .dependOnClassesThat()
              .resideInAnyPackage(Arrays.copyOfRange(packages, i + 1, packages.length));
      rule = rule == null ? CompositeArchRule.of(next) : rule.and(next);
    }
    return rule.as("imports point from " + String.join(" ← ", packages));
  }
}
