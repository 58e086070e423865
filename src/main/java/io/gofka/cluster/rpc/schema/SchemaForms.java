package io.gofka.cluster.rpc.schema;

import io.gofka.cluster.rpc.CallForms;
import io.gofka.cluster.rpc.Forms;
import io.gofka.cluster.rpc.Refusals;
import io.gofka.cluster.rpc.proto.SchemaEntry;
import io.gofka.cluster.rpc.proto.SchemaIdsReply;
import io.gofka.cluster.rpc.proto.SchemaIdsRequest;
import io.gofka.cluster.rpc.proto.SchemasReply;
import io.gofka.cluster.rpc.proto.SchemasRequest;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.schema.SchemaAddresses.Entry;
import io.gofka.coordinator.schema.SchemaAddresses.Excerpt;
import io.gofka.coordinator.schema.SchemaAddresses.Exchange;
import java.util.Map;
import java.util.Optional;

/** The messages of {@link io.gofka.coordinator.schema.SchemaAddresses} between brokers. */
public final class SchemaForms {
  private SchemaForms() {}

  /** For the leader of {@code _schemas}. */
  public static final class Exchanges
      implements CallForms.Single<Exchange, Excerpt, SchemasRequest, SchemasReply> {
    @Override
    public SchemasRequest request(Exchange asked) {
      SchemasRequest.Builder request =
          SchemasRequest.newBuilder()
              .setTopicId(Forms.uuid(asked.topicId()))
              .setOffset(asked.offset())
              .setLastEpoch(asked.lastEpoch())
              .setLeaderEpoch(asked.leaderEpoch())
              .setTries(asked.tries());
      for (Entry entry : asked.entries()) {
        request.addEntriesBuilder().setKey(entry.key()).setValue(entry.value().orElse(""));
      }
      return request.build();
    }

    @Override
    public Exchange question(SchemasRequest request) {
      return new Exchange(
          Forms.uuid(request.getTopicId()),
          request.getOffset(),
          request.getLastEpoch(),
          request.getLeaderEpoch(),
          request.getEntriesList().stream().map(Exchanges::entry).toList(),
          request.getTries());
    }

    private static Entry entry(SchemaEntry form) {
      return new Entry(form.getKey(), Optional.of(form.getValue()).filter(json -> !json.isEmpty()));
    }

    @Override
    public SchemasReply reply(Excerpt excerpt) {
      return SchemasReply.newBuilder()
          .setBatches(Forms.bytes(excerpt.batches()))
          .setStartOffset(excerpt.startOffset())
          .setEndOffset(excerpt.endOffset())
          .setLeaderEpoch(excerpt.leaderEpoch())
          .build();
    }

    @Override
    public SchemasReply refusal(Throwable cause) {
      ApiException refused = Refusals.asApiException(cause);
      return SchemasReply.newBuilder()
          .setErrorCode(refused.errorCode().code())
          .setMessage(String.valueOf(refused.getMessage()))
          .build();
    }

    @Override
    public Excerpt answer(SchemasReply reply, Exchange asked) {
      if (reply.getErrorCode() != ErrorCode.NONE.code()) {
        throw new ApiException(ErrorCode.of((short) reply.getErrorCode()), reply.getMessage());
      }
      return new Excerpt(
          Forms.bytes(reply.getBatches()),
          reply.getStartOffset(),
          reply.getEndOffset(),
          reply.getLeaderEpoch());
    }
  }

  /** A broker that refuses this hasn't started its registry, and so knows no ids. */
  public static final class KnownIds
      implements CallForms.Single<Integer, Map<Integer, Long>, SchemaIdsRequest, SchemaIdsReply> {
    @Override
    public SchemaIdsRequest request(Integer id) {
      return SchemaIdsRequest.newBuilder().setId(id).build();
    }

    @Override
    public Integer question(SchemaIdsRequest request) {
      return request.getId();
    }

    @Override
    public SchemaIdsReply reply(Map<Integer, Long> fingerprints) {
      return SchemaIdsReply.newBuilder().putAllFingerprints(fingerprints).build();
    }

    @Override
    public SchemaIdsReply refusal(Throwable cause) {
      return SchemaIdsReply.getDefaultInstance();
    }

    @Override
    public Map<Integer, Long> answer(SchemaIdsReply reply, Integer id) {
      return reply.getFingerprintsMap();
    }
  }
}
