package io.gofka.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A JUnit test class with a cluster, which starts before its first test and is closed after the
 * last one. Tests get it as a parameter, and share it: each should have topics of its own.
 *
 * <pre>{@code
 * @GofkaTest
 * class BillingTest {
 *   @Test
 *   void eachOrderIsBilled(GofkaCluster cluster, @FreshTopic String orders) {
 *     ...
 *   }
 * }
 * }</pre>
 *
 * <p>Constructors and the methods for {@code @BeforeAll} and {@code @BeforeEach} may have such
 * parameters, too. Nested classes use the cluster of the class around them.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(ClusterExtension.class)
public @interface GofkaTest {
  /** As {@link GofkaCluster.Builder#nodes}. */
  int nodes() default 1;

  /** As {@link GofkaCluster.Builder#topics}. */
  String[] topics() default {};

  /** Settings of all brokers, by their Kafka names, such as {@code message.max.bytes=5000000}. */
  String[] settings() default {};
}
