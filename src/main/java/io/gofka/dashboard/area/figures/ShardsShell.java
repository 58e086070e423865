package io.gofka.dashboard.area.figures;

import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Asks all log shards of this node the same. */
public final class ShardsShell {
  private final Bus bus;
  private final NodePartsShell parts;

  public ShardsShell(Bus bus) {
    this(bus, new NodePartsShell(bus));
  }

  ShardsShell(Bus bus, NodePartsShell parts) {
    this.bus = bus;
    this.parts = parts;
  }

  public <Q, R> Future<List<R>> ask(Address<Q, R> address, Q question) {
    return parts
        .get()
        .compose(
            known -> {
              List<Future<R>> asked = new ArrayList<>();
              for (int shard = 0; shard < known.shards(); shard++) {
                asked.add(bus.request(address.at(shard), question));
              }
              return Future.all(asked).map(all -> all.<R>list());
            });
  }

  /** The topics that viewers are interested in. */
  static Set<String> topics(JsonObject interest) {
    Set<String> topics = new LinkedHashSet<>();
    interest.getJsonArray("topics", new JsonArray()).forEach(topic -> topics.add(topic.toString()));
    return topics;
  }
}
