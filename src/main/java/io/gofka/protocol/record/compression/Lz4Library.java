package io.gofka.protocol.record.compression;

import net.jpountz.lz4.LZ4Factory;
import net.jpountz.xxhash.XXHashFactory;

/**
 * Chooses among the implementations of lz4-java. The jars for clients and for tests have that
 * library under another package name, where its native code can't work. They take the plain Java
 * code, because JDK 24 and later warn of each attempt to load native code, and of {@code Unsafe}.
 */
final class Lz4Library {
  private static final boolean IS_RELOCATED = LZ4Factory.class.getName().contains(".shaded.");

  static final LZ4Factory CODECS =
      IS_RELOCATED ? LZ4Factory.safeInstance() : LZ4Factory.fastestInstance();

  private Lz4Library() {}

  static XXHashFactory hashes() {
    return IS_RELOCATED ? XXHashFactory.safeInstance() : XXHashFactory.fastestInstance();
  }

  static XXHashFactory hashesInJava() {
    return IS_RELOCATED ? XXHashFactory.safeInstance() : XXHashFactory.fastestJavaInstance();
  }
}
