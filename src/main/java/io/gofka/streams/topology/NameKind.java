package io.gofka.streams.topology;

/** What has a name in an application. The constants' names are stored in {@code APP.streams}. */
public enum NameKind {
  REPARTITIONING("a repartitioning", true, false),
  TABLE("the table of a topic", false, true),
  REPARTITIONED_TABLE("a repartitioned table", true, true),
  AGGREGATE("an aggregate", false, true),
  AGGREGATE_BY("an aggregateBy", true, true),
  WINDOWS("windows", false, true),
  STREAM_JOIN("a join of streams", false, true),
  TABLE_JOIN("a join of tables", false, true),
  FOREIGN_KEY_JOIN("a join by a foreign key", false, true),
  SORTED("a sorted stream", false, true),
  PROCESS("a process", false, true);

  private final String text;
  private final boolean isRepartitioning;
  private final boolean hasChangelog;

  NameKind(String text, boolean isRepartitioning, boolean hasChangelog) {
    this.text = text;
    this.isRepartitioning = isRepartitioning;
    this.hasChangelog = hasChangelog;
  }

  String text() {
    return text;
  }

  boolean isRepartitioning() {
    return isRepartitioning;
  }

  boolean hasChangelog() {
    return hasChangelog;
  }

  boolean canBeFilled() {
    return switch (this) {
      case TABLE, REPARTITIONED_TABLE, AGGREGATE_BY, TABLE_JOIN, FOREIGN_KEY_JOIN -> true;
      default -> false;
    };
  }
}
