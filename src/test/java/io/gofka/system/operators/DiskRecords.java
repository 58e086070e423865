package io.gofka.system.operators;

import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Reads the nodes' segments with Kafka's classes. A record is known by its unique header. */
final class DiskRecords {
  private static final String SET_ASIDE = "(\\.\\p{XDigit}+-(stray|aside))";

  private DiskRecords() {}

  static Set<String> anywhere(Site site, TopicPartition partition) {
    return read(site, Pattern.quote(partition.toString()) + SET_ASIDE + "?");
  }

  static Set<String> setAside(Site site, TopicPartition partition) {
    return read(site, Pattern.quote(partition.toString()) + SET_ASIDE);
  }

  private static Set<String> read(Site site, String folderPattern) {
    Set<String> headers = new HashSet<>();
    for (Broker node : site.nodes) {
      Path logs = node.dataDir().resolve("logs");
      if (Files.exists(logs)) {
        Await.until(
            "a pass over " + logs + " in which no file is renamed",
            () -> {
              for (Path folder : list(logs, folderPattern)) {
                for (Path segment : list(folder, "\\d+\\.log")) {
                  addHeaders(segment, headers);
                }
              }
              return true;
            });
      }
    }
    return headers;
  }

  private static void addHeaders(Path segment, Set<String> headers) throws IOException {
    var records = MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment)));
    for (var record : records.records()) {
      for (Header header : record.headers()) {
        headers.add(new String(header.value(), StandardCharsets.UTF_8));
      }
    }
  }

  private static List<Path> list(Path folder, String pattern) throws IOException {
    try (var paths = Files.list(folder)) {
      return paths.filter(it -> it.getFileName().toString().matches(pattern)).toList();
    }
  }
}
