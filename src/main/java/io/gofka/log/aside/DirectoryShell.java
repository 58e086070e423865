package io.gofka.log.aside;

import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.Uuids;
import io.gofka.log.aside.SetAsideAddresses.DirectoryListing;
import io.gofka.log.message.FileLogFolders;
import io.gofka.log.message.LogDirs;
import io.gofka.platform.disk.Disk;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/** Lists, reads and deletes the set-aside folders of one log directory, by worker threads. */
final class DirectoryShell {
  private static final Logger LOG = Loggers.of(DirectoryShell.class);

  /** Bounds the memory of pages, and the workers that a hanging disk takes. */
  private static final int MAX_REQUESTS = 4;

  private interface FolderTask<T> {
    T run(Disk disk, SetAsideFolder folder) throws IOException;
  }

  private final Context context;
  private final LogDirs directories;
  private final String path;

  /** Folders never change, and describing a folder without a note may read a whole segment. */
  private final Map<String, SetAsideFolder> described = new ConcurrentHashMap<>();

  /** Each waits for a listing that hasn't begun, so that it sees all earlier changes. */
  private final Set<Promise<List<SetAsideFolder>>> waiting = new HashSet<>();

  private List<SetAsideFolder> lastListed = List.of();
  private boolean isListing;
  private int requests;

  DirectoryShell(Context context, LogDirs directories, String path) {
    this.context = context;
    this.directories = directories;
    this.path = path;
  }

  Future<DirectoryListing> list(long timeoutMs) {
    Promise<List<SetAsideFolder>> listed = Promise.promise();
    long timer =
        context
            .owner()
            .setTimer(
                timeoutMs,
                late -> {
                  waiting.remove(listed);
                  listed.tryFail("its disk hasn't answered in time");
                });
    waiting.add(listed);
    maybeList();
    return listed
        .future()
        .andThen(done -> context.owner().cancelTimer(timer))
        .map(folders -> new DirectoryListing(path, folders, Optional.empty()))
        .otherwise(cause -> unlisted(path, lastListed, cause.getMessage()));
  }

  static DirectoryListing unlisted(String path, List<SetAsideFolder> lastSeen, String why) {
    return new DirectoryListing(
        path,
        lastSeen,
        Optional.of("the log directory %s can't be listed (%s)".formatted(path, why)));
  }

  private void maybeList() {
    if (isListing || waiting.isEmpty()) {
      return;
    }
    isListing = true;
    var served = List.copyOf(waiting);
    waiting.clear();
    context
        .executeBlocking(this::describeAll, false)
        .onSuccess(
            folders -> {
              lastListed = folders;
              served.forEach(each -> each.tryComplete(folders));
            })
        .onFailure(cause -> served.forEach(each -> each.tryFail(cause.toString())))
        .onComplete(
            done -> {
              isListing = false;
              maybeList();
            });
  }

  private List<SetAsideFolder> describeAll() throws IOException {
    Disk disk = disk();
    if (!disk.isFolder(Disk.ROOT)) {
      throw new NoSuchFileException(path);
    }
    List<String> names = disk.list(Disk.ROOT);
    described.keySet().retainAll(new HashSet<>(names));
    return names.stream().flatMap(name -> describe(disk, name).stream()).toList();
  }

  private Optional<SetAsideFolder> describe(Disk disk, String name) {
    Optional<SetAsideFolder> folder = Optional.ofNullable(described.get(name));
    if (folder.isPresent()) {
      return folder;
    }
    try {
      folder = SetAsideFolder.read(disk, name);
      folder.ifPresent(found -> described.put(name, found));
      return folder;
    } catch (IOException failure) {
      LOG.debug("{} in {} can't be described", name, path, failure);
      return Optional.of(SetAsideFolder.unreadable(name));
    }
  }

  Future<SetAsideFolder> find(String name) {
    return run(name, (disk, folder) -> folder);
  }

  Future<FolderPage> read(String name, FolderPage.Cursor from) {
    return run(name, (disk, folder) -> FolderReader.read(disk, folder, from));
  }

  Future<SetAsideFolder> delete(String name) {
    return run(
        name,
        (disk, folder) -> {
          folder.delete(disk, Uuids.random());
          described.remove(name);
          LOG.info("The set-aside folder {} in {} is deleted on request", name, path);
          return folder;
        });
  }

  private <T> Future<T> run(String name, FolderTask<T> task) {
    if (requests == MAX_REQUESTS) {
      throw new ApiException(
          ErrorCode.KAFKA_STORAGE_ERROR,
          "the disk of %s is busy with %s other requests for set-aside folders; try again later"
              .formatted(path, requests));
    }
    requests++;
    return context
        .executeBlocking(() -> runBlocking(name, task), false)
        .andThen(done -> requests--);
  }

  private <T> T runBlocking(String name, FolderTask<T> task) {
    try {
      Disk disk = disk();
      // A client's text becomes a path only if the disk itself has listed that name.
      boolean exists =
          described.containsKey(name) ? disk.isFolder(name) : disk.list(Disk.ROOT).contains(name);
      Optional<SetAsideFolder> folder = exists ? describe(disk, name) : Optional.empty();
      return task.run(disk, folder.orElseThrow(() -> notFound(path, name)));
    } catch (IOException failure) {
      throw new ApiException(
          ErrorCode.KAFKA_STORAGE_ERROR, "the disk of " + path + " has failed: " + failure);
    }
  }

  static ApiException notFound(String path, String name) {
    return new ApiException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "there is no set-aside folder '%s' in '%s'; 'gofka set-aside' lists the names, which have no path"
            .formatted(ClientName.shown(name), ClientName.shown(path)));
  }

  /** A new instance each time, because it wouldn't see the folders that shards create. */
  private Disk disk() throws IOException {
    return FileLogFolders.open(directories, path);
  }
}
