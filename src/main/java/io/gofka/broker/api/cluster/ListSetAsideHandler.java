package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.log.aside.SetAsideAddresses;
import io.gofka.log.aside.SetAsideAddresses.DirectoryListing;
import io.gofka.log.aside.SetAsideAddresses.ListFolders;
import io.gofka.log.aside.SetAsideFolder;
import io.gofka.log.aside.SetAsideNote;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.message.ListSetAsideRequest;
import io.gofka.protocol.message.ListSetAsideResponse;
import io.gofka.protocol.message.ListSetAsideResponse.ListedFolder;
import io.vertx.core.Future;
import java.util.List;

/**
 * ListSetAside, Gofka's own key 20050, version 0: one page of this broker's set-aside folders. Like
 * DescribeLogDirs, it needs Describe on the cluster.
 */
public final class ListSetAsideHandler implements ApiHandler<ListSetAsideRequest> {
  private static final int PAGE_FOLDERS = 1_000;
  private static final int MAX_TIMEOUT_MS = 60_000;

  private final BrokerContext broker;

  public ListSetAsideHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(ListSetAsideRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.DESCRIBE);
    var question = new ListFolders(Math.max(1, Math.min(request.timeoutMs(), MAX_TIMEOUT_MS)));
    return broker
        .bus()
        .request(SetAsideAddresses.SET_ASIDE_LIST, question)
        .map(all -> Reply.of(page(all, request.after())));
  }

  private ListSetAsideResponse page(List<DirectoryListing> directories, String after) {
    var page = new ListSetAsideResponse();
    directories.forEach(directory -> directory.problem().ifPresent(page.problems()::add));
    for (DirectoryListing directory : directories) {
      for (SetAsideFolder folder : directory.folders()) {
        String key = directory.path() + '\0' + folder.name(); // Sorts as the two loops do.
        if (key.compareTo(after) > 0) {
          page.folders().add(listed(folder).directory(directory.path()));
        }
        if (page.folders().size() == PAGE_FOLDERS) {
          return page.next(key);
        }
      }
    }
    return page;
  }

  private ListedFolder listed(SetAsideFolder folder) {
    SetAsideNote note = folder.note();
    FolderTopic topic = FolderTopic.of(folder, broker.image().get());
    return new ListedFolder()
        .folder(folder.name())
        .topic(topic.name())
        .topicExists(topic.exists())
        .partition(note.partition().partition())
        .startOffset(note.startOffset())
        .endOffset(note.endOffset())
        .sizeBytes(folder.sizeBytes())
        .reason(note.reason().name())
        .explanation(note.reason().sentence())
        .timestampMs(note.timestampMs())
        .expiresAtMs(folder.expiresAtMs().orElse(-1));
  }
}
