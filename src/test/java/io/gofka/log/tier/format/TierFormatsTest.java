package io.gofka.log.tier.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.tier.format.Manifest.Topic;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.PieceMeta.Chunk;
import io.gofka.metadata.image.Lineage;
import io.gofka.metadata.image.Mark;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every later release must read these bytes: don't change them, but add a version. */
class TierFormatsTest {
  private static final ObjectKey KEY = new ObjectKey("c/t-1/0", 3, 7, 0xab, Kind.MANIFEST);
  private static final Mark MARK = new Mark(1, 2);
  private static final Topic TOPIC = new Topic("t", 2, 3, Map.of("b", "é", "a", "1"));
  private static final PieceMeta META =
      new PieceMeta(
          List.of(new Chunk(12, 0, 70, 9, 0x11), new Chunk(20, 70, 30, -1, 0x22)),
          List.of(new AbortedTransaction(4, 8, 11, 12), new AbortedTransaction(5, 13, 25, 26)),
          new byte[] {1, 2});
  private static final Piece BORROWED =
      new Piece(new ObjectKey("o/0", 9, 5, 1, Kind.LOG), 4, 10, 61, 50, 11, 20);
  private static final Piece OWN = META.piece(KEY.as(Kind.LOG), 10, 30);
  private static final Manifest MANIFEST = new Manifest(TOPIC, 5, 20, 6, List.of(BORROWED, OWN));

  private static final byte[] MANIFEST_BYTES =
      hex(
          "47544d31 0274 04 06 04 0261 0231 0262 04c3a9 0a 28 0c 08 04"
              + " 066f2f30 02 12 0a 00000001 0c 7a 64 16 28"
              + " 00 02 0b 04 000000ab 14 c801 8402 03 14 a4114059");
  private static final byte[] META_BYTES =
      hex(
          "47545031 00000002 000000000000000c 00000046 0000000000000009 00000011"
              + " 0000000000000014 0000001e ffffffffffffffff 00000022 00000002"
              + " 0000000000000004 0000000000000008 000000000000000b 000000000000000c"
              + " 0000000000000005 000000000000000d 0000000000000019 000000000000001a"
              + " 0102 20fa363d");

  private static byte[] hex(String text) {
    return HexFormat.of().parseHex(text.replace(" ", ""));
  }

