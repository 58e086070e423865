package io.gofka.metadata.node;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.ProducerIdBlock;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.node.ProducerIdSupply.BlockWanted;
import io.gofka.metadata.node.ProducerIdSupply.Effect;
import io.gofka.metadata.node.ProducerIdSupply.Given;
import io.gofka.metadata.node.ProducerIdSupply.Refused;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.protocol.message.AllocateProducerIdsRequest;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import org.slf4j.Logger;

/** Assigns ids to this broker's producers, on a control loop. */
public final class ProducerIdVerticle extends BusVerticle {
  private static final Logger LOG = Loggers.of(ProducerIdVerticle.class);

  private final int brokerId;
  private final ProducerIdSupply<Promise<Long>> supply = new ProducerIdSupply<>();

  public ProducerIdVerticle(Bus bus, int brokerId) {
    super(bus);
    this.brokerId = brokerId;
  }

  @Override
  public Future<?> start() {
    // No image is needed to begin with: a block is outdated only by a change after its allocation.
    return handlers
        .listen(
            ImageAddresses.METADATA_CHANGED,
            change ->
                perform(
                    supply.onImage(
                        change.image().nextProducerId(), change.image().firstSafeProducerId())))
        .compose(listening -> serve());
  }

  private Future<Void> serve() {
    perform(supply.onStart());
    return handlers.serve(
        CommandAddresses.NEXT_PRODUCER_ID,
        asked -> {
          Promise<Long> asker = Promise.promise();
          perform(supply.onAsked(asker));
          return asker.future();
        });
  }

  private void perform(List<Effect<Promise<Long>>> effects) {
    for (Effect<Promise<Long>> effect : effects) {
      switch (effect) {
        case Given<Promise<Long>> given -> given.asker().complete(given.producerId());
        case Refused<Promise<Long>> refused ->
            refused
                .asker()
                .fail(
                    new ApiException(
                        ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                        "broker " + brokerId + " has no producer ids at the moment"));
        case BlockWanted<Promise<Long>> _ -> askForBlock();
      }
    }
  }

  private void askForBlock() {
    ForwardingVerticle.ask(
            bus,
            Commands.ALLOCATE_PRODUCER_IDS,
            new AllocateProducerIdsRequest().brokerId(brokerId),
            Principal.ANONYMOUS)
        .map(ids -> new ProducerIdBlock(ids.producerIdStart(), ids.producerIdLen()))
        .onComplete(
            block -> perform(supply.onBlock(block)),
            cause -> {
              LOG.warn("Broker {} got no producer ids: {}", brokerId, cause.getMessage());
              perform(supply.onNoBlock());
            });
  }
}
