package io.gofka.protocol.record.compression;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * The codecs of record batches, with their numbers in the attributes and their names in settings.
 */
public enum Codec {
  NONE(0, "none"),
  GZIP(1, "gzip"),
  SNAPPY(2, "snappy"),
  LZ4(3, "lz4"),
  ZSTD(4, "zstd");

  /** Kafka's default of {@code compression.lz4.level}, which selects the fast mode. */
  public static final int LZ4_DEFAULT_LEVEL = 9;

  public static final int ZSTD_DEFAULT_LEVEL = 3;

  /** Cached, because it is needed for every batch. */
  private static final List<Optional<Codec>> BY_ID = Stream.of(values()).map(Optional::of).toList();

  private static final int GZIP_BUFFER_BYTES = 8 * 1024;

  private final int id;
  private final String configName;

  Codec(int id, String configName) {
    this.id = id;
    this.configName = configName;
  }

  public int id() {
    return id;
  }

  public String configName() {
    return configName;
  }

  public static Optional<Codec> ofId(int id) {
    return id >= 0 && id < BY_ID.size() ? BY_ID.get(id) : Optional.empty();
  }

  /**
   * The Maven artifact that is missing for this codec. Only a node inside a test can lack one: it
   * uses the libraries that the test's Kafka client has.
   */
  public Optional<String> missingLibrary() {
    return CodecLibrary.missingFor(this);
  }

  /** Whether the native library can't be loaded until the process has closed some files. */
  public boolean waitsForFileDescriptors() {
    return CodecLibrary.isPostponed(this);
  }

  /** An Error, because callers take an exception for a sign of invalid bytes. */
  private void requireFileDescriptors() {
    if (waitsForFileDescriptors()) {
      throw new UnsatisfiedLinkError(
          "the library of %s can't be loaded now: %s"
              .formatted(configName, CodecLibrary.TOO_MANY_FILES));
    }
  }

  /** Why the codec's native library can't be loaded. The first call loads it. */
  public Optional<String> nativeFailure() {
    return CodecLibrary.nativeFailureOf(this);
  }

  /**
   * Inflates the bytes between position and limit, which must stay unchanged until the pieces are
   * closed. Takes ownership of the buffer object, whose position and byte order change.
   *
   * @throws IOException here or while reading, when the bytes are not of this codec
   */
  public InflatedPieces inflating(ByteBuffer compressed) throws IOException {
    requireFileDescriptors();
    return switch (this) {
      case NONE -> throw new IllegalArgumentException("there is nothing to inflate");
      case GZIP -> new GzipPieces(compressed);
      case SNAPPY -> new SnappyPieces(compressed);
      case LZ4 -> new Lz4Pieces(compressed, true);
      case ZSTD ->
          OlderZstdPieces.areNeeded()
              ? new OlderZstdPieces(compressed)
              : new ZstdPieces(compressed);
    };
  }

  /**
   * The same for the formats before Kafka 0.11. Writers of magic 0 compute a wrong checksum for the
   * header of an lz4 frame (KIP-57), so it is ignored; the message's CRC covers that header.
   */
  public InflatedPieces inflatingOldMessage(ByteBuffer compressed) throws IOException {
    requireFileDescriptors();
    return this == LZ4 ? new Lz4Pieces(compressed, false) : inflating(compressed);
  }

  /** Compresses what is written; the output is complete when the stream is closed. */
  OutputStream deflating(OutputStream plain, int level) throws IOException {
    requireFileDescriptors();
    return switch (this) {
      case NONE -> plain;
      case GZIP -> new LevelledGzip(plain, level);
      case SNAPPY -> new SnappyFrameOutputStream(plain);
      case LZ4 -> new Lz4FrameWriter(plain, level);
      case ZSTD -> ZstdStreams.deflating(plain, level);
    };
  }

  int defaultLevel() {
    return switch (this) {
      case NONE, SNAPPY -> 0;
      case GZIP -> Deflater.DEFAULT_COMPRESSION;
      case LZ4 -> LZ4_DEFAULT_LEVEL;
      case ZSTD -> ZSTD_DEFAULT_LEVEL;
    };
  }

  private static final class LevelledGzip extends GZIPOutputStream {
    LevelledGzip(OutputStream out, int level) throws IOException {
      super(out, GZIP_BUFFER_BYTES);
      def.setLevel(level);
    }

    @Override
    public void close() throws IOException {
      try {
        super.close();
      } finally {
        // Releases its native memory at once, instead of leaving it to the garbage collector.
        def.end();
      }
    }
  }
}
