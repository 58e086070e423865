package io.gofka.broker.validation;

import io.gofka.protocol.record.RecordsRefusedException.Fault;
import java.util.List;

/**
 * The invalid records of a batch.
 *
 * @param faults the first invalid records, as many as a producer is told
 */
record Findings(int invalidRecords, List<Fault> faults) {
  static final Findings NONE = new Findings(0, List.of());
}
