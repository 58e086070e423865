package io.gofka.tools.loss;

import io.gofka.common.Counts;
import io.gofka.common.SettingValues;
import io.gofka.common.StateTopics;
import io.gofka.common.TopicRisk;
import java.util.Optional;

/**
 * What a new value of a setting costs one topic.
 *
 * @param value empty for a default that can't be read
 * @param beginsToDelete whether the cleanup policy gets delete, which puts the value in force
 * @param count empty for a risk whose records aren't counted
 */
public record Loss(
    String topic,
    TopicRisk risk,
    Optional<String> value,
    boolean beginsToDelete,
    Optional<Count> count) {
  /**
   * @param records an upper bound of those that go now; by size, an estimate
   * @param uncounted the number of partitions that are in neither of the other numbers
   */
  public record Count(long records, long total, int uncounted) {}

  /** Whether records go, or may go, although nothing fails. */
  public boolean isImminent() {
    return risk.deletes()
        && (StateTopics.contents(topic).isPresent()
            || count.map(it -> it.records() > 0 || it.uncounted() > 0).orElse(true));
  }

  /** A sentence without the topic's name and the full stop. */
  public String text() {
    String setting = risk.setting();
    String cause =
        value
            .map(it -> SettingValues.inWords(setting, it))
            .map(
                it ->
                    beginsToDelete && setting.startsWith("retention.")
                        ? "cleanup.policy begins to delete with a " + setting + " of " + it
                        : setting + " becomes " + it)
            .orElse(setting + " gets a default that can't be read");
    String state =
        StateTopics.contents(topic)
            .filter(any -> risk.deletes())
            .map(lost -> ". This topic holds the " + lost)
            .orElse("");
    return cause + ", which " + count.map(this::effect).orElse("can delete " + risk.lost()) + state;
  }

  private String effect(Count counted) {
    String unknown =
        "the records of " + Counts.of(counted.uncounted(), "partition") + " can't be counted";
    if (counted.records() == 0 && counted.uncounted() > 0) {
      return "can delete " + risk.lost() + "; " + unknown;
    }
    String some = Counts.text(counted.records()) + " of " + Counts.of(counted.total(), "offset");
    String effect =
        switch (risk) {
          case COMPACTION ->
              "keeps only the last record of each key, out of " + Counts.recordsIn(counted.total());
          case END_OF_TIERING -> "deletes the records that are only in the bucket: " + some;
          case SHORTER_LOCAL_RETENTION ->
              "leaves the records at up to " + some + " only in the bucket";
          default ->
              counted.records() == 0
                  ? "deletes no record now"
                  : "deletes the records at "
                      + (risk == TopicRisk.SMALLER_RETENTION ? "about " : "up to ")
                      + some;
        };
    return counted.uncounted() == 0 ? effect : effect + "; " + unknown;
  }
}
