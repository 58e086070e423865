package io.gofka.metadata.record;

import io.gofka.protocol.MessageReader;
import io.gofka.protocol.Wire;
import io.gofka.protocol.WireException;
import io.gofka.protocol.WireWriter;
import io.gofka.protocol.message.MetadataRecord;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Encodes the records of one decision as the payload of one log entry, with the schemas in {@code
 * src/main/resources/schemas}. Each record is its type (int16), the version it is written in
 * (int16), its size (int32) and its content. Fields that were added later are tagged fields, so
 * that older logs remain readable.
 */
public final class MetadataRecordCodec {
  private static final int HEADER_BYTES = 8;
  private static final short VERSION = 0;

  private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

  private MetadataRecordCodec() {}

  /** The payload, on the heap. */
  public static ByteBuf encode(List<MetadataRecord> records) {
    int size = 0;
    for (MetadataRecord record : records) {
      size = Math.addExact(size, HEADER_BYTES + record.size(VERSION));
    }
    WireWriter out = WireWriter.allocate(HEAP, size);
    for (MetadataRecord record : records) {
      out.int16(record.apiKey());
      out.int16(VERSION);
      out.int32(record.size(VERSION));
      record.write(out, VERSION);
    }
    return out.toByteBuf();
  }

  /**
   * Decodes a payload. {@link ImageUpdate} checks the values of the records.
   *
   * @throws IllegalStateException when this release doesn't know a record or its version
   */
  public static List<MetadataRecord> decode(ByteBuf payload) {
    ByteBuf in = payload.slice();
    List<MetadataRecord> records = new ArrayList<>();
    try {
      while (in.isReadable()) {
        short type = in.readShort();
        short version = in.readShort();
        ByteBuf content = in.readSlice(in.readInt());
        Optional<MessageReader<MetadataRecord>> reader = MetadataRecord.reader(type);
        if (reader.isEmpty() || version != VERSION) {
          throw new IllegalStateException(
              String.format(
                  Locale.ROOT,
                  "metadata record of type %d in version %d: written by a newer release",
                  type,
                  version));
        }
        records.add(Wire.readFully(content, VERSION, reader.get()));
      }
    } catch (WireException | IndexOutOfBoundsException | IllegalArgumentException e) {
      throw new IllegalStateException("unreadable metadata records: " + e.getMessage(), e);
    }
    return records;
  }
}
