package io.gofka.tools.admin;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.protocol.message.AlterClientQuotasRequest;
import io.gofka.protocol.message.AlterClientQuotasRequest.EntityData;
import io.gofka.protocol.message.AlterClientQuotasRequest.EntryData;
import io.gofka.protocol.message.AlterClientQuotasRequest.OpData;
import io.gofka.protocol.message.DescribeClientQuotasRequest;
import io.gofka.protocol.message.DescribeClientQuotasResponse;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The quotas of clients (KIP-546). Every change may be repeated. */
public final class QuotaAdmin {
  private static final String WHAT = "the quotas";

  private final Cluster cluster;

  QuotaAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  public Uni<List<Quota>> list() {
    return cluster
        .loop()
        .uniWithCause(
            () -> cluster.ask(Call.of(new DescribeClientQuotasRequest())).map(QuotaAdmin::quotas));
  }

  private static List<Quota> quotas(DescribeClientQuotasResponse answer) {
    AdminCalls.check(answer.errorCode(), WHAT, answer.errorMessage());
    List<Quota> quotas = new ArrayList<>();
    if (answer.entries() != null) {
      for (var entry : answer.entries()) {
        Quota quota = new Quota(new TreeMap<>(), new TreeMap<>());
        entry
            .entity()
            .forEach(
                it -> quota.entity().put(it.entityType(), Optional.ofNullable(it.entityName())));
        entry.values().forEach(it -> quota.limits().put(it.key(), it.value()));
        quotas.add(quota);
      }
    }
    return quotas;
  }

  /** Other limits of the entity stay as they are. */
  public Uni<Void> set(Quota quota) {
    return cluster.loop().uniWithCause(() -> send(request(quota)));
  }

  /** Fails as {@link #set} would, and changes nothing. */
  public Uni<Void> validate(Quota quota) {
    return cluster.loop().uniWithCause(() -> send(request(quota).validateOnly(true)));
  }

  public Uni<Void> remove(Map<String, Optional<String>> entity, Collection<String> limits) {
    List<OpData> changes = limits.stream().map(key -> new OpData().key(key).remove(true)).toList();
    return cluster.loop().uniWithCause(() -> send(request(entity, changes)));
  }

  private static AlterClientQuotasRequest request(Quota quota) {
    return request(
        quota.entity(),
        quota.limits().entrySet().stream()
            .map(limit -> new OpData().key(limit.getKey()).value(limit.getValue()))
            .toList());
  }

  private static AlterClientQuotasRequest request(
      Map<String, Optional<String>> entity, List<OpData> changes) {
    List<EntityData> parts = new ArrayList<>();
    entity.forEach(
        (type, name) -> parts.add(new EntityData().entityType(type).entityName(name.orElse(null))));
    return new AlterClientQuotasRequest()
        .entries(List.of(new EntryData().entity(parts).ops(changes)));
  }

  private Future<Void> send(AlterClientQuotasRequest request) {
    return cluster
        .ask(Call.of(request))
        .map(
            answer -> {
              var result = AdminCalls.single(answer.entries());
              AdminCalls.check(result.errorCode(), WHAT, result.errorMessage());
              return null;
            });
  }
}
