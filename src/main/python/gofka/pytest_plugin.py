"""The fixture `gofka_cluster`. pytest loads this module by itself."""

from collections.abc import Iterator

import gofka
import pytest


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "gofka(**options): options of gofka.start for the fixture gofka_cluster")


@pytest.fixture
def gofka_cluster(request: pytest.FixtureRequest) -> Iterator[gofka.Cluster]:
    """A new Kafka cluster for each test. `@pytest.mark.gofka(nodes=3, topics=["orders"])` gives it options."""
    marker = request.node.get_closest_marker("gofka")
    with gofka.start(*marker.args, **marker.kwargs) if marker else gofka.start() as cluster:
        yield cluster
