package io.gofka.streams.state;

import io.gofka.client.send.Murmur2;
import java.util.Arrays;
import java.util.HexFormat;

/** A key in a store. Ordered by its bytes, without sign. Nobody changes the array. */
public final class Bytes implements Comparable<Bytes> {
  public static final Bytes EMPTY = new Bytes(new byte[0]);

  private final byte[] array;
  private int hash;

  public Bytes(byte[] array) {
    this.array = array;
  }

  public byte[] array() {
    return array;
  }

  /** The least key that is greater than this one. */
  public Bytes next() {
    return new Bytes(Arrays.copyOf(array, array.length + 1));
  }

  /** The least key behind all that begin with this one, which has a byte other than 0xff. */
  public Bytes endOfPrefix() {
    int last = array.length - 1;
    while (array[last] == (byte) 0xff) {
      last--;
    }
    byte[] end = Arrays.copyOf(array, last + 1);
    end[last]++;
    return new Bytes(end);
  }

  @Override
  public int compareTo(Bytes other) {
    return Arrays.compareUnsigned(array, other.array);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes bytes && Arrays.equals(array, bytes.array);
  }

  /** Not that of {@link Arrays}, by which numbers of eight bytes collide by the hundred. */
  @Override
  public int hashCode() {
    if (hash == 0) {
      hash = Murmur2.hash(array);
    }
    return hash;
  }

  @Override
  public String toString() {
    return HexFormat.of().formatHex(array);
  }
}
