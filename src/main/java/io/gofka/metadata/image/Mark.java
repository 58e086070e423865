package io.gofka.metadata.image;

import java.util.HexFormat;

/**
 * The sign that a cluster leaves in its bucket in one round. A copy of the cluster continues the
 * same round numbers, but with other runs.
 *
 * @param round counted by the controllers, from 1
 * @param run drawn at random by a broker at each start
 */
public record Mark(long round, long run) {
  @Override
  public String toString() {
    return round + "-" + HexFormat.of().toHexDigits(run);
  }
}
