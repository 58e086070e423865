"""Runs `gofka dev --json --until-input-ends`, and talks to it by lines."""

import json
import os
import subprocess
import sys
import threading
from collections import deque
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import IO, Any, cast

from gofka._launcher import GofkaError, call

_KEPT_ERROR_LINES = 40
_CLOSE_TIMEOUT_SECONDS = 60


@dataclass(frozen=True)
class Node:
    id: int
    bootstrap: str


def start(
    *,
    nodes: int | None = None,
    topics: Iterable[str] | Mapping[str, int] = (),
    settings: Mapping[str, str | int] | None = None,
    cluster_file: str | os.PathLike[str] | None = None,
    port: int | None = None,
    http_port: int | None = None,
) -> "Cluster":
    """Starts a cluster, and returns when it is ready. Use it in a `with`, or call `close`.

    :param nodes: the number of nodes; one by default
    :param topics: names of topics to create, or names with their numbers of partitions
    :param settings: broker settings by Kafka's names
    :param cluster_file: a cluster file with topics, schemas and ACLs
    :param port: the first node's port for Kafka's clients; a free port by default
    :param http_port: the port of the dashboard and the schema registry; a free port by default
    :raises GofkaError: with Gofka's message, if the cluster doesn't start
    """
    if isinstance(topics, str):
        topics = [topics]
    elif isinstance(topics, Mapping):
        topics = [f"{name}:{partitions}" for name, partitions in topics.items()]
    path = None if cluster_file is None else os.fspath(cluster_file)
    options = {"nodes": nodes, "file": path, "port": port, "http-port": http_port}
    arguments = [f"--{name}={value}" for name, value in options.items() if value is not None]
    arguments += [f"--topic={topic}" for topic in topics]
    arguments += [f"--config={name}={value}" for name, value in (settings or {}).items()]
    return Cluster(arguments)


class Cluster:
    """The process of a cluster, made by `start`. It ends with this process at the latest, and keeps nothing."""

    bootstrap: str
    """The value for `bootstrap.servers`."""
    dashboard: str
    """The URL of the dashboard."""
    schema_registry: str
    """The URL of the schema registry."""
    nodes: tuple[Node, ...]

    def __init__(self, arguments: Iterable[str]) -> None:
        command, environment = call(["dev", "--json", "--until-input-ends", *arguments])
        # In a session of its own, the cluster outlasts Ctrl-C, so that tests can still close their clients.
        self._process = subprocess.Popen(
            command,
            env=environment,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            encoding="utf-8",
            errors="replace",
            start_new_session=True,
        )
        self._input = cast(IO[str], self._process.stdin)
        self._output = cast(IO[str], self._process.stdout)
        self._asking = threading.Lock()
        self._errors: deque[str] = deque(maxlen=_KEPT_ERROR_LINES)
        self._error_reader = threading.Thread(target=self._pass_on_errors, daemon=True)
        self._error_reader.start()

        ready = self._read_answer()
        self.bootstrap = ready["bootstrap"]
        self.dashboard = ready["dashboard"]
        self.schema_registry = ready["schemaRegistry"]
        self.nodes = tuple(Node(node["id"], node["bootstrap"]) for node in ready["nodes"])

    def kill(self, node_id: int) -> None:
        """Ends a node at once, as `kill -9` does."""
        self._ask("kill", node_id)

    def stop(self, node_id: int) -> None:
        """Shuts a node down in order."""
        self._ask("stop", node_id)

    def start(self, node_id: int) -> None:
        """Starts a node that was killed or stopped, with its data and its port."""
        self._ask("start", node_id)

    def restart(self, node_id: int) -> None:
        """Kills a node if it runs, and starts it again."""
        self._ask("restart", node_id)

    def close(self) -> None:
        """Ends the cluster, and waits until it is gone. A second call does nothing."""
        with suppress(OSError):  # The cluster has ended already.
            self._input.close()
        if sys.platform != "win32":
            self._process.terminate()  # A forked child of this process may keep the input open.
        try:
            self._process.wait(_CLOSE_TIMEOUT_SECONDS)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()
        self._error_reader.join(_CLOSE_TIMEOUT_SECONDS)
        self._output.close()

    def __enter__(self) -> "Cluster":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _ask(self, verb: str, node_id: int) -> None:
        line = f"{verb} {node_id:d}\n"
        with self._asking:
            if self._input.closed:
                raise GofkaError("The cluster is closed.")
            with suppress(OSError):  # The missing answer reports that the cluster has ended.
                self._input.write(line)
                self._input.flush()
            answer = self._read_answer()
        if not answer["ok"]:
            raise GofkaError(answer["error"])

    def _read_answer(self) -> Any:
        try:
            for line in self._output:
                if line.startswith('{"'):
                    return json.loads(line)
                self._report(line)  # Options of the JVM, such as -verbose:gc, write to the same stream.
            with suppress(subprocess.TimeoutExpired):
                self._process.wait(_CLOSE_TIMEOUT_SECONDS)
        except BaseException:
            self.close()  # The next question would get this answer.
            raise
        self.close()
        errors = "".join(self._errors)
        raise GofkaError(f"The cluster has ended with exit code {self._process.returncode}.\n{errors}".rstrip())

    def _pass_on_errors(self) -> None:
        with cast(IO[str], self._process.stderr) as errors:
            for line in errors:
                is_refusal = line.startswith('{"error":') and line.endswith("}\n")
                self._report(json.loads(line)["error"]["message"] + "\n" if is_refusal else line)

    def _report(self, line: str) -> None:
        self._errors.append(line)
        with suppress(OSError, ValueError):  # A test runner closes the streams that it has captured.
            print(line, end="", file=sys.stderr)
