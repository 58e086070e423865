package io.gofka.platform.disk;

import io.gofka.common.Payload;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * A disk in memory with a page cache that a power failure loses: of a file, what was written since
 * its last sync survives in part, as {@link MemoryContent} says; of a folder, any subset of the
 * changes of names since its last sync. A folder that was renamed has its old name again unless the
 * directory above was synced.
 */
public final class MemoryDisk implements Disk {
  /** Wall clock at which every file counts as written. */
  public static final long WRITTEN_MS = 1_700_000_000_000L;

  private static final class Content {
    private final MemoryContent data = new MemoryContent(new byte[0]);
    private Rot rot = new Rot();
    private int references;
    private long writtenMs = WRITTEN_MS;

    byte[] bytes() {
      return data.bytes();
    }
  }

  /** Something that may fail as a disk does. */
  public interface Action {
    void run() throws IOException;
  }

  private final String description;
  private final TreeMap<String, Content> names = new TreeMap<>();
  // Those that were made; there are also those that have files.
  private final Set<String> folders = new HashSet<>();
  private Action beforeWrite = () -> {};
  private boolean syncFails;
  private boolean syncing;
  private long syncs;
  private boolean resident = true;
  private boolean hidesResidence;
  private int changesToLive;
  private boolean hasDied;
  private final TreeMap<String, Content> durableNames = new TreeMap<>();
  private final TreeMap<String, List<NameChange>> unsyncedNames = new TreeMap<>();
  // Not durable yet, the newest first.
  private final List<FolderRename> renamedFolders = new ArrayList<>();

  public MemoryDisk() {
    this("memory");
  }

  public MemoryDisk(String description) {
    this.description = description;
  }

  @Override
  public String description() {
    return description;
  }

  /** Something to happen with every write, a delay for example. */
  public void beforeWrite(Action action) {
    beforeWrite = action;
  }

  /** As if another sync were in progress. */
  public void syncing(boolean underWay) {
    syncing = underWay;
  }

  @Override
  public boolean isSyncing() {
    return syncing;
  }

  /** How often a file or folder was synced. */
  public long syncs() {
    return syncs;
  }

  /** From now on no sync succeeds. */
  public void failSyncs() {
    syncFails = true;
  }

  /** Whether what is read is in the page cache. */
  public void resident(boolean now) {
    resident = now;
  }

  /** From now on it is unknown what the page cache contains. */
  public void hideResidence() {
    resident = false;
    hidesResidence = true;
  }

  /** References to files that have not been given back. */
  public int openReferences() {
    return names.values().stream().mapToInt(content -> content.references).sum();
  }

  /** Names of files ending so. */
  public List<String> files(String suffix) {
    return names.keySet().stream().filter(name -> name.endsWith(suffix)).toList();
  }

  /** All that was written to a file; not to be changed. */
  public static byte[] bytes(DiskFile file) {
    return ((File) file).content.bytes();
  }

  public byte[] content(String name) {
    return names.get(name).bytes();
  }

  /** A file has this content from now on, durably. */
  public void put(String name, byte[] bytes) {
    named(name).data.set(bytes);
  }

  /** Reads of the file get a bit flipped. {@link #content} stays as it was written. */
  public void flip(String name, int position, int bit) {
    names.get(name).rot.flip(position, bit);
  }

  /** Reads of the file fail if they include this byte. */
  public void makeUnreadable(String name, int position) {
    names.get(name).rot.makeUnreadable(position);
  }

  public boolean isUnreadable(String name, int position) {
    return names.get(name).rot.isUnreadableAt(position);
  }

  public boolean hasRot(String name) {
    return names.containsKey(name) && names.get(name).rot.exists();
  }

  public boolean hasRot(String name, int position) {
    return names.containsKey(name) && names.get(name).rot.isAt(position);
  }

  public void removeRot(String name, int position) {
    names.get(name).rot.clear(position, position + 1);
  }

  public void removeRot() {
    names.values().forEach(content -> content.rot.clear(0, Integer.MAX_VALUE));
  }

  /** The process dies, and nothing else: what it has written stays. */
  public void kill() {
    hasDied = false;
    changesToLive = 0;
    names.values().forEach(content -> content.references = 0);
  }

  /** The machine loses its power. */
  public void losePower(RandomGenerator random) {
    hasDied = false;
    changesToLive = 0;
    TreeMap<String, Content> after = new TreeMap<>(durableNames);
    List<NameChange> ofRoot = unsyncedNames.remove(ROOT);
    List<NameChange> lost = ofRoot == null ? List.of() : applySome(ofRoot, ROOT, after, random);
    unsyncedNames.forEach(
        (folder, changes) -> {
          String name = folder;
          for (FolderRename rename : renamedFolders) {
            if (lost.contains(rename) && name.equals(rename.to())) {
              name = rename.from();
            }
          }
          applySome(changes, name, after, random);
        });
    unsyncedNames.clear();
    renamedFolders.clear();
    names.clear();
    names.putAll(after);
    durableNames.clear();
    durableNames.putAll(after);
    for (Content content : names.values()) {
      content.data.losePower(random);
      content.rot.clear(content.bytes().length, Integer.MAX_VALUE);
      content.references = 0;
    }
  }

