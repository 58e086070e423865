package io.gofka.metadata.decision;

import java.util.function.IntPredicate;

/**
 * The conditions for electing a partition's leader.
 *
 * @param active whether a broker may be leader and in an ISR
 * @param registered whether a broker is registered
 * @param elr whether eligible leader replicas are kept (KIP-966); without them, the last in-sync
 *     replicas stay in the ISR even when they are fenced
 * @param minIsr the topic's min.insync.replicas
 * @param unclean whether the topic allows unclean leader elections
 * @param byLogs whether all brokers take part in elections by logs
 */
record ElectionRules(
    IntPredicate active,
    IntPredicate registered,
    boolean elr,
    int minIsr,
    boolean unclean,
    boolean byLogs) {}
