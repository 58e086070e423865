package io.gofka.broker.api;

import io.gofka.common.Principal;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.net.InetAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Refuses what a test says, and notes what it was asked. */
public final class RefusingAuthorizer implements Authorizer {
  private final Predicate<String> refused;
  private final Set<String> questions = new LinkedHashSet<>();

  /**
   * @param refused is given the operation, type and name of a resource, as in {@code READ TOPIC
   *     orders}
   */
  public RefusingAuthorizer(Predicate<String> refused) {
    this.refused = refused;
  }

  @Override
  public synchronized boolean may(
      Principal principal, InetAddress host, Operation operation, ResourceType type, String name) {
    return answer(operation + " " + type + " " + name);
  }

  @Override
  public synchronized boolean maySomewhere(
      Principal principal, InetAddress host, Operation operation, ResourceType type) {
    return answer(operation + " any " + type);
  }

  private boolean answer(String question) {
    questions.add(question);
    return !refused.test(question);
  }

  /** Each question since the last call, once, in the order in which they came. */
  public synchronized List<String> questions() {
    List<String> asked = List.copyOf(questions);
    questions.clear();
    return asked;
  }
}
