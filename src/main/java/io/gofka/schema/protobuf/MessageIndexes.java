package io.gofka.schema.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.gofka.schema.language.SchemaLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The start of a payload, which says which message of the schema follows: a count, then the index
 * of the message at each level of nesting, all as zigzag varints. A single 0 is the first message.
 */
public final class MessageIndexes {
  /** No field has the number 0, so no message begins with a lower byte. */
  private static final int LOWEST_TAG = 8;

  /**
   * @param offset of the message's own bytes
   */
  public record Found(Descriptor type, int offset) {}

  private record Path(List<Integer> indexes, int end) {}

  private MessageIndexes() {}

  public static byte[] of(Descriptor type) {
    Deque<Integer> numbers = new ArrayDeque<>();
    for (Descriptor level = type; level != null; level = level.getContainingType()) {
      numbers.addFirst(level.getIndex());
    }
    if (numbers.size() > 1 || type.getIndex() > 0) {
      numbers.addFirst(numbers.size());
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int number : numbers) {
      int rest = number << 1;
      for (; rest > 0x7f; rest >>>= 7) {
        out.write(rest | 0x80);
      }
      out.write(rest);
    }
    return out.toByteArray();
  }

  /**
   * @throws IllegalArgumentException when the indexes name no message of the file
   */
  public static Found read(FileDescriptor file, byte[] bytes, int payloadOffset) {
    Optional<Path> path = path(bytes, payloadOffset, true);
    return path.flatMap(zigzag -> find(file, zigzag))
        // Confluent's client for Python wrote plain varints before its version 1.8.
        .or(() -> path(bytes, payloadOffset, false).flatMap(plain -> find(file, plain)))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    path.map(
                            unknown ->
                                "The schema has no message with the indexes "
                                    + unknown.indexes()
                                    + ".")
                        .orElse(
                            "The payload doesn't begin with the indexes of a Protobuf message.")));
  }

  private static Optional<Path> path(byte[] bytes, int offset, boolean zigzag) {
    try {
      CodedInputStream in = CodedInputStream.newInstance(bytes, offset, bytes.length - offset);
      int count = zigzag ? in.readSInt32() : in.readInt32();
      if (count < 0 || count > SchemaLimits.MAX_DEPTH) {
        return Optional.empty();
      }
      List<Integer> indexes = new ArrayList<>();
      while (indexes.size() < count) {
        indexes.add(zigzag ? in.readSInt32() : in.readInt32());
      }
      int end = offset + in.getTotalBytesRead();
      return count > 0 && end < bytes.length && (bytes[end] & 0xff) < LOWEST_TAG
          ? Optional.empty()
          : Optional.of(new Path(count == 0 ? List.of(0) : indexes, end));
    } catch (IOException cutOff) {
      return Optional.empty();
    }
  }

  private static Optional<Found> find(FileDescriptor file, Path path) {
    Descriptor type = null;
    for (int index : path.indexes()) {
      List<Descriptor> level = type == null ? file.getMessageTypes() : type.getNestedTypes();
      if (index >= 0 && index < level.size() && !Symbols.isDeclared(level.get(index))) {
        // The client for Node.js doesn't count the entries of maps, which are never a record.
        level = level.stream().filter(Symbols::isDeclared).toList();
      }
      if (index < 0 || index >= level.size()) {
        return Optional.empty();
      }
      type = level.get(index);
    }
    return Optional.of(new Found(type, path.end()));
  }
}
