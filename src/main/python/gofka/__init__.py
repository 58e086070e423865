"""A real Kafka cluster for tests: see `start`, or pytest's fixture `gofka_cluster`."""

from gofka._cluster import Cluster, Node, start
from gofka._launcher import GofkaError

__all__ = ["Cluster", "GofkaError", "Node", "start"]
