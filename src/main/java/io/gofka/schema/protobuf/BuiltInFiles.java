package io.gofka.schema.protobuf;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.JavaFeaturesProto;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import com.google.protobuf.compiler.PluginProtos;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
              JavaFeaturesProto.getDescriptor(),
              PluginProtos.getDescriptor(),
              SourceContextProto.getDescriptor(),
              StructProto.getDescriptor(),
              TimestampProto.getDescriptor(),
              TypeProto.getDescriptor(),
              WrappersProto.getDescriptor())
          .collect(Collectors.toMap(FileDescriptor::getName, file -> file));

  /** A file for each entry. Its fields and enum values have no numbers here: they count up. */
  private static final String DECLARATIONS =
      """
      google/type/calendar_period: enum CalendarPeriod { CALENDAR_PERIOD_UNSPECIFIED,DAY,WEEK,\
      FORTNIGHT,MONTH,QUARTER,HALF,YEAR; }
      google/type/color: import 'google/protobuf/wrappers.proto'; \
      message Color { float red,green,blue; google.protobuf.FloatValue alpha; }
      google/type/date: message Date { int32 year,month,day; }
      google/type/datetime: import 'google/protobuf/duration.proto'; \
      message DateTime { int32 year,month,day,hours,minutes,seconds,nanos; \
      oneof time_offset { google.protobuf.Duration utc_offset; TimeZone time_zone; } } \
      message TimeZone { string id,version; }
      google/type/dayofweek: enum DayOfWeek { DAY_OF_WEEK_UNSPECIFIED,MONDAY,TUESDAY,WEDNESDAY,\
      THURSDAY,FRIDAY,SATURDAY,SUNDAY; }
      google/type/decimal: message Decimal { string value; }
      google/type/expr: message Expr { string expression,title,description,location; }
      google/type/fraction: message Fraction { int64 numerator,denominator; }
      google/type/interval: import 'google/protobuf/timestamp.proto'; \
      message Interval { google.protobuf.Timestamp start_time,end_time; }
      google/type/latlng: message LatLng { double latitude,longitude; }
      google/type/localized_text: message LocalizedText { string text,language_code; }
      google/type/money: message Money { string currency_code; int64 units; int32 nanos; }
      google/type/month: enum Month { MONTH_UNSPECIFIED,JANUARY,FEBRUARY,MARCH,APRIL,MAY,JUNE,JULY,\
      AUGUST,SEPTEMBER,OCTOBER,NOVEMBER,DECEMBER; }
      google/type/phone_number: message PhoneNumber { \
      oneof kind { string e164_number; ShortCode short_code; } string extension; \
      message ShortCode { string region_code,number; } }
      google/type/postal_address: message PostalAddress { int32 revision; \
      string region_code,language_code,postal_code,sorting_code,administrative_area,locality,\
      sublocality; repeated string address_lines,recipients; string organization; }
      google/type/quaternion: message Quaternion { double x,y,z,w; }
      google/type/timeofday: message TimeOfDay { int32 hours,minutes,seconds,nanos; }
      confluent/type/decimal: message Decimal { bytes value; uint32 precision; int32 scale; }
      confluent/type/variant: message Variant { bytes metadata,value; }
      confluent/meta: import 'google/protobuf/descriptor.proto'; \
      message Meta { string doc; map<string,string> params; repeated string tags; \
      repeated Rule rules; } message Rule { string name,doc,expr,sql; } \
      extend google.protobuf.FileOptions { Meta file_meta = 1088; } \
      extend google.protobuf.MessageOptions { Meta message_meta = 1088; } \
      extend google.protobuf.FieldOptions { Meta field_meta = 1088; } \
      extend google.protobuf.EnumOptions { Meta enum_meta = 1088; } \
      extend google.protobuf.EnumValueOptions { Meta enum_value_meta = 1088; }
      """;

  /** The start of a type, or names with what they have in common. */
  private static final Pattern PART =
      Pattern.compile("(message|enum) \\w+ \\{|(?<=[{};] )([^{};=']+ )?([\\w,]+);");

  private static final Map<String, String> TEXTS = new HashMap<>();
  private static final Map<String, FileDescriptor> READ = new ConcurrentHashMap<>();

  static {
    DECLARATIONS
        .lines()
        .map(line -> line.split(": ", 2))
        .forEach(
            entry -> {
              String folder = entry[0].substring(0, entry[0].lastIndexOf('/'));
              TEXTS.put(
                  entry[0] + ".proto", "package " + folder.replace('/', '.') + ";" + entry[1]);
            });
    // Its name in the clients for Node.js and Go.
    TEXTS.put("confluent/types/decimal.proto", TEXTS.get("confluent/type/decimal.proto"));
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
    StringBuilder text = new StringBuilder("syntax = 'proto3';");
    Matcher part = PART.matcher(TEXTS.get(name));
    int number = 0;
    while (part.find()) {
      part.appendReplacement(text, part.group(1) == null ? "" : "$0");
      if (part.group(1) != null) {
        number = part.group(1).equals("enum") ? 0 : 1;
        continue;
      }
      for (String member : part.group(3).split(",", -1)) {
        text.append(part.group(2) == null ? "" : part.group(2))
            .append(member + " = " + number++ + ";");
      }
    }
    return new ProtoReader(name, Map.of(), new Symbols()).text(part.appendTail(text).toString());
  }
}
