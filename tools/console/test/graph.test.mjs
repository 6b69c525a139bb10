import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fillStateful, order, shop, stateful } from './graphs.mjs';
import { apply, button, feed, part, pick, post, rateIn, run, says, setting, startSink, until, visit } from './support.mjs';

const places = (page) => page.locator('[data-part]').evaluateAll((parts) => parts.map((each) => each.getAttribute('transform')));

test('a known rate is shown within 5 %, and a stalled sink is named within 3 s', async (t) => {
  const sink = await startSink(t);
  await apply(shop('rated', sink.url));
  feed(t, '/rated', 2000, order);
  const page = await visit(t, 'graph?domain=rated');
  await part(page, 'emitter to_db').waitFor();
  const before = await places(page);
  const near = (text, rate) => assert.ok(Math.abs(rateIn(text) / rate - 1) <= 0.05, `${text} is not ${rate}`);
  const truthful = async () => {
    near(await part(page, 'ingestor orders_in').locator('title').textContent(), 2000);
    near(await part(page, 'emitter to_db').locator('title').textContent(), 1000);
    near((await part(page, 'junction large').locator('title').textContent()).split('→')[1], 1000);
  };
  // It must hold for two seconds on end, not by the luck of one reading.
  await until(async () => {
    for (const end = performance.now() + 2000; performance.now() < end; await page.waitForTimeout(200)) await truthful();
  });
  const findings = page.getByRole('region', { name: 'Findings' });
  assert.equal(await findings.innerText(), '');

  sink.stall();
  const began = performance.now();
  await says(findings, /to_db.*sink/);
  const took = performance.now() - began;
  t.diagnostic(`the sink was named after ${Math.round(took)} ms`);
  assert.ok(took < 3000, `it took ${took} ms`);
  await findings.getByRole('link', { name: 'Show to_db' }).click();
  await says(page.getByRole('complementary', { name: 'Details' }), /\d+ % for its sink[^]*1 batch, full/);
  await part(page, 'emitter to_db, ! cause').waitFor();
  await part(page, 'relay big, 1 queued').waitFor();
  await part(page, 'emitter to_db, ! cause, 0/s').waitFor();
  assert.deepEqual(await places(page), before, 'traffic moves nothing');
  sink.resume();
  await says(findings, /^$/);
});

test('errors from before the visit are counted on their part', async (t) => {
  // Nothing listens there.
  await apply(shop('faulty', 'http://127.0.0.1:1'));
  await post('/faulty/notes', [{ cents: 1, pieces: 0 }, { cents: 2, pieces: 0 }]);
  feed(t, '/faulty', 20, order);
  const page = await visit(t, 'graph?domain=faulty');
  await button(page, 'Errors').click();
  await part(page, 'junction divide, 2 errors').waitFor();
  await page.getByRole('tab', { name: /^Errors/ }).click();
  await says(page.getByRole('row', { name: /divide/ }), /×2[^]*Rows of failed/);
  await says(page.getByRole('row', { name: /to_db/ }).first(), /not connected now/);
  await page.getByRole('row', { name: /to_db/ }).first().getByRole('link', { name: 'to_db' }).click();
  const details = page.getByRole('complementary', { name: 'Details' });
  await says(details, /refused/);
  await details.getByRole('tab', { name: 'NSPL' }).click();
  await says(details, /CREATE .*EMITTER to_db\s+FROM big/);
  await details.getByRole('tab', { name: 'State' }).click();
  await says(details, /DESCRIBE EMITTER to_db;\s+emitter: to_db/);
});

test('a part that fails on its rows is named, and markup in its error is text', async (t) => {
  await apply("CREATE DOMAIN marked; CREATE INGESTOR notes_in FROM ENDPOINT '/marked' DECODE JSON STRICT (n I64) INTO notes; START;");
  feed(t, '/marked', 20, (n) => ({ n, '<img src=x onerror=alert(1)>': 1 }), { millis: 400 }); // A lull ends a burst, and then it is reported.
  const page = await visit(t, 'graph?domain=marked');
  await page.getByRole('link', { name: 'Show notes_in' }).click();
  await says(page.getByRole('complementary', { name: 'Details' }), /<img src=x onerror=alert\(1\)>[^]*Last reported at \d/);
  await page.getByRole('tab', { name: /^Errors/ }).click();
  await says(page.getByRole('row', { name: /notes_in/ }), /<img src=x onerror=alert\(1\)>/);
  assert.equal(await page.locator('img').count(), 0);
});

test('a link, the table and a change all show the same graph', async (t) => {
  await apply(shop('linked', 'http://127.0.0.1:1').replace('START;', ''));
  const page = await visit(t, 'graph?domain=linked&part=junction.large');
  await says(page.getByRole('complementary', { name: 'Details' }), /JUNCTION\s+large/);
  assert.equal(await part(page, 'junction large').getAttribute('aria-pressed'), 'true');
  await run('CREATE RELAY late SCHEMA big UNBRANCHED;', 'linked');
  await part(page, 'relay late').waitFor();
  await says(page.getByRole('main'), /Steps\s+6\b/);
  await button(page, 'Table').click();
  const names = () => page.getByRole('table', { name: 'Steps' }).getByRole('rowheader').allInnerTexts();
  assert.equal((await names()).length, 13);
  assert.equal((await names())[0], 'big');
  await button(page, 'Step').click();
  assert.equal((await names())[0], 'to_db');
  await page.getByLabel('Find a step', { exact: true }).fill('relay fa');
  assert.deepEqual(await names(), ['failed']);
});

test('a window tells its watermark, a table its keys, a join what it waits for, and an endpoint its URL', async (t) => {
  await apply(stateful('kept'));
  await fillStateful('kept', post);
  const page = await visit(t, 'graph?domain=kept&part=window_processor.daily');
  const details = page.getByRole('complementary', { name: 'Details' });
  await says(details, /Watermark\s+2020-03-03 12:\d\d:\d\d UTC\s+Lag\s+[\d,]+ days behind the clock\s+Next close\s+2020-03-04 00:00:00 UTC\s+12 h after the watermark\s+Late\s+1 row/);
  await pick(page, 'join refunding');
  await says(details, /Waits for\s+rows of refunds_in\s+2 left rows wait/);
  await pick(page, 'join naming.*, 2 keys');
  await says(details, /Table\s+2 keys/);
  await pick(page, 'ingestor sales_in');
  await says(details, new RegExp(`URL\\s+http://localhost:${setting.nodes[0].http.split(':')[1]}/kept/sales\\n`));
  await pick(page, 'relay known_shops, 2 keys');
  await button(details, 'Show the table').click();
  const table = page.getByRole('group', { name: 'Table of known_shops' });
  await says(table, /Tea & more/);
  await page.getByLabel('Find rows').fill('Books');
  await until(async () => assert.deepEqual(await table.getByRole('cell').filter({ hasText: /./ }).allInnerTexts(), ['{"shop":"b"}', 'Books, "used"', 'b', '9223372036854775807']));
});
