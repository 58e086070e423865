package io.gofka.schema.protobuf;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import java.time.DayOfWeek;
import java.time.Month;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The files that need no reference. Those of google/protobuf come with the library. Confluent's
 * clients never register the others, so their names and numbers are declared here.
 */
final class BuiltInFiles {
  static final String META = "confluent/meta.proto";

  private static final Map<String, FileDescriptor> WELL_KNOWN =
      Stream.of(
              AnyProto.getDescriptor(),
              ApiProto.getDescriptor(),
              DescriptorProtos.getDescriptor(),
              DurationProto.getDescriptor(),
              EmptyProto.getDescriptor(),
              FieldMaskProto.getDescriptor(),
              SourceContextProto.getDescriptor(),
              StructProto.getDescriptor(),
              TimestampProto.getDescriptor(),
              TypeProto.getDescriptor(),
              WrappersProto.getDescriptor())
          .collect(Collectors.toMap(FileDescriptor::getName, file -> file));

  private static final Map<String, String> TEXTS = new HashMap<>();
  private static final Map<String, FileDescriptor> READ = new ConcurrentHashMap<>();

  static {
    String time = "int32 hours,minutes,seconds,nanos";
    google(
        "color",
        uses("wrappers")
            + message("Color", "float red,green,blue;google.protobuf.FloatValue alpha"));
    google("date", message("Date", "int32 year,month,day"));
    google("decimal", message("Decimal", "string value"));
    google("expr", message("Expr", "string expression,title,description,location"));
    google("fraction", message("Fraction", "int64 numerator,denominator"));
    google(
        "interval",
        uses("timestamp") + message("Interval", "google.protobuf.Timestamp start_time,end_time"));
    google("latlng", message("LatLng", "double latitude,longitude"));
    google("localized_text", message("LocalizedText", "string text,language_code"));
    google("money", message("Money", "string currency_code;int64 units;int32 nanos"));
    google("quaternion", message("Quaternion", "double x,y,z,w"));
    google("timeofday", message("TimeOfDay", time));
    google(
        "datetime",
        uses("duration")
            + message(
                "DateTime",
                "int32 year,month,day;"
                    + time
                    + ";oneof time_offset {;google.protobuf.Duration utc_offset;TimeZone time_zone;}")
            + message("TimeZone", "string id,version"));
    google(
        "phone_number",
        message(
                "PhoneNumber",
                message("ShortCode", "string region_code,number").replace(';', '|')
                    + ";oneof kind {;string e164_number;ShortCode short_code;};string extension")
            .replace('|', ';'));
    google(
        "postal_address",
        message(
            "PostalAddress",
            "int32 revision;string region_code,language_code,postal_code,"
                + "sorting_code,administrative_area,locality,sublocality;repeated string address_lines,recipients;string organization"));
    google(
        "calendar_period",
        values(
            "CalendarPeriod",
            "CALENDAR_PERIOD_UNSPECIFIED,DAY,WEEK,FORTNIGHT,MONTH,QUARTER,HALF,YEAR"));
    google(
        "dayofweek", values("DayOfWeek", "DAY_OF_WEEK_UNSPECIFIED," + names(DayOfWeek.values())));
    google("month", values("Month", "MONTH_UNSPECIFIED," + names(Month.values())));

    String decimal =
        "package confluent.type;" + message("Decimal", "bytes value;uint32 precision;int32 scale");
    TEXTS.put("confluent/type/decimal.proto", decimal);
    TEXTS.put(
        "confluent/types/decimal.proto", decimal); // Its name in the clients for Node.js and Go.
    StringBuilder meta = new StringBuilder("package confluent;" + uses("descriptor"));
    meta.append(message("Meta", "string doc;map<string,string> params;repeated string tags"));
    for (String place : List.of("file", "message", "field", "enum", "enum_value")) {
      meta.append(
          "extend google.protobuf.%sOptions { Meta %s_meta = 1088; }"
              .formatted(Symbols.camelCase("_" + place), place));
    }
    TEXTS.put(META, meta.toString());
  }

  private BuiltInFiles() {}

  static boolean has(String name) {
    return isWellKnown(name) || TEXTS.containsKey(name);
  }

  static boolean isWellKnown(String name) {
    return WELL_KNOWN.containsKey(name);
  }

  static Optional<FileDescriptor> find(String name) {
    return TEXTS.containsKey(name)
        ? Optional.of(READ.computeIfAbsent(name, BuiltInFiles::read))
        : Optional.ofNullable(WELL_KNOWN.get(name));
  }

  static Optional<Descriptor> wellKnownMessage(String fullName) {
    return WELL_KNOWN.values().stream()
        .flatMap(file -> file.getMessageTypes().stream())
        .filter(type -> type.getFullName().equals(fullName))
        .findFirst();
  }

  private static FileDescriptor read(String name) {
    return new ProtoReader(name, Map.of(), new Symbols())
        .text("syntax = 'proto3';" + TEXTS.get(name));
  }

  private static void google(String name, String declarations) {
    TEXTS.put("google/type/" + name + ".proto", "package google.type;" + declarations);
  }

  private static String uses(String name) {
    return "import 'google/protobuf/" + name + ".proto';";
  }

  /** Numbers the fields from 1. A part with a brace stays as it is. */
  private static String message(String name, String parts) {
    StringBuilder text = new StringBuilder("message " + name + " {");
    int number = 1;
    for (String part : parts.split(";", -1)) {
      if (part.endsWith("{") || part.endsWith("}")) {
        text.append(part);
        continue;
      }
      int names = part.lastIndexOf(' ');
      for (String field : part.substring(names).split(",", -1)) {
        text.append(part, 0, names).append(" " + field + " = " + number++ + ";");
      }
    }
    return text + "}";
  }

  private static String values(String name, String values) {
    String[] all = values.split(",", -1);
    return IntStream.range(0, all.length)
        .mapToObj(number -> all[number] + " = " + number + ";")
        .collect(Collectors.joining("", "enum " + name + " {", "}"));
  }

  private static String names(Enum<?>[] values) {
    return Stream.of(values).map(Enum::name).collect(Collectors.joining(","));
  }
}
