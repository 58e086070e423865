package io.gofka.broker.api.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditedHandlerTest {
  @Test
  void everyMethodOfAHandlerIsPassedOn() {
    List<String> inherited =
        Arrays.stream(AuditedHandler.class.getMethods())
            .filter(Method::isDefault)
            .map(Method::getName)
            .toList();
    assertEquals(List.of(), inherited);
  }
}
