package io.gofka.mirror.plan;

import java.util.Map;

/**
 * The share groups of the source. They are listed apart from the other groups, so that a failure
 * holds up only one kind.
 *
 * @param groups with their start offsets
 * @param settings by group, the settings that are set for the group itself
 */
public record ShareGroupsView(
    Listing<Map<String, GroupView>> groups, Map<String, Listing<Map<String, String>>> settings) {
  public static final ShareGroupsView NONE = new ShareGroupsView(Listing.of(Map.of()), Map.of());
}
