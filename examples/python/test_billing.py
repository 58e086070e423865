import gofka
import pytest
from confluent_kafka import Producer

from billing import bill, read


def send(cluster: gofka.Cluster, topic: str, key: str, value: str) -> None:
    producer = Producer({"bootstrap.servers": cluster.bootstrap})
    producer.produce(topic, key=key, value=value)
    producer.flush()


@pytest.mark.gofka(topics=["orders", "bills"])
def test_each_order_is_billed(gofka_cluster: gofka.Cluster) -> None:
    send(gofka_cluster, "orders", "o-1", "two books")
    bill(gofka_cluster.bootstrap, count=1)
    assert read(gofka_cluster.bootstrap, "bills", count=1) == [("o-1", "bill for two books")]


def test_orders_outlive_a_node() -> None:
    with gofka.start(nodes=3, topics={"orders": 6}) as cluster:
        send(cluster, "orders", "o-1", "two books")
        cluster.kill(1)
        assert read(cluster.bootstrap, "orders", count=1) == [("o-1", "two books")]
        cluster.start(1)
