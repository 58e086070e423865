package io.gofka.client.admin;

import io.gofka.client.GofkaException;
import io.gofka.client.Setting.Source;
import io.gofka.client.admin.DescribedSetting.Synonym;
import io.gofka.client.connection.Call;
import io.gofka.client.value.NamedResource;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.AlterConfigsRequest;
import io.gofka.protocol.message.AlterConfigsRequest.AlterConfigsResource;
import io.gofka.protocol.message.AlterConfigsRequest.AlterableConfig;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Changes settings on Kafka before 2.3. Its AlterConfigs replaces all settings of a resource, so
 * the other settings are read and sent along. Another change at the same moment can be lost, as
 * with Kafka's own tool.
 */
record SettingsReplacement(
    AdminCalls calls,
    ResourceSettings settings,
    NamedResource resource,
    Map<String, String> set,
    Collection<String> removed) {
  private static final ErrorCode NOT_SHOWN = ErrorCode.REQUEST_TIMED_OUT;

  Future<Void> run(boolean validateOnly) {
    boolean isShownLater = !validateOnly && resource.kind() == NamedResource.Kind.BROKER;
    return calls
        .repeat(
            ApiKey.ALTER_CONFIGS,
            () ->
                settings
                    .withSynonyms(resource)
                    .map(before -> changed(own(before)))
                    .compose(all -> send(all, validateOnly).map(all)))
        .compose(sent -> isShownLater ? awaitShown(sent) : Future.succeededFuture());
  }

  /** A broker describes its old settings for a moment, which the next change would send back. */
  private Future<Void> awaitShown(SortedMap<String, String> sent) {
    return calls.repeat(
        ApiKey.DESCRIBE_CONFIGS,
        () -> described().map(answers -> requireShown(answers, sent)),
        cause -> cause instanceof ApiException late && late.errorCode() == NOT_SHOWN);
  }

  /** The next change for all brokers may read from any of them. */
  private Future<List<Map<String, DescribedSetting>>> described() {
    return resource.equals(NamedResource.ALL_BROKERS)
        ? settings.sharedAtEachBroker()
        : settings.withSynonyms(resource).map(List::of);
  }

  private Void requireShown(List<Map<String, DescribedSetting>> answers, Map<String, String> sent) {
    if (!answers.stream().allMatch(all -> areSame(own(all), sent))) {
      throw new ApiException(
          NOT_SHOWN,
          "the settings of %s are stored, but a broker shows other values".formatted(resource));
    }
    return null;
  }

  private static boolean areSame(Map<String, Optional<String>> shown, Map<String, String> sent) {
    return shown.keySet().equals(sent.keySet())
        && sent.keySet().stream()
            .allMatch(name -> shown.get(name).stream().allMatch(sent.get(name)::equals));
  }

  /**
   * The values that are set for the resource itself; empty for a secret. Only the synonyms tell
   * them: {@code log.roll.hours} also has this source when {@code log.roll.ms} is set.
   */
  private static SortedMap<String, Optional<String>> own(Map<String, DescribedSetting> all) {
    SortedMap<String, Optional<String>> own = new TreeMap<>();
    for (DescribedSetting described : all.values()) {
      for (Synonym synonym : described.synonyms()) {
        if (synonym.source() == Source.OWN) {
          own.put(synonym.name(), synonym.value());
        }
      }
    }
    return own;
  }

  private SortedMap<String, String> changed(SortedMap<String, Optional<String>> before) {
    SortedMap<String, String> after = new TreeMap<>(set);
    before.forEach(
        (name, value) -> {
          if (!set.containsKey(name) && !removed.contains(name)) {
            after.put(name, value.orElseThrow(() -> wouldLose(name)));
          }
        });
    return after;
  }

  private GofkaException wouldLose(String secret) {
    return new GofkaException.Refused(
        ("the settings of %s can't be changed: Kafka before 2.3 replaces all of them, and doesn't"
                + " tell the value of %s. Give that value in the same change")
            .formatted(resource, secret),
        ErrorCode.UNSUPPORTED_VERSION.toString());
  }

  private Future<Void> send(SortedMap<String, String> all, boolean validateOnly) {
    var replaced =
        new AlterConfigsResource()
            .resourceType(resource.kind().code())
            .resourceName(resource.name());
    all.forEach(
        (name, value) -> replaced.configs().add(new AlterableConfig().name(name).value(value)));
    var request = new AlterConfigsRequest().validateOnly(validateOnly).resources(List.of(replaced));
    return settings
        .ask(resource, Call.of(request))
        .map(
            response -> {
              var answer = AdminCalls.single(response.responses());
              AdminCalls.check(
                  answer.errorCode(),
                  "the settings of " + resource + " can't be changed",
                  answer.errorMessage());
              return null;
            });
  }
}
