package io.gofka.log.tier.restore;

import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.TiersImage;
import io.gofka.platform.bus.WaitingRequest;
import io.gofka.platform.config.BrokerConfig;
import java.util.Map;
import java.util.Optional;

/**
 * What to restore, and into which cluster.
 *
 * @param source a topic's name, or a folder, which has a slash
 * @param history the id of a {@link History}; needed only if the folder has several
 * @param name of the new topic; empty for the stored one
 * @param replicationFactor -1 for the stored one, but at most {@code brokerCount}
 * @param settings in place of the stored ones
 */
public record RestoreQuery(
    String source,
    Optional<String> history,
    Optional<String> name,
    short replicationFactor,
    Map<String, String> settings,
    int maxWaitMs,
    int brokerCount,
    TiersImage tiers,
    DeleteDelay deleteDelay,
    BrokerConfig config)
    implements WaitingRequest {}
