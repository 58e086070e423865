package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.QuotaEntity;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.quota.QuotaKind;
import io.gofka.platform.quota.QuotaRules;
import io.gofka.protocol.message.AlterClientQuotasRequest;
import io.gofka.protocol.message.AlterClientQuotasRequest.EntityData;
import io.gofka.protocol.message.AlterClientQuotasRequest.EntryData;
import io.gofka.protocol.message.AlterClientQuotasRequest.OpData;
import io.gofka.protocol.message.AlterClientQuotasResponse;
import io.gofka.protocol.message.MetadataRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides changes of client quotas (KIP-546): those of each entity as a whole or not at all. */
public final class QuotaDecisions {
  private static final List<String> TYPES =
      List.of(QuotaKind.USER, QuotaKind.CLIENT_ID, QuotaKind.IP);

  private QuotaDecisions() {}

  static Decision<AlterClientQuotasResponse> alter(
      ClusterImage image, AlterClientQuotasRequest request) {
    RequestLimits.check(
        request.entries().stream().mapToLong(entry -> Math.max(1, entry.ops().size())).sum());
    Map<Set<EntityData>, Integer> mentions = new HashMap<>();
    request.entries().forEach(entry -> mentions.merge(Set.copyOf(entry.entity()), 1, Integer::sum));
    AlterClientQuotasResponse response = new AlterClientQuotasResponse();
    List<MetadataRecord> records = new ArrayList<>();
    for (EntryData entry : request.entries()) {
      AlterClientQuotasResponse.EntryData result = resultFor(entry);
      response.entries().add(result);
      try {
        if (mentions.get(Set.copyOf(entry.entity())) > 1) {
          throw invalid("the request names this entity more than once");
        }
        records.addAll(changes(image, entity(entry.entity()), entry.ops()));
      } catch (ApiException refused) {
        result.errorCode(refused.errorCode().code()).errorMessage(refused.getMessage());
      }
    }
    return request.validateOnly()
        ? Decision.unchanged(response)
        : new Decision<>(records, response);
  }

  /**
   * @param names by their types; empty for the default of that type
   * @throws ApiException if no cluster of this release would set the limit
   */
  public static void check(Map<String, Optional<String>> names, String key, double value) {
    List<EntityData> parts = new ArrayList<>();
    names.forEach(
        (type, name) -> parts.add(new EntityData().entityType(type).entityName(name.orElse(null))));
    var _ = checked(entity(parts), new OpData().key(key).value(value));
  }

  /** The result for an entry, without an error. */
  public static AlterClientQuotasResponse.EntryData resultFor(EntryData entry) {
    var result = new AlterClientQuotasResponse.EntryData().errorMessage(null);
    for (EntityData name : entry.entity()) {
      result
          .entity()
          .add(
              new AlterClientQuotasResponse.EntityData()
                  .entityType(name.entityType())
                  .entityName(name.entityName()));
    }
    // Kafka answers client-id before user.
    result.entity().sort(Comparator.comparing(AlterClientQuotasResponse.EntityData::entityType));
    return result;
  }

  private static QuotaEntity entity(List<EntityData> parts) {
    SortedMap<String, Optional<String>> names = new TreeMap<>();
    for (EntityData part : parts) {
      String type = part.entityType();
      if (!TYPES.contains(type)) {
        throw invalid(
            "Unhandled client quota entity type: quotas are set for "
                + TYPES
                + ", not for "
                + ClientName.shown(type));
      }
      if (names.put(type, Optional.ofNullable(part.entityName())) != null) {
        throw invalid("the entity has more than one " + type);
      }
    }
    for (EntityData part : parts) {
      if ("".equals(part.entityName())) {
        throw invalid("the name of the " + part.entityType() + " is empty");
      }
    }
    if (names.isEmpty()) {
      throw invalid(
          "Invalid empty client quota entity: the entity is empty; it needs one of " + TYPES);
    }
    if (names.containsKey(QuotaKind.IP) && names.size() > 1) {
      throw invalid(
          "Invalid quota entity combination: an ip can't be combined with a user or a client-id");
    }
    Optional<String> address = names.getOrDefault(QuotaKind.IP, Optional.empty());
    if (address.isPresent() && QuotaRules.canonical(address.get()).isEmpty()) {
      throw invalid("Not a valid IP: " + ClientName.shown(address.get()) + " is not an IP address");
    }
    return new QuotaEntity(names);
  }

  private static List<MetadataRecord> changes(
      ClusterImage image, QuotaEntity entity, List<OpData> operations) {
    Map<String, Double> stored =
        image.clientQuotas().containsKey(entity) ? image.clientQuotas().get(entity) : Map.of();
    Set<String> keys = new HashSet<>();
    List<MetadataRecord> records = new ArrayList<>();
    for (OpData operation : operations) {
      String key = operation.key();
      if (!keys.add(key)) {
        throw invalid(ClientName.shown(key) + " is named more than once");
      }
      Optional<Double> value =
          operation.remove() ? Optional.empty() : Optional.of(checked(entity, operation));
      if (!value.equals(Optional.ofNullable(stored.get(key)))) {
        records.add(ToRecord.quota(entity, key, value));
      }
    }
    return records;
  }

  private static double checked(QuotaEntity entity, OpData operation) {
    boolean ofAddress = entity.names().containsKey(QuotaKind.IP);
    List<String> allowed =
        Arrays.stream(QuotaKind.values())
            .filter(kind -> (kind == QuotaKind.CONNECTION) == ofAddress)
            .map(QuotaKind::key)
            .toList();
    if (!allowed.contains(operation.key())) {
      throw invalid(
          "Invalid configuration key: "
              + ClientName.shown(operation.key())
              + " is not a limit that this quota can have; the limits are "
              + String.join(", ", allowed));
    }
    Optional<String> problem =
        QuotaKind.ofKey(operation.key()).orElseThrow().problem(operation.value());
    if (problem.isPresent()) {
      throw invalid(problem.get());
    }
    return operation.value();
  }

  private static ApiException invalid(String why) {
    return new ApiException(ErrorCode.INVALID_REQUEST, why);
  }
}