  /** Those that were not applied. */
  private static List<NameChange> applySome(
      List<NameChange> changes,
      String folder,
      SortedMap<String, Content> names,
      RandomGenerator random) {
    int prefix = random.nextInt(changes.size() + 1);
    boolean any = random.nextBoolean();
    List<NameChange> lost = new ArrayList<>();
    for (int i = 0; i < changes.size(); i++) {
      if (any ? random.nextBoolean() : i < prefix) {
        changes.get(i).applyTo(names, folder);
      } else {
        lost.add(changes.get(i));
      }
    }
    return lost;
  }

  // ---- the whole disk, for tests that try many ways to damage it

  /** All files with their contents, as they are now. */
  public SortedMap<String, byte[]> image() {
    TreeMap<String, byte[]> image = new TreeMap<>();
    names.forEach((name, content) -> image.put(name, content.bytes()));
    return image;
  }

  /** The disk has these files from now on, all of them durable. The contents are not changed. */
  public void restore(Map<String, byte[]> image) {
    names.clear();
    durableNames.clear();
    unsyncedNames.clear();
    renamedFolders.clear();
    image.forEach(
        (name, bytes) -> {
          Content content = new Content();
          content.data.set(bytes);
          names.put(name, content);
        });
    durableNames.putAll(names);
  }

  /** Everything that was written is durable from now on. Rot stays. */
  public void keepAllWrites() {
    var before = new TreeMap<>(names);
    restore(image());
    before.forEach((name, content) -> names.get(name).rot = content.rot);
  }

  /** The process dies with the {@code change}th change from now on: it fails, as all after it. */
  public void dieAfter(int change) {
    changesToLive = change;
  }

  /** Whether a change has failed because of {@link #dieAfter}, in this life of the process. */
  public boolean hasDied() {
    return hasDied;
  }

  private void live() {
    if (changesToLive > 0 && --changesToLive == 0) {
      changesToLive = 1;
      hasDied = true;
      throw new UncheckedIOException(new IOException("the process has died"));
    }
  }

  /**
   * A change of names in one folder, whatever that is called by then; a journal applies it as a
   * whole or not.
   */
  private interface NameChange {
    void applyTo(Map<String, Content> names, String folder);
  }

  private record FolderRename(String from, String to) implements NameChange {
    @Override
    public void applyTo(Map<String, Content> names, String folder) {
      for (String name : List.copyOf(names.keySet())) {
        if (name.startsWith(from + "/")) {
          names.put(to + name.substring(from.length()), names.remove(name));
        }
      }
    }
  }

  private void changed(String folder, NameChange change) {
    change.applyTo(names, folder);
    unsyncedNames.computeIfAbsent(folder, any -> new ArrayList<>()).add(change);
  }

  private Content named(String name) {
    Content content = names.get(name);
    if (content == null) {
      Content created = new Content();
      changed(folder(name), (all, folder) -> all.put(in(folder, name), created));
      return created;
    }
    return content;
  }

  /** The file in another folder. */
  private static String in(String folder, String name) {
    String leaf = name.substring(name.lastIndexOf('/') + 1);
    return folder.isEmpty() ? leaf : folder + "/" + leaf;
  }

  private static String folder(String name) {
    return name.contains("/") ? name.substring(0, name.lastIndexOf('/')) : ROOT;
  }

  /** A file needs a folder, as on a real disk. */
  private void requireFolder(String name) throws IOException {
    if (!name.equals(ROOT) && !folders.contains(name) && !isFolder(name)) {
      throw new NoSuchFileException(name);
    }
  }

  @Override
  public DiskFile open(String file) throws IOException {
    requireFolder(folder(file));
    return new File(named(file));
  }

  @Override
  public List<String> list(String folder) {
    String prefix = folder.isEmpty() ? "" : folder + "/";
    return names.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .map(name -> name.contains("/") ? name.substring(0, name.indexOf('/')) : name)
        .distinct()
        .toList();
  }

  @Override
  public boolean isFolder(String path) {
    return !list(path).isEmpty();
  }

  @Override
  public long size(String file) throws IOException {
    return existing(file).bytes().length;
  }

  private Content existing(String file) throws IOException {
    Content content = names.get(file);
    if (content == null) {
      throw new NoSuchFileException(file);
    }
    return content;
  }

  @Override
  public long lastWrittenMs(String file) throws IOException {
    return existing(file).writtenMs;
  }

  @Override
  public void noteWritten(String file, long timestampMs) {
    Optional.ofNullable(names.get(file)).ifPresent(content -> content.writtenMs = timestampMs);
  }

  @Override
  public Optional<byte[]> read(String file, int maxBytes) {
    return Optional.ofNullable(names.get(file)).map(Content::bytes);
  }

  @Override
  public Optional<byte[]> readStart(String file, int maxBytes) throws IOException {
    Content content = names.get(file);
    if (content == null) {
      return Optional.empty();
    }
    byte[] start = Arrays.copyOf(content.bytes(), Math.min(content.bytes().length, maxBytes));
    content.rot.applyTo(start, 0);
    return Optional.of(start);
  }

