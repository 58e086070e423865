package io.gofka.client.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.connection.KerberosTickets.Renewal;
import org.junit.jupiter.api.Test;

class KerberosTicketsTest {
  @Test
  void ticketIsRenewedWithinItsWindowAndBeforeItsEnd() {
    assertEquals(1_500, new Renewal(0.5, 0.25, 0).dueMs(1_000, 2_000, 0));
    assertEquals(1_750, new Renewal(0.5, 0.25, 0).dueMs(1_000, 2_000, 1));
    assertEquals(1_990, new Renewal(1, 0.25, 0).dueMs(1_000, 2_000, 1));
  }
}
