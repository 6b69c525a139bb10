import contextlib
import socket
import subprocess

import pytest
from conftest import BINARIES, Server, numbers, start_graph, takes

import nervix


@pytest.fixture
def cluster(tmp_path):
    """Three nodes by name, whose sessions have TLS. The first leads."""
    subprocess.run([BINARIES / "nervix-cli", "cluster", "init", tmp_path / "cluster"], check=True, capture_output=True)
    with contextlib.ExitStack() as stack:
        addresses = [f"127.0.0.1:{stack.enter_context(socket.create_server(('127.0.0.1', 0))).getsockname()[1]}" for _ in range(6)]
    with contextlib.ExitStack() as stack:
        nodes = {}
        for i, name in enumerate(["node-1", "node-2", "node-3"]):
            flags = f"""--node-id={name} --cluster-id=nervix --found-cluster={i == 0} --seeds={",".join(addresses[:3])}
                --interconnect-listen={addresses[i]} --interconnect-certificate=node.crt --interconnect-key=node.key --interconnect-ca=ca.crt
                --grpc-listen={addresses[3 + i]} --grpc-tls-cert-file=node.crt --grpc-tls-key-file=node.key --superuser-password=secret"""
            nodes[name] = stack.enter_context(Server(tmp_path / "cluster" / name, *flags.split()))
        yield {name: node.ready() for name, node in nodes.items()}


def test_redirects_and_moves(cluster, tmp_path):
    tls = nervix.TLS(ca_file=tmp_path / "cluster" / "ca.crt")
    with pytest.raises(nervix.Error) as raised:
        nervix.connect(cluster["node-2"].address, password="secret", tls=nervix.TLS())
    assert raised.value.code == "connect_failed"

    with nervix.connect(cluster["node-2"].address, password="secret", tls=tls, patience=60) as client:
        start_graph(client)
        assert client.welcome.node != "node-2"
        client.execute("RELOCATE INGESTOR entry ONTO NODE node-2 IGNORE PREFERENCES;")
        client.execute("RELOCATE EMITTER taken ONTO NODE node-3 IGNORE PREFERENCES;")
        with client.producer("entry") as producer, client.consumer("taken") as consumer:

            def passes(n):
                pending = producer.submit(numbers(n))
                takes(consumer, n).ack()
                pending.wait(30)

            passes(1)
            client.execute("RELOCATE INGESTOR entry ONTO NODE node-3 IGNORE PREFERENCES;")
            client.execute("RELOCATE EMITTER taken ONTO NODE node-2 IGNORE PREFERENCES;")
            passes(2)
