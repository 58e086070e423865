package io.gofka.client.registry;

import java.time.LocalDate;
import org.apache.avro.Schema;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificRecordBase;

/** Has what Avro looks for in a generated class. */
public final class Parcel extends SpecificRecordBase {
  public static final Schema SCHEMA$ =
      new Schema.Parser()
          .parse(
              """
              {"type": "record", "name": "Parcel", "namespace": "io.gofka.client.registry", "fields": [
                {"name": "id", "type": "string"},
                {"name": "day", "type": {"type": "int", "logicalType": "date"}, "default": 1}]}""");

  private static final long serialVersionUID = 1L;
  private static final SpecificData MODEL$ = new SpecificData();

  static {
    MODEL$.addLogicalTypeConversion(new TimeConversions.DateConversion());
  }

  private final transient Object[] fields = new Object[2];

  public Parcel() {}

  public Parcel(String id, LocalDate day) {
    fields[0] = id;
    fields[1] = day;
  }

  @Override
  public SpecificData getSpecificData() {
    return MODEL$;
  }

  @Override
  public org.apache.avro.Conversion<?> getConversion(int field) {
    return field == 1 ? new TimeConversions.DateConversion() : null;
  }

  @Override
  public Schema getSchema() {
    return SCHEMA$;
  }

  @Override
  public Object get(int field) {
    return fields[field];
  }

  @Override
  public void put(int field, Object value) {
    fields[field] = value;
  }
}
