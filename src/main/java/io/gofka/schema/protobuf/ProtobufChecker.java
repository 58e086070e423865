package io.gofka.schema.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.gofka.schema.language.JsonText;
import io.gofka.schema.language.SchemaLimits;
import io.gofka.schema.language.Utf8;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Checks that bytes are a message of a type, without building the message. Unlike a parser, it
 * refuses unknown fields: otherwise nearly every message would fit every type. Thread-safe.
 */
final class ProtobufChecker {
  private static final int END_OF_INPUT = 0;
  private static final long MAX_UINT32 = 0xffff_ffffL;

  private final Symbols symbols;
  private final Map<Descriptor, List<FieldDescriptor>> requiredFields = new ConcurrentHashMap<>();

  ProtobufChecker(Symbols symbols) {
    this.symbols = symbols;
  }

  /**
   * @param candidates the messages that the indexes can mean; the bytes must fit any of them
   * @throws IllegalArgumentException that names the field that doesn't fit
   */
  void check(List<MessageIndexes.Found> candidates, byte[] bytes) {
    List<IllegalArgumentException> misfits = new ArrayList<>();
    for (MessageIndexes.Found candidate : candidates) {
      try {
        check(candidate.type(), new Reading(bytes, candidate.offset(), false));
        return;
      } catch (IllegalArgumentException misfit) {
        misfits.add(misfit);
      }
    }
    throw misfits.get(0);
  }

  /**
   * Also refuses what a parser drops without a word, since that is a sign of another schema: the
   * high bits of a number, and all but the last value of a field or oneof.
   */
  void checkBare(Descriptor type, byte[] bytes) {
    check(type, new Reading(bytes, 0, true));
  }

  private static void check(Descriptor type, Reading reading) {
    try {
      reading.message(type, END_OF_INPUT);
    } catch (IOException malformed) {
      throw reading.misfit("is cut off or malformed");
    }
  }

  private final class Reading {
    private final byte[] bytes;
    private final int offset;
    private final boolean refusesLoss;
    private final CodedInputStream in;
    private final List<FieldDescriptor> path = new ArrayList<>();

    Reading(byte[] bytes, int offset, boolean refusesLoss) {
      this.refusesLoss = refusesLoss;
      this.bytes = bytes;
      this.offset = offset;
      this.in = CodedInputStream.newInstance(bytes, offset, bytes.length - offset);
    }

    void message(Descriptor type, int endTag) throws IOException {
      if (path.size() > SchemaLimits.MAX_DEPTH) {
        throw new IllegalArgumentException(
            "It is nested deeper than " + SchemaLimits.MAX_DEPTH + " levels.");
      }
      List<FieldDescriptor> required =
          requiredFields.computeIfAbsent(
              type,
              first -> first.getFields().stream().filter(FieldDescriptor::isRequired).toList());
      Set<FieldDescriptor> missing = required.isEmpty() ? Set.of() : new LinkedHashSet<>(required);
      Set<Object> seen = refusesLoss ? new HashSet<>() : Set.of();
      for (int tag = in.readTag(); tag != endTag; tag = in.readTag()) {
        if (tag == END_OF_INPUT) {
          throw new EOFException();
        }
        FieldDescriptor field = fieldOf(type, WireFormat.getTagFieldNumber(tag));
        path.add(field);
        if (refusesLoss
            && !field.isRepeated()
            && !seen.add(field.getContainingOneof() == null ? field : field.getContainingOneof())) {
          throw misfit("has several values, but is not repeated");
        }
        field(field, WireFormat.getTagWireType(tag));
        path.remove(path.size() - 1);
        if (!missing.isEmpty()) {
          missing.remove(field);
        }
      }
      if (!missing.isEmpty()) {
        path.add(missing.iterator().next());
        throw misfit("is required, but missing");
      }
    }

    private FieldDescriptor fieldOf(Descriptor type, int number) {
      FieldDescriptor field = type.findFieldByNumber(number);
      field = field == null ? symbols.extensionsOf(type).get(number) : field;
      if (field == null) {
        throw misfit(
            "has a field with the number " + number + ", which " + type.getFullName() + " lacks");
      }
      return field;
    }

    private void field(FieldDescriptor field, int wireType) throws IOException {
      if (wireType == field.getLiteType().getWireType()) {
        value(field);
      } else if (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED && field.isPackable()) {
        int outerLimit = in.pushLimit(in.readRawVarint32());
        while (!in.isAtEnd()) {
          value(field);
        }
        in.popLimit(outerLimit);
      } else {
        throw misfit("is not encoded as " + field.getType().name().toLowerCase(Locale.ROOT));
      }
    }

    private void value(FieldDescriptor field) throws IOException {
      switch (field.getType()) {
        case MESSAGE -> {
          int outerLimit = in.pushLimit(in.readRawVarint32());
          message(field.getMessageType(), END_OF_INPUT);
          in.popLimit(outerLimit);
        }
        case GROUP ->
            message(
                field.getMessageType(), (field.getNumber() << 3) | WireFormat.WIRETYPE_END_GROUP);
        case STRING -> {
          int length = in.readRawVarint32();
          in.skipRawBytes(length);
          int end = offset + in.getTotalBytesRead();
          if (!Utf8.isValid(bytes, end - length, end)) {
            throw misfit("is not valid UTF-8");
          }
        }
        case ENUM -> {
          int number = (int) number(field, Integer.MIN_VALUE, Integer.MAX_VALUE);
          if (field.getEnumType().isClosed()
              && field.getEnumType().findValueByNumber(number) == null) {
            throw misfit("has the number " + number + ", which its enum lacks");
          }
        }
        case BOOL -> number(field, 0, 1);
        case INT32 -> number(field, Integer.MIN_VALUE, Integer.MAX_VALUE);
        case UINT32, SINT32 -> number(field, 0, MAX_UINT32);
        default -> in.skipField(field.getLiteType().getWireType());
      }
    }

    private long number(FieldDescriptor field, long min, long max) throws IOException {
      long number = in.readRawVarint64();
      if (refusesLoss && (number < min || number > max)) {
        throw misfit(
            "has a number beyond the range of " + field.getType().name().toLowerCase(Locale.ROOT));
      }
      return number;
    }

    IllegalArgumentException misfit(String reason) {
      String names = path.stream().map(FieldDescriptor::getName).collect(Collectors.joining("."));
      return new IllegalArgumentException(JsonText.place(names) + " " + reason + ".");
    }
  }
}
