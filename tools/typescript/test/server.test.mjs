// Every case runs on both transports, against one server, in a domain of its own.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { graph, passes, setting, startProxy, takes, transports } from './support.mjs';

let domains = 0;

const brief = () => ({ signal: AbortSignal.timeout(20) });

for (const [transport, { connect, newReference, BatchError }] of Object.entries(transports)) {
  const login = { address: setting[transport], password: setting.password };

  /** Gives a case a client behind a proxy, and one beside it. */
  const scene = (name, { text = graph, ...options }, body) => test(name, { timeout: 60_000 }, async (t) => {
    const domain = `d${++domains}`;
    const other = await connect({ ...login, domain });
    t.after(() => other.close());
    for (const statement of [`CREATE DOMAIN ${domain};`, text, 'START;']) await other.execute(statement);
    const proxy = await startProxy(t, login.address);
    const client = await connect({ ...login, address: proxy.address, domain, ...options });
    try {
      await body({ client, other, proxy, domain });
    } finally {
      await client.close();
    }
  });

  describe(transport, () => {
    test('a wrong password and a broken connection are refused, and a list goes on to its next node', async (t) => {
      await assert.rejects(connect({ ...login, password: 'wrong' }), { code: 'authentication_failed' });
      const { address, refuse } = await startProxy(t, login.address);
      refuse();
      await assert.rejects(connect({ ...login, address }), { code: 'connect_failed' });
      await assert.rejects(connect({ ...login, signal: AbortSignal.abort() }), { name: 'AbortError' });
      const client = await connect({ ...login, address: [address, login.address] });
      await assert.rejects(client.producer('entry'), { code: 'no_selected_domain' });
      await client.close();
      await assert.rejects(client.execute('SHOW RELAYS;'), { code: 'session_closed' });
    });

    scene('commands give results and failures, in the order of the calls', {}, async ({ client, domain }) => {
      assert.ok((await client.domains()).some(({ name, status }) => name === domain && status === 'Running'));
      await assert.rejects(client.use('absent'), { class: 'NotFound' });
      await assert.rejects(client.execute('CREATE NONSENSE;'), (error) => error.class === 'Syntax' && error.result.failures[0].spanStart === 7);
      const results = await Promise.all([
        client.use(domain), client.execute('CREATE SCHEMA late (n I64);'), ...Array.from({ length: 70 }, () => client.execute('SHOW CREATE SCHEMA late;')),
      ]);
      assert.match(results.at(-1).lines.join(' '), /SCHEMA late/);
      await assert.rejects(client.execute(' '.repeat(9 << 20)), { code: 'frame_too_large' });
    });

    scene('a command whose answer is lost applies once', { keepAliveMillis: 250 }, async ({ client, proxy }) => {
      const [text, { session }] = ['CREATE SCHEMA once (id I64);', client.welcome];
      proxy.deafen();
      const { reference, lines } = await client.execute(text);
      assert.notEqual(client.welcome.session, session);
      assert.deepEqual((await client.execute(text, { reference })).lines, lines);
      await assert.rejects(client.execute(text), { class: 'Exists' });
      await assert.rejects(client.execute('CREATE SCHEMA other (id I64);', { reference }), { class: 'ReferenceConflict' });
    });

    scene('an aborted command names its reference, and one that was not sent does not run', {}, async ({ client, proxy }) => {
      proxy.deafen();
      const sent = client.execute('CREATE SCHEMA sent (id I64);', brief()).catch((error) => error);
      await assert.rejects(client.execute('CREATE SCHEMA queued (id I64);', { signal: AbortSignal.abort() }), { name: 'AbortError' });
      const { code, fields } = await sent;
      assert.equal(code, 'still_applying');
      proxy.cut();
      await client.execute('CREATE SCHEMA sent (id I64);', { reference: fields.Reference });
      await client.execute('CREATE SCHEMA queued (id I64);');
    });

    scene('a transaction outlives its connection, but not a takeover', {}, async ({ client, other, proxy }) => {
      await client.execute('BEGIN;');
      await client.execute('CREATE SCHEMA kept (id I64);', { expectedPosition: client.transaction.pending + 1n });
      proxy.cut();
      await client.execute('CREATE RELAY kept SCHEMA kept UNBRANCHED;');
      assert.equal(client.transaction.pending, 2n);
      await client.execute('COMMIT;', { expectedPreview: client.transaction.preview });
      assert.equal(client.transaction, undefined);
      await other.execute('SHOW CREATE RELAY kept;');

      await client.execute('BEGIN;');
      await other.execute(`ATTACH TRANSACTION '${client.transaction.id}';`);
      await assert.rejects(client.execute('CREATE SCHEMA lost (id I64);'), { code: 'transaction_taken_over' });
      assert.equal(client.transaction, undefined);
    });

    scene('an upload makes one version for its reference', {}, async ({ client }) => {
      await client.execute('CREATE RESOURCE rates;');
      const [reference, files] = [newReference(), { 'a.txt': Buffer.from('one'), 'a/b.txt': Buffer.alloc((1 << 20) + 1), empty: Buffer.alloc(0) }];
      const { lines } = await client.upload('rates', files, { reference });
      assert.deepEqual((await client.upload('rates', files, { reference })).lines, lines);
      assert.notDeepEqual((await client.upload('rates', files)).lines, lines);
    });

    scene('a subscription gives rows beyond its window, and ends with its loop or its connection', {}, async ({ client, other, proxy }) => {
      const [producer, consumer] = [await other.producer('entry'), await other.consumer('taken')];
      const text = 'CREATE SUBSCRIPTION s TO r BLOCKING;';
      const subscription = await client.subscribe(text);
      await assert.rejects(subscription.receive(brief()), { name: 'TimeoutError' });
      let n = 0;
      await passes(producer, consumer, n);
      for await (const batch of subscription) {
        assert.deepEqual([batch.rows(), batch.dropped], [[{ n: BigInt(n) }], 0]);
        if (++n === 6) break;
        await passes(producer, consumer, n);
      }
      const inTransaction = await client.subscribe(text);
      await client.execute('BEGIN;');
      await inTransaction.close();
      for (n = 0; n < 5; n++) await passes(producer, consumer, n);
      await client.execute('REVERT;');
      const second = await client.subscribe(text);
      proxy.cut();
      await assert.rejects(second.receive(), { code: 'connection_lost' });
    });

    const everything = `a U8, b I8, c U16, d I16, e U32, f I32, g U64, h I64, i F32, j F64, k BOOL, l STRING, m DATETIME,
      n VEC<STRING>, o ARRAY<STRING, 2> OPTIONAL, p ARRAY<I64, 2, 1> OPTIONAL, q VEC<DATETIME> OPTIONAL, r STRING OPTIONAL`;
    const extremes = {
      a: 255, b: -128, c: 65535, d: -32768, e: 2 ** 32 - 1, f: -(2 ** 31), g: 2n ** 64n - 1n, h: -(2n ** 63n), i: 0.5, j: NaN, k: true, l: 'é😀',
      m: 1700000000123456789n, n: ['', 'x'], o: ['y', 'z'], p: [BigInt64Array.of(1n), BigInt64Array.of(2n)], q: BigInt64Array.of(-1n), r: null,
    };
    const typed = graph.replace('n I64', everything);

    scene('values of every type arrive exactly', { text: typed }, async ({ client }) => {
      const [producer, consumer] = [await client.producer('entry'), await client.consumer('taken')];
      const { r: _, ...loose } = { ...extremes, a: 1n, h: 7, k: false, m: new Date(1700000000123), n: [], o: null, p: undefined, q: null };
      const exact = { ...loose, a: 1, h: 7n, m: 1700000000123000000n, p: null, r: null };
      let rows = [loose, extremes, loose];
      for (let round = 0; round < 2; round++) {
        const pending = await producer.submit(rows);
        const batch = await consumer.receive();
        assert.deepEqual(batch.rows(), [exact, extremes, exact]);
        await batch.ack();
        await pending.wait();
        rows = batch.table;
      }
      await producer.send([]);

      const misfits = {
        a: [256, -1, 1.5, '1', null], g: [-1n, 2n ** 64n], h: [2 ** 53, NaN], i: [1e39, 1n], k: [1], l: [5, '\ud800', undefined],
        m: [1700000000123, new Date(NaN), new Date('2300-01-01'), '2026-01-01T00:00:00', '2026-02-30T00:00:00Z', '2026-01-01T24:00:00Z'],
        n: ['x', [null]], o: [['y']], p: [[[1], [0.5]]], unknown: [1],
      };
      for (const [field, values] of Object.entries(misfits)) {
        for (const value of values) {
          await assert.rejects(producer.send([extremes, { ...extremes, [field]: value }]), { outcome: 'NotAdmitted', code: 'invalid_row', fields: { Row: '1', Field: field } });
        }
      }
      await assert.rejects(producer.send([{ ...extremes, l: 'x'.repeat(4 << 20) }]), { outcome: 'NotAdmitted', code: 'batch_too_large' });
    });

    scene('a file is applied, and its times may be texts', {}, async ({ client, domain: selected }) => {
      const domain = `${selected}_applied`;
      const text = `CREATE DOMAIN ${domain}; // kept
        CREATE INGESTOR entry FROM CLIENT (at DATETIME) INTO r;
        CREATE DEDUPLICATOR once FROM r DEDUPLICATE ON at MAX TIME 1h INTO fresh;
        CREATE EMITTER taken FROM fresh TO CLIENT;
        START;`;
      await assert.rejects(client.apply(text), { code: 'not_applicable' });
      assert.ok((await client.apply(text, { domain, dryRun: true })).changes.length > 0);
      await assert.rejects(client.use(domain), { class: 'NotFound' });
      assert.equal((await client.apply(text, { domain })).changes.at(-1).action, 'start');
      assert.deepEqual([client.domain, client.transaction], [selected, undefined]);
      await client.use(domain);
      assert.deepEqual((await client.apply(text)).changes, []);
      assert.match((await client.execute('SHOW TEXT;')).lines[0], /kept/);
      await assert.rejects(client.apply(text.replace('ON at', 'ON at, at'), { keepState: true }), { code: 'would_discard' });
      await assert.rejects(client.apply(`${text} CREATE JUNCTION first FROM r LIMIT 1 INTO first;`), (error) => error.has('endless_input'));
      assert.equal(client.transaction, undefined);

      const [producer, consumer] = [await client.producer('entry'), await client.consumer('taken')];
      await assert.rejects(producer.send([{ at: 1 }]), /field 'at': expected DATETIME:/);
      await producer.submit(['1970-01-01T00:00:01Z', '1970-01-01 01:00:00.123456789+01:00', '1969-12-31t23:59:59.5z'].map((at) => ({ at })));
      assert.deepEqual((await consumer.receive()).rows().map(({ at }) => at), [1_000_000_000n, 123_456_789n, -500_000_000n]);
    });

    scene('an opening is refused for an absent step, other fields or a stopped domain', {}, async ({ client }) => {
      await assert.rejects(client.producer('absent'), { class: 'NotFound' });
      await assert.rejects(client.consumer('taken', { fields: [{ name: 'n', type: 'I32' }] }), /I32/);
      assert.equal((await client.producer('entry', { fields: [{ name: 'n', type: 'I64' }] })).terms.batches, 8);
      await client.execute('STOP;');
      await assert.rejects(client.producer('entry'), { code: 'domain_not_running' });
    });

    scene('each verdict has its effect', {}, async ({ client }) => {
      const [producer, leaving] = [await client.producer('entry'), await client.consumer('taken')];
      const pending = await producer.submit([{ n: 1 }, { n: 2 }]);
      const first = await takes(leaving, 1, 2);
      await first.working();
      await assert.rejects(pending.wait(brief()), { outcome: 'Unknown' });
      await first.retry();
      await assert.rejects(first.ack(), { code: 'stale_attempt' });
      for await (const unsettled of leaving) {
        assert.deepEqual([unsettled.id, unsettled.tries, unsettled.relay], [first.id, 2, 'r']);
        break;
      }
      await (await takes(await client.consumer('taken'), 1, 2)).reject('é'.repeat(1000));
      await pending.wait();
    });

    scene('a failed batch names its rows', { text: graph.replace('FROM r', '$& WHERE n > 0') }, async ({ client }) => {
      const pending = await (await client.producer('entry')).submit([0, 1, 0, 0, 0, 0, 0, 0, 0, 2].map((n) => ({ n })));
      await takes(await client.consumer('taken'), 1, 2);
      await client.execute('STOP;'); // It fails what has not drained in time.
      const error = await pending.wait().catch((thrown) => thrown);
      assert.ok(error instanceof BatchError);
      assert.deepEqual([error.outcome, error.rows], ['Failed', [1, 9]]);
    });

    scene('batches wait for credit in order, and an aborted one is never sent', {}, async ({ client }) => {
      const [producer, consumer] = [await client.producer('entry', { batches: 1 }), await client.consumer('taken')];
      const sent = [producer.send([{ n: 1 }]), producer.send([{ n: 2 }], brief()), producer.send([{ n: 3 }]), producer.send([{ n: 4 }])];
      await assert.rejects(sent.splice(1, 1)[0], { outcome: 'NotAdmitted', code: 'aborted' });
      const closed = producer.close();
      for (const n of [1, 3, 4]) await (await takes(consumer, n)).ack();
      await Promise.all([...sent, closed]);
      await assert.rejects(producer.send([{ n: 5 }]), { outcome: 'NotAdmitted', code: 'handle_ended' });
    });

    scene('a log gives offsets with credit, and none behind a batch that it has refused', {}, async ({ client }) => {
      for (const wrong of [{ offset: -1 }, { offset: 0.5 }, { offset: 1n << 63n }, { log: 'é'.repeat(129) }]) {
        await assert.rejects(client.producer('entry', { log: 'l', ...wrong }), RangeError);
      }
      const [producer, consumer] = [await client.producer('entry', { log: 'l', offset: 5, batches: 1 }), await client.consumer('taken')];
      const sent = [producer.send([{ n: 1 }]), producer.send([{ n: 2 }], brief()), producer.send([{ n: 3 }, { n: 4 }])];
      await assert.rejects(sent.splice(1, 1)[0], { outcome: 'NotAdmitted', code: 'aborted' });
      for (const row of [new Map(), Promise.resolve()]) await assert.rejects(producer.send([row]), /is no plain object/);
      for (const n of [null, 5]) await assert.rejects(producer.send([{ n }]), { outcome: 'NotAdmitted', code: 'invalid_row' });
      for (const rows of [[1], [3, 4]]) await (await takes(consumer, ...rows)).ack();
      await Promise.all(sent);
      assert.equal(producer.offset, 8n);

      // Only the server knows that this log is full.
      const full = await client.producer('entry', { log: 'full', offset: 1n << 62n, batches: 1 });
      const outcomes = Promise.allSettled([6, 7, 8].map((n) => full.send([{ n }])));
      await (await takes(consumer, 6)).ack();
      assert.deepEqual((await outcomes).map(({ reason }) => reason?.code), [undefined, 'invalid_offset', 'invalid_offset']);
      assert.equal(full.offset, (1n << 62n) + 1n);
    });

    scene('closing the client ends what waits', {}, async ({ client, other }) => {
      const producer = await client.producer('entry', { batches: 1 });
      const sent = Promise.allSettled([producer.send([{ n: 1 }]), producer.send([{ n: 2 }])]);
      const batch = await takes(await other.consumer('taken'), 1);
      const next = (await client.consumer('taken')).batches().next();
      await client.close();
      assert.deepEqual((await sent).map(({ reason }) => reason.outcome), ['Unknown', 'NotAdmitted']);
      assert.ok((await next).done);
      await batch.ack();
    });
  });
}
