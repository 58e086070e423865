package io.gofka.log.partition;

/**
 * Where a truncated log will end.
 *
 * @param wantedOffset the offset that was asked for
 * @param baseOffset of the segment that becomes the last one
 * @param position that segment's new size
 * @param offset the new log end; below the wanted offset within a batch, and before a gap
 */
public record LogCut(long wantedOffset, long baseOffset, int position, long offset) {}
