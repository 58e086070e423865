package io.gofka.log.tier.restore;

import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.RestoreTopicResponse.RestorableFolder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One folder, as each cluster with the owner's id has written it. A restore takes all partitions
 * from one history.
 *
 * @param byHistory not empty
 */
record FolderHistories(Map<History, FoundFolder> byHistory) {
  static FolderHistories of(FoundFolder only) {
    return new FolderHistories(Map.of(History.UNMARKED, only));
  }

  FoundFolder first() {
    return byHistory.values().iterator().next();
  }

  private boolean differ() {
    return byHistory.values().stream().map(FoundFolder::manifests).distinct().count() > 1;
  }

  /** With the figures of the first history. */
  RestorableFolder listed(RestoreQuery query, long timestampMs) {
    RestorableFolder listed = first().listed(query, timestampMs);
    return differ()
        ? listed
            .histories(byHistory.keySet().stream().map(History::id).toList())
            .notes(List.of(choices()))
        : listed;
  }

  /**
   * @throws ApiException INVALID_REQUEST if the histories differ and none is chosen, or for an
   *     unknown id
   */
  FoundFolder chosen(Optional<String> id) {
    String folder = first().described().folder();
    if (id.isEmpty()) {
      if (differ()) {
        throw new ApiException(ErrorCode.INVALID_REQUEST, folder + ": " + choices());
      }
      return first();
    }
    List<History> named = byHistory.keySet().stream().filter(it -> it.hasId(id.get())).toList();
    if (named.size() != 1) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "Folder %s has no history '%s'. %s"
              .formatted(
                  folder,
                  ClientName.shown(id.get()),
                  differ() ? choices() : "It has a single history: leave out --history."));
    }
    return byHistory.get(named.get(0));
  }

  private String choices() {
    return "A cluster and its copy have different uploads here. Choose "
        + byHistory.keySet().stream().map(this::choice).collect(Collectors.joining(" or "))
        + ".";
  }

  private String choice(History history) {
    RestorableFolder found = byHistory.get(history).described();
    return history.choice(found.records(), found.uploadedMs());
  }
}