  @Override
  public void write(String file, byte[] content) throws IOException {
    requireFolder(folder(file));
    MemoryContent data = named(file).data;
    named(file).rot.clear(0, Integer.MAX_VALUE);
    data.truncate(0);
    data.write(0, content.clone());
  }

  @Override
  public void replace(String file, byte[] content) throws IOException {
    replaceEventually(file, content);
    syncFolder(folder(file));
  }

  @Override
  public void replaceEventually(String file, byte[] content) throws IOException {
    live();
    requireFolder(folder(file));
    Content replaced = new Content();
    replaced.data.set(content.clone());
    changed(folder(file), (all, folder) -> all.put(in(folder, file), replaced));
  }

  @Override
  public void createFolder(String folder) {
    folders.add(folder);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    boolean isMade = folders.remove(from);
    if (isMade) {
      folders.add(to);
    }
    if (isFolder(from)) {
      FolderRename rename = new FolderRename(from, to);
      changed(folder(from), rename);
      renamedFolders.add(0, rename);
      Optional.ofNullable(unsyncedNames.remove(from))
          .ifPresent(unsynced -> unsyncedNames.put(to, unsynced));
      return;
    }
    if (isMade) {
      return; // There is nothing in it.
    }
    Content moved = existing(from);
    changed(
        folder(from),
        (all, folder) -> {
          all.remove(in(folder, from));
          all.put(in(folder, to), moved);
        });
  }

  @Override
  public void delete(String path) {
    live();
    folders.remove(path);
    for (String name : List.copyOf(names.keySet())) {
      if (name.equals(path) || name.startsWith(path + "/")) {
        changed(folder(name), (all, folder) -> all.remove(in(folder, name)));
      }
    }
  }

  @Override
  public void syncFolder(String folder) throws IOException {
    live();
    requireFolder(folder);
    syncs++;
    if (renamedFolders.stream().anyMatch(rename -> rename.from().equals(folder))) {
      syncFolder(ROOT); // Otherwise the earlier rename would later move this new folder's files.
    }
    if (folder.equals(ROOT)) {
      for (int i = renamedFolders.size() - 1; i >= 0; i--) {
        renamedFolders.get(i).applyTo(durableNames, ROOT);
      }
      renamedFolders.clear();
    }
    unsyncedNames.remove(folder);
    String durableFolder = folder;
    for (FolderRename rename : renamedFolders) {
      durableFolder = durableFolder.equals(rename.to()) ? rename.from() : durableFolder;
    }
    String durable = durableFolder;
    durableNames.keySet().removeIf(name -> folder(name).equals(durable));
    names.forEach(
        (name, content) -> {
          if (folder(name).equals(folder)) {
            durableNames.put(in(durable, name), content);
          }
        });
  }

  @Override
  public boolean syncTogether(List<String> together) {
    if (syncFails) {
      return false;
    }
    try {
      syncFolder(ROOT);
      for (String folder : together) {
        syncFolder(folder);
        list(folder).forEach(name -> names.get(in(folder, name)).data.sync());
      }
      return true;
    } catch (IOException missing) {
      return false;
    }
  }

  @Override
  public boolean reportsErrorsTogether() {
    return true;
  }

  private final class File implements DiskFile {
    private final Content content;

    File(Content content) {
      this.content = content;
      content.references++;
    }

    @Override
    public long size() {
      return content.bytes().length;
    }

    @Override
    public void write(ByteBuf bytes, int index, int length, long position) throws IOException {
      beforeWrite.run();
      byte[] written = new byte[length];
      bytes.getBytes(index, written);
      content.data.write((int) position, written);
      content.rot.clear((int) position, (int) position + length);
    }

    @Override
    public void read(ByteBuffer target, long position) throws IOException {
      resident = !hidesResidence;
      int length = (int) Math.min(target.remaining(), content.bytes().length - position);
      if (length > 0 && content.rot.exists()) {
        target.put(rotten((int) position, length));
      } else if (length > 0) {
        target.put(content.bytes(), (int) position, length);
      }
    }

    private byte[] rotten(int position, int length) throws IOException {
      byte[] read = Arrays.copyOfRange(content.bytes(), position, position + length);
      content.rot.applyTo(read, position);
      return read;
    }

    @Override
    public void truncate(long size) {
      live();
      content.rot.clear((int) size, Integer.MAX_VALUE);
      content.data.truncate((int) size);
    }

    @Override
    public void sync() throws IOException {
      live();
      if (syncFails) {
        throw new IOException("the disk is broken");
      }
      syncs++;
      content.data.sync();
    }

    @Override
    public boolean isResident(long position, int length) {
      return resident;
    }

    @Override
    public Payload region(long position, int length) {
      try {
        return Payload.of(Unpooled.wrappedBuffer(rotten((int) position, length)));
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }

    @Override
    public DiskFile retain() {
      content.references++;
      return this;
    }

    @Override
    public boolean release() {
      content.references--;
      if (content.references < 0) {
        throw new IllegalStateException("released too often");
      }
      return content.references == 0;
    }
  }
}
