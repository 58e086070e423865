package io.gofka.dashboard.remote;

import io.gofka.common.Scram;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.QuotaEntity;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.platform.security.acl.PatternType;
import io.gofka.platform.security.acl.Permission;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.AclAdmin;
import io.gofka.tools.admin.Quota;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The ACLs, SCRAM users and quotas. */
record PolledAccess(
    PolledList<PMap<UUID, AclImage>> acls,
    PolledList<PSortedMap<ScramCredentialImage.Key, ScramCredentialImage>> users,
    PolledList<PSortedMap<QuotaEntity, PMap<String, Double>>> quotas) {

  static PolledAccess of(Source source) {
    return new PolledAccess(
        new PolledList<>(
            new Poll(source.clock(), "The ACLs are unknown."),
            HashTreePMap.empty(),
            () -> source.ask(tools -> tools.acls().list()).map(PolledAccess::aclImages)),
        new PolledList<>(
            new Poll(source.clock(), "The users are unknown."),
            TreePMap.empty(),
            () -> source.ask(tools -> tools.users().list()).map(PolledAccess::credentials)),
        new PolledList<>(
            new Poll(source.clock(), "The quotas are unknown."),
            TreePMap.empty(),
            () -> source.ask(tools -> tools.quotas().list()).map(PolledAccess::quotaImages)));
  }

  List<Poll> states() {
    return List.of(acls.state(), users.state(), quotas.state());
  }

  Future<?> poll(Runnable onAnswer) {
    return Future.join(
        Stream.of(acls, users, quotas)
            .map(list -> list.poll().andThen(done -> onAnswer.run()))
            .toList());
  }

  /** An ACL of an unknown kind fails the whole list: without it, the list would mislead. */
  private static PMap<UUID, AclImage> aclImages(List<Acl> acls) {
    Map<UUID, AclImage> images = new HashMap<>();
    for (Acl acl : acls) {
      AclImage image =
          AclImage.of(
              io.gofka.platform.security.acl.Acl.of(
                  AclAdmin.code(acl.type()),
                  acl.name(),
                  (acl.isPrefix() ? PatternType.PREFIXED : PatternType.LITERAL).code(),
                  acl.principal(),
                  acl.host(),
                  AclAdmin.code(acl.operation()),
                  (acl.allows() ? Permission.ALLOW : Permission.DENY).code()));
      images.put(image.id(), image);
    }
    return HashTreePMap.from(images);
  }

  /** Brokers tell no secrets, so these credentials can check no password. */
  private static PSortedMap<ScramCredentialImage.Key, ScramCredentialImage> credentials(
      Map<String, Map<Scram, Integer>> users) {
    Map<ScramCredentialImage.Key, ScramCredentialImage> credentials = new HashMap<>();
    for (var user : users.entrySet()) {
      for (var mechanism : user.getValue().entrySet()) {
        ScramCredentialImage.Key key =
            new ScramCredentialImage.Key(user.getKey(), mechanism.getKey().code());
        credentials.put(key, new ScramCredentialImage(key, "", "", "", mechanism.getValue()));
      }
    }
    return TreePMap.from(credentials);
  }

  private static PSortedMap<QuotaEntity, PMap<String, Double>> quotaImages(List<Quota> quotas) {
    Map<QuotaEntity, PMap<String, Double>> limits = new HashMap<>();
    for (Quota quota : quotas) {
      limits.put(new QuotaEntity(new TreeMap<>(quota.entity())), HashTreePMap.from(quota.limits()));
    }
    return TreePMap.from(limits);
  }
}
