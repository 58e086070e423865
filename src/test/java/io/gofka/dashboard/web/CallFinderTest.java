package io.gofka.dashboard.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CallFinderTest {
  private final CallFinder finder =
      new CallFinder(
          List.of(
              call("topic", "GET", "/topics/{topic}"),
              call("topics", "GET", "/topics"),
              call("search", "GET", "/topics/search"),
              call("delete", "DELETE", "/topics/{topic}"),
              call("record", "GET", "/topics/{topic}/{partition}")));

  private static Call call(String name, String method, String path) {
    return new Call(
        name,
        method,
        path,
        Access.FIGURES,
        Permission.DESCRIBE_ALL,
        "",
        List.of(),
        request -> Future.failedFuture("not called"));
  }

  private String name(String method, String path) {
    return finder.find(method, path).call().name();
  }

  @Test
  void callIsFoundByMethodAndPath() {
    assertEquals("topics", name("GET", "/topics"));
    assertEquals("topic", name("GET", "/topics/orders"));
    assertEquals("delete", name("DELETE", "/topics/orders"));
    assertEquals("search", name("GET", "/topics/search"));
    assertEquals("delete", name("DELETE", "/topics/search"), "a topic may have this name");
  }

  @Test
  void fieldsAreDecoded() {
    assertEquals(
        Map.of("topic", "a/b+c d", "partition", "3"),
        finder.find("GET", "/topics/a%2Fb+c%20d/3").fields());
  }

  @Test
  void unknownPathsAndBrokenOnesAreRefused() {
    for (String path : List.of("", "/", "/topics/", "/topic", "/topics/a/b/c")) {
      assertEquals(Refused.Kind.NOT_FOUND, refusal(path), path);
    }
    assertEquals(Refused.Kind.BAD_REQUEST, refusal("/topics/%"));
    assertEquals(Refused.Kind.BAD_REQUEST, refusal("/topics/%zz"));
  }

  private Refused.Kind refusal(String path) {
    return assertThrows(Refused.class, () -> finder.find("GET", path)).kind();
  }

  @Test
  void otherMethodsOfAPathAreNamed() {
    assertEquals(
        "DELETE, GET",
        assertThrows(CallFinder.WrongMethod.class, () -> finder.find("POST", "/topics/a"))
            .allowed());
  }
}
