// The conversations of generated/reference/clients.md, against the server that client_test.go starts.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { Client, newReference } from './client';
import * as wire from './wire';

const [address, endpoint, password] = process.argv.slice(2);
const fingerprint = Buffer.from(readFileSync('../../../generated/session/session.fingerprint', 'ascii').trim(), 'hex');
const login = { fingerprint, user: 'admin', password };

let client: Client;

function completed(result: wire.ResultT): wire.ResultT {
  assert.equal(result.disposition, wire.Disposition.Completed, String(result.failures[0]?.message));
  return result;
}

before(async () => {
  client = await Client.connect(address, login);
  completed(await client.run('CREATE DOMAIN shop;'));
  await client.use('shop');
});
after(() => client.close());

test('a wrong password and a wrong fingerprint are refused', async () => {
  await assert.rejects(Client.connect(address, { ...login, password: 'wrong' }), { code: 'authentication_failed' });
  await assert.rejects(Client.connect(address, { ...login, fingerprint: Buffer.alloc(32) }), { code: 'contract_mismatch' });
});

test('the client runs some statements itself', async () => {
  assert.equal((await client.run('LIST DOMAINS;')).failures[0].code, 'client_statement');
  assert.ok((await client.domains()).includes('shop'));
});

test('a result is recovered by its reference', async () => {
  const [reference, text] = [newReference(), 'CREATE SCHEMA once (id I64);'];
  const first = completed(await client.run(text, reference));
  client.disconnect();
  assert.deepEqual(completed(await client.run(text, reference)).lines, first.lines);
  assert.equal((await client.run(text)).disposition, wire.Disposition.Failed);
  assert.equal((await client.run('CREATE SCHEMA other (id I64);', reference)).disposition, wire.Disposition.ExecutionReferenceConflict);
});

test('a transaction outlives its connection', async () => {
  completed(await client.run('BEGIN;'));
  completed(await client.run('CREATE SCHEMA kept (id I64);'));
  client.disconnect();
  assert.equal(completed(await client.run('CREATE RELAY kept SCHEMA kept UNBRANCHED;')).transaction?.pending, 2n);
  completed(await client.run('COMMIT;'));
  assert.equal(client.transaction, undefined);
  assert.match(completed(await client.run('SHOW CREATE RELAY kept;')).lines.join(' '), /SCHEMA kept/);
});

test('an upload makes one version for its reference', async () => {
  completed(await client.run('CREATE RESOURCE rates;'));
  const [reference, files] = [newReference(), { 'a.txt': Buffer.from('one'), 'a/b.txt': Buffer.from('two') }];
  const first = completed(await client.upload('rates', files, reference));
  assert.deepEqual(completed(await client.upload('rates', files, reference)).lines, first.lines);
  assert.notDeepEqual(completed(await client.upload('rates', files)).lines, first.lines);
});

test('a subscription gives Arrow rows beyond its window', async () => {
  completed(await client.run(`BEGIN;
    CREATE SCHEMA order (id U32, at DATETIME, tags VEC<STRING>, note STRING OPTIONAL, card I64 SENSITIVE);
    CREATE WIRE JSON SCHEMA order_wire MODE STRICT (id INTEGER, at INTEGER, tags ARRAY, note STRING OPTIONAL, card INTEGER);
    CREATE CODEC order_json FROM WIRE JSON SCHEMA order_wire TO SCHEMA order ENCODE at AS EPOCH_MS;
    CREATE VHOST local '127.0.0.1';
    CREATE ENDPOINT orders ON local PATH '/orders' TYPE HTTP;
    CREATE RELAY orders SCHEMA order UNBRANCHED;
    CREATE INGESTOR orders FROM ENDPOINT orders MODE ACK PARALLEL MAX 10 ACK TIMEOUT 60s ON QUIESCE REJECT RETRY AFTER 1s
      DECODE USING order_json TO orders INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
    COMMIT;`));
  completed(await client.run('START;'));
  const tables = (await client.subscribe('CREATE SUBSCRIPTION s TO orders BLOCKING;'))[Symbol.asyncIterator]();
  for (let id = 0; id < 5; id++) {
    const next = tables.next();
    const body = JSON.stringify({ id, at: 1700000000123, tags: ['a', 'b'], card: 4111 });
    assert.ok((await fetch(`http://${endpoint}/orders`, { method: 'POST', body })).ok);
    const { value: table } = await next;
    assert.deepEqual(table.schema.fields.map((field: { type: unknown }) => String(field.type)),
      ['Uint32', 'Timestamp<NANOSECOND, +00:00>', 'List<Utf8>', 'Utf8', 'Utf8']);
    assert.deepEqual(JSON.parse(JSON.stringify(table.toArray())), [{ id, at: 1700000000123, tags: ['a', 'b'], note: null, card: '<masked>' }]);
  }
  completed(await client.run('DELETE SUBSCRIPTION s;'));
  assert.ok((await tables.next()).done);
});
