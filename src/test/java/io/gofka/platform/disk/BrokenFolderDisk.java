package io.gofka.platform.disk;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A disk on which the files of a single folder can't be opened or synced. */
public final class BrokenFolderDisk extends ForwardingDisk {
  private Optional<String> broken = Optional.empty();

  public BrokenFolderDisk(Disk disk) {
    super(disk);
  }

  public void breakFolder(String folder) {
    broken = Optional.of(folder + "/");
  }

  public void mend() {
    broken = Optional.empty();
  }

  @Override
  public DiskFile open(String name) throws IOException {
    check(name);
    return new ForwardingFile(super.open(name)) {
      @Override
      public void sync() throws IOException {
        check(name);
        super.sync();
      }
    };
  }

  @Override
  public boolean syncTogether(List<String> folders) {
    return broken.isEmpty() && super.syncTogether(folders);
  }

  private void check(String name) throws IOException {
    if (broken.filter(name::startsWith).isPresent()) {
      throw new IOException(name + ": Input/output error");
    }
  }
}
