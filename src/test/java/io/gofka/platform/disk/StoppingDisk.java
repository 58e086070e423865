package io.gofka.platform.disk;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;

/**
 * A disk that counts the operations which change something, and stops at a given one of them, as if
 * the process died there: nothing changes any more, but what is there can still be read.
 */
public final class StoppingDisk extends ForwardingDisk {
  private int operations;
  private int lastOperation = Integer.MAX_VALUE;
  private boolean takesEffect;
  private boolean stopped;

  /** The disk has stopped. */
  public static final class StoppedException extends IOException {
    private static final long serialVersionUID = 1;
  }

  private interface Operation<T> {
    T run() throws IOException;
  }

  private interface Change {
    void run() throws IOException;
  }

  public StoppingDisk(Disk disk) {
    super(disk);
  }

  /** Operations that have succeeded since {@link #stopAfter} or {@link #stopWithin}. */
  public int operations() {
    return operations;
  }

  /** Whether an operation has met the end. */
  public boolean isStopped() {
    return stopped;
  }

  /** From now on so many operations succeed, then none. */
  public void stopAfter(int count) {
    stop(count, false);
  }

  /** The same, but the next one takes effect, too, though its caller gets an exception. */
  public void stopWithin(int count) {
    stop(count, true);
  }

  public void goOn() {
    stop(Integer.MAX_VALUE, false);
  }

  private void stop(int count, boolean nextTakesEffect) {
    operations = 0;
    lastOperation = count;
    takesEffect = nextTakesEffect;
    stopped = false;
  }

  private <T> T count(Operation<T> operation) throws IOException {
    if (operations < lastOperation) {
      operations++;
      return operation.run();
    }
    boolean first = !stopped;
    stopped = true;
    if (first && takesEffect) {
      operation.run();
    }
    throw new StoppedException();
  }

  private void change(Change change) throws IOException {
    count(
        () -> {
          change.run();
          return true;
        });
  }

  @Override
  public DiskFile open(String file) throws IOException {
    return new File(count(() -> disk.open(file)));
  }

  @Override
  public void write(String file, byte[] content) throws IOException {
    change(() -> disk.write(file, content));
  }

  @Override
  public void replace(String file, byte[] content) throws IOException {
    change(() -> disk.replace(file, content));
  }

  @Override
  public void replaceEventually(String file, byte[] content) throws IOException {
    change(() -> disk.replaceEventually(file, content));
  }

  @Override
  public void createFolder(String folder) throws IOException {
    change(() -> disk.createFolder(folder));
  }

  @Override
  public void rename(String from, String to) throws IOException {
    change(() -> disk.rename(from, to));
  }

  @Override
  public void delete(String path) throws IOException {
    change(() -> disk.delete(path));
  }

  @Override
  public void syncFolder(String folder) throws IOException {
    change(() -> disk.syncFolder(folder));
  }

  @Override
  public boolean syncTogether(List<String> folders) {
    try {
      return count(() -> disk.syncTogether(folders));
    } catch (IOException stopped) {
      return false;
    }
  }

  private final class File extends ForwardingFile {
    File(DiskFile file) {
      super(file);
    }

    @Override
    public void write(ByteBuf bytes, int index, int length, long position) throws IOException {
      change(() -> file.write(bytes, index, length, position));
    }

    @Override
    public void write(List<ByteBuf> parts, long position) throws IOException {
      change(() -> file.write(parts, position));
    }

    @Override
    public void truncate(long size) throws IOException {
      change(() -> file.truncate(size));
    }

    @Override
    public void sync() throws IOException {
      change(file::sync);
    }
  }
}
