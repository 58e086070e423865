package io.gofka.dashboard.report;

import io.gofka.dashboard.cluster.Section;

/**
 * A broker's damaged records.
 *
 * @param replicas that have damaged records now
 * @param found ranges since the broker's start
 * @param repaired ranges since the broker's start
 * @param givenUp ranges since the broker's start
 */
public record ReportedDamage(int replicas, long found, long repaired, long givenUp) {
  public static final Section<ReportedDamage> SECTION = new Section<>("damage") {};

  public static final ReportedDamage NONE = new ReportedDamage(0, 0, 0, 0);
}
