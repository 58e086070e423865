package io.gofka.streams.task;

/**
 * The late records, skipped records and dead letters of one operator.
 *
 * @param skipped without the dead letters
 * @param lastMs the wall clock when the last of them was counted; 0 if there is none
 * @param enoughGraceMs with this grace on each stream before the operator, no record would have
 *     been late; 0 if none is known. A task before a repartition topic can know it without having
 *     counted a record.
 */
public record Drops(long late, long skipped, long deadLetters, long lastMs, long enoughGraceMs) {
  public static final Drops NONE = new Drops(0, 0, 0, 0, 0);

  public Drops plus(Drops other) {
    return new Drops(
        late + other.late,
        skipped + other.skipped,
        deadLetters + other.deadLetters,
        Math.max(lastMs, other.lastMs),
        Math.max(enoughGraceMs, other.enoughGraceMs));
  }
}
