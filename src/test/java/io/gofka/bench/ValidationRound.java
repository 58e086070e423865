package io.gofka.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Hang;
import io.gofka.system.process.Broker;
import io.gofka.system.process.ProcessStats;
import io.vertx.core.json.JsonObject;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * A node's processor time for the same Avro batches at each level of schema validation, in turns.
 */
final class ValidationRound {
  private static final List<String> LEVELS = List.of("none", "id", "payload");
  private static final int BATCH_BYTES = 16_384;
  private static final int IN_FLIGHT = 5;
  private static final int TURNS = 10;
  private static final short VERSION = 9;

  private static final Schema ORDER =
      new Schema.Parser()
          .parse(
              """
      {"type": "record", "name": "Order", "fields": [
        {"name": "id", "type": "long"}, {"name": "customer", "type": "string"}, {"name": "note", "type": ["null", "string"]},
        {"name": "lines", "type": {"type": "array", "items": {"type": "record", "name": "Line", "fields": [
          {"name": "article", "type": "string"}, {"name": "count", "type": "int"}, {"name": "price", "type": "double"}]}}}]}
      """);

  private ValidationRound() {}

  static Map<Measure, Double> run(Broker fresh) throws Exception {
    var results = new LinkedHashMap<Measure, Double>();
    try (Broker node = fresh) {
      node.start();
      createTopics(node);
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
        socket.setTcpNoDelay(true);
        measure(node, socket, 3); // For the compilers.
        results.putAll(measure(node, socket, 3));
        results.putAll(measure(node, socket, 40));
      }
    }
    return results;
  }

  private static Map<Measure, Double> measure(Broker node, Socket socket, int lines)
      throws IOException {
    var results = new LinkedHashMap<Measure, Double>();
    byte[] value = order(lines);
    double gb = Comparison.gigabytes(1);
    for (int turn = 0; turn < TURNS; turn++) {
      for (String level : LEVELS) {
        byte[] request = request(level, value);
        double before = ProcessStats.cpuSeconds(node.pid());
        send(socket, request, (int) (gb * 1e9 / TURNS / request.length));
        String title = "Values of " + value.length + " bytes, " + level + ": CPU per GB";
        results.merge(
            Measure.forInformation(title, "s"),
            (ProcessStats.cpuSeconds(node.pid()) - before) / gb,
            Double::sum);
      }
    }
    return results;
  }

  private static void createTopics(Broker node) throws Exception {
    String page = HttpAddress.of(node);
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
      for (String level : LEVELS) {
        var topic =
            new NewTopic(level, 1, (short) 1)
                .configs(Map.of("gofka.value.schema.validation", level));
        admin.createTopics(List.of(topic)).all().get();
        var register =
            HttpRequest.newBuilder(
                    URI.create(page + "/registry/subjects/" + level + "-value/versions"))
                .header("Content-Type", "application/json")
                .POST(
                    HttpRequest.BodyPublishers.ofString(
                        JsonObject.of("schema", ORDER.toString()).encode()));
        assertEquals(
            "{\"id\":1}",
            HttpClient.newHttpClient()
                .send(register.build(), HttpResponse.BodyHandlers.ofString())
                .body());
      }
    }
  }

  private static byte[] order(int lines) throws IOException {
    var line =
        new GenericRecordBuilder(ORDER.getField("lines").schema().getElementType())
            .set("article", "article-104711")
            .set("count", 3)
            .set("price", 9.95)
            .build();
    var order =
        new GenericRecordBuilder(ORDER)
            .set("id", 1L << 30)
            .set("customer", "customer-815")
            .set("note", null)
            .set("lines", Collections.nCopies(lines, line))
            .build();
    var out = new ByteArrayOutputStream();
    out.write(new byte[] {0, 0, 0, 0, 1});
    new GenericDatumWriter<>(ORDER)
        .write(order, EncoderFactory.get().directBinaryEncoder(out, null));
    return out.toByteArray();
  }

  private static byte[] request(String topic, byte[] value) {
    var records = Collections.nCopies(BATCH_BYTES / value.length, new SimpleRecord(value));
    var batch =
        new PartitionProduceData()
            .setRecords(
                MemoryRecords.withRecords(Compression.NONE, records.toArray(SimpleRecord[]::new)));
    var data = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(Hang.LIMIT_MS);
    data.topicData().add(new TopicProduceData().setName(topic).setPartitionData(List.of(batch)));
    ByteBuffer body = new ProduceRequest(data, VERSION).serializeWithHeader(header());
    return ByteBuffer.allocate(Integer.BYTES + body.remaining())
        .putInt(body.remaining())
        .put(body)
        .array();
  }

  private static RequestHeader header() {
    return new RequestHeader(ApiKeys.PRODUCE, VERSION, "bench", 0);
  }

  private static void send(Socket socket, byte[] request, int times) throws IOException {
    var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    for (int i = 0; i < times + IN_FLIGHT; i++) {
      if (i >= IN_FLIGHT) {
        var response =
            AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header());
        assertEquals(Map.of(Errors.NONE, 1), response.errorCounts());
      }
      if (i < times) {
        socket.getOutputStream().write(request);
      }
    }
  }
}
