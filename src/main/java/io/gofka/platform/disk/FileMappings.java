package io.gofka.platform.disk;

import io.gofka.common.Loggers;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.util.List;
import org.slf4j.Logger;

/**
 * Checks whether a part of a file is in memory, by mapping it briefly. The mapping has to be
 * released at once: left to the garbage collector, it would keep deleted segments on disk. Java has
 * a public API for this only since release 22; before, sun.misc.Unsafe is needed, which later
 * releases may deny.
 */
interface FileMappings {
  /** Also false when unknown: then a worker reads the bytes. */
  boolean isResident(FileChannel file, long position, int length) throws IOException;

  /** The first way that works in this virtual machine. */
  static FileMappings find() {
    for (Candidate candidate : List.<Candidate>of(Arenas::new, Cleaner::new)) {
      try {
        return candidate.make();
      } catch (Throwable missing) {
        Loggers.of(FileMappings.class)
            .debug("This way of releasing mappings is not available", missing);
      }
    }
    Logger log = Loggers.of(FileMappings.class);
    log.warn(
        "This Java can't release file mappings: workers read all records that were not written recently");
    return (file, position, length) -> false;
  }

  /** Throws when the virtual machine doesn't have or allow it. */
  interface Candidate {
    FileMappings make() throws Throwable;
  }

  /** Uses {@code java.lang.foreign.Arena}, since release 22. */
  final class Arenas implements FileMappings {
    private static final int SINCE = 22;
    private final MethodHandle open;
    private final MethodHandle map;
    private final MethodHandle isLoaded;
    private final MethodHandle close;

    Arenas() throws ReflectiveOperationException {
      if (Runtime.version().feature() < SINCE) {
        throw new NoSuchMethodException("a preview before release " + SINCE);
      }
      MethodHandles.Lookup lookup = MethodHandles.publicLookup();
      Class<?> arena = Class.forName("java.lang.foreign.Arena");
      Class<?> segment = Class.forName("java.lang.foreign.MemorySegment");
      open = lookup.findStatic(arena, "ofConfined", MethodType.methodType(arena));
      map =
          lookup.findVirtual(
              FileChannel.class,
              "map",
              MethodType.methodType(segment, MapMode.class, long.class, long.class, arena));
      isLoaded = lookup.findVirtual(segment, "isLoaded", MethodType.methodType(boolean.class));
      close = lookup.findVirtual(arena, "close", MethodType.methodType(void.class));
    }

    @Override
    public boolean isResident(FileChannel file, long position, int length) throws IOException {
      try {
        Object arena = open.invoke();
        try {
          Object mapped = map.invoke(file, MapMode.READ_ONLY, position, (long) length, arena);
          return (boolean) isLoaded.invoke(mapped);
        } finally {
          close.invoke(arena);
        }
      } catch (IOException | RuntimeException | Error failure) {
        throw failure;
      } catch (Throwable impossible) {
        throw new IllegalStateException(impossible);
      }
    }
  }

  /** Uses {@code sun.misc.Unsafe}, which earlier releases allow. */
  final class Cleaner implements FileMappings {
    private final MethodHandle unmap;

    Cleaner() throws Throwable {
      Class<?> unsafe = Class.forName("sun.misc.Unsafe");
      var field = unsafe.getDeclaredField("theUnsafe");
      field.setAccessible(true);
      unmap =
          MethodHandles.lookup()
              .findVirtual(
                  unsafe, "invokeCleaner", MethodType.methodType(void.class, ByteBuffer.class))
              .bindTo(field.get(null));
      unmap.invoke(ByteBuffer.allocateDirect(1)); // Throws here if access is denied.
    }

    @Override
    public boolean isResident(FileChannel file, long position, int length) throws IOException {
      MappedByteBuffer mapped = file.map(MapMode.READ_ONLY, position, length);
      try {
        return mapped.isLoaded();
      } finally {
        unmap(mapped);
      }
    }

    private void unmap(MappedByteBuffer mapped) {
      try {
        unmap.invoke((ByteBuffer) mapped);
      } catch (Throwable failure) {
        throw new IllegalStateException("a mapping can't be released", failure);
      }
    }
  }
}
