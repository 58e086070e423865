package io.gofka.system.operators;

import java.util.Map;

/** A topic's settings, defaults included, with the meaning that docs/settings.md gives them. */
record TopicSettings(Map<String, String> values) {
  /** A scenario's times are either at most so long, or longer than any run. */
  private static final long SHORT_MS = 1_000;

  private static final long SAME_AS_TOTAL = -2;

  /** A negative value is no limit. */
  record Retention(long ms, long bytes) {
    static final Retention UNLIMITED = new Retention(-1, -1);

    boolean isShort() {
      return ms >= 0 && ms <= SHORT_MS;
    }
  }

  boolean isTiered() {
    return is("remote.storage.enable");
  }

  boolean uploads() {
    return isTiered() && !is("remote.log.copy.disable");
  }

  boolean uploadsSoon() {
    return uploads() && number("gofka.remote.upload.ms") <= SHORT_MS;
  }

  boolean electsUncleanly() {
    return is("unclean.leader.election.enable");
  }

  boolean compacts() {
    return values.get("cleanup.policy").contains("compact");
  }

  boolean removesTombstones() {
    return compacts() && hasShortDeleteRetention();
  }

  boolean hasShortDeleteRetention() {
    return number("delete.retention.ms") <= SHORT_MS;
  }

  boolean deletes() {
    return values.get("cleanup.policy").contains("delete");
  }

  Retention retention() {
    return deletes()
        ? new Retention(number("retention.ms"), number("retention.bytes"))
        : Retention.UNLIMITED;
  }

  Retention localRetention() {
    return isTiered()
        ? new Retention(local("retention.ms"), local("retention.bytes"))
        : Retention.UNLIMITED;
  }

  /** Whether both let the same records be removed. */
  boolean cleansLike(TopicSettings other) {
    return retention().equals(other.retention())
        && localRetention().equals(other.localRetention())
        && isTiered() == other.isTiered()
        && compacts() == other.compacts()
        && removesTombstones() == other.removesTombstones()
        && number("min.compaction.lag.ms") == other.number("min.compaction.lag.ms");
  }

  /** Whether these settings follow a source that has turned tiered storage off. */
  boolean isTieredCopyOf(TopicSettings source) {
    String switchesOff = "remote.log.delete.on.disable";
    return isTiered()
        && is(switchesOff) == source.is(switchesOff)
        && !compacts()
        && (source.compacts()
            ? !deletes()
            : deletes() == source.deletes() && retention().equals(source.retention()));
  }

  long number(String name) {
    return Long.parseLong(values.get(name));
  }

  private long local(String total) {
    return number("local." + total) == SAME_AS_TOTAL ? number(total) : number("local." + total);
  }

  private boolean is(String name) {
    return Boolean.parseBoolean(values.get(name));
  }
}
