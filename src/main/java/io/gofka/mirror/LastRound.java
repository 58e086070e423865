package io.gofka.mirror;

import io.gofka.mirror.plan.MirrorPlan;
import java.util.List;
import java.util.OptionalLong;

/**
 * What the manager's last round has found, for the status. Times are monotonic.
 *
 * @param version of the mirror
 * @param offsetsCopiedAtMs when group offsets were last copied, in this round or an earlier one
 * @param groups how many had offsets to copy then
 */
record LastRound(
    long version,
    long endedAtMs,
    List<MirrorPlan.Problem> problems,
    OptionalLong offsetsCopiedAtMs,
    int groups) {}
