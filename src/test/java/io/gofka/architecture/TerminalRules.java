package io.gofka.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Text reaches the terminal only through {@code Terminal}, which escapes control characters. */
final class TerminalRules {
  @ArchTest
  static final ArchRule STANDARD_STREAMS_OF_THE_PROCESS =
      only(
          "Main|StandardStreams|MemoryWatch|GoalRunner",
          "(System|FileDescriptor)\\.(out|err)",
          "commands print to CommandOutput.out() and err()");

  @ArchTest
  static final ArchRule BYTES_OF_THE_STANDARD_OUTPUT =
      only(
          "ConsumeCommand|FolderPrinter",
          "StandardStreams\\.out",
          "only the printers of OutputOptions write bytes");

  @ArchTest
  static final ArchRule UNFILTERED_TEXT =
      only(
          "GofkaCommand|HelpCommand|WrongLine",
          "Terminal\\.withColours",
          "only the help has colours");

  private TerminalRules() {}

  private static ArchRule only(String classes, String members, String reason) {
    return noClasses()
        .that()
        .resideInAnyPackage("io.gofka", "io.gofka.cli..", "io.gofka.tools..")
        .and()
        .haveNameNotMatching(".*\\.(" + classes + ")(\\$.*)?")
        .should()
        .accessTargetWhere(
            DescribedPredicate.<JavaAccess<?>>describe(
                "the target is " + members,
                access ->
                    (access.getTargetOwner().getSimpleName() + "." + access.getName())
                        .matches(members)))
        .because(reason);
  }
}
