package io.gofka.dashboard.area.node;

import io.gofka.common.Role;
import io.gofka.dashboard.cluster.NodeState;
import java.util.Optional;

/** What has been done to nodes on purpose. */
public interface OnPurpose {
  /** For a cluster in which no faults can be caused. */
  OnPurpose NOTHING =
      new OnPurpose() {
        @Override
        public Optional<String> of(NodeState node, Role role) {
          return Optional.empty();
        }

        @Override
        public boolean canKill(NodeState node) {
          return false;
        }
      };

  /** The state in a predicate: {@code killed} for {@code is killed}. */
  static String stateOf(String predicate) {
    return predicate.replaceFirst("^(is|has a) ", "");
  }

  /**
   * A predicate, such as {@code is killed} or {@code has a hung disk}; empty for a node that nobody
   * has touched.
   */
  Optional<String> of(NodeState node, Role role);

  /** Whether somebody who reports owns the process of a node, and can kill and pause it. */
  boolean canKill(NodeState node);
}
