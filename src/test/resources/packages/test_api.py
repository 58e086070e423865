"""The wheel's API, as PackagesIT has installed it."""

import json
import os
import socket
from pathlib import Path
from urllib.request import ProxyHandler, build_opener

import gofka
import pytest
from confluent_kafka import Consumer


def listens(address: str) -> bool:
    host, port = address.split(":")
    with socket.socket() as client:
        return client.connect_ex((host, int(port))) == 0


def test_options_reach_the_cluster(tmp_path: Path) -> None:
    file = tmp_path / "a 'cluster' file.yaml"
    file.write_text("topics:\n  declared:\n    partitions: 2\n")
    with gofka.start(topics={"orders": 6}, settings={"num.partitions": 4}, cluster_file=file) as cluster:
        client = Consumer({"bootstrap.servers": cluster.bootstrap, "group.id": "g", "allow.auto.create.topics": True})
        while not client.list_topics("new", 120).topics["new"].partitions:
            pass
        topics = client.list_topics(timeout=120).topics
        client.close()
        assert [len(topics[name].partitions) for name in ("orders", "declared", "new")] == [6, 2, 4]
        assert json.load(build_opener(ProxyHandler({})).open(f"{cluster.schema_registry}/subjects")) == []


@pytest.mark.gofka(nodes=3)
def test_each_verb_reaches_its_node(gofka_cluster: gofka.Cluster) -> None:
    node = gofka_cluster.nodes[2]
    for end, begin in ((gofka_cluster.kill, gofka_cluster.restart), (gofka_cluster.stop, gofka_cluster.start)):
        end(node.id)
        assert [listens(each.bootstrap) for each in gofka_cluster.nodes] == [True, True, False]
        begin(node.id)
        assert listens(node.bootstrap)
    with pytest.raises(gofka.GofkaError, match="7"):
        gofka_cluster.kill(7)
    gofka_cluster.close()
    assert not listens(node.bootstrap)
    with pytest.raises(gofka.GofkaError, match="closed"):
        gofka_cluster.kill(1)


def test_failed_start_has_the_message_of_gofka() -> None:
    with pytest.raises(gofka.GofkaError, match=r"exit code [12][^{]*no-such-file"):
        gofka.start(cluster_file="no-such-file.yaml")


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
def test_close_does_not_wait_for_a_forked_child() -> None:
    cluster = gofka.start()
    reading, writing = os.pipe()
    if (child := os.fork()) == 0:
        os.close(writing)
        os.read(reading, 1)
        os._exit(0)
    cluster.close()
    os.close(writing)
    os.waitpid(child, 0)
    assert cluster._process.returncode in (0, 143), "The cluster was killed after the timeout."
