package io.gofka.client.fetch;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.NodeConnections;
import io.gofka.common.Payload;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.ShareFetchResponse;
import io.gofka.protocol.record.OldMessages;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/**
 * Every fetched answer passes here, so that readers, mirrors and backups know only record batches.
 * {@link OldMessages} converts what is older than Kafka 0.11, on the client's worker thread.
 */
public final class OldFormats {
  private OldFormats() {}

  /** As {@link NodeConnections#send}. A partition may have fewer records than the node has sent. */
  static Future<FetchResponse> fetch(
      NodeConnections connections, int nodeId, Call<FetchResponse> call) {
    return connections.send(nodeId, call).compose(answer -> converted(connections.loop(), answer));
  }

  private static Future<FetchResponse> converted(ClientLoop loop, FetchResponse response) {
    List<Runnable> conversions = new ArrayList<>();
    for (var topic : response.responses()) {
      for (var answer : topic.partitions()) {
        if (areIn(answer.records())) {
          ByteBuf records = (ByteBuf) answer.records().part();
          conversions.add(() -> answer.records(Payload.of(OldMessages.convertFirst(records))));
        }
      }
    }
    return after(loop, conversions, response);
  }

  /** Keeps all records: an acquired offset without a record would be acknowledged as a gap. */
  public static Future<ShareFetchResponse> converted(ClientLoop loop, ShareFetchResponse response) {
    List<Runnable> conversions = new ArrayList<>();
    for (var topic : response.responses()) {
      for (var answer : topic.partitions()) {
        if (areIn(answer.records())) {
          ByteBuf records = (ByteBuf) answer.records().part();
          conversions.add(() -> answer.records(Payload.of(OldMessages.convertAll(records))));
        }
      }
    }
    return after(loop, conversions, response);
  }

  private static boolean areIn(Payload records) {
    return records != null && OldMessages.areIn((ByteBuf) records.part());
  }

  private static <R> Future<R> after(ClientLoop loop, List<Runnable> conversions, R response) {
    if (conversions.isEmpty()) {
      return Future.succeededFuture(response);
    }
    return loop.offload(
            () -> {
              conversions.forEach(Runnable::run);
              return response;
            })
        .recover(cause -> Future.failedFuture(failure(cause)));
  }

  /** Memory may come free; the library of a codec stays missing. */
  private static ClientException failure(Throwable cause) {
    return new ClientException(
        cause instanceof OutOfMemoryError ? Kind.DISCONNECTED : Kind.UNREADABLE,
        "records in the format before Kafka 0.11 can't be converted: " + cause);
  }
}
