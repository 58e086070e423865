package io.gofka.streams.instance;

import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.Member;
import io.gofka.streams.access.Threads;
import io.gofka.streams.query.QueryRouter;
import io.gofka.streams.topology.JoinPlan;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * What the tasks of an instance share, on its loop.
 *
 * @param inputs reads the inputs, and {@code changelogs} the changelogs
 * @param unstorableResults see {@link io.gofka.streams.task.Task#shareUnstorableResults}
 * @param finishWith commits what has been processed, and stops the instance with this reason
 */
record Parts(
    Threads threads,
    ClusterAccess access,
    Member member,
    GlobalTables globals,
    KeySampler keys,
    InstanceOptions options,
    Topics topics,
    Workers workers,
    LocalStates states,
    Readers inputs,
    Readers changelogs,
    Committer committer,
    DropTopic drops,
    Calls calls,
    Map<JoinPlan.Delayed, String> unstorableResults,
    CommittedInputs committed,
    SharedTime time,
    BacklogChecks backlog,
    Warnings warnings,
    QueryRouter queries,
    BooleanSupplier isPaused,
    BiConsumer<String, Throwable> finishWith) {}
