package io.gofka.client.admin;

import io.gofka.client.ConfigResource;
import io.gofka.client.Setting;
import io.gofka.client.Setting.Source;
import io.gofka.client.admin.DescribedSetting.Synonym;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Failures;
import io.gofka.client.value.NamedResource;
import io.gofka.client.value.NamedResource.Kind;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.DescribeConfigsRequest;
import io.gofka.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.gofka.protocol.message.DescribeConfigsResponse;
import io.gofka.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.gofka.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and alters the settings of topics, groups and brokers. */
public final class ResourceSettings {
  private static final byte SET = 0;
  private static final byte DELETE = 1;
  private static final byte APPEND = 2;
  private static final byte SUBTRACT = 3;
  private static final int WITH_DOCUMENTATION = 3;

  private final AdminCalls calls;

  ResourceSettings(AdminCalls calls) {
    this.calls = calls;
  }

  /** All settings, by name. */
  Future<Map<String, Setting>> describe(ConfigResource of) {
    return describeFully(of).map(ResourceSettings::plain);
  }

  private static Map<String, Setting> plain(Map<String, DescribedSetting> all) {
    SortedMap<String, Setting> settings = new TreeMap<>();
    all.forEach((name, described) -> settings.put(name, described.setting()));
    return Collections.unmodifiableSortedMap(settings);
  }

  public Future<Map<String, DescribedSetting>> describeFully(ConfigResource of) {
    NamedResource resource = NamedResource.of(of);
    var call =
        new Call<>(
            ApiKey.DESCRIBE_CONFIGS,
            version -> question(resource, version),
            DescribeConfigsResponse.class);
    return calls.repeat(
        ApiKey.DESCRIBE_CONFIGS, () -> ask(resource, call).map(it -> ofOne(resource, it)));
  }

  /** All settings, with their synonyms. */
  Future<Map<String, DescribedSetting>> withSynonyms(NamedResource resource) {
    return ask(resource, Call.of(some(List.of(resource), null).includeSynonyms(true)))
        .map(response -> ofOne(resource, response));
  }

  /** The settings of all brokers with their synonyms, as each running broker describes them. */
  Future<List<Map<String, DescribedSetting>>> sharedAtEachBroker() {
    NamedResource all = NamedResource.ALL_BROKERS;
    return calls
        .askBrokers(Call.of(some(List.of(all), null).includeSynonyms(true)))
        .map(responses -> responses.stream().map(response -> ofOne(all, response)).toList());
  }

  private static Map<String, DescribedSetting> ofOne(
      NamedResource resource, DescribeConfigsResponse response) {
    var answer = AdminCalls.single(response.results());
    AdminCalls.check(
        answer.errorCode(),
        "the settings of " + resource + " can't be read",
        explanation(resource, answer.errorCode(), answer.errorMessage()));
    return settings(resource, answer.configs());
  }

  private static DescribeConfigsRequest question(NamedResource resource, int version) {
    return new DescribeConfigsRequest()
        .resources(List.of(allOf(resource)))
        .includeDocumentation(version >= WITH_DOCUMENTATION);
  }

  private static DescribeConfigsResource allOf(NamedResource resource) {
    return new DescribeConfigsResource()
        .resourceType(resource.kind().code())
        .resourceName(resource.name())
        .configurationKeys(null);
  }

  /** Some settings of a broker. It is asked once. */
  public Future<Map<String, Setting>> ofBroker(int brokerId, List<String> names) {
    NamedResource resource = NamedResource.of(ConfigResource.broker(brokerId));
    return calls
        .send(brokerId, Call.of(some(List.of(resource), names)))
        .map(response -> plain(ofOne(resource, response)));
  }

  /** Those of these settings that are set for all brokers. Any broker is asked once. */
  public Future<Map<String, Setting>> ofAllBrokers(List<String> names) {
    return calls
        .cluster()
        .askOnce(Call.of(some(List.of(NamedResource.ALL_BROKERS), names)))
        .map(response -> plain(ofOne(NamedResource.ALL_BROKERS, response)));
  }

  /**
   * Some settings of topics, with their synonyms, in one request that is sent once.
   *
   * @param brokerId whose defaults count; empty for any broker
   */
  public Future<List<TopicSettings>> ofTopics(
      List<String> topics, List<String> names, Optional<Integer> brokerId) {
    var call =
        Call.of(
            some(topics.stream().map(ResourceSettings::topic).toList(), names)
                .includeSynonyms(true));
    return brokerId
        .map(id -> calls.send(id, call))
        .orElseGet(() -> calls.cluster().askOnce(call))
        .map(response -> response.results().stream().map(ResourceSettings::ofTopic).toList());
  }

  /** All settings of topics, in one request. */
  public Future<List<TopicSettings>> ofTopics(List<String> names) {
    var request =
        new DescribeConfigsRequest()
            .resources(names.stream().map(name -> allOf(topic(name))).toList());
    return calls
        .cluster()
        .ask(Call.of(request))
        .map(response -> response.results().stream().map(ResourceSettings::ofTopic).toList())
        .recover(
            cause ->
                cause instanceof ClientException failure
                        && failure.kind() == ClientException.Kind.UNSUPPORTED
                    ? Future.succeededFuture(
                        names.stream().map(ResourceSettings::unsupported).toList())
                    : Future.failedFuture(cause));
  }

  /**
   * @param names null for all
   */
  private static DescribeConfigsRequest some(List<NamedResource> resources, List<String> names) {
    return new DescribeConfigsRequest()
        .resources(resources.stream().map(it -> allOf(it).configurationKeys(names)).toList());
  }

  private static TopicSettings unsupported(String topic) {
    return new TopicSettings(topic, ErrorCode.UNSUPPORTED_VERSION, Map.of());
  }

