package io.gofka.protocol;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What is wrong with the syncs of a log directory. Its text is words with spaces between them, and
 * a reader ignores the words that it doesn't know.
 *
 * @param slowMeanMs the mean time of a sync while the disk is too slow for its load; otherwise 0
 * @param wasJournalDamaged whether the node's start may have lost records of the journal
 */
public record SyncTrouble(long slowMeanMs, boolean wasJournalDamaged) {
  public static final SyncTrouble NONE = new SyncTrouble(0, false);

  private static final String SLOW = "slow-ms=";
  private static final String DAMAGED = "damaged-journal";
  private static final Pattern SLOW_WORD = Pattern.compile("(?:^| )" + SLOW + "(\\d{1,18})(?: |$)");

  String text() {
    return SLOW + slowMeanMs + (wasJournalDamaged ? " " + DAMAGED : "");
  }

  static SyncTrouble parse(String text) {
    Matcher slow = SLOW_WORD.matcher(text);
    return new SyncTrouble(
        slow.find() ? Long.parseLong(slow.group(1)) : 0,
        List.of(text.split(" ", -1)).contains(DAMAGED));
  }
}
