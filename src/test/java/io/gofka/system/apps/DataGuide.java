package io.gofka.system.apps;

import io.gofka.docs.ShellExamples;
import io.gofka.system.process.MavenJars;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** What tests take from the guide "Get data in and out". */
final class DataGuide {
  static final String TOPIC = "shop.public.orders";

  /** The worker's settings that the guide asks for. */
  static final Map<String, String> WORKER =
      Map.of(
          "key.converter", "org.apache.kafka.connect.json.JsonConverter",
          "value.converter", "org.apache.kafka.connect.json.JsonConverter",
          "offset.flush.interval.ms", "1000");

  private static final Path PAGE = Path.of("docs/data-in-and-out.md");

  private DataGuide() {}

  static List<ShellExamples> examples() throws IOException {
    return ShellExamples.of(PAGE);
  }

  /** The class path of Iceberg's sink. */
  static String icebergJars() throws IOException {
    return MavenJars.classPath(between("```text\n", "```").lines().toArray(String[]::new));
  }

  static Properties icebergSettings() throws IOException {
    var settings = new Properties();
    settings.load(new StringReader(between("iceberg.properties <<'EOF'\n", "EOF")));
    return settings;
  }

  private static String between(String before, String after) throws IOException {
    String page = Files.readString(PAGE);
    int start = page.indexOf(before) + before.length();
    return page.substring(start, page.indexOf(after, start));
  }
}
