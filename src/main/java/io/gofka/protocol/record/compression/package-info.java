/**
 * The codecs of record batches. {@link Codec} lists them; each {@link InflatedPieces} inflates a
 * batch in pieces of bounded size, so that a small compressed batch can't fill the memory.
 */
package io.gofka.protocol.record.compression;
