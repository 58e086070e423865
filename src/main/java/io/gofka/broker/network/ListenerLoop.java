package io.gofka.broker.network;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.LogLimiter;
import io.gofka.common.Clock;
import io.gofka.platform.quota.RequestQuota;
import java.util.concurrent.Executor;

/**
 * What the connections of one listener on one data loop have in common.
 *
 * @param handlers are told when a connection has closed
 * @param closings logs why connections were closed
 * @param traffic counts the requests of all listeners on the loop
 * @param context runs a task in the Vert.x context of the listener, in which handlers are called
 */
record ListenerLoop(
    ListenerSettings settings,
    RequestReader requests,
    RequestMemory memory,
    RequestQuota quota,
    Iterable<ApiHandler<?>> handlers,
    LogLimiter closings,
    LoopTraffic traffic,
    Executor context,
    Clock clock) {}
