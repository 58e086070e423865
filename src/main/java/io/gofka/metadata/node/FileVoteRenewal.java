package io.gofka.metadata.node;

import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The file {@code vote-renewal} in a metadata directory that replaces a damaged directory. It
 * exists until the new directory has the vote of the old directory. All methods block.
 */
public final class FileVoteRenewal {
  private static final String NAME = "vote-renewal";
  private static final String HAD_VOTE = "had a vote\n";
  private static final int MAX_BYTES = 64;

  /** How far the renewal has come. */
  public enum Stage {
    /** It isn't known yet whether the damaged directory had a vote. */
    REQUESTED,
    /** It had a vote, which may be removed by now. */
    BEGUN
  }

  private FileVoteRenewal() {}

  /** Empty without the file. */
  public static Optional<Stage> read(Disk disk) throws IOException {
    return disk.readStart(NAME, MAX_BYTES)
        .map(content -> new String(content, StandardCharsets.UTF_8))
        .map(text -> text.equals(HAD_VOTE) ? Stage.BEGUN : Stage.REQUESTED);
  }

  public static void write(Disk disk, Stage stage) throws IOException {
    disk.replace(NAME, (stage == Stage.BEGUN ? HAD_VOTE : "").getBytes(StandardCharsets.UTF_8));
  }

  static void delete(Disk disk) throws IOException {
    disk.delete(NAME);
    disk.syncFolder(Disk.ROOT);
  }
}
