package io.gofka.dashboard.area.group;

import io.gofka.common.Role;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/** One broker with topics and groups, whose logs and commits are what the test says. */
public final class GroupWorld {
  public static final long START_MS = 1_700_000_000_000L;

  public final TestCluster cluster = new TestCluster();
  private JsonObject partitions = new JsonObject();
  private JsonObject groups = new JsonObject();
  private final JsonObject others = new JsonObject();
  private double rate;

  public GroupWorld() {
    cluster.nowMs = START_MS;
    report();
  }

  /** A topic with empty partitions. */
  public GroupWorld topic(String name, int count) {
    PartitionImage led = new PartitionImage(List.of(1), List.of(1), 1, 0, 0);
    UUID id = new UUID(1, name.hashCode());
    cluster.image =
        Images.with(
            cluster.image,
            new TopicImage(id, name, IntStream.range(0, count).mapToObj(i -> led).toList()));
    for (int i = 0; i < count; i++) {
      log(name, i, 0, 0);
    }
    return this;
  }

  /** The topic is gone, but not yet the offsets in it. */
  public void delete(String topic) {
    cluster.image = Images.without(cluster.image, cluster.image.topic(topic).orElseThrow());
    partitions = partitions.copy();
    partitions.remove(topic);
    report();
  }

  /** The log of a partition has the offsets from {@code start} to before {@code end}. */
  public GroupWorld log(String topic, int partition, long start, long end) {
    partitions = partitions.copy();
    if (!partitions.containsKey(topic)) {
      partitions.put(topic, new JsonObject());
    }
    partitions
        .getJsonObject(topic)
        .put(
            String.valueOf(partition),
            new JsonObject()
                .put("start", start)
                .put("end", end)
                .put("hw", end)
                .put("records", rate)
                .put("followers", new JsonObject()));
    report();
    return this;
  }

  /** From now on, reports of logs say that so many records are written to each a second. */
  public GroupWorld rate(double recordsPerSecond) {
    rate = recordsPerSecond;
    return this;
  }

  /** Adds a section to what the broker reports. */
  public GroupWorld section(String name, JsonObject content) {
    others.put(name, content);
    report();
    return this;
  }

  /** Without members, unless it has some already. */
  public GroupWorld commit(String group, String topic, int partition, long offset) {
    JsonObject known =
        groups.getJsonObject(group, state("Empty", 0).put("positions", new JsonObject())).copy();
    JsonObject positions = known.getJsonObject("positions");
    if (!positions.containsKey(topic)) {
      positions.put(topic, new JsonObject());
    }
    positions
        .getJsonObject(topic)
        .put(
            String.valueOf(partition),
            new JsonObject().put("offset", offset).put("at", cluster.nowMs));
    groups = groups.copy().put(group, known);
    report();
    return this;
  }

  public GroupWorld members(String group, int members) {
    groups =
        groups
            .copy()
            .put(
                group,
                groups
                    .getJsonObject(group, new JsonObject().put("positions", new JsonObject()))
                    .copy()
                    .mergeIn(state(members == 0 ? "Empty" : "Stable", members)));
    report();
    return this;
  }

  /** Members with these client names; they have one partition of {@code orders} after the other. */
  public GroupWorld members(String group, int members, String... clients) {
    members(group, members);
    JsonObject who = new JsonObject();
    for (int i = 0; i < clients.length; i++) {
      JsonArray own = new JsonArray().add(i);
      if (i == clients.length - 1) {
        own.add(clients.length);
      }
      who.put(
          "id-" + clients[i],
          new JsonObject()
              .put("client", clients[i])
              .put("host", "127.0.0.1")
              .put("instance", "")
              .put("partitions", new JsonObject().put("orders", own)));
    }
    groups = groups.copy();
    groups.getJsonObject(group).put("who", who);
    report();
    return this;
  }

  /** Adds fields to what the broker reports of a group. */
  public GroupWorld details(String group, JsonObject more) {
    groups = groups.copy();
    groups.getJsonObject(group).mergeIn(more, true);
    report();
    return this;
  }

  public GroupWorld unowned(String group, int count, String text) {
    groups = groups.copy();
    groups
        .getJsonObject(group)
        .put("unowned", new JsonObject().put("count", count).put("text", text));
    report();
    return this;
  }

  public void deleteGroup(String group) {
    groups = groups.copy();
    groups.remove(group);
    report();
  }

  /** The broker has not reported yet. */
  public void silent() {
    cluster.node("gofka-1", 1, Set.of(Role.BROKER), new JsonObject());
  }

  private static JsonObject state(String state, int members) {
    return new JsonObject()
        .put("type", "classic")
        .put("state", state)
        .put("protocol", "consumer")
        .put("members", members);
  }

  /** Time passes, and the broker reports again. */
  public GroupWorld pass(long ms) {
    cluster.nowMs += ms;
    report();
    return this;
  }

  private void report() {
    cluster.node(
        "gofka-1",
        1,
        Set.of(Role.BROKER),
        others.copy().put("partitions", partitions).put("groups", groups));
  }
}
