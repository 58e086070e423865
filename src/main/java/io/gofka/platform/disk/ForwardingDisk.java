package io.gofka.platform.disk;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A disk that leaves everything to another one; for disks that do something more with some of it.
 */
public abstract class ForwardingDisk implements Disk {
  protected final Disk disk;

  protected ForwardingDisk(Disk disk) {
    this.disk = disk;
  }

  @Override
  public String description() {
    return disk.description();
  }

  @Override
  public DiskFile open(String file) throws IOException {
    return disk.open(file);
  }

  @Override
  public DiskFile openUncached(String file) throws IOException {
    return disk.openUncached(file);
  }

  @Override
  public List<String> list(String folder) throws IOException {
    return disk.list(folder);
  }

  @Override
  public boolean isFolder(String path) {
    return disk.isFolder(path);
  }

  @Override
  public long size(String file) throws IOException {
    return disk.size(file);
  }

  @Override
  public long lastWrittenMs(String file) throws IOException {
    return disk.lastWrittenMs(file);
  }

  @Override
  public void noteWritten(String file, long timestampMs) {
    disk.noteWritten(file, timestampMs);
  }

  @Override
  public Optional<byte[]> read(String file, int maxBytes) throws IOException {
    return disk.read(file, maxBytes);
  }

  @Override
  public Optional<byte[]> readStart(String file, int maxBytes) throws IOException {
    return disk.readStart(file, maxBytes);
  }

  @Override
  public void write(String file, byte[] content) throws IOException {
    disk.write(file, content);
  }

  @Override
  public void replace(String file, byte[] content) throws IOException {
    disk.replace(file, content);
  }

  @Override
  public void replaceEventually(String file, byte[] content) throws IOException {
    disk.replaceEventually(file, content);
  }

  @Override
  public void createFolder(String folder) throws IOException {
    disk.createFolder(folder);
  }

  @Override
  public void create() throws IOException {
    disk.create();
  }

  @Override
  public void rename(String from, String to) throws IOException {
    disk.rename(from, to);
  }

  @Override
  public void delete(String path) throws IOException {
    disk.delete(path);
  }

  @Override
  public void syncFolder(String folder) throws IOException {
    disk.syncFolder(folder);
  }

  @Override
  public boolean syncTogether(List<String> folders) {
    return disk.syncTogether(folders);
  }

  @Override
  public boolean reportsErrorsTogether() {
    return disk.reportsErrorsTogether();
  }

  @Override
  public boolean isSyncing() {
    return disk.isSyncing();
  }

  @Override
  public boolean refusesWrites(long bytes) {
    return disk.refusesWrites(bytes);
  }

  @Override
  public boolean lacksFileDescriptors() {
    return disk.lacksFileDescriptors();
  }

  @Override
  public boolean isFull() {
    return disk.isFull();
  }

  @Override
  public void requireRoom(String file) throws IOException {
    disk.requireRoom(file);
  }

  @Override
  public void restoreReserve() throws IOException {
    disk.restoreReserve();
  }
}
