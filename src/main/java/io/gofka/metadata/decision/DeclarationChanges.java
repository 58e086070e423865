package io.gofka.metadata.decision;

import io.gofka.common.Declaration;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.QuotaEntity;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.record.ToImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.security.acl.PatternType;
import io.gofka.platform.security.acl.Permission;
import io.gofka.protocol.message.AclRecord;
import io.gofka.protocol.message.AclRemovalRecord;
import io.gofka.protocol.message.BrokerChangeRecord;
import io.gofka.protocol.message.BrokerRecord;
import io.gofka.protocol.message.BrokerRemovalRecord;
import io.gofka.protocol.message.BucketMarkRecord;
import io.gofka.protocol.message.BucketOwnershipRecord;
import io.gofka.protocol.message.ClientQuotaRecord;
import io.gofka.protocol.message.ClusterRecord;
import io.gofka.protocol.message.ConfigRecord;
import io.gofka.protocol.message.ControllerRecord;
import io.gofka.protocol.message.ControllerRemovalRecord;
import io.gofka.protocol.message.DelegationTokenRecord;
import io.gofka.protocol.message.DelegationTokenRemovalRecord;
import io.gofka.protocol.message.DeletedFolderRecord;
import io.gofka.protocol.message.FeatureLevelRecord;
import io.gofka.protocol.message.FolderLoanRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.MirrorRecord;
import io.gofka.protocol.message.MirrorRemovalRecord;
import io.gofka.protocol.message.MirroredTopicRecord;
import io.gofka.protocol.message.NodeIdRecord;
import io.gofka.protocol.message.PartitionChangeRecord;
import io.gofka.protocol.message.PartitionRecord;
import io.gofka.protocol.message.ProducerIdsRecord;
import io.gofka.protocol.message.ScramCredentialRecord;
import io.gofka.protocol.message.ScramCredentialRemovalRecord;
import io.gofka.protocol.message.TierPointerRecord;
import io.gofka.protocol.message.TieredTopicRecord;
import io.gofka.protocol.message.TopicRecord;
import io.gofka.protocol.message.TopicRemovalRecord;
import io.gofka.protocol.message.UserGroupRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The declarations that metadata records begin and end. Topics don't count: a topic that a client
 * has created by accident is often deleted, and then written into the file.
 */
final class DeclarationChanges {
  private final ClusterImage before;
  private final List<Declaration> begun = new ArrayList<>();
  private final List<Declaration> ended = new ArrayList<>();
  private final List<Declaration> revoked = new ArrayList<>();

  DeclarationChanges(ClusterImage before, List<MetadataRecord> records) {
    this.before = before;
    records.forEach(this::read);
  }

  List<Declaration> begun() {
    return begun;
  }

  /** Removed users, members, and ACLs that allow. */
  List<Declaration> revoked() {
    return revoked;
  }

  /** All else that has ended. */
  List<Declaration> ended() {
    return ended;
  }

  private void read(MetadataRecord record) {
    switch (record) {
      case ScramCredentialRecord set when ScramCredentialImage.of(before, set.user()).isEmpty() ->
          begun.add(Declaration.user(set.user()));
      case ScramCredentialRemovalRecord gone -> revoked.add(Declaration.user(gone.user()));
      case UserGroupRecord member ->
          (member.removed() ? revoked : begun)
              .add(Declaration.member(member.group(), member.user()));
      case AclRecord added -> begun.add(acl(ToImage.acl(added)));
      case AclRemovalRecord gone -> {
        AclImage acl = before.acls().get(gone.id());
        (acl.permissionType() == Permission.ALLOW.code() ? revoked : ended).add(acl(acl));
      }
      case ClientQuotaRecord set -> quota(set);
      case ConfigRecord set when !set.key().endsWith(".throttled.replicas") -> setting(set);
      case ScramCredentialRecord _,
          ConfigRecord _,
          TopicRecord _,
          TopicRemovalRecord _,
          PartitionRecord _,
          PartitionChangeRecord _,
          BrokerRecord _,
          BrokerChangeRecord _,
          BrokerRemovalRecord _,
          NodeIdRecord _,
          ControllerRecord _,
          ControllerRemovalRecord _,
          ProducerIdsRecord _,
          FeatureLevelRecord _,
          ClusterRecord _,
          DelegationTokenRecord _,
          DelegationTokenRemovalRecord _,
          MirrorRecord _,
          MirroredTopicRecord _,
          MirrorRemovalRecord _,
          TierPointerRecord _,
          TieredTopicRecord _,
          DeletedFolderRecord _,
          BucketMarkRecord _,
          BucketOwnershipRecord _,
          FolderLoanRecord _ -> {}
    }
  }

  private static Declaration acl(AclImage acl) {
    return Declaration.acl(
        acl.principal(),
        acl.host(),
        acl.permissionType() == Permission.ALLOW.code(),
        acl.operation(),
        acl.resourceType(),
        acl.resourceName(),
        acl.patternType() == PatternType.PREFIXED.code());
  }

  private void quota(ClientQuotaRecord set) {
    QuotaEntity entity = ToImage.entity(set);
    Map<String, Double> limits = before.clientQuotas().get(entity);
    replace(
        Optional.ofNullable(limits).map(all -> all.get(set.key())),
        set.removed() ? Optional.empty() : Optional.of(set.value()),
        value -> Declaration.quota(entity.names(), set.key(), value));
  }

  private void setting(ConfigRecord set) {
    ConfigResource resource = ToImage.resource(set);
    Optional<String> former = Optional.ofNullable(before.overrides(resource).get(set.key()));
    Optional<String> next = Optional.ofNullable(set.value());
    if (resource.type() == ConfigResource.Type.GROUP) {
      replace(former, next, value -> Declaration.groupSetting(resource.name(), set.key(), value));
    } else if (resource.type() == ConfigResource.Type.TOPIC
        && before.topic(resource.name()).isPresent()) {
      replace(former, next, value -> Declaration.topicSetting(resource.name(), set.key(), value));
    }
  }

  private <V> void replace(
      Optional<V> former, Optional<V> next, Function<V, Declaration> declaration) {
    former.map(declaration).ifPresent(ended::add);
    next.map(declaration).ifPresent(begun::add);
  }
}
