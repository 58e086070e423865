package io.gofka.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.lang.ArchRule;
import io.gofka.common.internals.VertxWarnings;
import io.gofka.support.ClassesWithImports;
import java.util.Set;

/**
 * Checks the product against the sets of rules in this package. A set runs only if it is listed
 * here. The sets share this test class so that a build imports the product's classes only once.
 */
@AnalyzeClasses(locations = ArchitectureTest.Product.class)
@ArchTag("ci") // ArchUnit's engine doesn't read @InCi.
class ArchitectureTest {
  @ArchTest static final ArchTests PACKAGES = ArchTests.in(PackageRules.class);
  @ArchTest static final ArchTests FOLDERS = ArchTests.in(FolderRules.class);
  @ArchTest static final ArchTests LOG = ArchTests.in(LogRules.class);
  @ArchTest static final ArchTests LIBRARIES = ArchTests.in(LibraryRules.class);
  @ArchTest static final ArchTests LIBRARY_INTERNALS = ArchTests.in(LibraryInternalsRules.class);
  @ArchTest static final ArchTests DETERMINISM = ArchTests.in(DeterminismRules.class);
  @ArchTest static final ArchTests PUBLIC_NAMES = ArchTests.in(PublicNameRules.class);
  @ArchTest static final ArchTests HTTP = ArchTests.in(HttpRules.class);
  @ArchTest static final ArchTests ADMIN_READERS = ArchTests.in(AdminReaderRules.class);
  @ArchTest static final ArchTests TERMINAL = ArchTests.in(TerminalRules.class);
  @ArchTest static final ArchTests VERTICLES = ArchTests.in(VerticleRules.class);

  /** The compiler inlines the only constants that StandardLogging takes from VertxWarnings. */
  @ArchTest
  static final ArchRule RULES_SEE_WHAT_ONLY_THE_SOURCE_NAMES =
      classes()
          .that()
          .haveSimpleName("StandardLogging")
          .should()
          .dependOnClassesThat()
          .areAssignableTo(VertxWarnings.class);

  public static final class Product implements LocationProvider {
    @Override
    public Set<Location> get(Class<?> test) {
      return Set.of(Location.of(ClassesWithImports.jar().toUri()));
    }
  }
}
