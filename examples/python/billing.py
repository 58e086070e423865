"""Writes a bill for each order."""

from confluent_kafka import Consumer, KafkaException, Producer


def bill(bootstrap: str, count: int) -> None:
    """Returns when it has billed this number of orders."""
    producer = Producer({"bootstrap.servers": bootstrap})
    for key, order in read(bootstrap, "orders", count):
        producer.produce("bills", key=key, value=f"bill for {order}")
    producer.flush()


def read(bootstrap: str, topic: str, count: int) -> list[tuple[str, str]]:
    """The keys and values of a topic's first records."""
    consumer = Consumer(
        {"bootstrap.servers": bootstrap, "group.id": f"{topic}-reader", "auto.offset.reset": "earliest"}
    )
    try:
        consumer.subscribe([topic])
        records = consumer.consume(count, timeout=60)
    finally:
        consumer.close()
    for record in records:
        if record.error():
            raise KafkaException(record.error())
    return [((record.key() or b"").decode(), (record.value() or b"").decode()) for record in records]
