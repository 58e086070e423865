package io.gofka.schema.protobuf;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.FieldMask;
import com.google.protobuf.MapEntry;
import com.google.protobuf.Message;
import com.google.protobuf.NullValue;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.Value;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Draws messages with protobuf-java alone.
 *
 * @param packable the types inside an Any
 * @param anything also values that Protobuf's JSON mapping or its parser can't keep
 */
record RandomMessages(Random random, List<Descriptor> packable, boolean anything) {
  Message draw(Descriptor type, int depth) {
    if (anything && random.nextBoolean()) {
      return byFields(type, depth);
    }
    return switch (type.getName()) {
      case "Any" ->
          Any.pack(
              draw(
                  any(random.nextBoolean() ? packable : List.of(Value.getDescriptor())),
                  depth + 1));
      case "Timestamp" -> Timestamps.fromNanos(number());
      case "Duration" -> Durations.fromNanos(number());
      case "FieldMask" -> FieldMask.newBuilder().addPaths("a_b.c").addPaths("d").build();
      case "Value" -> jsonValue(depth);
      default -> byFields(type, depth);
    };
  }

  private Message jsonValue(int depth) {
    FieldDescriptor kind = any(Value.getDescriptor().getFields());
    return switch (kind.getType()) {
      case ENUM -> Value.newBuilder().setNullValue(NullValue.NULL_VALUE).build();
      case DOUBLE -> Value.newBuilder().setNumberValue(random.nextGaussian()).build();
      default ->
          DynamicMessage.newBuilder(Value.getDescriptor())
              .setField(kind, value(kind, depth))
              .build();
    };
  }

  private Message byFields(Descriptor type, int depth) {
    DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
    for (FieldDescriptor field : type.getFields()) {
      if (!field.isRequired() && random.nextInt(5) <= depth) {
        continue;
      }
      if (field.isMapField()) {
        Descriptor entry = field.getMessageType();
        Stream.generate(() -> value(entry.findFieldByNumber(1), depth))
            .limit(3)
            .distinct()
            .forEach(key -> message.addRepeatedField(field, entry(entry, key, depth)));
      } else if (field.isRepeated()) {
        message.setField(
            field, Stream.generate(() -> value(field, depth)).limit(random.nextInt(4)).toList());
      } else {
        message.setField(field, value(field, depth));
      }
    }
    if (anything && random.nextInt(10) == 0) {
      var unknown = UnknownFieldSet.Field.newBuilder().addVarint(number()).build();
      message.setUnknownFields(UnknownFieldSet.newBuilder().addField(99, unknown).build());
    }
    return message.build();
  }

  /** As generated classes write it: with key and value, also where they are the defaults. */
  private Message entry(Descriptor type, Object key, int depth) {
    Object value = value(type.findFieldByNumber(2), depth);
    return MapEntry.newDefaultInstance(
        type,
        type.findFieldByNumber(1).getLiteType(),
        key,
        type.findFieldByNumber(2).getLiteType(),
        value instanceof EnumValueDescriptor constant ? (Object) constant.getNumber() : value);
  }

  private Object value(FieldDescriptor field, int depth) {
    return switch (field.getJavaType()) {
      case INT -> (int) number();
      case LONG -> number();
      case FLOAT ->
          random.nextBoolean()
              ? (float) specialNumber()
              : Float.intBitsToFloat(random.nextInt(0x7f80_0000));
      case DOUBLE ->
          random.nextBoolean()
              ? specialNumber()
              : -Double.longBitsToDouble(random.nextLong(0x7ffL << 52));
      case BOOLEAN -> random.nextBoolean();
      case STRING ->
          any(
              List.of(
                  "",
                  "a",
                  "aB",
                  "a_1",
                  "a,b",
                  "NaN",
                  "null",
                  "1",
                  "é😀\0\n\"\\",
                  "@type",
                  anything ? "@bytes" : "@"));
      case BYTE_STRING -> {
        byte[] bytes = new byte[random.nextInt(5)];
        random.nextBytes(bytes);
        yield ByteString.copyFrom(bytes);
      }
      case ENUM ->
          field.getEnumType().isClosed() || random.nextBoolean()
              ? any(field.getEnumType().getValues())
              : field.getEnumType().findValueByNumberCreatingIfUnknown((int) number());
      case MESSAGE -> draw(field.getMessageType(), depth + 1);
    };
  }

  private long number() {
    return any(
        List.of(
            0L,
            1L,
            -1L,
            1L << 31,
            Long.MIN_VALUE,
            Long.MAX_VALUE,
            random.nextLong() >> random.nextInt(64)));
  }

  private double specialNumber() {
    return any(
        List.of(
            0.0,
            anything ? -0.0 : 0.1,
            Double.NaN,
            Double.NEGATIVE_INFINITY,
            Double.MAX_VALUE,
            Double.MIN_VALUE));
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
