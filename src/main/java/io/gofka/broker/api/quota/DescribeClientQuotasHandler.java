package io.gofka.broker.api.quota;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.QuotaEntity;
import io.gofka.platform.quota.QuotaKind;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.DescribeClientQuotasRequest;
import io.gofka.protocol.message.DescribeClientQuotasRequest.ComponentData;
import io.gofka.protocol.message.DescribeClientQuotasResponse;
import io.gofka.protocol.message.DescribeClientQuotasResponse.EntityData;
import io.gofka.protocol.message.DescribeClientQuotasResponse.EntryData;
import io.gofka.protocol.message.DescribeClientQuotasResponse.ValueData;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * DescribeClientQuotas, key 48, versions 0 and 1: the quotas of the entities that a filter selects
 * (KIP-546). v1 flexible.
 */
public final class DescribeClientQuotasHandler implements ApiHandler<DescribeClientQuotasRequest> {
  private static final byte EXACT = 0;
  private static final byte DEFAULT = 1;
  private static final byte ANY = 2;

  private final BrokerContext broker;

  public DescribeClientQuotasHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(DescribeClientQuotasRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.DESCRIBE_CONFIGS);
    check(request.components());
    List<EntryData> entries = new ArrayList<>();
    broker
        .image()
        .get()
        .clientQuotas()
        .forEach(
            (entity, values) -> {
              if (selects(request, entity.names())) {
                entries.add(entry(entity, values));
              }
            });
    return Future.succeededFuture(
        Reply.of(new DescribeClientQuotasResponse().errorMessage(null).entries(entries)));
  }

  private static void check(List<ComponentData> filter) {
    Set<String> types = new HashSet<>();
    for (ComponentData part : filter) {
      String type = part.entityType();
      if (!List.of(QuotaKind.USER, QuotaKind.CLIENT_ID, QuotaKind.IP).contains(type)) {
        throw new ApiException(
            type.isEmpty() ? ErrorCode.INVALID_REQUEST : ErrorCode.UNSUPPORTED_VERSION,
            "quotas are set for user, client-id and ip, not for '" + ClientName.shown(type) + "'");
      }
      if (!types.add(type)) {
        throw invalid("the filter has more than one " + type);
      }
      if (part.matchType() != EXACT && part.matchType() != DEFAULT && part.matchType() != ANY) {
        throw invalid("the match type is " + part.matchType() + ", allowed are 0, 1 and 2");
      }
      if ((part.matchType() == EXACT) != (part.match() != null)) {
        throw invalid("an exact match needs a name, and the other match types must have none");
      }
    }
    if (types.contains(QuotaKind.IP) && types.size() > 1) {
      throw invalid(
          "Invalid entity filter component combination: an ip can't be combined with a user or a client-id");
    }
  }

  private static ApiException invalid(String why) {
    return new ApiException(ErrorCode.INVALID_REQUEST, why);
  }

  private static boolean selects(
      DescribeClientQuotasRequest filter, Map<String, Optional<String>> names) {
    for (ComponentData part : filter.components()) {
      if (!names.containsKey(part.entityType())
          || (part.matchType() != ANY
              && !names.get(part.entityType()).equals(Optional.ofNullable(part.match())))) {
        return false;
      }
    }
    return !filter.strict() || names.size() == filter.components().size();
  }

  private static EntryData entry(QuotaEntity entity, Map<String, Double> values) {
    EntryData entry = new EntryData();
    entity
        .names()
        .forEach(
            (type, name) ->
                entry
                    .entity()
                    .add(new EntityData().entityType(type).entityName(name.orElse(null))));
    new TreeMap<>(values)
        .forEach((key, value) -> entry.values().add(new ValueData().key(key).value(value)));
    return entry;
  }

  @Override
  public ApiMessage errorResponse(DescribeClientQuotasRequest request, ApiException error) {
    return new DescribeClientQuotasResponse()
        .errorCode(error.errorCode().code())
        .errorMessage(error.getMessage())
        .entries(null);
  }
}
