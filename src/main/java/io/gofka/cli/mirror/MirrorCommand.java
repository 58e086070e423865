package io.gofka.cli.mirror;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.HelpCommand;
import io.gofka.cli.Listing;
import io.gofka.client.GofkaException;
import io.gofka.client.connection.Fault;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.status.MirrorStatus;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import io.gofka.tools.admin.Tools;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka mirror}: all mirrors, or the topics of the one that is named. */
@Command(
    name = "mirror",
    description = MirrorCommand.SUMMARY,
    abbreviateSynopsis = true,
    subcommands = {
      ChangeMirror.Create.class,
      ChangeMirror.Set.class,
      VerifyMirror.class,
      PromoteMirror.class,
      RecoverRecords.class,
      RemoveMirror.class,
      HelpCommand.class
    },
    footer = {
      "",
      "Examples:",
      "  gofka mirror create old --source kafka-1:9092",
      "  gofka mirror old",
      "  gofka mirror verify old",
      "  gofka mirror promote old"
    })
public final class MirrorCommand implements Callable<Integer> {
  public static final String SUMMARY = "Copy topics from another cluster, with the same offsets.";

  @Mixin private ClientConnection connection;

  @Parameters(
      paramLabel = "MIRROR",
      arity = "0..1",
      description = "Show the topics of this mirror.")
  private String name;

  @Option(names = "--names", description = "Print only the names of the mirrors, one per line.")
  private boolean onlyNames;

  @Override
  public Integer call() {
    if (onlyNames) {
      if (name != null) {
        throw connection.mistake("--names lists all mirrors: leave out the name");
      }
      return connection.ask(
          tools -> tools.mirrors().list(),
          all -> listing(all).printNames(connection, it -> Stream.of(it.mirror().name())));
    }
    return name == null
        ? connection.ask(
            tools -> tools.mirrors().list(),
            all ->
                listing(all)
                    .printTable(connection, MirrorReport::printList, "There are no mirrors."))
        : connection.ask(
            tools -> tools.mirrors().progress(name),
            one -> listing(List.of(one)).printEach(connection, MirrorReport::print));
  }

  private static Listing<MirrorStatus> listing(List<DescribedMirror> mirrors) {
    return new Listing<>(
        "mirrors", mirrors.stream().map(MirrorStatus::of).toList(), MirrorReport::json);
  }

  static DescribedMirror find(Tools tools, String name) {
    return tools.connect().chain(() -> tools.mirrors().describe(name)).await().indefinitely();
  }

  /**
   * Why partitions of these topics can't be used in this cluster. Empty also if the user may not
   * ask.
   */
  static List<Fault> missingLeaders(Tools tools, List<DescribedMirrorTopic> topics) {
    List<TopicPartition> all =
        topics.stream()
            .flatMap(
                topic ->
                    IntStream.range(0, topic.partitionCount())
                        .mapToObj(index -> new TopicPartition(topic.name(), index)))
            .toList();
    return tools
        .topics()
        .missingLeaders(all)
        .onFailure(GofkaException.class)
        .recoverWithItem(List.of())
        .await()
        .indefinitely();
  }
}
