package io.gofka.system.process;

import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Adds to a test's failure the log files of the processes that ran during the test. JUnit applies
 * it to every test.
 */
public final class ProcessLogs
    implements BeforeAllCallback,
        BeforeEachCallback,
        TestExecutionExceptionHandler,
        LifecycleMethodExecutionExceptionHandler,
        InvocationInterceptor {
  private static final int MAX_FILES = 30;
  private static final Queue<Output> OUTPUTS = new ConcurrentLinkedQueue<>();

  private record Output(Process process, Path out, Path err) {
    /** Commands that have succeeded are left out. A server has one file for both streams. */
    boolean isOfInterest() {
      return out.equals(err) || process.isAlive() || process.exitValue() != 0;
    }
  }

  static void onStarted(Process process, Path out, Path err) {
    OUTPUTS.add(new Output(process, out, err));
  }

  private static void forgetEnded() {
    OUTPUTS.removeIf(output -> !output.process.isAlive());
  }

  static Throwable withLogFiles(Throwable failure) {
    List<String> files =
        OUTPUTS.stream()
            .filter(Output::isOfInterest)
            .flatMap(output -> Stream.of(output.out, output.err))
            .distinct()
            .filter(file -> file.toFile().length() > 0)
            .limit(MAX_FILES)
            .map(Path::toString)
            .toList();
    if (files.isEmpty() || failure instanceof TestAbortedException) {
      return failure;
    }
    var named =
        new AssertionError(
            failure + "\nLogs of the test's processes:\n  " + String.join("\n  ", files), failure);
    named.setStackTrace(failure.getStackTrace());
    return named;
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    forgetEnded();
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    forgetEnded();
  }

  @Override
  public void interceptDynamicTest(
      Invocation<Void> test, DynamicTestInvocationContext call, ExtensionContext context)
      throws Throwable {
    forgetEnded();
    try {
      test.proceed();
    } catch (Exception | AssertionError failure) {
      throw withLogFiles(failure);
    }
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withLogFiles(failure);
  }

  @Override
  public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withLogFiles(failure);
  }

  @Override
  public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withLogFiles(failure);
  }

  @Override
  public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withLogFiles(failure);
  }

  @Override
  public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withLogFiles(failure);
  }
}
