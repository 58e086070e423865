package io.gofka.platform.disk;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.common.Payload;
import io.netty.buffer.ByteBuf;
import io.netty.util.AbstractReferenceCounted;
import io.netty.util.ReferenceCounted;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * An open file of a {@link FileWindowsDisk}, which may close it in order to rename it. Its next use
 * opens it again. It is never mapped, because a mapped file can't be truncated or deleted.
 */
final class FileWindowsHandle extends AbstractReferenceCounted implements DiskFile {
  private final FileWindowsDisk disk;

  /** Shared by reads, writes and syncs; exclusive while the file is suspended. */
  private final ReadWriteLock use = new ReentrantReadWriteLock();

  private String name;
  private DiskFile file; // Null while it is closed.
  private volatile boolean syncFailed; // Has to outlive the closing.

  FileWindowsHandle(FileWindowsDisk disk, String name, DiskFile file) {
    this.disk = disk;
    this.name = name;
    this.file = file;
  }

  FileWindowsDisk disk() {
    return disk;
  }

  String name() {
    return name;
  }

  /** Waits for calls in progress and closes the file; further calls wait for {@link #resume}. */
  void suspend() {
    use.writeLock().lock();
    DiskFile closing = file;
    file = null;
    try {
      if (closing != null) {
        closing.release();
      }
    } catch (UncheckedIOException failure) {
      syncFailed = true; // What was written may be lost.
    }
  }

  void resume(String newName) {
    name = newName;
    use.writeLock().unlock();
  }

  private interface Call<T> {
    T on(DiskFile file) throws IOException;
  }

  private interface Action {
    void on(DiskFile file) throws IOException;
  }

  @CanIgnoreReturnValue
  private <T> T call(Call<T> call) throws IOException {
    use.readLock().lock();
    try {
      return call.on(opened());
    } finally {
      use.readLock().unlock();
    }
  }

  private void run(Action action) throws IOException {
    call(
        opened -> {
          action.on(opened);
          return opened;
        });
  }

  private synchronized DiskFile opened() throws IOException {
    if (file == null) {
      if (refCnt() == 0) {
        throw new ClosedChannelException();
      }
      file = disk.reopen(name);
    }
    return file;
  }

  @Override
  public long size() throws IOException {
    return call(DiskFile::size);
  }

  @Override
  public void write(ByteBuf bytes, int index, int length, long position) throws IOException {
    run(opened -> opened.write(bytes, index, length, position));
  }

  @Override
  public void read(ByteBuffer target, long position) throws IOException {
    run(opened -> opened.read(target, position));
  }

  @Override
  public void truncate(long size) throws IOException {
    run(opened -> opened.truncate(size));
  }

  @Override
  public void sync() throws IOException {
    if (syncFailed) {
      throw new IOException("an earlier sync has failed");
    }
    try {
      run(DiskFile::sync);
    } catch (IOException failure) {
      syncFailed = true;
      throw failure;
    }
  }

  @Override
  public void trustSyncsAgain() {
    try {
      run(DiskFile::trustSyncsAgain);
      syncFailed = false;
    } catch (IOException closed) {
      // The next sync fails then.
    }
  }

  /** Java can't tell on Windows. */
  @Override
  public boolean isResident(long position, int length) {
    return length == 0;
  }

  @Override
  public Payload region(long position, int length) {
    return new FileRegionPayload(new FileCopyingRegion(retain(), position, length), length);
  }

  @Override
  public FileWindowsHandle retain() {
    super.retain();
    return this;
  }

  @Override
  protected void deallocate() {
    disk.close(this);
  }

  @Override
  public ReferenceCounted touch(Object hint) {
    return this;
  }
}
