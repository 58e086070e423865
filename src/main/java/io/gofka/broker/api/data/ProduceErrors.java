package io.gofka.broker.api.data;

import io.gofka.common.ErrorCode;

/**
 * The messages of refused appends. Kafka's producer shows a broker's message in place of its own
 * text for the error code, so the message begins with the key words that people search for.
 */
final class ProduceErrors {
  private ProduceErrors() {}

  static String message(ErrorCode error, String cause) {
    String keyWords =
        switch (error) {
          case MESSAGE_TOO_LARGE ->
              "Message larger than the max message size the server will accept: ";
          case RECORD_LIST_TOO_LARGE -> "Message batch larger than the configured segment size: ";
          case CORRUPT_MESSAGE ->
              "This message has failed its CRC checksum or is otherwise corrupt: ";
          case NOT_LEADER_OR_FOLLOWER -> "This broker is not the current leader: ";
          case KAFKA_STORAGE_ERROR -> "Disk error when trying to access the log: ";
          case OUT_OF_ORDER_SEQUENCE_NUMBER -> "Out of order sequence number: ";
          case INVALID_PRODUCER_EPOCH -> "Producer attempted to produce with an old epoch: ";
          case INVALID_PRODUCER_ID_MAPPING ->
              "The producer id is not currently assigned to its transactional id: ";
          case INVALID_TXN_STATE -> "Transactional operation in an invalid state: ";
          default -> "";
        };
    return keyWords + cause;
  }
}
