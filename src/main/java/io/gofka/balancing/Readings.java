package io.gofka.balancing;

import io.gofka.tools.admin.Retention;
import io.gofka.tools.balance.DiskUsage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What the brokers have told about themselves.
 *
 * @param defaults by id; a broker that has not answered is missing
 */
public record Readings(DiskUsage disks, Map<Integer, Retention> defaults) {
  /** A broker that has told only its disks counts as silent, so it gets no replica. */
  public Readings {
    Map<Integer, List<DiskUsage.Directory>> complete = new HashMap<>(disks.brokers());
    complete.keySet().retainAll(defaults.keySet());
    disks = new DiskUsage(complete);
  }
}
