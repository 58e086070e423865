package io.gofka.support;

import java.io.Closeable;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Marks a test class that bounds real time with {@link Hang#assertWithin}. In the long run, no
 * other test runs beside this class.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
public @interface Alone {
  /** Registered for all tests in {@code META-INF/services}. */
  final class Guard implements BeforeAllCallback {
    private static volatile boolean declared;

    /** Whether the running test class has the annotation. */
    static boolean isDeclared() {
      return declared;
    }

    /** Whether the running test has the processors for itself. */
    public static boolean isInForce() {
      return declared && TestRun.CURRENT == TestRun.LONG;
    }

    /** JUnit closes the stored values when the class has ended. */
    @Override
    public void beforeAll(ExtensionContext context) {
      var store = context.getStore(ExtensionContext.Namespace.create(Alone.class));
      if (context.getRequiredTestClass().isAnnotationPresent(Alone.class)) {
        declared = true;
        store.put("declared", (Closeable) () -> declared = false);
      }
      if (TestRun.CURRENT == TestRun.LONG) {
        MachineLock processors = MachineLock.PROCESSORS;
        store.put("lock", declared ? processors.exclusive() : processors.shared());
      }
    }
  }
}
