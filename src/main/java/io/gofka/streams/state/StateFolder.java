package io.gofka.streams.state;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.gofka.common.Loggers;
import io.gofka.common.OptionalLibrary;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The folder in which one instance keeps its state. It has
 *
 * <ul>
 *   <li>{@code streams.lock}, locked for as long as the instance runs;
 *   <li>{@code streams.properties}: the format, the application's name and identity, and the id;
 *   <li>{@code rocksdb/}, the {@link RocksStore}. Nothing else is ever deleted.
 * </ul>
 *
 * <p>This class can be loaded without RocksDB. Its methods may block, and fail with {@link
 * StoreException}.
 */
public final class StateFolder implements AutoCloseable {
  public static final long DEFAULT_MEMORY_BYTES = 256L << 20;

  private static final Logger LOG = Loggers.of(StateFolder.class);
  private static final long MIN_MEMORY_BYTES = 8L << 20;
  private static final String FORMAT = "1";
  private static final String LOCK = "streams.lock";
  private static final String PROPERTIES = "streams.properties";
  private static final String NEW_PROPERTIES = PROPERTIES + ".new";
  private static final String STORE = "rocksdb";
  private static final String OLD_STORE = STORE + ".old";
  private static final int MAX_PROPERTIES_BYTES = 4096;

  /** What a first start that broke off has left, and what a new volume or a file manager adds. */
  private static final Set<String> IN_A_NEW_FOLDER =
      Set.of(LOCK, NEW_PROPERTIES, "lost+found", ".DS_Store", "desktop.ini");

  /** A process loses its lock when it closes any channel to the file, so it must not open two. */
  private static final Set<Path> OPEN_HERE = ConcurrentHashMap.newKeySet();

  private final Path path;
  private final String application;
  private FileChannel lock;
  private UUID id;
  private String identity = "";
  private Store store;
  private boolean isClosed;

  private StateFolder(Path path, String application) {
    this.path = path;
    this.application = application;
  }

  /**
   * Doesn't block, and doesn't load the native library.
   *
   * @throws IllegalStateException when RocksDB isn't on the class path; tells what to add
   * @throws IllegalArgumentException when that is too little memory
   */
  public static void requireRocksDb(long memoryBytes) {
    if (memoryBytes < MIN_MEMORY_BYTES) {
      throw new IllegalArgumentException(
          "State in a folder needs at least %s bytes of memory (8 MiB), not %s."
              .formatted(MIN_MEMORY_BYTES, memoryBytes));
    }
    if (!OptionalLibrary.isPresent("org.rocksdb.RocksDB")) {
      throw new IllegalStateException(
          "State in a folder needs RocksDB, which isn't on the class path. Add org.rocksdb:rocksdbjni, 10.1 or later, to your dependencies, or leave stateIn out to keep the state on the heap.");
    }
  }

  /**
   * Creates the folder if there is none, and locks it.
   *
   * @param idIfNew a random one; see {@link #id}
   * @throws StoreException when another instance uses it, or it has something other than the state
   *     of this application
   */
  public static StateFolder open(Path path, String application, UUID idIfNew) {
    StateFolder folder = null;
    try {
      Path real = (Files.isDirectory(path) ? path : Files.createDirectories(path)).toRealPath();
      if (!OPEN_HERE.add(real)) {
        throw inUse(real);
      }
      folder = new StateFolder(real, application);
      folder.take(idIfNew);
      return folder;
    } catch (IOException | RuntimeException failure) {
      if (folder != null) {
        folder.close();
      }
      throw failure instanceof StoreException told ? told : FolderFailures.of(path, failure);
    }
  }

  private void take(UUID idIfNew) throws IOException {
    Path properties = path.resolve(PROPERTIES);
    if (!Files.exists(path.resolve(LOCK)) && !Files.exists(properties)) {
      requireNew(); // Before the lock, which would leave a file among those of others.
    }
    lock = FileChannel.open(path.resolve(LOCK), CREATE, WRITE);
    if (lock.tryLock() == null) {
      throw inUse(path);
    }
    if (Files.exists(properties)) {
      read(properties);
    } else {
      requireNew();
      id = idIfNew;
      write();
    }
  }

  private void requireNew() throws IOException {
    Optional<String> other =
        list(path).stream()
            .map(file -> file.getFileName().toString())
            .filter(name -> !IN_A_NEW_FOLDER.contains(name))
            .findFirst();
    if (other.isPresent()) {
      throw refused(
          "has other files, such as %s, and no %s. Give stateIn a new or empty folder."
              .formatted(other.get(), PROPERTIES));
    }
  }

