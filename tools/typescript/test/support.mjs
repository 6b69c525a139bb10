// What the cases of server.test.mjs share. library_test.go starts their server.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createConnection, createServer } from 'node:net';
import * as grpc from 'nervix-client';
import * as websocket from 'nervix-client/websocket';

export const setting = JSON.parse(process.argv[2]);
export const transports = { grpc, websocket };

export const graph = `BEGIN;
  CREATE SCHEMA s (n I64);
  CREATE RELAY r SCHEMA s UNBRANCHED;
  CREATE INGESTOR entry FROM CLIENT SCHEMA s TO r INHERIT ALL UNBRANCHED;
  CREATE EMITTER taken FROM r TO CLIENT SCHEMA s MODE ACK SEQUENTIAL ACK TIMEOUT 1m RETRY POLICY BACKOFF 1ms MAX 1ms
    INHERIT ALL BATCH MAX MESSAGES 64 MAX SIZE 1MiB;
  COMMIT;`;

/** Receives a batch that must hold these numbers. */
export async function takes(consumer, ...numbers) {
  const batch = await consumer.receive();
  assert.deepEqual(Array.from(batch.columns().n, Number), numbers);
  return batch;
}

/** Sends a row through the graph. */
export async function passes(producer, consumer, n) {
  const pending = await producer.submit([{ n }]);
  await (await takes(consumer, n)).ack();
  await pending.wait();
}

/** Passes connections on to a server until the test ends, and breaks them on demand. */
export async function startProxy(t, target) {
  const [host, port] = target.split(':');
  const pairs = new Set();
  const server = createServer({ noDelay: true }, (near) => {
    const pair = { near, far: createConnection({ host, port, noDelay: true }) };
    pairs.add(pair);
    for (const [from, to] of [[near, pair.far], [pair.far, near]]) {
      from.pipe(to);
      from.on('error', () => {}).on('close', () => pairs.delete(pair) && to.end());
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const proxy = {
    address: `127.0.0.1:${server.address().port}`,
    cut() {
      for (const { near, far } of pairs) for (const socket of [near, far]) socket.destroy();
    },
    /** Later connections end at once. */
    refuse() {
      server.on('connection', proxy.cut);
    },
    /** The open connections lose what the server sends from now on. */
    deafen() {
      for (const { near, far } of pairs) far.unpipe(near).resume();
    },
  };
  t.after(() => {
    server.close();
    proxy.cut();
  });
  return proxy;
}
