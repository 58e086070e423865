package io.gofka.coordinator.group.message;

import java.util.Optional;

/**
 * Extends the session of a member. Answered with an error code: NONE; REBALANCE_IN_PROGRESS when
 * the member has to join again; or the reason why it isn't a member, or no longer one.
 */
public record Heartbeat(
    String groupId, int generationId, String memberId, Optional<String> groupInstanceId) {}
