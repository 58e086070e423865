package io.gofka.tools.admin;

import io.gofka.client.ConfigResource;
import io.gofka.client.Setting;
import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.AdminParts;
import io.gofka.client.admin.ResourceSettings;
import io.gofka.client.admin.TopicSettings;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Cluster;
import io.gofka.client.value.NamedResource;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.ListConfigResourcesRequest;
import io.gofka.protocol.message.ListConfigResourcesResponse;
import io.smallrye.mutiny.Uni;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Operations on settings that {@link io.gofka.client.Admin} lacks. */
public final class SettingsAdmin {
  private static final int WITH_RESOURCE_TYPES = 1;

  private final AdminParts parts;
  private final Cluster cluster;

  SettingsAdmin(AdminParts parts) {
    this.parts = parts;
    this.cluster = parts.calls().cluster();
  }

  /** Sets and removes settings in one request, so that all changes take effect together. */
  public Uni<Void> alter(ConfigResource of, Map<String, String> set, Collection<String> removed) {
    return cluster.loop().uni(() -> parts.settings().alter(of, set, removed));
  }

  /** As {@link ResourceSettings#editLists}. */
  public Uni<Void> editLists(
      ConfigResource of, Map<String, List<String>> appended, Map<String, List<String>> subtracted) {
    return cluster.loop().uni(() -> parts.settings().editLists(of, appended, subtracted));
  }

  /** Fails as {@link #alter} would, and changes nothing. */
  public Uni<Void> validate(
      ConfigResource of, Map<String, String> set, Collection<String> removed) {
    return cluster.loop().uni(() -> parts.settings().validate(of, set, removed));
  }

  /** Some settings of a broker. It is asked once. */
  public Uni<Map<String, Setting>> ofBroker(int brokerId, List<String> names) {
    return cluster.loop().uniWithCause(() -> parts.settings().ofBroker(brokerId, names));
  }

  /** As {@link ResourceSettings#ofAllBrokers}. */
  public Uni<Map<String, Setting>> ofAllBrokers(List<String> names) {
    return cluster.loop().uniWithCause(() -> parts.settings().ofAllBrokers(names));
  }

  /** As {@link ResourceSettings#ofTopics(List, List, Optional)}. */
  public Uni<List<TopicSettings>> ofTopics(
      List<String> topics, List<String> names, Optional<Integer> brokerId) {
    return cluster.loop().uniWithCause(() -> parts.settings().ofTopics(topics, names, brokerId));
  }

  /** The groups that have settings of their own, also those without members (KIP-1142). */
  public Uni<List<String>> configuredGroups() {
    var call =
        new Call<>(
            ApiKey.LIST_CONFIG_RESOURCES, SettingsAdmin::groups, ListConfigResourcesResponse.class);
    return cluster.loop().uniWithCause(() -> cluster.ask(call).map(SettingsAdmin::names));
  }

  private static ListConfigResourcesRequest groups(int version) {
    if (version < WITH_RESOURCE_TYPES) {
      throw new ClientException(
          ClientException.Kind.UNSUPPORTED, "listing the groups with settings needs Kafka 4.1");
    }
    return new ListConfigResourcesRequest().resourceTypes(List.of(NamedResource.Kind.GROUP.code()));
  }

  private static List<String> names(ListConfigResourcesResponse answer) {
    AdminCalls.check(answer.errorCode(), "the groups with settings can't be listed", null);
    return answer.configResources().stream().map(each -> each.resourceName()).toList();
  }
}
