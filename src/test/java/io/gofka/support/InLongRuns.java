package io.gofka.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * A test that takes long, and whose subject has quicker tests, too. CI leaves it out; {@code
 * -Dgofka.all=true} runs it, as before a release.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("long")
@EnabledIf(
    value = "io.gofka.support.Amount#includesAllTests",
    disabledReason = "runs with -Dgofka.all=true")
public @interface InLongRuns {}
