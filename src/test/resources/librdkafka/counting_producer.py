"""Writes 0, 1, 2, ... to a topic, and prints each number when it is acknowledged."""
import itertools
import sys
import time

from confluent_kafka import Producer

bootstrap, topic = sys.argv[1:]
producer = Producer({"bootstrap.servers": bootstrap, "enable.idempotence": True})
for number in itertools.count():
    errors = []
    producer.produce(topic, str(number), on_delivery=lambda error, record: errors.append(error))
    producer.flush()
    if errors != [None]:
        sys.exit(f"record {number}: {errors}")
    print(number, flush=True)
    time.sleep(0.05)
