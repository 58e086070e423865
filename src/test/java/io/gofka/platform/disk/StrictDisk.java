package io.gofka.platform.disk;

import io.gofka.common.Payload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A disk with the rules of Windows in their strictest reading, which include those of macOS:
 *
 * <ul>
 *   <li>Names keep their case, but are found in any case.
 *   <li>Names of devices, with any ending, and names that end in a dot are refused.
 *   <li>An open file can't be renamed, replaced or deleted, nor can its folder.
 *   <li>Files must not be mapped, since nobody could tell when they may be truncated.
 * </ul>
 *
 * <p>That folders can't be synced is left out: {@link FileDisk} doesn't try it on Windows.
 */
public final class StrictDisk extends ForwardingDisk {
  private static final Pattern SPECIAL =
      Pattern.compile("(?i)(con|prn|aux|nul|com\\d|lpt\\d)(\\..*)?|.*[. ]|.*[<>:\"|?*\\\\].*");

  /** What the directories of one machine share; also their lock. */
  static final class State {
    final List<String> open = new ArrayList<>();
    final List<String> refused = new ArrayList<>();
  }

  private final String directory;
  private final State state;

  StrictDisk(Disk disk, String directory, State state) {
    super(disk);
    this.directory = directory;
    this.state = state;
  }

  private IOException refuse(String path, String why) {
    state.refused.add(path + " " + why);
    return new AccessDeniedException(path, null, why);
  }

  /** The path in the case in which it is stored, as far as it exists. */
  private String stored(String path) throws IOException {
    String found = ROOT;
    for (String name : path.split("/", -1)) {
      if (SPECIAL.matcher(name).matches()) {
        throw refuse(path, "is a special name");
      }
      String leaf =
          disk.list(found).stream().filter(name::equalsIgnoreCase).findFirst().orElse(name);
      found = found.isEmpty() ? leaf : found + '/' + leaf;
    }
    return found;
  }

  private String closed(String path) throws IOException {
    String stored = stored(path);
    String whole = directory + '/' + stored;
    if (state.open.stream().anyMatch(file -> (file + '/').startsWith(whole + '/'))) {
      throw refuse(path, "is in use");
    }
    return stored;
  }

  @Override
  public DiskFile open(String file) throws IOException {
    synchronized (state) {
      String whole = directory + '/' + stored(file);
      DiskFile opened = disk.open(stored(file));
      state.open.add(whole);
      return new ForwardingFile(opened) {
        private int references = 1;

        @Override
        public boolean isResident(long position, int length) {
          return mapped(super.isResident(position, length));
        }

        @Override
        public Payload region(long position, int length) {
          return mapped(super.region(position, length));
        }

        private <T> T mapped(T result) {
          synchronized (state) {
            state.refused.add(whole + " is mapped");
          }
          return result;
        }

        @Override
        public DiskFile retain() {
          synchronized (state) {
            references++;
            return super.retain();
          }
        }

        @Override
        public boolean release() {
          synchronized (state) {
            if (--references == 0) {
              state.open.remove(whole);
            }
            return super.release();
          }
        }
      };
    }
  }

  @Override
  public void rename(String from, String to) throws IOException {
    synchronized (state) {
      String target = closed(to);
      if (disk.isFolder(target)) {
        throw refuse(to, "is a folder");
      }
      disk.rename(closed(from), target);
    }
  }

  @Override
  public void delete(String path) throws IOException {
    synchronized (state) {
      disk.delete(closed(path));
    }
  }

  @Override
  public void replace(String file, byte[] content) throws IOException {
    synchronized (state) {
      disk.replace(closed(file), content);
    }
  }

  @Override
  public void replaceEventually(String file, byte[] content) throws IOException {
    synchronized (state) {
      disk.replaceEventually(closed(file), content);
    }
  }

  private String find(String path) throws IOException {
    synchronized (state) {
      return stored(path);
    }
  }

  private String findUnchecked(String path) {
    try {
      return find(path);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public void createFolder(String folder) throws IOException {
    synchronized (state) {
      disk.createFolder(stored(folder));
    }
  }

  @Override
  public List<String> list(String folder) throws IOException {
    return disk.list(find(folder));
  }

  @Override
  public boolean isFolder(String path) {
    return disk.isFolder(findUnchecked(path));
  }

  @Override
  public long size(String file) throws IOException {
    return disk.size(find(file));
  }

  @Override
  public long lastWrittenMs(String file) throws IOException {
    return disk.lastWrittenMs(find(file));
  }

  @Override
  public void noteWritten(String file, long timestampMs) {
    disk.noteWritten(findUnchecked(file), timestampMs);
  }

  @Override
  public Optional<byte[]> read(String file, int maxBytes) throws IOException {
    return disk.read(find(file), maxBytes);
  }

  @Override
  public Optional<byte[]> readStart(String file, int maxBytes) throws IOException {
    return disk.readStart(find(file), maxBytes);
  }

  @Override
  public void write(String file, byte[] content) throws IOException {
    disk.write(find(file), content);
  }

  @Override
  public void syncFolder(String folder) throws IOException {
    disk.syncFolder(find(folder));
  }
}
