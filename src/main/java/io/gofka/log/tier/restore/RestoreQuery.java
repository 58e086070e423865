package io.gofka.log.tier.restore;

import io.gofka.metadata.image.TiersImage;
import io.gofka.platform.bus.WaitingRequest;
import io.gofka.platform.config.BrokerConfig;
import java.util.Map;
import java.util.Optional;

/**
 * What to restore, and into which cluster.
 *
 * @param source a topic's name, or a folder, which has a slash
 * @param name of the new topic; empty for the stored one
 * @param settings in place of the stored ones
 */
public record RestoreQuery(
    String source,
    Optional<String> name,
    Map<String, String> settings,
    int maxWaitMs,
    TiersImage tiers,
    BrokerConfig config)
    implements WaitingRequest {}
