package io.gofka.dashboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.node.TestVertx;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The calls and views of all areas form one HTTP API. */
class AreasTest {
  private static final Pattern PATH_FIELD = Pattern.compile("\\{([^}]*)}");

  private final Vertx vertx = TestVertx.forTest();
  private final List<Area> areas = AllAreas.create(vertx);

  private List<Call> calls() {
    List<Call> calls = areas.stream().flatMap(area -> area.calls().stream()).toList();
    assertFalse(calls.isEmpty());
    return calls;
  }

  @Test
  void namesAndPathsAreUnique() {
    Set<String> names = new HashSet<>();
    Map<String, String> paths = new HashMap<>();
    for (Call call : calls()) {
      assertTrue(names.add(call.name()), call.name());
      String shape = call.path().replaceAll("\\{[^}]*}", "{}");
      assertEquals(
          call.path(),
          paths.getOrDefault(shape, call.path()),
          "the same path has fields with different names");
      paths.put(shape, call.path());
      assertTrue(names.add(call.method() + ' ' + shape), call.name());
      assertFalse(call.path().startsWith("/views/"), "that is for views");
    }
    Set<String> views = new HashSet<>();
    for (Area area : areas) {
      for (ViewType view : area.views()) {
        assertTrue(views.add(view.name()), view.name());
        assertNotEquals(Access.COMMAND, view.access(), view.name());
      }
    }
  }

  @Test
  void fieldsInPathsExist() {
    for (Call call : calls()) {
      Set<String> fields = call.fields().stream().map(Field::name).collect(Collectors.toSet());
      Matcher inPath = PATH_FIELD.matcher(call.path());
      while (inPath.find()) {
        assertTrue(fields.contains(inPath.group(1)), call.name() + " " + call.path());
      }
    }
  }

  /** Foreign pages can make a browser send GET without being asked. */
  @Test
  void commandsAreNotSentWithGet() {
    for (Call call : calls()) {
      assertTrue(call.access() != Access.COMMAND || !call.method().equals("GET"), call.name());
    }
  }
}
