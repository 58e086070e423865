package io.gofka.schema.protobuf;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.gofka.schema.language.AmbiguousMessageException;
import io.gofka.schema.language.SchemaLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The start of a payload, which says which message of the schema follows: a count, then the index
 * of the message at each level of nesting, all as zigzag varints. A single 0 is the first message.
 *
 * <p>Indexes count the messages that the schema's text writes out. Some clients count the entries
 * of maps whatever the text says, and some never do, so a reader considers each {@link MapForm}.
 */
public final class MessageIndexes {
  /** No field has the number 0, so no message begins with a lower byte. */
  private static final int LOWEST_TAG = 8;

  private static final int MAX_SHOWN_CHARACTERS = 200;

  /**
   * @param offset of the message's own bytes
   */
  public record Found(Descriptor type, int offset) {
    ByteString in(byte[] bytes) {
      return ByteString.copyFrom(bytes, offset, bytes.length - offset);
    }
  }

  private record Path(List<Integer> indexes, int end) {}

  private final FileDescriptor file;
  private final Symbols symbols;
  private final MapForm form;

  /** Whether written-out entries in the text come from a client that counts them. */
  private final boolean trustsEntries;

  MessageIndexes(FileDescriptor file, Symbols symbols, MapForm form, boolean trustsEntries) {
    this.file = file;
    this.symbols = symbols;
    this.form = form;
    this.trustsEntries = trustsEntries;
  }

  /** Whether clients disagree about the indexes of this message. */
  public static boolean isBehindMap(Descriptor type) {
    return !Arrays.equals(of(type, MapForm.FOLDED), countingEntries(type));
  }

  /** The indexes in the descriptor, where every map has an entry. */
  public static byte[] countingEntries(Descriptor type) {
    return of(type, MapForm.WRITTEN_OUT);
  }

  public byte[] of(Descriptor type) {
    return of(type, form);
  }

  private static byte[] of(Descriptor type, MapForm form) {
    Deque<Integer> numbers = new ArrayDeque<>();
    for (Descriptor level = type; level != null; level = level.getContainingType()) {
      Descriptor parent = level.getContainingType();
      numbers.addFirst(parent == null ? level.getIndex() : form.counted(parent).indexOf(level));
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
   * @throws AmbiguousMessageException when the payload can be several messages
   * @throws IllegalArgumentException when the indexes name no message of the file
   */
  public Found read(byte[] bytes, int payloadOffset) {
    List<Found> likely = likely(bytes, payloadOffset);
    if (likely.size() > 1) {
      throw new AmbiguousMessageException(
          "It is "
              + likely.stream()
                  .map(found -> shown(found, bytes))
                  .collect(Collectors.joining(" or "))
              + ": some clients count a map among the nested messages, and others don't. To avoid this, declare nested messages before maps.");
    }
    return likely.get(0);
  }

  /** The {@link #candidates} that remain after a look at the payload's fields. Never empty. */
  public List<Found> likely(byte[] bytes, int payloadOffset) {
    List<Found> all = candidates(bytes, payloadOffset);
    if (all.size() == 1) {
      return all;
    }
    List<Found> fitting =
        all.stream()
            .filter(found -> MessageToJson.knowsAllFields(symbols, found.type(), found.in(bytes)))
            .toList();
    List<Found> left = fitting.isEmpty() ? all : fitting;
    Descriptor byText = all.get(0).type();
    return trustsEntries
            && left.contains(all.get(0))
            && isBehindMap(byText)
            && Arrays.equals(of(byText), countingEntries(byText))
        ? all.subList(0, 1)
        : left;
  }

  private String shown(Found found, byte[] bytes) {
    String name = found.type().getFullName();
    try {
      String json =
          new String(MessageToJson.convert(symbols, found.type(), found.in(bytes)), UTF_8);
      return json.length() > MAX_SHOWN_CHARACTERS ? name : name + " " + json;
    } catch (IllegalArgumentException misfit) {
      return name;
    }
  }

  /**
   * Each message that a client can mean by these indexes, beginning with the text's. Never empty.
   *
   * @throws IllegalArgumentException when the indexes name no message of the file
   */
  public List<Found> candidates(byte[] bytes, int payloadOffset) {
    Optional<Path> path = path(bytes, payloadOffset, true);
    return path.flatMap(this::find)
        .or(() -> withoutZigzag(bytes, payloadOffset))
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

  /**
   * The {@link #candidates} of indexes that every deserializer reads.
   *
   * @throws IllegalArgumentException also for indexes without zigzag
   */
  List<Found> strictCandidates(byte[] bytes, int payloadOffset) {
    Optional<List<Found>> found = path(bytes, payloadOffset, true).flatMap(this::find);
    if (found.isPresent()) {
      return found.get();
    }
    Found meant = candidates(bytes, payloadOffset).get(0);
    throw new IllegalArgumentException(
        "The message indexes of "
            + meant.type().getFullName()
            + " lack the zigzag encoding, so Java's deserializer can't read them. Use"
            + " confluent-kafka for Python 1.8.2 or later with use.deprecated.format=False, or"
            + " validate this topic at the level id.");
  }

  /** As Confluent's client for Python wrote them before its version 1.8.2. */
  private Optional<List<Found>> withoutZigzag(byte[] bytes, int payloadOffset) {
    return path(bytes, payloadOffset, false).flatMap(this::find);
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

  private Optional<List<Found>> find(Path path) {
    if (path.indexes().size() == 1) {
      return find(path, form).map(List::of);
    }
    return Optional.of(
            Stream.of(form, MapForm.WRITTEN_OUT, MapForm.FOLDED)
                .flatMap(counting -> find(path, counting).stream())
                .distinct()
                .toList())
        .filter(all -> !all.isEmpty());
  }

  private Optional<Found> find(Path path, MapForm counting) {
    Descriptor type = null;
    for (int index : path.indexes()) {
      List<Descriptor> level = type == null ? file.getMessageTypes() : counting.counted(type);
      if (index < 0 || index >= level.size() || !Symbols.isDeclared(level.get(index))) {
        return Optional.empty();
      }
      type = level.get(index);
    }
    return Optional.of(new Found(type, path.end()));
  }
}
