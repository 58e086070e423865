package io.gofka.system.badday;

import static java.util.stream.Collectors.toSet;

import io.gofka.dashboard.AllAreas;
import io.gofka.dashboard.Area;
import io.gofka.node.TestVertx;
import io.gofka.system.Step;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The files that have a step for every command and every route. */
public final class BadDaySteps {
  static final Path FOLDER = Path.of("src/test/resources/io/gofka/system/badday");
  static final String COMMANDS = "commands.txt";
  static final String ROUTES = "routes.txt";

  /** Its steps damage the cluster further, so they run last. */
  static final String FAULTS = "faults.txt";

  private BadDaySteps() {}

  static List<Step> all() {
    return paragraphs(COMMANDS, ROUTES, FAULTS).stream().flatMap(List::stream).toList();
  }

  /** Without the steps that damage the cluster. */
  public static List<List<Step>> harmless() {
    return paragraphs(COMMANDS, ROUTES);
  }

  /** All routes of a node's dashboard, such as {@code GET /topics/{topic}}. */
  public static List<String> routes() throws Exception {
    List<String> routes = new ArrayList<>();
    List<Area> areas = AllAreas.create(TestVertx.forTest());
    AllAreas.calls(areas).forEach(call -> routes.add(call.method() + " " + call.path()));
    areas.forEach(area -> area.views().forEach(view -> routes.add("GET /views/" + view.name())));
    return routes;
  }

  static List<List<Step>> paragraphs(String... files) {
    return Step.paragraphs(
        Stream.of(files).map(FOLDER::resolve),
        Stream.of(Situation.values()).map(Situation::word).collect(toSet()));
  }
}
