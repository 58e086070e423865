package io.gofka.protocol.record.compression;

import io.gofka.common.FileDescriptors;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Which codecs lack their library. */
final class CodecLibrary {
  static final String TOO_MANY_FILES = "too many open files";

  /** Looked up once, with the first compressed batch. */
  private static final Map<Codec, String> MISSING = new EnumMap<>(Codec.class);

  private static volatile boolean mayLoadSnappy;
  private static volatile boolean mayLoadZstd;

  static {
    look(Codec.SNAPPY, "org.xerial.snappy.Snappy", "org.xerial.snappy:snappy-java");
    look(Codec.LZ4, "net.jpountz.lz4.LZ4Factory", "at.yawk.lz4:lz4-java");
    look(Codec.ZSTD, "com.github.luben.zstd.ZstdDecompressCtx", "com.github.luben:zstd-jni");
  }

  private CodecLibrary() {}

  private static void look(Codec codec, String itsClass, String artifact) {
    try {
      Class.forName(itsClass, false, CodecLibrary.class.getClassLoader());
    } catch (ClassNotFoundException missing) {
      MISSING.put(codec, artifact);
    }
  }

  /**
   * Whether a native library must not be loaded yet, because the process lacks file descriptors. A
   * class whose initializer has failed once stays unusable until the JVM ends.
   */
  static boolean isPostponed(Codec codec) {
    if (codec == Codec.SNAPPY && !mayLoadSnappy) {
      if (FileDescriptors.areUsedUp()) {
        return true;
      }
      if (CodecFiles.areAvoided()) {
        Snappy.FAILURE.ifPresentOrElse(reportedAtUse -> {}, CodecFiles::deleteOfSnappy);
      }
      mayLoadSnappy = true;
    } else if (codec == Codec.ZSTD && !mayLoadZstd) {
      if (FileDescriptors.areUsedUp()) {
        return true;
      }
      mayLoadZstd = true;
    }
    return false;
  }

  /**
   * lz4 is left out: its library falls back on Java code. The library for snappy does so too,
   * unless it is an older version or a system property forbids it.
   */
  static Optional<String> nativeFailureOf(Codec codec) {
    if (isPostponed(codec)) {
      return Optional.of(TOO_MANY_FILES);
    }
    return switch (codec) {
      case SNAPPY -> Snappy.FAILURE;
      case ZSTD -> Zstd.FAILURE;
      case NONE, GZIP, LZ4 -> Optional.empty();
    };
  }

  private static final class Snappy {
    static final Optional<String> FAILURE = load("org.xerial.snappy.Snappy");
  }

  private static final class Zstd {
    static final Optional<String> FAILURE = load("com.github.luben.zstd.Zstd");
  }

  private static Optional<String> load(String itsClass) {
    try {
      Class.forName(itsClass, true, CodecLibrary.class.getClassLoader());
      return Optional.empty();
    } catch (VirtualMachineError fatal) {
      throw fatal;
    } catch (ClassNotFoundException | Error failure) { // Snappy has an Error of its own.
      return Optional.of(failure.toString().lines().findFirst().orElseThrow());
    }
  }

  static Optional<String> missingFor(Codec codec) {
    return Optional.ofNullable(MISSING.get(codec));
  }
}
