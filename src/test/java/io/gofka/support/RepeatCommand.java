package io.gofka.support;

import java.util.List;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.StringJoiner;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.opentest4j.TestAbortedException;

/**
 * Adds the command that repeats it to each failure during one of a test's {@link Seeds}. Registered
 * for all tests in {@code META-INF/services}.
 */
public final class RepeatCommand
    implements TestInstancePreConstructCallback,
        AfterEachCallback,
        TestExecutionExceptionHandler,
        InvocationInterceptor {
  /** The options that decide whether a test runs, or what it does with a seed. */
  private static final List<String> OPTIONS =
      List.of("gofka.long", "gofka.all", Seeds.MINUTES, "gofka.peer", "gofka.streams.standbys");

  @Override
  public void preConstructTestInstance(
      TestInstanceFactoryContext factory, ExtensionContext context) {
    Seeds.end(); // A disabled test is constructed, but has no afterEach.
  }

  @Override
  public void afterEach(ExtensionContext context) {
    Seeds.end();
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withCommand(context, failure);
  }

  @Override
  public void interceptDynamicTest(
      Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context)
      throws Throwable {
    try {
      invocation.proceed();
    } catch (Throwable failure) {
      throw withCommand(context, failure);
    }
  }

  private static Throwable withCommand(ExtensionContext context, Throwable failure) {
    OptionalLong seed = Seeds.current();
    if (seed.isEmpty() || failure instanceof TestAbortedException) {
      return failure;
    }
    if (context.getTestMethod().isEmpty()) {
      return withCommand(context.getParent().orElseThrow(), failure);
    }
    String command =
        command(
            context.getRequiredTestClass().getSimpleName(),
            context.getRequiredTestMethod().getName(),
            seed.getAsLong(),
            System.getProperties());
    return new AssertionError(failure + "\nrepeat: " + command, failure);
  }

  static String command(String testClass, String method, long seed, Properties options) {
    String test = testClass + "#" + method;
    var command = new StringJoiner(" ").add("./mvnw -B");
    command.add(
        testClass.endsWith("IT")
            ? "verify -Dit.test=" + test + " -Dtest=None -Dsurefire.failIfNoSpecifiedTests=false"
            : "test -Dtest=" + test);
    if (Boolean.parseBoolean(options.getProperty("gofka.ci"))) {
      command.add("-Pci");
    }
    for (String option : OPTIONS) {
      if (options.containsKey(option)) {
        command.add("-D" + option + "=" + options.getProperty(option));
      }
    }
    return command.add("-D" + Seeds.SEED + "=" + seed).toString();
  }
}
