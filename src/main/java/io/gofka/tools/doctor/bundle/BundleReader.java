package io.gofka.tools.doctor.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.ConfigResource;
import io.gofka.client.Setting;
import io.gofka.client.Setting.Source;
import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.DescribedSetting;
import io.gofka.client.admin.TopicSettings;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.TopicLayout;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.DescribeNodesRequest;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedNode;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.doctor.SecretValues;
import io.gofka.tools.doctor.cluster.ClusterFacts;
import io.gofka.tools.doctor.cluster.FactReader;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fills a {@link Bundle} with what a cluster tells. A question that fails is noted as missing. */
public final class BundleReader {
  /** How many topics one request asks about. */
  private static final int TOPICS_PER_REQUEST = 200;

  /** A node whose metrics don't come sends its threads after ten seconds. */
  private static final Duration LEAST_WAIT_FOR_DETAILS = Duration.ofSeconds(12);

  /** A broker answers the questions of a connection in turn, and each has a time limit. */
  private static final int QUESTIONS_AT_ONCE = 4;

  private final Tools tools;
  private final Duration limit;
  private final Bundle bundle;

  /**
   * @param limit for each question
   */
  public BundleReader(Tools tools, Duration limit, Bundle bundle) {
    this.tools = tools;
    this.limit = limit;
    this.bundle = bundle;
  }

  /** Doesn't fail. */
  public Uni<Void> read(ClusterFacts facts) {
    Stream.of(facts.cluster(), facts.topics(), facts.transactions(), facts.nodes())
        .flatMap(known -> known.gaps().stream())
        .forEach(bundle::noteMissing);
    facts.cluster().items().forEach(it -> bundle.add("cluster.txt", StateText.cluster(it)));
    bundle.add("partitions.txt", StateText.partitions(facts.topics().items()));
    bundle.add("directories.txt", StateText.lines(facts.directories().items()));
    bundle.add("transactions.txt", StateText.lines(facts.transactions().items()));
    List<Uni<Void>> questions = new ArrayList<>(List.of(groups(), topicSettings(facts)));
    facts.brokers().items().forEach(broker -> questions.add(brokerSettings(broker.nodeId())));
    facts.nodes().items().forEach(node -> questions.add(details(node)));
    return Uni.join()
        .all(questions)
        .usingConcurrencyOf(QUESTIONS_AT_ONCE)
        .andCollectFailures()
        .replaceWithVoid();
  }

  private Uni<Void> groups() {
    return ask(
        "The groups",
        tools.groups().list(),
        groups -> {
          groups.faults().forEach(it -> bundle.noteMissing("Groups: " + it.message() + "."));
          bundle.add("groups.txt", StateText.lines(groups.value()));
        });
  }

  private Uni<Void> topicSettings(ClusterFacts facts) {
    Uni<List<TopicSettings>> all =
        Multi.createFrom()
            .iterable(facts.topics().items())
            .map(TopicLayout::name)
            .group()
            .intoLists()
            .of(TOPICS_PER_REQUEST)
            .onItem()
            .transformToUniAndConcatenate(names -> tools.topics().settings(names))
            .onItem()
            .<TopicSettings>disjoint()
            .collect()
            .asList();
    return ask("The topics' settings", all, this::addTopicSettings);
  }

  private void addTopicSettings(List<TopicSettings> topics) {
    StringBuilder text = new StringBuilder();
    for (TopicSettings topic : topics) {
      if (topic.error() != ErrorCode.NONE) {
        bundle.noteMissing("The settings of topic " + topic.topic() + ": " + topic.error() + ".");
      }
      text.append("# ").append(topic.topic()).append('\n');
      text.append(settings(topic.settings(), source -> source == Source.OWN));
    }
    bundle.add("topic-settings.txt", text.toString());
  }

  private Uni<Void> brokerSettings(int id) {
    return ask(
        "The settings of broker " + id,
        tools.describeSettings(ConfigResource.broker(id)),
        all ->
            bundle.add(
                "nodes/" + id + "/broker-settings.txt",
                settings(all, source -> source != Source.DEFAULT)));
  }

  private static String settings(Map<String, DescribedSetting> all, Predicate<Source> wanted) {
    StringBuilder text = new StringBuilder();
    all.forEach(
        (name, described) -> {
          Setting setting = described.setting();
          if (wanted.test(setting.source())) {
            String value = described.secret() ? SecretValues.HIDDEN : setting.value().orElse("");
            text.append(assignment(name, value));
          }
        });
    return text.toString();
  }

  private static String assignment(String name, String value) {
    return name + "=" + SecretValues.shown(name, value) + "\n";
  }

  private Uni<Void> details(DescribedNode node) {
    String name = ClusterFacts.nameOf(node);
    String subject = "The settings, metrics and threads of node " + name;
    if (node.errorCode() != ErrorCode.NONE.code()) {
      bundle.noteMissing(subject + ": " + node.errorMessage() + ".");
      return Uni.createFrom().voidItem();
    }
    String folder = "nodes/" + name.replaceAll("[^\\w-]", "_") + "/";
    bundle.add(folder + "node.txt", StateText.node(node));
    Duration wait = Collections.max(List.of(tools.patience(), LEAST_WAIT_FOR_DETAILS));
    return ask(
        subject,
        FactReader.describeNodes(tools, new DescribeNodesRequest().detailsOf(node.name()), wait),
        answer -> addDetails(folder, answer.get(0)));
  }

  private void addDetails(String folder, DescribedNode node) {
    AdminCalls.check(node.errorCode(), node.errorMessage());
    bundle.add(
        folder + "settings.txt",
        node.settings().stream()
            .map(setting -> assignment(setting.name(), setting.value()))
            .sorted()
            .collect(Collectors.joining()));
    bundle.add(folder + "metrics.txt", node.metrics().toString(UTF_8));
    bundle.add(folder + "threads.txt", node.threads().toString(UTF_8));
  }

  private <T> Uni<Void> ask(String subject, Uni<T> question, Consumer<T> onAnswer) {
    return question
        .ifNoItem()
        .after(limit)
        .fail()
        .invoke(onAnswer)
        .replaceWithVoid()
        .onFailure()
        .invoke(failure -> bundle.noteMissing(subject + ": " + Failures.reason(failure) + "."))
        .onFailure()
        .recoverWithNull();
  }
}
