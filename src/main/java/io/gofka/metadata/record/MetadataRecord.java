package io.gofka.metadata.record;

import io.gofka.common.HostPort;
import io.gofka.common.Uuids;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.QuotaEntity;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.platform.config.ConfigResource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A change of the metadata. All records of a decision are in one entry of the metadata log, so that
 * either all or none take effect.
 */
public sealed interface MetadataRecord {
  /** The cluster has this id; the first record of every log. */
  record ClusterCreated(String clusterId) implements MetadataRecord {}

  /** A feature has this level from now on. */
  record FeatureLevelSet(String feature, short level) implements MetadataRecord {}

  /** A node gets this numeric id, permanently. */
  record NodeIdAssigned(String nodeId, int numericId) implements MetadataRecord {}

  /**
   * A broker has started. The parameters are those of {@link BrokerImage}.
   *
   * @param epoch {@link #OF_ENTRY} except in snapshots
   */
  record BrokerRegistered(
      int brokerId,
      String nodeId,
      long epoch,
      UUID incarnationId,
      List<Endpoint> endpoints,
      Optional<HostPort> address,
      Optional<String> rack,
      boolean fenced,
      boolean inControlledShutdown,
      List<UUID> logDirs,
      SortedMap<String, VersionRange> features)
      implements MetadataRecord {
    /** The broker's epoch is the index of the entry with this record. */
    public static final long OF_ENTRY = -1;

    public BrokerRegistered {
      endpoints = List.copyOf(endpoints);
      logDirs = List.copyOf(logDirs);
      features = Collections.unmodifiableSortedMap(new TreeMap<>(features));
    }

    /** A broker with only the data that clients need. */
    public BrokerRegistered(
        int brokerId,
        String nodeId,
        List<Endpoint> endpoints,
        Optional<String> rack,
        boolean fenced) {
      this(
          brokerId,
          nodeId,
          OF_ENTRY,
          Uuids.ZERO,
          endpoints,
          Optional.empty(),
          rack,
          fenced,
          false,
          List.of(),
          new TreeMap<>());
    }
  }

  /** The state of a broker has changed. */
  record BrokerChanged(int brokerId, long brokerEpoch, boolean fenced, boolean inControlledShutdown)
      implements MetadataRecord {}

  /** A broker is no longer registered; its node keeps the numeric id. */
  record BrokerUnregistered(int brokerId, long brokerEpoch) implements MetadataRecord {}

  /** A controller has registered. */
  record ControllerRegistered(ControllerImage controller) implements MetadataRecord {}

  /** A topic exists; its partitions follow. */
  record TopicCreated(UUID topicId, String name) implements MetadataRecord {}

  /** A topic has one more partition: the one after its last. */
  record PartitionCreated(UUID topicId, int partition, PartitionImage state)
      implements MetadataRecord {}

  /** The state of a partition has changed. */
  record PartitionChanged(UUID topicId, int partition, PartitionImage state)
      implements MetadataRecord {}

  /** A topic was deleted, with its partitions and its configuration. */
  record TopicRemoved(UUID topicId) implements MetadataRecord {}

  /**
   * A setting of a resource.
   *
   * @param value empty when the setting is no longer overridden
   */
  record ConfigSet(ConfigResource resource, String key, Optional<String> value)
      implements MetadataRecord {
    /** Records appear in the log when they can't be applied; a broker's settings may be secret. */
    @Override
    public String toString() {
      boolean secret = resource.type() == ConfigResource.Type.BROKER;
      Optional<String> shown = value.map(text -> secret ? "[hidden]" : text);
      return "ConfigSet[resource=" + resource + ", key=" + key + ", value=" + shown + "]";
    }
  }

  /**
   * A block of producer ids was allocated.
   *
   * @param nextProducerId the first id after the block
   */
  record ProducerIdsAllocated(int brokerId, long nextProducerId) implements MetadataRecord {}

  /**
   * A client quota.
   *
   * @param value empty when the quota was removed
   */
  record ClientQuotaSet(QuotaEntity entity, String key, Optional<Double> value)
      implements MetadataRecord {}

  /** A user's SCRAM credential was set. */
  record ScramCredentialSet(ScramCredentialImage credential) implements MetadataRecord {}

  /** A user's SCRAM credential for a mechanism was removed. */
  record ScramCredentialRemoved(ScramCredentialImage.Key key) implements MetadataRecord {}

  /** A delegation token was created, or has another expiry. */
  record DelegationTokenSet(DelegationTokenImage token) implements MetadataRecord {}

  /** A delegation token was removed. */
  record DelegationTokenRemoved(String id) implements MetadataRecord {}

  /** An access control rule was added. */
  record AclAdded(AclImage acl) implements MetadataRecord {}

  /** An access control rule was removed. */
  record AclRemoved(UUID id) implements MetadataRecord {}
}
