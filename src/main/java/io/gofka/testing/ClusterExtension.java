package io.gofka.testing;

import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Does what {@link GofkaTest} and {@link FreshTopic} say. Keeps nothing itself: JUnit may share it.
 */
final class ClusterExtension implements BeforeAllCallback, AfterAllCallback, ParameterResolver {
  private static final Namespace CLUSTERS = Namespace.create(ClusterExtension.class);

  ClusterExtension() {}

  @Override
  public void beforeAll(ExtensionContext context) {
    Optional<GofkaTest> wanted = ofThisClass(context);
    wanted.ifPresent(
        test ->
            context
                .getStore(CLUSTERS)
                .put(GofkaCluster.class, start(test, context.getRequiredTestClass())));
  }

  /** A nested class without the annotation has the cluster of the class around it. */
  private static Optional<GofkaTest> ofThisClass(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getRequiredTestClass(), GofkaTest.class);
  }

  private static GofkaCluster start(GofkaTest test, Class<?> testClass) {
    GofkaCluster.Builder builder = GofkaCluster.builder().nodes(test.nodes()).topics(test.topics());
    for (String setting : test.settings()) {
      int equals = setting.indexOf('=');
      if (equals < 1) {
        throw new IllegalArgumentException(
            "A setting of "
                + testClass.getName()
                + " must be name=value, and is \""
                + setting
                + "\"");
      }
      builder.setting(setting.substring(0, equals).strip(), setting.substring(equals + 1).strip());
    }
    return builder.start();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (ofThisClass(context).isPresent()) {
      GofkaCluster cluster =
          context.getStore(CLUSTERS).remove(GofkaCluster.class, GofkaCluster.class);
      if (cluster != null) {
        cluster.close();
      }
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == GofkaCluster.class
        || parameter.isAnnotated(FreshTopic.class);
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    GofkaCluster cluster = context.getStore(CLUSTERS).get(GofkaCluster.class, GofkaCluster.class);
    Optional<FreshTopic> topic = parameter.findAnnotation(FreshTopic.class);
    if (topic.isEmpty()) {
      return cluster;
    }
    if (parameter.getParameter().getType() != String.class) {
      throw new ParameterResolutionException(
          "A parameter with @FreshTopic is the name of a topic, and must be a String: "
              + parameter.getParameter());
    }
    return cluster.createTopic(topic.get().partitions());
  }
}
