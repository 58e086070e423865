package io.gofka.tools.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class ColumnsTest {
  private static DecodedRecord value(String json) {
    return Samples.decoded(null, json.replace('\'', '"'));
  }

  @Test
  void fieldsOfAllRecordsGetColumnsWithDifferentNames() {
    var columns = Columns.of("offset, value.*, value.to.*");
    DecodedRecord last = value("{'Offset':1,'a.b':2,'to':{'id':3,'city':'Ulm'}}");
    assertTrue(columns.learn(value("{'id':7}")));
    assertTrue(columns.learn(last));

    assertEquals(
        List.of("offset", "id", "value.Offset", "a.b", "to", "value.to.id", "city"),
        columns.fields().stream().map(Field::name).toList());
    assertEquals(
        List.of("4711", "", "1", "2", "{\"id\":3,\"city\":\"Ulm\"}", "3", "Ulm"),
        columns.fields().stream()
            .map(field -> field.cell(last).map(FieldValue::text).orElse(""))
            .toList());
  }

  @Test
  void textHasNoFieldsButATombstoneFits() {
    assertFalse(Columns.of("value.*").learn(value("tea")));
    assertFalse(Columns.of("value.a.*").learn(value("{'a':'{}'}")));
    assertTrue(Columns.of("value.*").learn(Samples.decoded(null, null)));
  }

  @Test
  void idsAsFieldNamesEndWithARemedy() {
    var columns = Columns.of("value.*");
    var refusal =
        assertThrows(
            IllegalArgumentException.class,
            () -> {
              for (int id = 0; id < 5_000; id++) {
                columns.learn(value("{'" + id + "':1}"));
              }
            });
    assertTrue(refusal.getMessage().contains("Name the columns"), refusal.getMessage());
  }

  @Test
  void wildcardIsRefusedWhereItCanNotBeFollowed() {
    for (String wrong : List.of("value.*.a", "offset.*", "headers.a.*", "value .*")) {
      assertThrows(IllegalArgumentException.class, () -> Columns.of(wrong), wrong);
    }
    assertThrows(IllegalArgumentException.class, () -> Field.list("value.*"));
  }

  @Test
  void nameFromARecordRunsAsNoFormulaInASpreadsheet() {
    assertEquals("\uFEFF'=cmd,id\r\n", CsvPrinter.head(List.of("=cmd", "id")));
  }
}
