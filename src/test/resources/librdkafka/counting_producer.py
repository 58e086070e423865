"""Writes 0, 1, 2, ... to a topic, and prints each number when it is acknowledged."""
import itertools
import sys
import time

from confluent_kafka import KafkaError, Message, Producer

bootstrap, topic, window = sys.argv[1:]
producer = Producer({"bootstrap.servers": bootstrap, "enable.idempotence": True})
errors: list[str] = []


def on_delivery(error: "KafkaError | None", record: Message) -> None:
    if error is None:
        print(record.value().decode(), flush=True)
    else:
        errors.append(f"record {record.value()}: {error}")


for number in itertools.count():
    producer.produce(topic, str(number), on_delivery=on_delivery)
    producer.poll(0)
    while len(producer) >= int(window):
        producer.poll(1)
    if errors:
        sys.exit(errors[0])
    time.sleep(0.05)
