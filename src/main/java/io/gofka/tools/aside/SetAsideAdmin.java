package io.gofka.tools.aside;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.Partial;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.Fault;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.DeleteSetAsideRequest;
import io.gofka.protocol.message.ListSetAsideRequest;
import io.gofka.protocol.message.ReadSetAsideRequest;
import io.gofka.protocol.message.ReadSetAsideResponse;
import io.gofka.tools.admin.ClusterDescription;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.doctor.Words;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Asks brokers about their set-aside folders. It needs no controller. */
public record SetAsideAdmin(Tools tools) {
  private static final int MAX_DISK_WAIT_MS = 30_000;

  /**
   * The folders, sorted by broker. Each broker and each log directory that can't be asked is a
   * fault.
   *
   * @param only the broker to ask; empty for all registered brokers
   */
  public Uni<Partial<List<BrokerFolder>>> list(Optional<Integer> only) {
    return tools
        .nodes()
        .brokers()
        .map(
            all ->
                all.stream()
                    .filter(it -> only.isEmpty() || only.get() == it.id())
                    .map(this::foldersOf)
                    .toList())
        .chain(
            asked -> {
              if (asked.isEmpty()) {
                throw new ApiException(
                    ErrorCode.BROKER_ID_NOT_REGISTERED,
                    "there is no broker"
                        + only.map(id -> " " + id).orElse("")
                        + "; 'gofka brokers' lists the brokers");
              }
              return Uni.join().all(asked).andFailFast();
            })
        .map(SetAsideAdmin::joined);
  }

  private Uni<Partial<List<BrokerFolder>>> foldersOf(ClusterDescription.Node node) {
    if (node.broker().orElseThrow().fenced()) {
      return Uni.createFrom()
          .item(
              unknown(node.id(), ErrorCode.BROKER_NOT_AVAILABLE, "the broker is fenced; start it"));
    }
    return pages(node.id(), "")
        .onFailure(cause -> !Failures.isDenied(Failures.original(cause)))
        .recoverWithItem(cause -> unknown(node.id(), Failures.original(cause)));
  }

  private Uni<Partial<List<BrokerFolder>>> pages(int brokerId, String after) {
    int waitMs = (int) Math.min(tools.patience().toMillis(), MAX_DISK_WAIT_MS);
    return tools
        .askBroker(
            brokerId, Call.of(new ListSetAsideRequest().after(after).timeoutMs(waitMs), waitMs))
        .chain(
            answer -> {
              AdminCalls.check(answer.errorCode(), answer.errorMessage());
              var page =
                  new Partial<>(
                      answer.folders().stream().map(it -> new BrokerFolder(brokerId, it)).toList(),
                      answer.problems().stream()
                          .map(why -> fault(brokerId, ErrorCode.KAFKA_STORAGE_ERROR, why))
                          .toList());
              return answer.next() == null
                  ? Uni.createFrom().item(page)
                  : pages(brokerId, answer.next()).map(rest -> joined(List.of(page, rest)));
            });
  }

  private static Partial<List<BrokerFolder>> joined(List<Partial<List<BrokerFolder>>> parts) {
    return new Partial<>(
        parts.stream().flatMap(part -> part.value().stream()).toList(),
        parts.stream().flatMap(part -> part.faults().stream()).distinct().toList());
  }

  private static Partial<List<BrokerFolder>> unknown(int brokerId, Throwable cause) {
    return cause instanceof ClientException known
            && known.kind() == ClientException.Kind.UNSUPPORTED
        ? unknown(
            brokerId,
            ErrorCode.UNSUPPORTED_VERSION,
            "Apache Kafka and Gofka up to 0.3.0 don't list them; look for folders that end in -stray or -aside in its log directories")
        : unknown(
            brokerId,
            ErrorCode.BROKER_NOT_AVAILABLE,
            Fault.of(cause)
                .map(Fault::message)
                .orElse(
                    "broker %s doesn't answer (%s); check that it runs"
                        .formatted(brokerId, Words.reason(cause))));
  }

  private static Partial<List<BrokerFolder>> unknown(int brokerId, ErrorCode code, String why) {
    return new Partial<>(List.of(), List.of(fault(brokerId, code, why)));
  }

  private static Fault fault(int brokerId, ErrorCode code, String why) {
    return new Fault(
        code, "the set-aside folders of broker " + brokerId + " are unknown: " + why, Set.of());
  }

  /** One page; {@link FolderRecords} reads all pages. */
  public Uni<ReadSetAsideResponse> read(int brokerId, ReadSetAsideRequest request) {
    return tools
        .askBroker(brokerId, Call.of(request, MAX_DISK_WAIT_MS))
        .invoke(answer -> AdminCalls.check(answer.errorCode(), answer.errorMessage()));
  }

  public Uni<Void> delete(BrokerFolder folder) {
    var request =
        new DeleteSetAsideRequest()
            .directory(folder.listed().directory())
            .folder(folder.listed().folder());
    return tools
        .askBroker(folder.brokerId(), Call.of(request, MAX_DISK_WAIT_MS))
        .invoke(answer -> AdminCalls.check(answer.errorCode(), answer.errorMessage()))
        .replaceWithVoid();
  }
}
