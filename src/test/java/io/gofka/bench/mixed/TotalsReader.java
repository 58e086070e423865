package io.gofka.bench.mixed;

import io.gofka.bench.mixed.TotalsApplication.Total;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** Reads the output of {@link TotalsApplication}. */
final class TotalsReader implements Reader {
  private final Consumer<String, String> consumer;
  private final List<TopicPartition> output;
  private final TotalsCheck check;
  private final TotalsProcess application;

  TotalsReader(
      Clients clients, Written input, List<TopicPartition> output, TotalsProcess application) {
    this.output = output;
    this.check = new TotalsCheck(input);
    this.application = application;
    this.consumer = clients.consumer(Map.of());
    consumer.assign(output);
  }

  @Override
  public void poll(Duration timeout) {
    application.requireRunning();
    consumer.poll(timeout).forEach(it -> check.onOutput(it.key(), Total.parse(it.value())));
  }

  @Override
  public long missing() {
    return check.missing();
  }

  @Override
  public void finish() {
    GroupReader.pollToEnd(consumer, output, this);
  }

  @Override
  public void close() {
    consumer.close();
  }
}
