package io.gofka.dashboard.cluster;

import io.gofka.common.HostPort;
import io.gofka.common.Role;
import java.util.Optional;
import java.util.Set;

/**
 * A node, and what it has last reported.
 *
 * @param nodeId its name in the configuration
 * @param id its numeric id
 * @param address where other nodes reach it
 * @param heardAtMs when its last report came, in milliseconds since 1970; 0 before the first
 * @param lost why there is no news from it; empty while its reports come in time
 * @param report the last one when the node is lost
 */
public record NodeState(
    String nodeId,
    int id,
    Set<Role> roles,
    Optional<HostPort> address,
    long heardAtMs,
    Optional<NoReport> lost,
    Report report) {
  public NodeState {
    roles = Set.copyOf(roles);
  }

  /** A section of the report; empty when the node has not sent it, or when it can't be read. */
  public <T> Optional<T> find(Section<T> section) {
    return report.find(section);
  }

  /** As {@link #find}, but with the defaults of all fields instead of nothing. */
  public <T> T section(Section<T> section) {
    return find(section).orElseGet(section::empty);
  }
}
