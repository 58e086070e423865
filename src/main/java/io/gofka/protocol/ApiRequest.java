package io.gofka.protocol;

/** A request of the protocol, which a node answers with an {@code R}. */
public interface ApiRequest<R extends ApiMessage> extends ApiMessage {
  Class<R> responseType();
}
