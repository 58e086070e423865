package io.gofka.client.admin;

/**
 * The parts behind {@link ClientAdmin} that tools use, too. Confined to the client's event loop.
 */
public record AdminParts(
    AdminCalls calls,
    LogDirectories directories,
    ResourceSettings settings,
    TopicCreation creation,
    TopicDeletion topicDeletion,
    RecordDeletion recordDeletion,
    GroupReader groups,
    CommittedOffsets offsets,
    ProgressReader progress,
    LagReader lags,
    OffsetResets resets) {}
