package io.gofka.log.tier.read;

import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.tier.PieceScan;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.MemoryDisk;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes the objects of one partition, as a leader does. */
public final class Pieces {
  private final Bucket bucket;
  private final String folder;
  private final int chunkBytes;
  private final List<Piece> pieces = new ArrayList<>();
  private final ProducerState producers = new ProducerState(new ProducerMemory(1_000));
  private final ByteArrayOutputStream batches = new ByteArrayOutputStream();

  public Pieces(Bucket bucket, String folder, int chunkBytes) {
    this.bucket = bucket;
    this.folder = folder;
    this.chunkBytes = chunkBytes;
  }

  /** A batch of the next piece. */
  public void add(ByteBuf batch) {
    batches.writeBytes(ByteBufUtil.getBytes(batch));
  }

  /** Puts piece, meta and manifest, and returns the pointer to commit. */
  public TierPointer put(TierPointer before, int leaderEpoch, List<AbortedTransaction> aborted)
      throws IOException {
    byte[] bytes = batches.toByteArray();
    batches.reset();
    MemoryDisk disk = new MemoryDisk();
    disk.put("0.log", bytes);
    PieceScan.Scanned scanned;
    try (DiskFile file = disk.open("0.log")) {
      scanned =
          new PieceScan(file, 0, bytes.length, aborted, ManualShardHost.NOW)
              .run(producers, Integer.MAX_VALUE, chunkBytes);
    }
    var key = new ObjectKey(folder, before.generation() + 1, leaderEpoch, 0, Kind.LOG);
    Piece piece = scanned.meta().piece(key, before.nextOffset(), ManualShardHost.NOW);
    pieces.removeIf(old -> old.endOffset() <= before.startOffset());
    pieces.add(piece);
    var topic = new Manifest.Topic("topic", 1, 3, Map.of());
    long end = piece.endOffset();
    var manifest = new Manifest(topic, before.startOffset(), end, scanned.lastEpoch(), pieces);
    ObjectKey manifestKey = key.as(Kind.MANIFEST);
    bucket.put(key.toString(), bytes);
    bucket.put(piece.metaKey().toString(), scanned.meta().encode(piece.metaKey()));
    bucket.put(manifestKey.toString(), manifest.encode(manifestKey));
    return new TierPointer(
        key.generation(), manifestKey.toString(), before.startOffset(), end, scanned.lastEpoch());
  }
}
