package io.gofka.tools.aside;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.Partial;
import io.gofka.client.connection.Call;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.DeleteSetAsideRequest;
import io.gofka.protocol.message.ListSetAsideRequest;
import io.gofka.protocol.message.ReadSetAsideRequest;
import io.gofka.protocol.message.ReadSetAsideResponse;
import io.gofka.tools.admin.BrokerSurvey;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;

/** Asks brokers about their set-aside folders. It needs no controller. */
public record SetAsideAdmin(Tools tools) {
  private static final int MAX_DISK_WAIT_MS = 30_000;
  private static final BrokerSurvey SURVEY =
      new BrokerSurvey(
          "the set-aside folders of broker %s are unknown",
          "Apache Kafka doesn't list them; look for folders that end in -stray or -aside in its log directories");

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
        .map(all -> all.stream().filter(it -> only.isEmpty() || only.get() == it.id()).toList())
        .chain(
            brokers -> {
              if (brokers.isEmpty()) {
                throw new ApiException(
                    ErrorCode.BROKER_ID_NOT_REGISTERED,
                    "there is no broker"
                        + only.map(id -> " " + id).orElse("")
                        + "; 'gofka brokers' lists the brokers");
              }
              return SURVEY.ask(brokers, id -> pages(id, ""));
            });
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
                          .map(why -> SURVEY.fault(brokerId, ErrorCode.KAFKA_STORAGE_ERROR, why))
                          .toList());
              return answer.next() == null
                  ? Uni.createFrom().item(page)
                  : pages(brokerId, answer.next())
                      .map(rest -> BrokerSurvey.joined(List.of(page, rest)));
            });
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
