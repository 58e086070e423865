package io.gofka.platform.disk;

import io.gofka.common.Clock;
import io.gofka.platform.disk.memory.MemoryDisks;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Directories in memory with the rules of {@link StrictDisk}, used as a node on Windows does. */
public final class StrictDisks implements Disks {
  private final MemoryDisks memory;
  private final StrictDisk.State state = new StrictDisk.State();
  private final Set<FileWindowsHandle> open = new HashSet<>();

  public StrictDisks(Clock clock) {
    memory = new MemoryDisks(64 << 20, clock);
  }

  /** Any disk with these rules, used as on Windows. */
  public static Disk asOnWindows(Disk disk) {
    return new FileWindowsDisk(
        new StrictDisk(disk, "", new StrictDisk.State()), "", new HashSet<>());
  }

  @Override
  public Disk disk(
      String directory,
      String description,
      FileReserve reserve,
      Function<String, ReserveUse> reserveUse) {
    Disk disk = memory.disk(directory, description, reserve, reserveUse);
    return new FileWindowsDisk(new StrictDisk(disk, directory, state), directory, open);
  }

  /** What the file system has refused, even if nobody has noticed. */
  public List<String> refused() {
    synchronized (state) {
      return List.copyOf(state.refused);
    }
  }

  public List<String> openFiles() {
    synchronized (state) {
      return new ArrayList<>(state.open);
    }
  }

  /** The names in a folder as they are stored. */
  public List<String> stored(String folder) throws IOException {
    return memory.disk(folder, FileReserve.none()).list(Disk.ROOT);
  }

  public void losePower() {
    memory.losePower();
  }

  @Override
  public Closeable lock(String directory) throws IOException {
    return memory.lock(directory);
  }

  @Override
  public FileReserve reserve(String directory) {
    return memory.reserve(directory);
  }

  @Override
  public boolean areOnOneDisk(String one, String other) {
    return true;
  }

  @Override
  public boolean areInMemory() {
    return true;
  }

  @Override
  public Space space(String directory) {
    return memory.space(directory);
  }

  @Override
  public Optional<String> bootId() {
    return memory.bootId();
  }
}
