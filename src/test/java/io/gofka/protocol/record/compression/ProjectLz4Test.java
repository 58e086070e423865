package io.gofka.protocol.record.compression;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Optional;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A class loader of its own stands for the project, whose lz4 classes differ from the client's. */
class ProjectLz4Test {
  private static final URL[] LIBRARY = {
    LZ4Factory.class.getProtectionDomain().getCodeSource().getLocation()
  };
  private static final ClassLoader JDK = ClassLoader.getPlatformClassLoader();
  private static final byte[] TEXT = "order 17 is shipped; ".repeat(100).getBytes(UTF_8);

  @ParameterizedTest
  @ValueSource(ints = {Codec.LZ4_DEFAULT_LEVEL, 17})
  void blockIsInflatedOnlyIfItIsWholeAndHasRoom(int level) throws IOException {
    try (var project = new URLClassLoader(LIBRARY, JDK)) {
      ProjectLz4 lz4 = ProjectLz4.find(project).orElseThrow();
      byte[] block = new byte[TEXT.length];
      int end = 3 + lz4.compress(level, TEXT, 2_000, block);
      System.arraycopy(block, 0, block, 3, end);
      byte[] out = new byte[2_000];

      assertEquals(2_000, lz4.inflate(block, 3, end, out, 2_000));
      assertArrayEquals(Arrays.copyOf(TEXT, 2_000), out);
      assertThrows(LZ4Exception.class, () -> lz4.inflate(block, 3, end, out, 1_999));
      assertThrows(LZ4Exception.class, () -> lz4.inflate(block, 3, end - 1, out, 2_000));
    }
  }

  @Test
  void missingLibraryIsNotUsed() {
    assertEquals(Optional.empty(), ProjectLz4.find(JDK));
  }

  @Test
  void libraryWhoseNativeCodeFailsIsNotUsed() throws IOException {
    try (var project =
        new URLClassLoader(LIBRARY, JDK) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.endsWith(".LZ4JNI")) {
              throw new UnsatisfiedLinkError("no native code for this processor");
            }
            return super.findClass(name);
          }
        }) {
      assertEquals(Optional.empty(), ProjectLz4.find(project));
    }
  }
}
