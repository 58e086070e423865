package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryLimitTest {
  private static final long MB = 1 << 20;

  @TempDir Path root;

  private void write(String file, Object text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text + "\n");
  }

  @Test
  void theLowestLimitOfTheGroupsAboveCounts() throws IOException {
    write("proc/self/cgroup", "0::/kubepods/pod-1/broker");
    write("sys/fs/cgroup/kubepods/memory.max", 9_000 * MB);
    write("sys/fs/cgroup/kubepods/pod-1/memory.max", 384 * MB);
    write("sys/fs/cgroup/kubepods/pod-1/broker/memory.max", "max");
    assertEquals(384 * MB, MemoryLimit.read(root).bytes());
  }

  @Test
  void aContainerOfTheFirstVersionHasItsGroupAtTheTop() throws IOException {
    write("proc/self/cgroup", "5:cpu,cpuacct:/docker/4f1\n4:memory:/docker/4f1\n0::/");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", 512 * MB);
    assertEquals(512 * MB, MemoryLimit.read(root).bytes());
  }

  @Test
  void withoutALimitNothingIsBound() {
    MemoryLimit none = MemoryLimit.read(root);
    assertEquals(256, none.processors(256));
    assertEquals(1024 * MB, none.directBytes(1024 * MB));
    assertEquals(Optional.empty(), none.warning(64_000 * MB));
  }

  @ParameterizedTest
  @CsvSource({"128, 1, 1", "128, 64, 2", "384, 64, 3", "1024, 64, 8", "1024, 4, 4"})
  void eachProcessorNeedsMemory(long limitMb, int available, int used) {
    assertEquals(used, new MemoryLimit(limitMb * MB).processors(available));
  }

  @ParameterizedTest
  @CsvSource({"256, 122, 32", "384, 122, 122", "512, 256, 144", "1536, 1024, 352"})
  void directBuffersGetWhatTheHeapLeaves(long limitMb, long heapMb, long directMb) {
    MemoryLimit limit = new MemoryLimit(limitMb * MB);
    assertEquals(directMb * MB, limit.directBytes(heapMb * MB));
    assertEquals(Optional.empty(), limit.warning(heapMb * MB));
  }

  @ParameterizedTest
  @CsvSource({"1536, 1024, 0", "2048, 512, 896"})
  void otherProcessesGetWhatHeapAndBuffersLeave(long limitMb, long heapMb, long spareMb) {
    assertEquals(spareMb * MB, new MemoryLimit(limitMb * MB).spareBytes(heapMb * MB));
  }

  @Test
  void aHeapThatDoesNotFitIsNamedAndLeavesBuffersToWorkWith() {
    MemoryLimit limit = new MemoryLimit(1024 * MB);
    assertEquals(128 * MB, limit.directBytes(1024 * MB));
    String warning = limit.warning(1024 * MB).orElseThrow();
    assertTrue(warning.contains("1024 MB, but this process is limited to 1024 MB"), warning);
  }
}
