package io.gofka.bench;

import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/**
 * Rounds of this build and of another broker in turn, and a table of their medians in Markdown. The
 * other one is Apache Kafka, unless the variables of {@code bench/compare.sh} say otherwise.
 */
final class Comparison {
  private static final List<String> OPTIONS =
      variable("GOFKA_BENCH_OPTS").stream().flatMap(all -> Stream.of(all.split("\\s+"))).toList();
  private static final String APACHE_KAFKA = "Apache Kafka " + AppInfoParser.getVersion();

  static final Optional<Path> OTHER_JAR =
      variable("GOFKA_BENCH_JAR").map(jar -> Path.of(jar).toAbsolutePath());
  static final BrokerSettings GOFKA = settings("bench-gofka", OPTIONS);
  static final BrokerSettings OTHER = settings("bench-other", List.of());

  /** One kind of broker, and where its values go. */
  record Side(
      String name,
      BrokerSettings settings,
      Function<BrokerSettings, Broker> process,
      Contender values) {}

  private final Contender ours = new Contender();
  private final Contender others = new Contender();
  private final Optional<String> other;

  private Comparison(Optional<String> other) {
    this.other = other;
  }

  static Comparison asChosen() {
    return variable("GOFKA_BENCH_ALONE").isPresent()
        ? alone()
        : new Comparison(Optional.of(OTHER_JAR.map(Path::toString).orElse(APACHE_KAFKA)));
  }

  static Comparison alone() {
    return new Comparison(Optional.empty());
  }

  /** {@code bench/compare.sh} passes its variables as system properties. */
  static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getProperty(name))
        .map(String::strip)
        .filter(it -> !it.isEmpty());
  }

  /** What a benchmark writes: {@code GOFKA_BENCH_GB}, or its own default. */
  static double gigabytes(double byDefault) {
    return variable("GOFKA_BENCH_GB").map(Double::valueOf).orElse(byDefault);
  }

  private static BrokerSettings settings(String name, List<String> options) {
    var settings =
        BrokerSettings.plain(name, "1g").withJvmOption("-Xms1g").withJvmOption("-XX:+UseG1GC");
    for (String option : options) {
      settings = settings.withJvmOption(option);
    }
    return settings;
  }

  /** This build comes first. */
  List<Side> sides(Launch launch) throws Exception {
    var sides = new ArrayList<Side>();
    sides.add(new Side("Gofka", GOFKA, launch.ofThisBuild(), ours));
    if (other.isPresent()) {
      Function<BrokerSettings, Broker> process =
          OTHER_JAR.isPresent() ? launch.of(OTHER_JAR.get()) : ApacheKafkaProcess::new;
      sides.add(new Side(other.get(), OTHER, process, others));
    }
    return sides;
  }

  Comparison run(int rounds, Launch launch, Round round) throws Exception {
    List<Side> sides = sides(launch);
    for (int i = 1; i <= rounds; i++) {
      for (Side side : sides) {
        Map<Measure, Double> results = round.run(side.settings(), side.process());
        var text = new LinkedHashMap<String, String>();
        results.forEach(side.values()::add);
        results.forEach((measure, value) -> text.put(measure.title(), value(measure, value)));
        System.err.println("round " + i + " " + side.name() + "  " + text);
      }
    }
    return this;
  }

  void print() {
    print(ours, others, other, true);
  }

  /** As {@code docs/performance.md} has its tables. */
  void printWithoutGoals() {
    print(ours, others, other, false);
  }

  static void print(Contender ours, Contender kafkas) {
    print(ours, kafkas, APACHE_KAFKA);
  }

  static void print(Contender ours, Contender others, String other) {
    print(ours, others, Optional.of(other), true);
  }

  private static void print(
      Contender ours, Contender others, Optional<String> other, boolean withGoals) {
    System.out.println(Machine.describe());
    System.out.printf(
        "Gofka with -Xmx%s %s, by `%s` unless a row says otherwise%n%n",
        GOFKA.heap(), String.join(" ", GOFKA.jvmOptions()), Launch.CHOSEN.command());
    int columns = other.isEmpty() ? 2 : withGoals ? 5 : 4;
    printRow(columns, "", "Gofka", other.orElse(""), "Ratio", "Goal against Kafka");
    System.out.println("| --- ".repeat(columns) + "|");
    for (Measure measure : ours.measures()) {
      double our = ours.median(measure);
      double their = others.measures().contains(measure) ? others.median(measure) : Double.NaN;
      String ratio = String.format(Locale.ROOT, "%.2f", our / their);
      printRow(
          columns,
          measure.title(),
          value(measure, our),
          value(measure, their),
          ratio,
          measure.goal());
    }
  }

  private static void printRow(int columns, String... cells) {
    System.out.println("| " + String.join(" | ", List.of(cells).subList(0, columns)) + " |");
  }

  static String value(Measure measure, double value) {
    String number = String.format(Locale.ROOT, value < 20 ? "%.2f" : "%,.0f", value);
    return number + " " + measure.unit();
  }
}
