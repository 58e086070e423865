package io.gofka.bench;

import io.gofka.support.WireClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Opens up to 1,000 TLS connections a second, each for one request, while the member of a group
 * sends heartbeats on a connection that it has already.
 */
final class NewConnections {
  private static final long INTERVAL_NANOS = 1_000_000;
  private static final int THREADS = 32;
  private static final int TIMEOUT_MS = 60_000;
  private static final byte[] API_VERSIONS = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 7, -1, -1};

  record Result(long connections, double slowestHeartbeatMs) {}

  private final Map<String, Object> client;
  private final int port;
  private final String topic;

  NewConnections(Map<String, Object> client, int port, String topic) {
    this.client = client;
    this.port = port;
    this.topic = topic;
  }

  /**
   * @param resume whether a connection may resume the session of an earlier one
   */
  Result run(Duration duration, boolean resume) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    try (var member = member()) {
      var slots = new AtomicLong(System.nanoTime());
      long end = slots.get() + duration.toNanos();
      List<Future<Long>> counts = new ArrayList<>();
      for (int i = 0; i < THREADS; i++) {
        counts.add(threads.submit(() -> connectUntil(end, slots, resume)));
      }
      while (!counts.stream().allMatch(Future::isDone)) {
        member.poll(Duration.ofMillis(100));
      }
      long connections = 0;
      for (Future<Long> count : counts) {
        connections += count.get();
      }
      return new Result(connections, slowestHeartbeatMs(member));
    } finally {
      threads.shutdownNow();
    }
  }

  private KafkaConsumer<byte[], byte[]> member() {
    var settings = new HashMap<>(client);
    settings.put("group.id", UUID.randomUUID().toString());
    settings.put("heartbeat.interval.ms", 100);
    var member =
        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    member.subscribe(List.of(topic));
    long deadline = System.nanoTime() + Duration.ofMillis(TIMEOUT_MS).toNanos();
    while (member.assignment().isEmpty()) {
      if (System.nanoTime() > deadline) {
        member.close();
        throw new IllegalStateException("the member has not joined its group");
      }
      member.poll(Duration.ofMillis(100));
    }
    return member;
  }

  private static double slowestHeartbeatMs(KafkaConsumer<?, ?> member) {
    return member.metrics().values().stream()
        .filter(metric -> metric.metricName().name().equals("heartbeat-response-time-max"))
        .map(metric -> (Double) metric.metricValue())
        .findAny()
        .orElseThrow();
  }

  private long connectUntil(long end, AtomicLong slots, boolean resume) throws IOException {
    SSLContext context;
    try (var factory = new DefaultSslEngineFactory()) {
      factory.configure(new AdminClientConfig(client).values());
      context = factory.sslContext();
    }
    long count = 0;
    for (long slot = slots.getAndAdd(INTERVAL_NANOS);
        Math.max(slot, System.nanoTime()) < end;
        slot = slots.getAndAdd(INTERVAL_NANOS)) {
      LockSupport.parkNanos(slot - System.nanoTime());
      connect(context, resume);
      count++;
    }
    return count;
  }

  private void connect(SSLContext context, boolean resume) throws IOException {
    try (var socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
      socket.setEnabledCipherSuites(new String[] {BareCipher.SUITE});
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(TIMEOUT_MS);
      socket.getOutputStream().write(API_VERSIONS);
      WireClient.readFrame(socket);
      if (!resume) {
        socket.getSession().invalidate();
      }
    }
  }
}
