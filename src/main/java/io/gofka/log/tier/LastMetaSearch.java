package io.gofka.log.tier;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TiersImage;
import io.gofka.platform.bucket.Bucket;
import java.util.Optional;

/**
 * Finds the meta at a partition's end if its manifest is lost. Only a serving leader makes the
 * manifest again, and a leader with an empty log needs this meta before it serves.
 *
 * @param checksMeta whether to find out if the meta is lost although the manifest is intact
 */
public record LastMetaSearch(TiersImage tiers, TopicIdPartition id, boolean checksMeta)
    implements Uploader.Work<LastMetaSearch.Result> {
  /**
   * @param isLost whether the manifest is lost, or the meta is known to be lost
   * @param meta as found without the manifest
   */
  public record Result(boolean isLost, Optional<PieceMeta> meta) {}

  @Override
  public Result run(Bucket bucket) {
    TierPointer pointer = tiers.pointer(id).orElseThrow();
    ObjectKey manifest = ObjectKey.parse(pointer.manifest()).orElseThrow();
    if (ObjectCheck.manifestLoss(bucket, manifest).isEmpty()) {
      return new Result(
          checksMeta && ObjectCheck.isLastMetaLost(bucket, pointer), Optional.empty());
    }
    Optional<PieceMeta> meta =
        new PieceChain(bucket, manifest.folder()).lastMeta(pointer, tiers::isOwn);
    // Recovery would drop a snapshot that it can't read, and begin without producers.
    meta.ifPresent(last -> last.producerState(manifest, 0, new ProducerMemory(0)).release());
    return new Result(true, meta);
  }
}
