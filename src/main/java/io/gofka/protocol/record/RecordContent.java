package io.gofka.protocol.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Arrays;

/**
 * The first bytes of a record's key and value, and of a header for each. {@link
 * RecordReader#readInto} overwrites them for each record, so that reading allocates nothing.
 */
public record RecordContent(Part key, Part value) {
  /** Sees the records of a batch in their order. It may see the batch a second time. */
  public interface Observer {
    RecordContent content();

    /** The content has been filled with the next record. */
    void onRecord();
  }

  /** A key or a value, with the last header of a certain name. */
  public static final class Part {
    private final Field data;
    private final Field header;
    private final byte[] headerName;
    private byte[] nameRead = {};

    /**
     * @param headerName the key's and the value's must differ in length
     * @param maxBytes how much of the data and of the header is kept
     */
    public Part(String headerName, int maxBytes) {
      this.headerName = headerName.getBytes(UTF_8);
      this.data = new Field(maxBytes);
      this.header = new Field(maxBytes);
    }

    public Field data() {
      return data;
    }

    public Field header() {
      return header;
    }

    int nameLength() {
      return headerName.length;
    }

    /** Reads a name of that length, and returns whether it is the header's name. */
    boolean readName(RecordBytes from) throws IOException {
      nameRead = from.read(nameRead, headerName.length);
      return Arrays.equals(nameRead, headerName);
    }
  }

  /** The first bytes of a field that may be null. */
  public static final class Field {
    private final int maxBytes;
    private byte[] bytes = new byte[RecordBytes.PEEK_BYTES];
    private int length = -1;

    private Field(int maxBytes) {
      this.maxBytes = maxBytes;
    }

    public boolean isNull() {
      return length < 0;
    }

    /** Of the whole field. */
    public int length() {
      return length;
    }

    public boolean isWhole() {
      return length <= maxBytes;
    }

    public boolean startsWith(byte[] prefix) {
      return prefix.length <= Math.min(length, maxBytes)
          && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
    }

    /** A copy of the bytes that were kept; null for a null field. */
    public byte[] copy() {
      return isNull() ? null : Arrays.copyOf(bytes, Math.min(length, maxBytes));
    }

    void clear() {
      length = -1;
    }

    void read(RecordBytes from, int wholeLength) throws IOException {
      length = wholeLength;
      if (wholeLength <= 0) {
        return;
      }
      if (maxBytes <= RecordBytes.PEEK_BYTES && from.peek(bytes)) {
        from.skip(wholeLength);
      } else {
        int kept = Math.min(wholeLength, maxBytes);
        bytes = from.read(bytes, kept);
        from.skip(wholeLength - kept);
      }
    }
  }
}
