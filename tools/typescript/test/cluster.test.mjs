// Three nodes, of which the last is the leader.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { graph, passes, setting, takes, transports, underLoad } from './support.mjs';

const [first, second, leader] = setting.nodes;
const login = { user: 'program', password: 'a long password' };
const ways = [
  { domain: 'over_grpc', transport: 'grpc' },
  { domain: 'over_websocket', transport: 'websocket', direct: true },
  { domain: 'through_pipes', transport: 'websocket' },
];

const place = (client, step, node) => client.execute(`RELOCATE ${step} ONTO NODE ${node.name} IGNORE PREFERENCES;`);

test('clients that know one follower find the leader and the owners, also after a move and a kill', { timeout: 150_000 }, async (t) => {
  const admin = await transports.grpc.connect({ address: leader.grpc });
  t.after(() => admin.close());
  await admin.execute(`CREATE USER ${login.user} WITH PASSWORD '${login.password}';`);
  await admin.execute(`GRANT ADMIN ON CLUSTER TO ${login.user};`);

  const scenes = [];
  for (const { domain, transport, direct } of ways) {
    const client = await transports[transport].connect({ ...login, address: first[transport], domain, direct, retryMillis: 60_000 });
    t.after(() => client.close());
    for (const text of [`CREATE DOMAIN ${domain};`, graph, 'START;']) await client.execute(text);
    assert.equal(client.welcome.node, leader.name);
    await place(client, 'INGESTOR entry', second);
    await place(client, 'EMITTER taken', second);
    const producer = await client.producer('entry');
    await underLoad(producer, await client.consumer('taken'), [() => place(client, 'INGESTOR entry', leader), () => place(client, 'EMITTER taken', leader)]);
    const consumer = await client.consumer('taken');
    await client.execute('BEGIN; CREATE SCHEMA kept (id I64);');
    scenes.push({ client, producer, consumer, pending: await producer.submit([{ n: 1 }]), batch: await takes(consumer, 1) });
  }

  await fetch(setting.killLeader);
  await Promise.all(scenes.map(async ({ client, producer, consumer, pending, batch }) => {
    await assert.rejects(pending.wait(), { outcome: 'Unknown' });
    await assert.rejects(batch.ack(), { code: 'stale_attempt' });
    await client.execute('COMMIT;');
    assert.notEqual(client.welcome.node, leader.name);
    await client.execute('SHOW CREATE SCHEMA kept;');
    await passes(producer, consumer, 2);
  }));
});
