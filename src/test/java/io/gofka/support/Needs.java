package io.gofka.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Declares each {@link Need} of a test. The quick run leaves such a test out. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@InCi
@ExtendWith(Needs.Check.class)
public @interface Needs {
  Need[] value();

  /** Looks for programs after all conditions, so that a skipped test needs no program. */
  final class Check implements ExecutionCondition, BeforeAllCallback, BeforeEachCallback {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      return declared(context)
          .filter(need -> need.mayBeMissing() && !need.isMet())
          .findFirst()
          .map(need -> ConditionEvaluationResult.disabled(need.message()))
          .orElse(ConditionEvaluationResult.enabled("No need skips the test."));
    }

    @Override
    public void beforeAll(ExtensionContext context) {
      requirePrograms(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
      requirePrograms(context);
    }

    private static void requirePrograms(ExtensionContext context) {
      declared(context).filter(need -> !need.mayBeMissing()).forEach(Need::require);
    }

    private static Stream<Need> declared(ExtensionContext context) {
      return AnnotationSupport.findAnnotation(context.getElement(), Needs.class).stream()
          .flatMap(needs -> Stream.of(needs.value()));
    }
  }
}
