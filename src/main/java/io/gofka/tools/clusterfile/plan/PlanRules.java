package io.gofka.tools.clusterfile.plan;

import java.util.Optional;

/**
 * What a plan may do besides adding and altering.
 *
 * @param deletes whether it removes what the file owns and doesn't have
 * @param setsAllPasswords whether users and connectors that exist get their secrets again
 * @param login the user who applies the plan, whom it never deletes
 */
public record PlanRules(boolean deletes, boolean setsAllPasswords, Optional<String> login) {
  public static final PlanRules NO_DELETIONS = new PlanRules(false, false, Optional.empty());
  public static final PlanRules WITH_DELETIONS = new PlanRules(true, false, Optional.empty());
}
