package io.gofka.protocol.record.compression;

import org.xerial.snappy.Snappy;

/**
 * The temporary files of the codecs' native code. The libraries of snappy and lz4 delete theirs
 * only when the JVM ends in order. The library of zstd deletes its file at once.
 */
public final class CodecFiles {
  private static volatile boolean areAvoided;

  private CodecFiles() {}

  /**
   * For a process that must leave nothing when it is killed: lz4 runs in plain Java, and snappy's
   * file is deleted once it is loaded. Must be called before a codec is used.
   */
  public static void avoid() {
    areAvoided = true;
  }

  static boolean areAvoided() {
    return areAvoided;
  }

  /** The loaded code goes on working. A file that the user has named is not temporary. */
  static void deleteOfSnappy() {
    if (System.getProperty("org.xerial.snappy.lib.path") == null) {
      Snappy.cleanUp();
    }
  }
}
