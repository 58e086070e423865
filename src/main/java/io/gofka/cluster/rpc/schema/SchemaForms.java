package io.gofka.cluster.rpc.schema;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.gofka.cluster.rpc.CallForms;
import io.gofka.cluster.rpc.Forms;
import io.gofka.cluster.rpc.Refusals;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.schema.SchemaAddresses.Entry;
import io.gofka.coordinator.schema.SchemaAddresses.Excerpt;
import io.gofka.coordinator.schema.SchemaAddresses.Exchange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The messages of {@link io.gofka.coordinator.schema.SchemaAddresses} between brokers, by the field
 * numbers of {@code node.proto}.
 */
public final class SchemaForms {
  private SchemaForms() {}

  /** SchemasRequest and SchemasReply. */
  public static final class Exchanges
      implements CallForms.Single<Exchange, Excerpt, UnknownFieldSet, UnknownFieldSet> {
    @Override
    public UnknownFieldSet request(Exchange asked) {
      Fields request =
          new Fields()
              .put(1, Forms.uuid(asked.topicId()))
              .put(2, asked.offset())
              .put(3, asked.lastEpoch())
              .put(4, asked.leaderEpoch())
              .put(6, asked.tries());
      for (Entry entry : asked.entries()) {
        request.put(
            5,
            new Fields()
                .put(1, entry.key())
                .put(2, entry.value().orElse(""))
                .build()
                .toByteString());
      }
      return request.build();
    }

    @Override
    public Exchange question(UnknownFieldSet request) {
      return new Exchange(
          Forms.uuid(bytes(request, 1)),
          number(request, 2),
          (int) number(request, 3),
          (int) number(request, 4),
          messages(request, 5).stream().map(Exchanges::entry).toList(),
          (int) number(request, 6));
    }

    private static Entry entry(UnknownFieldSet form) {
      return new Entry(
          bytes(form, 1).toStringUtf8(),
          Optional.of(bytes(form, 2).toStringUtf8()).filter(json -> !json.isEmpty()));
    }

    @Override
    public UnknownFieldSet reply(Excerpt excerpt) {
      return new Fields()
          .put(2, Forms.bytes(excerpt.batches()))
          .put(3, excerpt.startOffset())
          .put(4, excerpt.endOffset())
          .put(5, excerpt.leaderEpoch())
          .build();
    }

    @Override
    public UnknownFieldSet refusal(Throwable cause) {
      ApiException refused = Refusals.asApiException(cause);
      return new Fields()
          .put(1, refused.errorCode().code())
          .put(6, String.valueOf(refused.getMessage()))
          .build();
    }

    @Override
    public Excerpt answer(UnknownFieldSet reply, Exchange asked) {
      if (number(reply, 1) != ErrorCode.NONE.code()) {
        throw new ApiException(
            ErrorCode.of((short) number(reply, 1)), bytes(reply, 6).toStringUtf8());
      }
      return new Excerpt(
          Forms.bytes(bytes(reply, 2)), number(reply, 3), number(reply, 4), (int) number(reply, 5));
    }
  }

  /** SchemaIdsRequest and SchemaIdsReply. A broker that hasn't started its registry has no ids. */
  public static final class KnownIds
      implements CallForms.Single<Integer, Map<Integer, Long>, UnknownFieldSet, UnknownFieldSet> {
    @Override
    public UnknownFieldSet request(Integer id) {
      return new Fields().put(1, id).build();
    }

    @Override
    public Integer question(UnknownFieldSet request) {
      return (int) number(request, 1);
    }

    @Override
    public UnknownFieldSet reply(Map<Integer, Long> fingerprints) {
      Fields reply = new Fields();
      fingerprints.forEach(
          (id, fingerprint) ->
              reply.put(1, new Fields().put(1, id).put(2, fingerprint).build().toByteString()));
      return reply.build();
    }

    @Override
    public UnknownFieldSet refusal(Throwable cause) {
      return UnknownFieldSet.getDefaultInstance();
    }

    @Override
    public Map<Integer, Long> answer(UnknownFieldSet reply, Integer id) {
      Map<Integer, Long> fingerprints = new HashMap<>();
      messages(reply, 1).forEach(each -> fingerprints.put((int) number(each, 1), number(each, 2)));
      return fingerprints;
    }
  }

  private static long number(UnknownFieldSet message, int field) {
    return message.getField(field).getVarintList().stream().findFirst().orElse(0L);
  }

  private static ByteString bytes(UnknownFieldSet message, int field) {
    return message.getField(field).getLengthDelimitedList().stream()
        .findFirst()
        .orElse(ByteString.EMPTY);
  }

  private static List<UnknownFieldSet> messages(UnknownFieldSet message, int field) {
    List<UnknownFieldSet> all = new ArrayList<>();
    for (ByteString each : message.getField(field).getLengthDelimitedList()) {
      try {
        all.add(UnknownFieldSet.parseFrom(each));
      } catch (InvalidProtocolBufferException invalid) {
        throw new IllegalArgumentException("field " + field + " is no message", invalid);
      }
    }
    return all;
  }

  private static final class Fields {
    private final UnknownFieldSet.Builder message = UnknownFieldSet.newBuilder();

    Fields put(int field, long value) {
      message.mergeField(field, UnknownFieldSet.Field.newBuilder().addVarint(value).build());
      return this;
    }

    Fields put(int field, ByteString value) {
      message.mergeLengthDelimitedField(field, value);
      return this;
    }

    Fields put(int field, String value) {
      return put(field, ByteString.copyFromUtf8(value));
    }

    UnknownFieldSet build() {
      return message.build();
    }
  }
}
