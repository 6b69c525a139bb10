// What an open console with a tab of rows costs a server at full load, and what that load costs the page.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as rest } from 'node:timers/promises';
import { apply, button, post, setting, visit } from './support.mjs';

await apply(`CREATE DOMAIN loaded;
CREATE INGESTOR entry FROM ENDPOINT '/loaded' DECODE JSON (id I64, tenant STRING, item STRING, note STRING, amount F64) INTO orders;
CREATE JUNCTION large FROM orders INTO big INHERIT ALL SET item = upper(item) WHERE amount > 100.0;
START;`);

const lines = Array.from({ length: 1000 }, (_, id) => JSON.stringify({ id, tenant: `tenant-${id % 50}`, item: `item-${id}`, note: 'n'.repeat(110), amount: id % 200 }));
const body = [lines.join('\n')];
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

/** Posts as fast as the server takes it, and returns the number of records. */
async function flood(millis) {
  let records = 0;
  const end = performance.now() + millis;
  await Promise.all([1, 2].map(async () => {
    while (performance.now() < end) if ((await post('/loaded', body)) < 300) records += lines.length;
  }));
  return records;
}

async function cpuSeconds() {
  return Number(/^process_cpu_seconds_total (\S+)/m.exec(await (await fetch(`http://${setting.nodes[0].metrics}/metrics`)).text())[1]);
}

async function watch(page) {
  await button(page, 'Rows').click();
  await page.getByText(/Waiting for rows|[1-9][\d,]* shown/).first().waitFor();
}

test('an open console costs less than 3 % of the CPU time of a record', async (t) => {
  const page = await visit(t, 'graph?domain=loaded&part=relay.orders');
  const address = page.url();
  const cost = async () => {
    const before = await cpuSeconds();
    const records = await flood(4000);
    return ((await cpuSeconds()) - before) / records;
  };
  await cost();
  // The two take turns, so that the mood of the machine meets both.
  const ratios = [];
  for (let turn = 0; turn < 11; turn++) {
    await page.goto('about:blank');
    const alone = await cost();
    await page.goto(address);
    await watch(page);
    ratios.push((await cost()) / alone);
  }
  t.diagnostic(`with the console, a record costs ${median(ratios).toFixed(3)} times as much; the turns: ${ratios.map((ratio) => ratio.toFixed(3)).join(' ')}`);
  assert.ok(median(ratios) < 1.03);
});

test('the heap of the page stays flat', async (t) => {
  const page = await visit(t, 'graph?domain=loaded&part=relay.orders');
  await watch(page);
  const tools = await page.context().newCDPSession(page);
  const flooding = flood(setting.millis);
  const heaps = [];
  while (heaps.length < 10) {
    await rest(setting.millis / 10);
    await tools.send('HeapProfiler.collectGarbage');
    const { usedSize, backingStorageSize = 0 } = await tools.send('Runtime.getHeapUsage');
    heaps.push((usedSize + backingStorageSize) / 2 ** 20);
  }
  t.diagnostic(`${await flooding} records; MiB of the heap: ${heaps.map((heap) => heap.toFixed(1)).join(' ')}`);
  await page.getByText(/^5,000 shown/).waitFor();
  assert.ok(median(heaps.slice(-3)) < median(heaps.slice(0, 3)) + 2);
});
