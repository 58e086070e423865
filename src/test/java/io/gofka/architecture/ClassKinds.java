package io.gofka.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameEndingWith;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameStartingWith;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;

/** The kinds of classes that several sets of rules refer to. */
final class ClassKinds {
  static final String[] FEATURES = {
    "io.gofka.protocol.record..",
    "io.gofka.platform.disk..",
    "io.gofka.metadata..",
    "io.gofka.log..",
    "io.gofka.coordinator..",
    "io.gofka.chaos.fault.."
  };

  /**
   * Classes that touch the outside, and say so in their name; nested classes go with the class
   * around them.
   */
  static final DescribedPredicate<JavaClass> SHELL =
      DescribedPredicate.describe(
          "a shell class",
          javaClass -> {
            JavaClass outer = javaClass;
            while (outer.getEnclosingClass().isPresent()) {
              outer = outer.getEnclosingClass().get();
            }
            return simpleNameEndingWith("Verticle").test(outer)
                || simpleNameEndingWith("Shell").test(outer)
                || outer.getSimpleName().equals("NodeRegistry")
                || simpleNameStartingWith("File").test(outer)
                || simpleNameStartingWith("Grpc").test(outer);
          });

  /** A list of bus addresses, or a request that is declared in it. */
  static final DescribedPredicate<JavaClass> ADDRESSES =
      DescribedPredicate.describe(
          "bus addresses", javaClass -> javaClass.getName().matches(".*Addresses(\\$.*)?"));

  /** The classes behind {@code stateIn}. */
  static final DescribedPredicate<JavaClass> FOLDER_STORE =
      DescribedPredicate.describe(
          "the store in a folder",
          javaClass ->
              javaClass.getName().matches("io\\.gofka\\.streams\\.state\\..*(Rocks|Folder).*"));

  private ClassKinds() {}
}
