package io.gofka.dashboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.dashboard.call.Refused;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentClientsTest {
  @Test
  void onlyAnIdleClientMakesRoom() {
    List<String> closed = new ArrayList<>();
    var clients = new RecentClients<String>(2, 100, closed::add);
    clients.of("ann", 0, () -> "ann's");
    clients.of("bob", 10, () -> "bob's");

    assertEquals("ann's", clients.of("ann", 20, () -> "another"));
    assertThrows(Refused.class, () -> clients.of("cy", 109, () -> "cy's"));
    assertEquals("cy's", clients.of("cy", 110, () -> "cy's"));
    assertEquals(List.of("bob's"), closed);
  }
}
