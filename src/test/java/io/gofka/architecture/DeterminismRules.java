package io.gofka.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.gofka.architecture.ClassKinds.FEATURES;
import static io.gofka.architecture.ClassKinds.FOLDER_STORE;
import static io.gofka.architecture.ClassKinds.SHELL;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.gofka.common.Clock;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;

/** Keeps I/O, clocks, threads and unseeded randomness out of the cores. */
final class DeterminismRules {
  /** Classes without I/O, clock and threads, which simulations run as they are. */
  private static final DescribedPredicate<JavaClass> CORE =
      resideInAnyPackage(FEATURES)
          .or(
              resideInAnyPackage(
                  "io.gofka.streams.state..",
                  "io.gofka.streams.operator..",
                  "io.gofka.streams.topology..",
                  "io.gofka.streams.task..",
                  "io.gofka.streams.assign.."))
          .and(DescribedPredicate.not(SHELL.or(FOLDER_STORE)));

  @ArchTest
  static final ArchRule CORES_DO_NO_IO =
      noClasses()
          .that(CORE)
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                      "io.vertx..",
                      "java.nio.file..",
                      "java.nio.channels..",
                      "java.net..",
                      "io.netty.channel..")
                  // Part of what a Disk says, whatever it consists of.
                  .and(
                      DescribedPredicate.not(
                          JavaClass.Predicates.equivalentTo(NoSuchFileException.class))));

  @ArchTest
  static final ArchRule CORES_READ_NO_CLOCK_AND_DRAW_NO_RANDOM_NUMBERS =
      noClasses()
          .that(CORE)
          .should()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(UUID.class, "randomUUID")
          .orShould()
          .callConstructor(Random.class)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(ThreadLocalRandom.class)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(Thread.class);

  /** A task gets the time with each event, and its owner chooses the thread. */
  @ArchTest
  static final ArchRule CORES_OF_STREAMS_HAVE_NO_CLOCK_AND_NO_EXECUTOR =
      noClasses()
          .that(CORE)
          .and()
          .resideInAPackage("io.gofka.streams..")
          .and()
          .doNotHaveSimpleName("Now") // The owner of a task reads the clock by it.
          .should()
          .dependOnClassesThat(
              JavaClass.Predicates.assignableTo(Clock.class)
                  .or(JavaClass.Predicates.assignableTo(Executor.class)));

  /** The others here measure how many nanoseconds something takes. */
  @ArchTest
  static final ArchRule ONLY_THE_CLOCK_READS_THE_TIME =
      noClasses()
          .that()
          .resideOutsideOfPackage("io.gofka.protocol.codegen..")
          .and()
          .doNotBelongToAnyOf(Clock.class)
          .and()
          .haveNameNotMatching(
              ".*\\.(LogCleanerVerticle|ProcessorWaits|BlockedThreadLog|PendingRequest|Stopwatch)(\\$.*)?")
          .should()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(Instant.class, "now");

  private DeterminismRules() {}
}
