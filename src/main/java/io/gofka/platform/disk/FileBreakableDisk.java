package io.gofka.platform.disk;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.function.Function;

/**
 * A disk that can be made slow, hung or full on purpose. Without a fault it passes everything on.
 *
 * <p>When it is full, it behaves like a real full disk with its {@link FileReserve}: files that may
 * not use the reserve can't grow, everything else works. No byte on the disk differs from what a
 * real fault would leave.
 */
public final class FileBreakableDisk extends ForwardingDisk {
  private final DiskFaults faults;
  private final Function<String, ReserveUse> reserveUse;

  /**
   * @param reserveUse by the name of a file, as in the disk itself
   */
  public FileBreakableDisk(Disk disk, DiskFaults faults, Function<String, ReserveUse> reserveUse) {
    super(disk);
    this.faults = faults;
    this.reserveUse = reserveUse;
  }

  /** Blocks, as the kernel does for a device that takes long. */
  private void delay() throws IOException {
    long delayMs = faults.state().delayMs();
    if (delayMs > 0 || faults.isHung()) {
      try {
        faults.awaitEndOfHang();
        Thread.sleep(delayMs);
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while a slow disk was simulated");
      }
    }
  }

  @Override
  public DiskFile open(String file) throws IOException {
    return new BreakableFile(disk.open(file), reserveUse.apply(file));
  }

  @Override
  public DiskFile openToWrite(String file) throws IOException {
    return new BreakableFile(disk.openToWrite(file), reserveUse.apply(file));
  }

  @Override
  public void write(String file, byte[] content) throws IOException {
    delay();
    disk.write(file, content);
  }

  @Override
  public void replace(String file, byte[] content) throws IOException {
    delay();
    disk.replace(file, content);
  }

  @Override
  public void replaceEventually(String file, byte[] content) throws IOException {
    delay();
    disk.replaceEventually(file, content);
  }

  @Override
  public void syncFolder(String folder) throws IOException {
    delay();
    disk.syncFolder(folder);
  }

  /** A hang counts as a sync that doesn't end, so workers write, and event loops stay free. */
  @Override
  public boolean isSyncing() {
    return faults.isHung() || disk.isSyncing();
  }

  @Override
  public boolean refusesWrites(long bytes) {
    return faults.state().full() || disk.refusesWrites(bytes);
  }

  @Override
  public boolean isFull() {
    return faults.state().full() || disk.isFull();
  }

  @Override
  public void requireRoom(String file) throws IOException {
    requireRoom(reserveUse.apply(file));
    disk.requireRoom(file);
  }

  private void requireRoom(ReserveUse use) throws IOException {
    if (use.inForce() == ReserveUse.NONE && faults.state().full()) {
      throw full();
    }
  }

  @Override
  public void restoreReserve() throws IOException {
    if (faults.state().full()) {
      throw full();
    }
    disk.restoreReserve();
  }

  private static IOException full() {
    return new IOException("No space left on device (on purpose)");
  }

  private final class BreakableFile extends ForwardingFile {
    private final ReserveUse use;

    BreakableFile(DiskFile file, ReserveUse use) {
      super(file);
      this.use = use;
    }

    private void beforeWrite(long end) throws IOException {
      delay();
      if (use.inForce() == ReserveUse.NONE && faults.state().full() && end > file.size()) {
        throw full();
      }
    }

    @Override
    public void write(ByteBuf bytes, int index, int length, long position) throws IOException {
      beforeWrite(position + length);
      file.write(bytes, index, length, position);
    }

    @Override
    public void write(List<ByteBuf> parts, long position) throws IOException {
      long end = position;
      for (ByteBuf part : parts) {
        end += part.readableBytes();
      }
      beforeWrite(end);
      file.write(parts, position);
    }

    @Override
    public void sync() throws IOException {
      delay();
      file.sync();
    }
  }
}
