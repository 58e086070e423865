package io.gofka.mirror.copy;

import java.util.OptionalLong;

/**
 * How far a mirrored partition is behind its source. Times are monotonic.
 *
 * @param offsets as of the source's last answer; empty before the first
 * @param answeredAtMs when the source last told its end
 * @param completeAtMs the latest time of which everything that the source had is here
 * @param isCaughtUp whether the source's current leader has confirmed the log and has nothing more
 * @param problem why the last step failed, or none is taken; empty while the copy works
 */
public record CopyLag(
    OptionalLong offsets,
    OptionalLong answeredAtMs,
    OptionalLong completeAtMs,
    boolean isCaughtUp,
    String problem) {}