  @Test
  void keyHasGenerationEpochAndRandomPart() {
    assertEquals("c/t-1/0/3-7-000000ab.manifest", KEY.toString());
    assertEquals(Optional.of(KEY), ObjectKey.parse("c/t-1/0/3-7-000000ab.manifest"));
    assertEquals(Optional.of(OWN.key()), ObjectKey.parse("c/t-1/0/3-7-000000ab.log"));
    assertEquals(Optional.of(OWN.metaKey()), ObjectKey.parse("c/t-1/0/3-7-000000ab.meta"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3-7-000000ab.log",
        "f/03-7-000000ab.log",
        "f/3-7-000000AB.log",
        "f/3-7-000000ab.log.bak",
        "f/3-2147483648-000000ab.log",
        "f/99999999999999999999-7-000000ab.log"
      })
  void keysOfOthersAreNotRecognised(String key) {
    assertEquals(Optional.empty(), ObjectKey.parse(key));
  }

  @Test
  void manifestKeepsItsBytes() {
    assertArrayEquals(MANIFEST_BYTES, MANIFEST.encode(KEY));
    assertEquals(MANIFEST, Manifest.decode(KEY, ByteBuffer.wrap(MANIFEST_BYTES)));
  }

  @Test
  void metaKeepsItsBytes() {
    assertArrayEquals(META_BYTES, META.encode(OWN.metaKey()));
    assertEquals(META_BYTES.length, OWN.metaBytes());
    PieceMeta read = PieceMeta.decode(OWN, ByteBuffer.wrap(META_BYTES));
    assertEquals(META.chunks(), read.chunks());
    assertEquals(META.aborted(), read.aborted());
    assertArrayEquals(META.producers(), read.producers());
  }

  @Test
  void manifestWithAMarkKeepsItsBytes() {
    var marked = new Manifest(TOPIC, 5, 20, 6, MANIFEST.pieces(), Optional.of(MARK));
    byte[] bytes =
        aroundBody("47544d32 0000000000000001 0000000000000002", MANIFEST_BYTES, "6d890dda");
    assertArrayEquals(bytes, marked.encode(KEY));
    assertEquals(marked, Manifest.decode(KEY, ByteBuffer.wrap(bytes)));
  }

  @Test
  void metaWithItsOriginKeepsItsBytes() {
    PieceMeta meta = META.with(new PieceOrigin(MARK, 10, 6, 30, "p"));
    byte[] bytes =
        aroundBody(
            "47545032 0000000000000001 0000000000000002 000000000000000a 00000006 000000000000001e 00000001 70",
            META_BYTES,
            "de839877");
    assertArrayEquals(bytes, meta.encode(OWN.metaKey()));
    assertEquals(
        meta.origin(),
        PieceMeta.decode(meta.piece(OWN.key(), 10, 30), ByteBuffer.wrap(bytes)).origin());
  }

  private static byte[] aroundBody(String head, byte[] object, String checksum) {
    return hex(head + HexFormat.of().formatHex(object, 4, object.length - 4) + checksum);
  }

  @Test
  void marksAndLoansKeepTheirKeysAndBytes() {
    assertEquals("c/marks/000000000001-0000000000000002", MarkObject.key("c", MARK));
    assertEquals("c/marks/loans/b/t-1", new LoanKey("c/t-1", "b").toString());
    byte[] bytes = hex("47544c31 0000000000000002 0000000000000001 ab167d8f");
    assertArrayEquals(bytes, MarkObject.encode(Lineage.EMPTY.with(MARK)));
    bytes[5]++;
    assertEquals(Optional.empty(), MarkObject.decode(ByteBuffer.wrap(bytes)));
  }

  @Test
  void onlyAMarkerAfterThePieceAbortsATransactionThatIsOpenAtItsEnd() {
    assertFalse(META.abortsLater(4));
    assertTrue(META.abortsLater(5));
  }

  @Test
  void manifestFindsPiecesByOffset() {
    assertEquals(List.of(BORROWED, OWN), MANIFEST.from(9));
    assertEquals(List.of(OWN), MANIFEST.from(10));
    assertEquals(List.of(), MANIFEST.from(20));
  }

  @Test
  void manifestWithTheMostPiecesHasLessThan25BytesForEach() {
    List<Piece> pieces = new ArrayList<>();
    for (int i = 0; i < Manifest.MAX_PIECES; i++) {
      ObjectKey key = new ObjectKey(KEY.folder(), i + 1, 7, -i, Kind.LOG);
      long atMs = 1_800_000_000_000L + i * 60_000L;
      pieces.add(new Piece(key, i * 500_000L, (i + 1) * 500_000L, 127 << 20, 4000, atMs, atMs));
    }
    Manifest full = new Manifest(TOPIC, 0, Manifest.MAX_PIECES * 500_000L, 7, pieces);
    byte[] bytes = full.encode(KEY);
    assertTrue(bytes.length < 25 * Manifest.MAX_PIECES, bytes.length + " bytes");
    assertEquals(full, Manifest.decode(KEY, ByteBuffer.wrap(bytes)));
  }

  @Test
  void manifestWithAHoleCannotBeMade() {
    assertThrows(IllegalArgumentException.class, () -> new Manifest(TOPIC, 5, 20, 6, List.of(OWN)));
    assertThrows(
        IllegalArgumentException.class, () -> new Manifest(TOPIC, 5, 20, 6, List.of(BORROWED)));
  }

  @Test
  void bytesOfAnotherObjectOrReleaseAreNamed() {
    ObjectKey other = new ObjectKey("f", 4, 7, 0xab, Kind.MANIFEST);
    assertEquals(
        "The object f/4-7-000000ab.manifest is damaged: its checksum is wrong. Put it back from a"
            + " backup of the bucket.",
        refusal(bytes -> Manifest.decode(other, bytes), MANIFEST_BYTES));
    assertEquals(
        "The object f/4-7-000000ab.manifest has the format of a later release. Upgrade this broker.",
        refusal(
            bytes -> Manifest.decode(other, bytes),
            Envelope.wrap(other, 0x47544d33, ByteBuffer.allocate(0))));
    assertThrows(ApiException.class, () -> META.producerState(KEY, 0, new ProducerMemory(10)));
  }

  @Test
  void anyDamageGivesASentenceAlsoWithARightChecksum() {
    damage(KEY, MANIFEST_BYTES, bytes -> Manifest.decode(KEY, bytes));
    damage(OWN.metaKey(), META_BYTES, bytes -> PieceMeta.decode(OWN, bytes));
  }

  private static void damage(ObjectKey key, byte[] whole, Consumer<ByteBuffer> decode) {
    String start = "The object " + key + " is damaged: ";
    int magic = ByteBuffer.wrap(whole).getInt();
    byte[] body = Arrays.copyOfRange(whole, 4, whole.length - 4);
    for (int at = 0; at < whole.length; at++) {
      byte[] flipped = whole.clone();
      flipped[at] ^= 1;
      assertTrue(refusal(decode, flipped).startsWith(start));
      assertTrue(refusal(decode, Arrays.copyOf(whole, at)).startsWith(start));
    }
    for (int length = 0; length < body.length; length++) {
      byte[] cut = Envelope.wrap(key, magic, ByteBuffer.wrap(body, 0, length));
      assertTrue(refusal(decode, cut).startsWith(start));
    }
    Random random = new Random(1);
    for (int round = 0; round < 1000; round++) {
      byte[] hostile = body.clone();
      int at = random.nextInt(body.length);
      int end = Math.min(body.length, at + 1 + random.nextInt(12));
      Arrays.fill(hostile, at, end, (byte) (random.nextBoolean() ? 0x7f : -random.nextInt(3)));
      try {
        decode.accept(ByteBuffer.wrap(Envelope.wrap(key, magic, ByteBuffer.wrap(hostile))));
      } catch (ApiException refused) {
        assertTrue(refused.getMessage().startsWith(start), refused.getMessage());
      }
    }
  }

  private static String refusal(Consumer<ByteBuffer> decode, byte[] bytes) {
    return assertThrows(ApiException.class, () -> decode.accept(ByteBuffer.wrap(bytes)))
        .getMessage();
  }
}
