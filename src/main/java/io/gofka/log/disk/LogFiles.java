package io.gofka.log.disk;

import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.ReserveUse;
import java.util.OptionalLong;
import java.util.Set;

/** Names of the files in a partition's folder. */
public final class LogFiles {
  public static final String SEGMENT = ".log";
  public static final String INDEX = ".gidx";
  public static final String PRODUCERS = ".producers";
  public static final String DELETED = ".deleted";
  public static final String DAMAGED = ".damaged";
  public static final String TEMPORARY = Disk.TEMPORARY;

  /** Exists while a log is being truncated: what a start finds then may not be durable. */
  public static final String TRUNCATION = "truncation" + TEMPORARY;

  /** Distinguishes a segment replaced by compaction from one deleted at the log's start. */
  public static final String REPLACED = ".replaced" + DELETED;

  /** An empty file: the segments before the offset in its name were missing at a start. */
  public static final String MISSING = ".missing";

  /** An empty file: a transaction that began below the offset in its name may lack its marker. */
  public static final String FENCE = ".fence";

  /** The damaged bytes of records that were given up, from the offset in the name. */
  public static final String LOST = ".lost" + DAMAGED;

  /** An empty file: recovery has cut off damage, and the controller may not know of the loss. */
  public static final String UNREPORTED_CUT = "unreported-cut";

  /** The first bytes of damage at the offset in the name, which a start has overwritten. */
  public static final String REPLACED_HEADER = ".header" + DAMAGED;

  /** Batches from the journal that don't continue the log, from the offset in the name. */
  public static final String UNREPLAYED = ".journal" + DAMAGED;

  /** With a file's number, next to the partitions' folders. */
  public static final String JOURNAL = "journal.";

  /** Next to the journal's files: its entries of the logs that can't be synced. */
  public static final String SAVED_ENTRIES = JOURNAL + "saved";

  /** An empty file next to the partitions' folders: both files of the journal must exist. */
  public static final String JOURNAL_IN_USE = "run.journal";

  /** The same for {@link #SAVED_ENTRIES}. */
  public static final String SAVED_ENTRIES_IN_USE = "run." + SAVED_ENTRIES;

  public static final String CLEANED = ".cleaned";
  public static final String SWAP = ".swap";
  public static final String LEADER_EPOCHS = "leader-epoch-checkpoint";
  public static final String RECENT_EPOCHS = "recent-epochs" + TEMPORARY;
  public static final String CLEANER_OFFSET = "cleaner-offset";
  public static final String CLEANER_REMOVALS = "cleaner-removals";
  public static final String GIVEN_UP_OFFSET = "given-up-offset";
  public static final String LOG_START = "log-start-offset";
  public static final String SYNCED_OFFSET = "synced-offset";
  public static final String SCRUB_STATE = "scrub-state";
  public static final String BRANCH = "branch";
  public static final String MOVES = "directory-moves";
  public static final String PARTITION_METADATA = "partition.metadata";

  /** An empty file, with the folder's topic id and partition in its name. */
  public static final String OWNER = ".owner";

  /** The id of a log directory, next to the partitions' folders. */
  public static final String DIRECTORY_ID = ".directory-id";

  /**
   * All files other than segments are smaller. Of a larger one, only this much is read, and it
   * counts as damaged.
   */
  public static final int MAX_SIDE_FILE_BYTES = 1 << 30;

  private static final int OFFSET_DIGITS = 20;

  /** Topics that brokers write to for groups and transactions. */
  private static final Set<String> INTERNAL_TOPICS =
      Set.of("__consumer_offsets", "__transaction_state", "__share_group_state");

  private LogFiles() {}

  public static String in(String folder, String name) {
    return folder + '/' + name;
  }

  /**
   * How a file may use the reserve of a full disk. Group data may use half of it, so that consumers
   * can keep reading while space remains for deleting.
   */
  public static ReserveUse reserveUse(String file) {
    int leaf = file.lastIndexOf('/') + 1;
    if (leaf == 0 && file.startsWith(JOURNAL)) {
      return ReserveUse.NONE;
    }
    if (file.indexOf(SEGMENT, leaf) < 0) {
      return ReserveUse.ALL;
    }
    int dash = file.lastIndexOf('-', leaf - 1);
    boolean internal = dash > 0 && INTERNAL_TOPICS.contains(file.substring(0, dash));
    return internal ? ReserveUse.HALF : ReserveUse.NONE;
  }

  public static String segment(String folder, long baseOffset) {
    return in(folder, name(baseOffset, SEGMENT));
  }

  public static String index(String folder, long baseOffset) {
    return in(folder, name(baseOffset, INDEX));
  }

  public static String producers(String folder, long offset) {
    return in(folder, name(offset, PRODUCERS));
  }

  /** The offset as 20 digits with the suffix, as in Kafka. */
  public static String name(long offset, String suffix) {
    String digits = Long.toString(offset);
    return "0".repeat(OFFSET_DIGITS - digits.length()) + digits + suffix;
  }

  /** The offset in a file name; empty when it isn't one with that suffix. */
  public static OptionalLong offset(String name, String suffix) {
    if (name.length() != OFFSET_DIGITS + suffix.length() || !name.endsWith(suffix)) {
      return OptionalLong.empty();
    }
    try {
      long offset = Long.parseLong(name, 0, OFFSET_DIGITS, 10);
      // parseLong also accepts signs and digits of other scripts, which file names don't have.
      boolean named = offset >= 0 && name.equals(name(offset, suffix));
      return named ? OptionalLong.of(offset) : OptionalLong.empty();
    } catch (NumberFormatException other) {
      return OptionalLong.empty();
    }
  }
}
