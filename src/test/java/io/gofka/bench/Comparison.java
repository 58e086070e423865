package io.gofka.bench;

import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/**
 * Rounds of this build and of another broker in turn, and a {@link Table} of their medians. The
 * other one is Apache Kafka, unless the variables of {@code bench/compare.sh} say otherwise.
 */
final class Comparison {
  private static final List<String> OPTIONS = words("GOFKA_BENCH_OPTS");

  static final String KAFKA_VERSION = AppInfoParser.getVersion();
  static final boolean IS_ALONE = variable("GOFKA_BENCH_ALONE").isPresent();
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
  private final Contender limits = new Contender();
  private final Optional<String> other;

  private Comparison(Optional<String> other) {
    this.other = other;
  }

  static Comparison asChosen() {
    return IS_ALONE
        ? alone()
        : new Comparison(
            Optional.of(OTHER_JAR.map(Path::toString).orElse("Apache Kafka " + KAFKA_VERSION)));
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

  static List<String> words(String name) {
    return variable(name).stream().flatMap(all -> Stream.of(all.split("\\s+"))).toList();
  }

  static Optional<Double> positiveNumber(String name) {
    Optional<String> text = variable(name);
    if (text.isPresent()
        && !(text.get().matches("\\d*\\.?\\d+") && Double.parseDouble(text.get()) > 0)) {
      throw new IllegalArgumentException(name + " must be a number above 0, not " + text.get());
    }
    return text.map(Double::valueOf);
  }

  /** What a benchmark writes: {@code GOFKA_BENCH_GB}, or its own default at the {@link Scale}. */
  static double gigabytes(double byDefault) {
    return positiveNumber("GOFKA_BENCH_GB").orElse(byDefault * Scale.FACTOR);
  }

  private static BrokerSettings settings(String name, List<String> options) {
    var settings =
        BrokerSettings.plain(name, "1g")
            .withJvmOption("-Xms1g")
            .withJvmOption("-XX:+UseG1GC")
            .withJvmOption(CpuTime.KEEP_COMPILER_THREADS);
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
          OTHER_JAR.isPresent() ? launch.of(OTHER_JAR.get()) : KafkaTuning::process;
      sides.add(new Side(other.get(), OTHER, process, others));
    }
    return sides;
  }

  Comparison run(int rounds, Launch launch, Round round) throws Exception {
    List<Side> sides = sides(launch);
    for (int i = 1; i <= rounds; i++) {
      for (Side side : sides) {
        Map<Measure, Double> results = round.run(side.settings(), side.process());
        results.forEach(side.values()::add);
        log("round " + i + " " + side.name(), results);
      }
      Map<Measure, Double> bare = round.limits();
      bare.forEach(limits::add);
      log("round " + i + " limit", bare);
    }
    return this;
  }

  private static void log(String source, Map<Measure, Double> results) {
    var values = new Contender();
    results.forEach(values::add);
    results.keySet().stream()
        .filter(Measure::hasRow)
        .forEach(
            it ->
                System.err.println(
                    source + ": " + it.title() + ": " + Table.cell(values, it).withShares()));
  }

  Table table() {
    return Table.of("Gofka", ours, other.orElse(""), others, limits);
  }

  void print() {
    table().print();
  }

  /** What stands above all tables. */
  static String method() {
    return """
        %s.
        Each measured broker has `-Xmx%s %s`.
        A measured Apache Kafka also has the JVM options of its start script: `%s`. Its settings are `%s`.
        Three nodes and their clients each have a network namespace on one bridge. A single node and its clients use loopback.
        `%s` starts Gofka's nodes unless a row says otherwise. The benchmarks of the client, Streams and tiered storage use `java -jar`.%s
        “Without JIT” is the ratio of processor times without the JIT compilers. A ratio is bold where Gofka is behind.
        “Bare I/O” is the figure of the same bytes through a bare socket, file, codec or cipher.
        TLS clients offer only `%s`.
        """
        .formatted(
            Machine.describe(),
            GOFKA.heap(),
            String.join(" ", GOFKA.jvmOptions()),
            String.join(" ", KafkaTuning.SCRIPT_OPTIONS),
            String.join(" ", KafkaTuning.SETTINGS),
            Launch.CHOSEN.command(),
            Scale.FACTOR == 1
                ? ""
                : " **Sizes and durations are multiplied by " + Scale.FACTOR + ".**",
            BareCipher.SUITE);
  }

  static String value(Measure measure, double value) {
    String number = String.format(Locale.ROOT, value < 20 ? "%.2f" : "%,.0f", value);
    return number + " " + measure.unit();
  }
}
