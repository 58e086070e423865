package io.gofka.metadata.record;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.raft.Recovery;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.MetadataRecord;
import java.util.Optional;

/**
 * The cluster's last recovery in the metadata, from which new nodes learn it. It is stored as a
 * setting under a name that no topic can have, so clients can neither see nor change it.
 */
public final class RecoverySetting {
  private static final ConfigResource RESOURCE =
      ConfigResource.topic("__cluster_metadata:recovery");
  private static final String KEY = "last";

  private RecoverySetting() {}

  public static Optional<Recovery> in(ClusterImage image) {
    return Recovery.parse(image.overrides(RESOURCE).getOrDefault(KEY, ""));
  }

  public static MetadataRecord record(Recovery recovery) {
    return ToRecord.config(RESOURCE, KEY, Optional.of(recovery.text()));
  }
}
