"""Servers of `make build`, and a proxy that cuts connections. Everything stays on loopback."""

import contextlib
import itertools
import json
import os
import socket
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

import nervix

BINARIES = Path(os.environ.get("TEST_BINARIES") or Path(__file__).resolve().parents[3] / "bin")
GRAPH = """BEGIN;
CREATE SCHEMA s (n I64); CREATE SCHEMA note (n I64, why STRING);
CREATE RELAY r SCHEMA s UNBRANCHED; CREATE RELAY bad SCHEMA note UNBRANCHED;
CREATE INGESTOR entry FROM CLIENT SCHEMA s MODE ACK SEQUENTIAL ACK TIMEOUT 1m RETRY POLICY BACKOFF 1ms MAX 1ms ON QUIESCE SUSPEND
  TO r INHERIT ALL UNBRANCHED;
CREATE EMITTER taken FROM r WHERE n >= 0 TO CLIENT SCHEMA s MODE ACK SEQUENTIAL ACK TIMEOUT 1m RETRY POLICY BACKOFF 1ms MAX 1ms
  INHERIT ALL BATCH MAX MESSAGES 65536 MAX SIZE 1MiB ON MESSAGE ERROR SEND TO bad SET n = input.n, why = error.message;
CREATE EMITTER letters FROM bad TO CLIENT SCHEMA note INHERIT ALL BATCH MAX MESSAGES 4 MAX SIZE 1MiB;
COMMIT;"""
_domains = itertools.count()


class Server:
    def __init__(self, folder):
        listeners = [f"--{name}-listen=" for name in ("console", "http", "https", "observability")]
        self.process = subprocess.Popen(
            [BINARIES / "nervix-server", "--db-path=store", "--grpc-listen=127.0.0.1:0", "--log-format=json", *listeners],
            cwd=folder,
            env={name: value for name, value in os.environ.items() if not name.startswith("NERVIX_")},
            stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE,
            text=True,
        )

    def ready(self):
        log = []
        for line in self.process.stderr:
            log.append(line)
            if '"msg":"ready"' in line:
                self.address = json.loads(line)["sessions"]
                threading.Thread(target=self.process.stderr.read, daemon=True).start()
                return self
        raise AssertionError("the server has ended:\n" + "".join(log))

    def kill(self):
        self.process.kill()
        self.process.wait()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.kill()


class Proxy:
    def __init__(self, target):
        self._listener = socket.create_server(("127.0.0.1", 0))
        self._target = ("127.0.0.1", int(target.rpartition(":")[2]))
        self._sockets = []
        self._muted = []
        self.address = f"127.0.0.1:{self._listener.getsockname()[1]}"
        threading.Thread(target=self._accept, daemon=True).start()

    def mute(self):
        """From now on, the present connections lose what the server sends."""
        self._muted = self._sockets[1::2]

    def cut(self):
        sockets, self._sockets = self._sockets, []
        for each in sockets:
            with contextlib.suppress(OSError):
                each.shutdown(socket.SHUT_RDWR)

    def close(self):
        with contextlib.suppress(OSError):
            self._listener.shutdown(socket.SHUT_RDWR)
        self._listener.close()
        self.cut()

    def _accept(self):
        with contextlib.suppress(OSError):
            while True:
                near, far = self._listener.accept()[0], socket.create_connection(self._target)
                self._sockets += [near, far]
                for ends in (near, far), (far, near):
                    ends[0].setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                    threading.Thread(target=self._pass, args=ends, daemon=True).start()

    def _pass(self, source, sink):
        with contextlib.suppress(OSError):
            while data := source.recv(1 << 16):
                if source not in self._muted:
                    sink.sendall(data)
            sink.shutdown(socket.SHUT_RDWR)


def numbers(*values):
    return [{"n": n} for n in values]


def takes(consumer, *values):
    batch = consumer.receive(30)
    assert batch.record["n"].to_pylist() == list(values)
    return batch


def start_graph(client):
    domain = f"d{next(_domains)}"
    client.execute(f"CREATE DOMAIN {domain};")
    client.use(domain)
    client.execute(GRAPH)
    client.execute("START;")


@pytest.fixture(scope="session")
def server(tmp_path_factory):
    with Server(tmp_path_factory.mktemp("server")) as server:
        yield server.ready()


@pytest.fixture
def client(server):
    """Has selected a running domain of its own, with GRAPH."""
    with nervix.connect(server.address) as client:
        start_graph(client)
        yield client


@pytest.fixture
def proxy(server):
    with contextlib.closing(Proxy(server.address)) as proxy:
        yield proxy


@pytest.fixture
def meanwhile():
    """Runs a function in another thread."""
    pool = ThreadPoolExecutor()
    yield pool.submit
    pool.shutdown(wait=False)
