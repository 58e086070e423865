package io.gofka.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.protocol.message.AlterClientQuotasRequest.EntityData;
import io.gofka.protocol.message.AlterClientQuotasRequest.EntryData;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuotaDecisionsTest {
  @Test
  void resultNamesTheClientIdBeforeTheUser() {
    EntityData user = new EntityData().entityType("user").entityName("alice");
    EntityData clientId = new EntityData().entityType("client-id").entityName("billing");
    var result = QuotaDecisions.resultFor(new EntryData().entity(List.of(user, clientId)));
    assertEquals(
        List.of("client-id=billing", "user=alice"),
        result.entity().stream().map(part -> part.entityType() + "=" + part.entityName()).toList());
  }
}
