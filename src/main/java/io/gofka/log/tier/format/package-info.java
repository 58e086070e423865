/**
 * The objects of a partition in the bucket. They never change, and every later release must read
 * them. An {@link ObjectKey} is {@code <folder>/<generation>-<leader epoch>-<8 hex digits>.<kind>}:
 *
 * <ul>
 *   <li>{@code .log}, a {@link Piece}: whole record batches, exactly as in a segment.
 *   <li>{@code .meta}, its {@link PieceMeta}, with the same name.
 *   <li>{@code .manifest}, a {@link Manifest}: all pieces of the partition in one generation.
 * </ul>
 *
 * <p>A manifest that adds offsets has the name of its last piece. Every other manifest has a name
 * of its own. Releases 0.3.0 and 0.4.0 break this rule in one case: their repair of a gap at the
 * partition's end adds offsets under a name of its own.
 *
 * <p>Metas and manifests have an {@link Envelope}: three letters, the version as a digit, the body,
 * and an int32 CRC-32C of the key's last part (UTF-8) followed by all earlier bytes. Numbers are
 * big-endian; a varint is that of Kafka's records, a string a varint length and UTF-8.
 *
 * <pre>
 * "GTP1", a meta
 *   chunks         int32 count; each: int64 endOffset, int32 sizeBytes, int64 maxTimestampMs,
 *                  int32 CRC-32C. The first begins at byte 0 of the piece, each other after the last
 *   aborted        int32 count; each: int64 producerId, firstOffset, lastOffset, lastStableOffset
 *   producers      the rest: a producer snapshot ("GPS3") at the piece's end
 *
 * "GTM1", a manifest; all numbers are varints
 *   topic          string name, partition count, replication factor, count of settings;
 *                  each: string key, string value
 *   startOffset, endOffset, lastEpoch
 *   baseOffset     of the first piece; each other begins where the one before it ends
 *   folders        count; each: string folder (empty: the manifest's own), count of pieces
 *     each piece   generation*, leaderEpoch*, int32 random, endOffset*, sizeBytes, metaBytes,
 *                  maxTimestampMs*, uploadedMs*
 *
 * "GTP2", a meta with its {@link PieceOrigin}
 *   int64 round and run of the mark, int64 baseOffset, int32 lastEpoch, int64 uploadedMs
 *   previous       int32 length (0: none) and UTF-8 of its key; without the folder if that is the same
 *   the body of "GTP1"
 *
 * "GTM2", a manifest with a mark
 *   int64 round and run of the mark
 *   the body of "GTM1"; a folder may occur more than once, and generations may fall
 * </pre>
 *
 * <p>A field with * is the difference to the piece before. Before the first piece, the end offset
 * is {@code baseOffset}, and the others are 0. Version 2 is written only when no node is older than
 * 0.3.0.
 */
package io.gofka.log.tier.format;
