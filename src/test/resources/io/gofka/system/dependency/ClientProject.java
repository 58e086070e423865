package shop;

import static io.gofka.client.Position.earliest;

import io.gofka.client.AvroCodec;
import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.SchemaRegistry;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Streams;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Has a Vert.x of its own, and uses each library that is in the client's jar or beside it.
 * Arguments: a name for its topics, the registry, and the brokers.
 */
public class ClientProject {
  public static void main(String[] args) throws Exception {
    String name = args[0];
    Topic<String, String> orders = Topic.ofStrings(name + "-orders");
    Topic<String, Long> counts = Topic.of(name + "-counts", Codec.string(), Codec.int64());

    Vertx vertx = Vertx.vertx();
    var connected = new CompletableFuture<Gofka>();
    vertx.runOnContext(now -> connected.complete(Gofka.connect(args[2])));
    try (Gofka kafka = connected.get();
        SchemaRegistry registry = SchemaRegistry.at(args[1])) {
      await(kafka.admin().ensureTopic(orders.name(), 1));
      await(kafka.admin().ensureTopic(counts.name(), 1));
      for (String codec : List.of("gzip", "snappy", "lz4", "zstd")) {
        var builder = Gofka.builder(args[2]).properties(Map.of("compression.type", codec));
        try (Gofka sender = builder.connect()) {
          await(sender.sendAll(Multi.createFrom().item(orders.record(codec, "tea ".repeat(100)))).toUni());
        }
      }
      System.out.println(
          await(kafka.read(orders, earliest()).map(order -> order.key()).select().first(4).collect().asList()));

      Streams app = Streams.named(name);
      app.stream(orders).aggregate("letters", Aggregate.sum(String::length)).to(counts);
      app.on(kafka).start();
      var first = new CompletableFuture<Long>();
      kafka.consume(counts).group(name + "-reader", earliest()).startBlocking(count -> first.complete(count.value()));
      System.out.println(first.get() + " letters");

      try {
        var notes = Topic.of(name + "-notes", Codec.string(), AvroCodec.of(registry, String.class));
        await(kafka.admin().ensureTopic(notes.name(), 1));
        await(kafka.send(notes.record("n-1", "fragile")));
        System.out.println(await(kafka.read(notes, earliest()).toUni()).value());
      } catch (IllegalStateException withoutAvro) {
        System.out.println(withoutAvro.getMessage());
      }
    } finally {
      vertx.close();
    }
  }

  private static <T> T await(Uni<T> answer) {
    return answer.await().indefinitely();
  }
}
