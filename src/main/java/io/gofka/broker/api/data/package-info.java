/**
 * Handlers that read and write records: Produce, Fetch, ListOffsets and their like.
 *
 * <p>Start with {@link ProduceHandler} and {@link FetchHandler}. {@link FetchReads} waits for
 * records as long as a fetch allows, {@link FetchSessions} are the incremental sessions of KIP-227.
 */
package io.gofka.broker.api.data;
