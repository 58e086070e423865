package io.gofka.metadata.image;

/**
 * An election that may have lost committed records, but none below an offset.
 *
 * @param leaderEpoch of the winner
 * @param safeEndOffset the winner had all committed records below it; 0 if that is unknown
 */
public record UncleanElection(int leaderEpoch, long safeEndOffset) {}
