package io.gofka.platform.disk.memory;

import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.ReserveUse;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** One directory of {@link MemoryDisks}. */
final class MemoryDirectory implements Disk {
  /** With less free space, deleted files are removed at once. */
  private static final int NEARLY_FULL_PART = 8;

  private final MemoryDisks disks;
  private final String root;
  private final String description;
  private final Function<String, ReserveUse> reserveUse;

  MemoryDirectory(
      MemoryDisks disks, String root, String description, Function<String, ReserveUse> reserveUse) {
    this.disks = disks;
    this.root = root;
    this.description = description;
    this.reserveUse = reserveUse;
  }

  @Override
  public String description() {
    return description;
  }

  private String path(String name) {
    return name.isEmpty() ? root : root + '/' + name;
  }

  // ---- names

  @Override
  public List<String> list(String folder) {
    return disks.list(path(folder));
  }

  @Override
  public boolean isFolder(String name) {
    return disks.isFolder(path(name));
  }

  @Override
  public void createFolder(String folder) throws IOException {
    disks.createFolder(path(folder));
  }

  @Override
  public void rename(String from, String to) throws IOException {
    disks.rename(path(from), path(to));
  }

  @Override
  public void delete(String name) {
    disks.delete(path(name));
  }

  @Override
  public void syncFolder(String folder) throws IOException {
    disks.syncFolder(path(folder));
  }

  // ---- files

  @Override
  public DiskFile open(String file) throws IOException {
    return new MemoryFile(disks.findOrCreate(path(file)), reserveUse.apply(file), disks);
  }

  private Content existing(String file) throws IOException {
    return disks.find(path(file)).orElseThrow(() -> new NoSuchFileException(path(file)));
  }

  @Override
  public long size(String file) throws IOException {
    return existing(file).size();
  }

  @Override
  public long lastWrittenMs(String file) throws IOException {
    return existing(file).writtenMs();
  }

  @Override
  public void noteWritten(String file, long timestampMs) {
    disks.find(path(file)).ifPresent(content -> content.writtenMs(timestampMs));
  }

  @Override
  public Optional<byte[]> read(String file, int maxBytes) throws IOException {
    Optional<Content> content = disks.find(path(file));
    if (content.isPresent() && content.get().size() > maxBytes) {
      throw new IOException(file + " has more than the allowed " + maxBytes + " bytes");
    }
    return readStart(file, maxBytes);
  }

  @Override
  public Optional<byte[]> readStart(String file, int maxBytes) {
    return disks
        .find(path(file))
        .map(
            content -> {
              byte[] bytes = new byte[(int) Math.min(content.size(), maxBytes)];
              content.read(ByteBuffer.wrap(bytes), 0);
              return bytes;
            });
  }

  @Override
  public void write(String file, byte[] content) throws IOException {
    write(disks.findOrCreate(path(file)), file, content);
  }

  private void write(Content target, String file, byte[] content) throws IOException {
    target.truncate(0);
    target.write(Unpooled.wrappedBuffer(content), 0, content.length, 0, reserveUse.apply(file));
    target.writtenMs(disks.timestampMs());
  }

  @Override
  public void replace(String file, byte[] content) throws IOException {
    replaceEventually(file, content);
    int slash = file.lastIndexOf('/');
    syncFolder(slash < 0 ? ROOT : file.substring(0, slash));
  }

  @Override
  public void replaceEventually(String file, byte[] content) throws IOException {
    String temporary = file + TEMPORARY;
    Content written = disks.findOrCreate(path(temporary));
    write(written, temporary, content);
    written.sync();
    rename(temporary, file);
  }

  // ---- space

  @Override
  public boolean refusesWrites(long bytes) {
    return disks.space().freeBytes() < bytes;
  }

  @Override
  public boolean isFull() {
    return disks.space().freeBytes() < disks.space().maxBytes() / NEARLY_FULL_PART;
  }

  @Override
  public void requireRoom(String file) throws IOException {
    disks.space().take(1, reserveUse.apply(file));
    disks.space().give(1);
  }
}
