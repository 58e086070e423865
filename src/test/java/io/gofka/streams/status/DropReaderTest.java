package io.gofka.streams.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.streams.task.Drops;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DropReaderTest {
  private static final DropRecords RECORDS = new DropRecords("shop", Shop.ID);

  private final DropReader reader = new DropReader(RECORDS);

  private void add(EncodedRecord record) {
    reader.add(record.key(), record.value());
  }

  private static Map<String, Drops> late(long records, long lastMs, long graceMs) {
    return Map.of("aggregate hourly", new Drops(records, 0, 0, lastMs, graceMs));
  }

  @Test
  void totalsAreOfTheLastValueOfEachOpeningSinceTheReset() {
    add(new DropRecords("shop", new UUID(2, 2)).counts("orders-0/x", late(1_000, 9, 900), 0));
    add(RECORDS.counts("orders-0/a", late(100, 1, 10), 0));
    add(RECORDS.counts("orders-0/b", late(1, 2, 10), 0));
    add(RECORDS.counts("orders-1/c", late(20, 3, 70), 0));
    add(RECORDS.counts("orders-0/b", late(102, 4, 10), 0));
    add(RECORDS.takenOver("orders-0/a", 0));

    assertEquals(late(122, 4, 70), reader.drops().totals());
    assertEquals(Optional.empty(), reader.drops().problem());
  }

  @Test
  void valueOfALaterFormatIsNamedAndNotTakenOver() {
    reader.add(null, null);
    reader.add((Shop.ID + "/orders-0/a").getBytes(UTF_8), "{\"format\":2}".getBytes(UTF_8));

    assertEquals(0, reader.drops().openings().size());
    assertEquals(
        Optional.of(
            "shop.dropcounts has "
                + Shop.ID
                + "/orders-0/a: it has format 2, which needs a newer Gofka"),
        reader.drops().problem());
  }
}
