/**
 * Reading from the bucket: records for fetches, offsets by time, and the metas that replicas adopt.
 *
 * <p>Start with {@link RemoteReads}, of which a broker has one, run by {@link RemoteReadsVerticle}.
 * It goes from a pointer through manifest and meta to chunks, each a {@link Download}. {@link
 * ChunkCache} decides when these begin, and how long they stay. {@link RemoteSearch} finds a time.
 */
package io.gofka.log.tier.read;
