package io.gofka.client.facade;

import io.gofka.client.Gofka;
import io.gofka.client.connection.Cluster;
import io.gofka.client.fetch.FetchSettings;
import io.gofka.client.fetch.Reader;
import io.gofka.client.group.GroupSettings;
import io.gofka.client.send.SendSettings;
import io.gofka.client.transaction.TransactionSettings;
import io.gofka.client.value.OwnTypes;
import java.util.Objects;
import java.util.Set;

/**
 * What a library on top of the client needs of it.
 *
 * @param fetching as consumers do: only what is committed
 * @param given names of the properties that the user has set
 */
public record ClientParts(
    Cluster cluster,
    Dependents dependents,
    Reader reader,
    SendSettings sending,
    FetchSettings fetching,
    GroupSettings groups,
    TransactionSettings transactions,
    Set<String> given) {

  public static ClientParts of(Gofka client) {
    if (Objects.requireNonNull(client, "client") instanceof GofkaClient ours) {
      return ours.parts();
    }
    throw OwnTypes.refuse("Gofka", "Gofka.connect or Gofka.builder");
  }
}
