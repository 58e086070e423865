package io.gofka.log.aside;

import io.gofka.log.aside.SetAsideAddresses.DirectoryListing;
import io.gofka.log.aside.SetAsideAddresses.FolderPath;
import io.gofka.log.message.LogDirs;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Answers {@link SetAsideAddresses}. It touches no disk until it is asked. */
public final class SetAsideVerticle extends BusVerticle {
  private final LogDirs directories;
  private final Map<String, DirectoryShell> shells = new HashMap<>();

  public SetAsideVerticle(Bus bus, LogDirs directories) {
    super(bus);
    this.directories = directories;
  }

  @Override
  public Future<?> start() {
    return Future.all(
        handlers.serve(SetAsideAddresses.SET_ASIDE_LIST, asked -> list(asked.timeoutMs())),
        handlers.serve(SetAsideAddresses.SET_ASIDE_FIND, path -> shellOf(path).find(path.name())),
        handlers.serve(
            SetAsideAddresses.SET_ASIDE_READ,
            asked -> shellOf(asked.folder()).read(asked.folder().name(), asked.from())),
        handlers.serve(
            SetAsideAddresses.SET_ASIDE_DELETE, path -> shellOf(path).delete(path.name())));
  }

  private Future<List<DirectoryListing>> list(long timeoutMs) {
    Map<String, Future<DirectoryListing>> byPath = new TreeMap<>();
    directories.usable().forEach(path -> byPath.put(path, shell(path).list(timeoutMs)));
    directories
        .offline()
        .forEach(
            (path, why) ->
                byPath.put(
                    path,
                    Future.succeededFuture(
                        DirectoryShell.unlisted(path, List.of(), "it is offline: " + why))));
    return Future.all(List.copyOf(byPath.values())).map(all -> all.<DirectoryListing>list());
  }

  private DirectoryShell shellOf(FolderPath folder) {
    if (!directories.usable().contains(folder.directory())) {
      throw DirectoryShell.notFound(folder.directory(), folder.name());
    }
    return shell(folder.directory());
  }

  private DirectoryShell shell(String directory) {
    return shells.computeIfAbsent(
        directory, path -> new DirectoryShell(context, directories, path));
  }
}
