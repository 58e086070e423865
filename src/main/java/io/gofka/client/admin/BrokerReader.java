package io.gofka.client.admin;

import io.gofka.client.BrokerDescription;
import io.gofka.client.BrokerDescription.LogDirectory;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Describes the brokers. */
final class BrokerReader {
  private final AdminCalls calls;
  private final LogDirectories directories;

  BrokerReader(AdminCalls calls, LogDirectories directories) {
    this.calls = calls;
    this.directories = directories;
  }

  Future<List<BrokerDescription>> brokers() {
    return calls
        .brokers()
        .compose(
            brokers -> {
              List<Future<BrokerDescription>> described =
                  brokers.stream()
                      .sorted(Comparator.comparingInt(MetadataResponseBroker::nodeId))
                      .map(this::describe)
                      .toList();
              return Future.all(described).map(all -> all.<BrokerDescription>list());
            });
  }

  private Future<BrokerDescription> describe(MetadataResponseBroker broker) {
    return directories
        .of(broker.nodeId())
        .otherwise(List.of())
        .map(
            found ->
                new BrokerDescription(
                    broker.nodeId(),
                    broker.host(),
                    broker.port(),
                    Optional.ofNullable(broker.rack()),
                    found.stream().map(BrokerReader::directory).toList()));
  }

  private static LogDirectory directory(DescribedDirectory found) {
    return new LogDirectory(
        found.path(),
        found.failed(),
        found.usedBytes(),
        found.usableBytes() < 0 ? OptionalLong.empty() : OptionalLong.of(found.usableBytes()));
  }
}
