package io.gofka.coordinator.group.message;

import java.util.List;
import java.util.Set;

/**
 * Asks for the groups that this broker coordinates. Answered with a {@link Result}; fails with
 * COORDINATOR_LOAD_IN_PROGRESS while some of them are being loaded.
 *
 * @param states returns only groups in these states, in lower case; empty for all
 * @param types returns only groups of these types, in lower case; empty for all
 */
public record ListGroups(Set<String> states, Set<String> types) {
  public static final String CLASSIC = "classic";

  /**
   * @param protocolType empty for a group that only keeps offsets
   */
  public record Listed(String groupId, String protocolType, String state, String type) {}

  /** The groups, in the order of their ids within each partition. */
  public record Result(List<Listed> groups) {
    public Result {
      groups = List.copyOf(groups);
    }

    public static Result ofAll(List<List<Listed>> partitions) {
      return new Result(partitions.stream().flatMap(List::stream).toList());
    }
  }

  public ListGroups {
    states = Set.copyOf(states);
    types = Set.copyOf(types);
  }
}