  private static TopicSettings ofTopic(DescribeConfigsResult answer) {
    String name = answer.resourceName();
    return new TopicSettings(
        name, ErrorCode.of(answer.errorCode()), settings(topic(name), answer.configs()));
  }

  private static NamedResource topic(String name) {
    return NamedResource.of(ConfigResource.topic(name));
  }

  private static Map<String, DescribedSetting> settings(
      NamedResource resource, List<DescribeConfigsResourceResult> answers) {
    SortedMap<String, DescribedSetting> settings = new TreeMap<>();
    for (DescribeConfigsResourceResult answer : answers) {
      Setting setting =
          new Setting(
              Optional.ofNullable(answer.value()).filter(value -> !answer.isSensitive()),
              source(resource, answer.configSource()),
              Optional.ofNullable(answer.documentation()).orElse(""));
      List<Synonym> synonyms =
          answer.synonyms().stream()
              .map(
                  it ->
                      new Synonym(
                          it.name(),
                          Optional.ofNullable(it.value()),
                          source(resource, it.source())))
              .toList();
      settings.put(
          answer.name(),
          new DescribedSetting(setting, answer.readOnly(), answer.isSensitive(), synonyms));
    }
    return Collections.unmodifiableSortedMap(settings);
  }

  private static Source source(NamedResource resource, byte code) {
    return switch (code) {
      case 1, 7, 8 -> Source.OWN;
      case 2, 6 -> resource.kind() == Kind.BROKER ? Source.OWN : Source.BROKER;
      case 3 -> resource.equals(NamedResource.ALL_BROKERS) ? Source.OWN : Source.ALL_BROKERS;
      case 4 -> Source.FILE;
      default -> Source.DEFAULT;
    };
  }

  Future<Void> set(ConfigResource of, Map<String, String> settings) {
    return alter(of, settings, List.of());
  }

  Future<Void> remove(ConfigResource of, Collection<String> names) {
    return alter(of, Map.of(), names);
  }

  /** Sets and removes settings in one request, so that all changes take effect together. */
  public Future<Void> alter(
      ConfigResource of, Map<String, String> set, Collection<String> removed) {
    return change(NamedResource.of(of), set, removed, false);
  }

  /** Adds items to settings and removes items, in one request (KIP-339). */
  public Future<Void> editLists(
      ConfigResource of, Map<String, List<String>> appended, Map<String, List<String>> subtracted) {
    List<AlterableConfig> changes = new ArrayList<>();
    appended.forEach((name, items) -> changes.add(edit(name, items).configOperation(APPEND)));
    subtracted.forEach((name, items) -> changes.add(edit(name, items).configOperation(SUBTRACT)));
    return send(NamedResource.of(of), changes, false);
  }

  private static AlterableConfig edit(String name, List<String> items) {
    return new AlterableConfig().name(name).value(String.join(",", items));
  }

  /** Fails as {@link #alter} would, and changes nothing. */
  public Future<Void> validate(
      ConfigResource of, Map<String, String> set, Collection<String> removed) {
    return change(NamedResource.of(of), set, removed, true);
  }

  private Future<Void> change(
      NamedResource resource,
      Map<String, String> set,
      Collection<String> removed,
      boolean validateOnly) {
    return send(resource, changes(set, removed), validateOnly)
        .recover(
            cause ->
                Failures.isUnsupported(cause)
                    ? new SettingsReplacement(calls, this, resource, set, removed).run(validateOnly)
                    : Future.failedFuture(cause));
  }

  private static List<AlterableConfig> changes(
      Map<String, String> set, Collection<String> removed) {
    List<AlterableConfig> changes = new ArrayList<>();
    new TreeMap<>(set)
        .forEach(
            (name, value) ->
                changes.add(new AlterableConfig().name(name).value(value).configOperation(SET)));
    removed.stream()
        .sorted()
        .forEach(
            name ->
                changes.add(new AlterableConfig().name(name).value(null).configOperation(DELETE)));
    return changes;
  }

  private Future<Void> send(
      NamedResource resource, List<AlterableConfig> changes, boolean validateOnly) {
    if (changes.isEmpty()) {
      return Future.succeededFuture();
    }
    IncrementalAlterConfigsRequest request =
        new IncrementalAlterConfigsRequest()
            .validateOnly(validateOnly)
            .resources(
                List.of(
                    new AlterConfigsResource()
                        .resourceType(resource.kind().code())
                        .resourceName(resource.name())
                        .configs(changes)));
    return calls.repeat(
        ApiKey.INCREMENTAL_ALTER_CONFIGS,
        () ->
            calls
                .cluster()
                .requireController()
                .compose(passed -> ask(resource, Call.of(request)))
                .map(
                    response -> {
                      var answer = AdminCalls.single(response.responses());
                      AdminCalls.check(
                          answer.errorCode(),
                          "the settings of " + resource + " can't be changed",
                          explanation(resource, answer.errorCode(), answer.errorMessage()));
                      return null;
                    }));
  }

  /** An older broker takes a request about a group for malformed. */
  private static String explanation(NamedResource resource, short errorCode, String message) {
    return resource.kind() == Kind.GROUP && errorCode == ErrorCode.INVALID_REQUEST.code()
        ? AdminCalls.reason(ErrorCode.INVALID_REQUEST, message)
            + " (settings of groups need Kafka 4.0)"
        : message;
  }

  /** Only a broker itself knows what its file says. */
  <R extends ApiMessage> Future<R> ask(NamedResource resource, Call<R> call) {
    return resource.kind() == Kind.BROKER && !resource.name().isEmpty()
        ? calls.send(Integer.parseInt(resource.name()), call)
        : calls.cluster().ask(call);
  }
}