  private void read(Path file) throws IOException {
    var values = new Properties();
    String format;
    try (InputStream in = Files.newInputStream(file)) {
      if (Files.size(file) <= MAX_PROPERTIES_BYTES) {
        values.load(in);
      }
      format = String.valueOf(Integer.parseInt(values.getProperty("format", "")));
      id = format.equals(FORMAT) ? UUID.fromString(values.getProperty("id", "")) : null;
    } catch (IllegalArgumentException unreadable) {
      throw refused(
          "has a damaged %s. Delete the folder: the state is then restored from its changelogs."
              .formatted(PROPERTIES));
    }
    if (!format.equals(FORMAT)) {
      throw refused(
          "has format %s, and this release of Gofka reads format %s. Run the release that has written it, or delete the folder: the state is then restored from its changelogs."
              .formatted(format, FORMAT));
    }
    if (!application.equals(values.getProperty("application"))) {
      throw refused(
          "has the state of the application %s, not of %s. Give each application a folder of its own."
              .formatted(values.getProperty("application"), application));
    }
    identity = values.getProperty("identity", "");
  }

  private void write() throws IOException {
    Path next = path.resolve(NEW_PROPERTIES);
    Files.writeString(
        next,
        "format=%s\napplication=%s\nidentity=%s\nid=%s\n"
            .formatted(FORMAT, application, identity, id));
    try (FileChannel written = FileChannel.open(next, WRITE)) {
      written.force(true);
    }
    Files.move(next, path.resolve(PROPERTIES), StandardCopyOption.ATOMIC_MOVE);
  }

  /** For the transactional id. It stays the same for as long as the folder is there. */
  public UUID id() {
    return id;
  }

  /**
   * Opens the store, and closes the one that this method has returned before. It is emptied first
   * if it is damaged, or was written under another identity.
   *
   * @param applicationIdentity from {@code APP.streams}; each reset changes it
   * @param memoryBytes for cache, indexes, filters and write buffers together
   */
  public synchronized Store store(UUID applicationIdentity, long memoryBytes) {
    if (isClosed) {
      throw refused("is closed.");
    }
    closeStore();
    try {
      deleteOldStore();
      if (!identity.equals(applicationIdentity.toString())) {
        empty("the application has been reset, or runs on another cluster");
        identity = applicationIdentity.toString();
        write();
      }
      try {
        store = openStore(memoryBytes);
      } catch (StoreException failure) {
        if (FolderFailures.damage(path.resolve(STORE)).isEmpty()) {
          throw failure;
        }
        store = openStore(memoryBytes);
      }
      return store;
    } catch (IOException failure) {
      throw FolderFailures.of(path, failure);
    }
  }

  private Store openStore(long memoryBytes) throws IOException {
    Optional<String> damage = FolderFailures.damage(path.resolve(STORE));
    if (damage.isPresent()) {
      empty("it is damaged (" + damage.get() + ")");
    }
    return RocksStore.open(path.resolve(STORE), memoryBytes, RocksStore.FIRST_FLUSH_MS);
  }

  /** Renames first, so that a crash can't leave half of a store to be opened. */
  private void empty(String reason) throws IOException {
    if (Files.exists(path.resolve(STORE))) {
      LOG.warn("The state in {} is deleted, and restored from its changelogs: {}.", path, reason);
      Files.move(path.resolve(STORE), path.resolve(OLD_STORE));
      deleteOldStore();
    }
  }

  private void deleteOldStore() throws IOException {
    Path old = path.resolve(OLD_STORE);
    if (Files.exists(old)) {
      for (Path file : list(old)) {
        Files.delete(file);
      }
      Files.delete(old);
    }
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }

  private StoreException refused(String why) {
    return new StoreException("The state folder " + path + " " + why, null);
  }

  private static StoreException inUse(Path path) {
    return new StoreException(
        "Another instance uses the state folder %s. Stop it, or give each instance a folder of its own."
            .formatted(path),
        null);
  }

  private void closeStore() {
    if (store != null) {
      store.close();
      store = null;
    }
  }

  /** Closes the store, too, and releases the lock. May be repeated. */
  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    try {
      closeStore();
      if (lock != null) {
        lock.close();
      }
    } catch (IOException failure) {
      LOG.warn("The lock of the state folder {} can't be released: {}", path, failure.toString());
    } finally {
      OPEN_HERE.remove(path);
    }
  }
}
