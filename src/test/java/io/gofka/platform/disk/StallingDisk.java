package io.gofka.platform.disk;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;

/** A disk that does something before it is listed or a file is synced: waits, or fails. */
public final class StallingDisk extends ForwardingDisk {
  private final Callable<?> before;

  public StallingDisk(Disk disk, Callable<?> before) {
    super(disk);
    this.before = before;
  }

  private void stall() throws IOException {
    try {
      before.call();
    } catch (IOException | RuntimeException failure) {
      throw failure;
    } catch (Exception unexpected) {
      throw new IOException(unexpected);
    }
  }

  @Override
  public List<String> list(String folder) throws IOException {
    stall();
    return disk.list(folder);
  }

  @Override
  public DiskFile open(String file) throws IOException {
    return new ForwardingFile(disk.open(file)) {
      @Override
      public void sync() throws IOException {
        stall();
        file.sync();
      }
    };
  }
}
