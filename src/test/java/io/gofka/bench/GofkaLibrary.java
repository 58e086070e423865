package io.gofka.bench;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.smallrye.mutiny.Multi;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongConsumer;

/** {@code io.gofka.client}. */
final class GofkaLibrary implements Library {
  private final Gofka kafka;

  GofkaLibrary(String bootstrap, String codec) {
    kafka = Gofka.builder(bootstrap).properties(Map.of("compression.type", codec)).connect();
  }

  private static Topic<byte[], byte[]> topic(String name) {
    return Topic.of(name, Codec.bytes(), Codec.bytes());
  }

  @Override
  public void produce(String topic, int records, byte[][] values) {
    Topic<byte[], byte[]> to = topic(topic);
    kafka
        .sendAll(
            Multi.createFrom().range(0, records).map(i -> to.record(values[i % values.length])))
        .onItem()
        .ignoreAsUni()
        .await()
        .indefinitely();
  }

  @Override
  public void consume(String topic, int records, ReadCheck check) {
    kafka
        .read(topic(topic), earliest())
        .select()
        .first(records)
        .onItem()
        .invoke(record -> check.onRecord(record.partition(), record.offset(), record.value()))
        .onItem()
        .ignoreAsUni()
        .await()
        .indefinitely();
  }

  @Override
  public Runnable follow(String topic, int records, LongConsumer onRecord) {
    CountDownLatch end = new CountDownLatch(1);
    kafka
        .read(topic(topic), latest())
        .select()
        .first(records)
        .subscribe()
        .with(
            record -> onRecord.accept(ByteBuffer.wrap(record.value()).getLong()),
            Throwable::printStackTrace,
            end::countDown);
    return () -> KafkaLibrary.await(end);
  }

  @Override
  public void send(String topic, byte[] value) {
    kafka.sendAndForget(topic(topic).record(value));
  }

  @Override
  public void close() {
    kafka.close();
  }
}
