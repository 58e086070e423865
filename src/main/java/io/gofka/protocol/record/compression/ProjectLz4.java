package io.gofka.protocol.record.compression;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import net.jpountz.lz4.LZ4Exception;

/**
 * The native code of an lz4-java that the user's project has, for example through kafka-clients.
 * Calls use reflection, because the build redirects every other reference to the relocated copy.
 * Any thread.
 *
 * <p>Only the decompressor that checks its bounds is used. The project's codecs in Java are never
 * used: in older versions, they are unsafe with damaged input.
 */
final class ProjectLz4 {
  /** Joined at run time, because the build also relocates string constants. */
  private static final String FACTORY = String.join(".", "net", "jpountz", "lz4", "LZ4Factory");

  private final Object factory;
  private final Object fastCompressor;
  private final Object decompressor;
  private final Method highCompressor;
  private final Method compress;
  private final Method decompress;

  private ProjectLz4(Class<?> factoryClass) throws ReflectiveOperationException {
    Class<?>[] ranges = {byte[].class, int.class, int.class, byte[].class, int.class, int.class};
    Method safeDecompressor = factoryClass.getMethod("safeDecompressor");
    factory = factoryClass.getMethod("nativeInstance").invoke(null);
    fastCompressor = factoryClass.getMethod("fastCompressor").invoke(factory);
    decompressor = safeDecompressor.invoke(factory);
    highCompressor = factoryClass.getMethod("highCompressor", int.class);
    compress = highCompressor.getReturnType().getMethod("compress", ranges);
    decompress = safeDecompressor.getReturnType().getMethod("decompress", ranges);
  }

  /** Empty if the library is missing, or if its native code can't be loaded. */
  static Optional<ProjectLz4> find(ClassLoader loader) {
    try {
      return Optional.of(new ProjectLz4(Class.forName(FACTORY, true, loader)));
    } catch (ReflectiveOperationException | LinkageError unusable) {
      return Optional.empty();
    }
  }

  /** Compresses the beginning of {@code in}, and returns the compressed size. */
  int compress(int level, byte[] in, int length, byte[] out) {
    Object compressor =
        level == Codec.LZ4_DEFAULT_LEVEL ? fastCompressor : call(highCompressor, factory, level);
    return (int) call(compress, compressor, in, 0, length, out, 0, out.length);
  }

  /** As {@link Lz4Block#inflate}. */
  int inflate(byte[] in, int from, int end, byte[] out, int room) {
    return (int) call(decompress, decompressor, in, from, end - from, out, 0, room);
  }

  private static Object call(Method method, Object target, Object... arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException failed) {
      if (failed.getCause() instanceof Error error) {
        throw error;
      }
      // Callers know only the relocated class of this exception.
      throw new LZ4Exception(failed.getCause().getMessage(), failed.getCause());
    } catch (IllegalAccessException hidden) {
      throw new IllegalStateException(hidden);
    }
  }
}
