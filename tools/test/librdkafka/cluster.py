"""Runs librdkafka's mock cluster on loopback, with librdkafka as a foreign producer and consumer.

It prints the addresses of three brokers. Then it answers each line of standard input, a JSON list of the name of a method of Cluster
and its arguments, with a line of JSON. It ends with its input.
"""

import contextlib
import ctypes
import json
import socket
import struct
import sys
import threading
from pathlib import Path

from confluent_kafka import Consumer, Producer, TopicPartition

BROKERS = 3
PATIENCE = 60
API_VERSIONS = 18
UNSUPPORTED_VERSION = 35
# The mock closes the connection at later versions of the requests of a group.
HIGHEST_VERSIONS = {8: 7, 9: 5, 11: 5, 12: 3, 13: 1, 14: 3}


def relay(listener: socket.socket, broker: tuple[str, int]) -> None:
    while True:
        client, server = listener.accept()[0], socket.create_connection(broker)
        for end in (client, server):
            end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        threading.Thread(target=forward, args=(client, server, True), daemon=True).start()
        threading.Thread(target=forward, args=(server, client, False), daemon=True).start()


def forward(source: socket.socket, target: socket.socket, requests: bool) -> None:
    """The mock's answer to ApiVersions above 2 is malformed, so the relay answers as a broker that knows no such version."""
    with contextlib.suppress(OSError), source.makefile("rb") as frames:
        while len(size := frames.read(4)) == 4:
            frame = frames.read(int.from_bytes(size))
            key, version, correlation = struct.unpack(">hhi", frame[:8].ljust(8))
            if requests and key == API_VERSIONS and version > 2:
                source.sendall(struct.pack(">iihihhh", 16, correlation, UNSUPPORTED_VERSION, 1, API_VERSIONS, 0, 2))
            else:
                target.sendall(size + frame)
    with contextlib.suppress(OSError):
        target.shutdown(socket.SHUT_RDWR)


class Cluster:
    def __init__(self) -> None:
        self.library = ctypes.CDLL(str(Path(sys.prefix, "lib", "librdkafka.so.1")))
        self.library.rd_kafka_new.restype = self.library.rd_kafka_mock_cluster_new.restype = ctypes.c_void_p
        self.library.rd_kafka_mock_cluster_bootstraps.restype = ctypes.c_char_p
        owner = ctypes.c_void_p(self.library.rd_kafka_new(0, None, ctypes.create_string_buffer(512), ctypes.c_size_t(512)))
        self.mock = ctypes.c_void_p(self.library.rd_kafka_mock_cluster_new(owner, BROKERS))
        for key, highest in HIGHEST_VERSIONS.items():
            self.call("set_apiversion", key, 0, highest)
        addresses = []
        for number, broker in enumerate(self.library.rd_kafka_mock_cluster_bootstraps(self.mock).decode().split(","), 1):
            host, port = broker.split(":")
            listener = socket.create_server(("127.0.0.1", 0))
            threading.Thread(target=relay, args=(listener, (host, int(port))), daemon=True).start()
            self.library.rd_kafka_mock_broker_set_host_port(self.mock, number, b"127.0.0.1", listener.getsockname()[1])
            addresses.append(f"127.0.0.1:{listener.getsockname()[1]}")
        self.addresses = ",".join(addresses)

    def call(self, function: str, *arguments: str | int) -> None:
        """Calls a function of rdkafka_mock.h that returns an error code."""
        code = getattr(self.library, "rd_kafka_mock_" + function)(self.mock, *(a.encode() if isinstance(a, str) else a for a in arguments))
        if code != 0:
            raise RuntimeError(f"{function} fails with {code}")

    def produce(self, topic: str, compression: str, records: list[list[str]]) -> None:
        """Writes pairs of a key and a value."""
        producer = Producer({"bootstrap.servers": self.addresses, "compression.type": compression, "enable.idempotence": True})
        for key, value in records:
            producer.produce(topic, value.encode(), key.encode())
        if producer.flush(PATIENCE) > 0:
            raise TimeoutError(topic)

    def read(self, topic: str) -> dict[str, int]:
        """Returns the partition of each value that a topic holds. The checksums of the batches must be right."""
        consumer = Consumer({"bootstrap.servers": self.addresses, "group.id": "reader", "check.crcs": True, "fetch.wait.max.ms": 10})
        partitions = [TopicPartition(topic, number, 0) for number in consumer.list_topics(topic, PATIENCE).topics[topic].partitions]
        count = sum(consumer.get_watermark_offsets(partition, PATIENCE)[1] for partition in partitions)
        consumer.assign(partitions)
        values = {}
        for _ in range(count):
            message = consumer.poll(PATIENCE)
            if message is None or message.error():
                raise RuntimeError(message and message.error())
            values[(message.value() or b"").decode()] = message.partition() or 0
        consumer.close()
        return values


def main() -> None:
    cluster = Cluster()
    print(json.dumps(cluster.addresses), flush=True)
    for line in sys.stdin:
        method, *arguments = json.loads(line)
        print(json.dumps(getattr(cluster, method)(*arguments)), flush=True)


if __name__ == "__main__":
    main()
