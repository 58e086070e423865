package io.gofka.metadata.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.protocol.message.AlterClientQuotasRequest;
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

  @Test
  void entityWithTwoUsersIsRefusedForThatAlsoIfANameIsEmpty() {
    var entry =
        new EntryData()
            .entity(
                List.of(
                    new EntityData().entityType("user").entityName(""),
                    new EntityData().entityType("user").entityName("alice")));
    var request = new AlterClientQuotasRequest().entries(List.of(entry));

    assertEquals(
        "the entity has more than one user",
        QuotaDecisions.alter(ClusterImage.EMPTY, request).reply().entries().get(0).errorMessage());
  }
}
