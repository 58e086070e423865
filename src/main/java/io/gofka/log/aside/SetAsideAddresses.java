package io.gofka.log.aside;

import io.gofka.platform.bus.Address;
import java.util.List;
import java.util.Optional;

/**
 * Requests about this broker's set-aside folders, answered by {@link SetAsideVerticle}. A request
 * for one folder fails with RESOURCE_NOT_FOUND unless it names a set-aside folder, and with
 * KAFKA_STORAGE_ERROR if the disk fails or is busy.
 */
public final class SetAsideAddresses {
  /** All log directories, sorted by path. Errors are in the results. */
  public static final Address<ListFolders, List<DirectoryListing>> SET_ASIDE_LIST =
      new Address<>("log.list-set-aside");

  public static final Address<FolderPath, SetAsideFolder> SET_ASIDE_FIND =
      new Address<>("log.find-set-aside");

  public static final Address<ReadFolder, FolderPage> SET_ASIDE_READ =
      new Address<>("log.read-set-aside");

  /** Answers with the folder that is deleted. */
  public static final Address<FolderPath, SetAsideFolder> SET_ASIDE_DELETE =
      new Address<>("log.delete-set-aside");

  private SetAsideAddresses() {}

  /**
   * @param timeoutMs how long to wait for a disk
   */
  public record ListFolders(long timeoutMs) {}

  /**
   * @param folders sorted by name; with a problem, the folders that were last seen
   * @param problem a sentence without a full stop, if the directory can't be listed now
   */
  public record DirectoryListing(
      String path, List<SetAsideFolder> folders, Optional<String> problem) {}

  /** As a client has sent it. */
  public record FolderPath(String directory, String name) {}

  public record ReadFolder(FolderPath folder, FolderPage.Cursor from) {}
}
