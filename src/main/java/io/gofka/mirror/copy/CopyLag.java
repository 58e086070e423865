package io.gofka.mirror.copy;

import java.util.OptionalLong;

/**
 * How far a mirrored partition is behind its source. Times are monotonic.
 *
 * @param offsets as of the source's last answer; empty before the first
 * @param answeredAtMs when the source last told its end
 * @param completeAtMs the latest time of which everything that the source had is here
 * @param isCaughtUp whether the source's current leader has confirmed the log and has nothing more
 * @param skipped offsets that the source deleted before this leader had copied them
 * @param problem why the last step failed; empty while the copy works
 */
public record CopyLag(
    OptionalLong offsets,
    OptionalLong answeredAtMs,
    OptionalLong completeAtMs,
    boolean isCaughtUp,
    long skipped,
    String problem) {}
