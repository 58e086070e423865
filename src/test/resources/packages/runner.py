"""A test runner that has a cluster until it is killed."""

import signal

import gofka
from confluent_kafka import Producer

cluster = gofka.start(topics=["orders"])
producer = Producer({"bootstrap.servers": cluster.bootstrap, "compression.type": "zstd"})
producer.produce("orders", "two books" * 100)
assert producer.flush(120) == 0
print(cluster.bootstrap, flush=True)
signal.pause()
