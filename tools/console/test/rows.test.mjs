import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { apply, button, enter, part, post, run, says, until, visit } from './support.mjs';

await apply(`CREATE DOMAIN odd;
CREATE INGESTOR entry FROM ENDPOINT '/odd'
  DECODE JSON (n I64, text STRING OPTIONAL, at DATETIME OPTIONAL, pair ARRAY<F32, 2> OPTIONAL, card STRING OPTIONAL SENSITIVE) INTO values;
CREATE INGESTOR documents_in FROM ENDPOINT '/odd/documents' DECODE JSON (text STRING, body JSON) INTO documents;
CREATE JUNCTION parse FROM values WHERE n = -1 INTO numbers SET parsed = text AS I64, note = '<img src=x onerror=alert(1)>';
START;`);

const script = '<script>alert(1)</script>';
const table = (page) => page.getByRole('group', { name: 'Rows of values' });
const cells = (page) => table(page).getByRole('row').evaluateAll((rows) => rows.slice(1).map((row) => [...row.cells].slice(1, -1).map((cell) => cell.textContent)));

async function watching(t, options) {
  const page = await visit(t, 'graph?domain=odd&part=relay.values', options);
  await button(page, 'Rows').click();
  await page.getByText('Waiting for rows').waitFor();
  return page;
}

test('values are text, and exact; a sensitive one is in no frame', async (t) => {
  const frames = [];
  const page = await watching(t, { prepare: (fresh) => fresh.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => frames.push(payload))) });
  const long = `${'é'.repeat(1 << 19)}end`;
  await post('/odd', [
    `{"n":9223372036854775807,"text":"${script}","at":"2026-03-01T10:00:05.123456789Z","pair":[0.1,2],"card":"4111-secret"}`,
    '{"n":-9223372036854775808,"text":"","at":"1969-12-31T23:59:59.5Z"}',
    { n: 1, text: '<masked>' },
  ]);
  await until(async () => assert.deepEqual(await cells(page), [
    ['1', '<masked>', 'null', 'null', 'null'],
    ['-9223372036854775808', '""', '1969-12-31T23:59:59.500Z', 'null', 'null'],
    ['9223372036854775807', script, '2026-03-01T10:00:05.123456789Z', '[0.1,2.0]', 'masked'],
  ]));
  assert.ok(await post('/odd', [{ n: 2, text: long }]) < 300);
  await button(page, 'Open row 4').click();
  assert.equal(await page.getByRole('dialog').getByRole('definition').nth(1).textContent(), long);
  await page.keyboard.press('Escape');

  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save JSONL').click()]);
  assert.equal(readFileSync(await download.path(), 'utf8').split('\n')[0],
    `{"n":9223372036854775807,"text":"${script}","at":"2026-03-01T10:00:05.123456789Z","pair":[0.1,2.0],"card":"<masked>"}`);

  await post('/odd', [{ n: -1, text: script, card: '4111-secret' }, `{"n":3,"${script}":1,"pair":"4111-secret"}`]);
  await page.getByRole('tab', { name: /^Errors/ }).click();
  await says(page.getByRole('group', { name: 'Errors' }), /parse.*in parsed = .*text AS I64/s);
  await says(await enter(page, `SHOW ${script}`), /SHOW <script>alert\(1\)<\/script>[^]*syntax/);
  await part(page, 'junction parse').click();
  await page.getByRole('tab', { name: 'NSPL' }).click();
  await says(page.getByRole('complementary'), /<img src=x onerror=alert\(1\)>/);
  assert.equal(await page.locator('body script, body img').count(), 0);
  assert.ok(frames.some((frame) => frame.includes(script)));
  assert.ok(!frames.some((frame) => frame.includes('4111-secret')));
});

test('a direction character is an escape, and a JSON field is called so', async (t) => {
  const page = await visit(t, 'graph?domain=odd&part=relay.documents');
  await button(page, 'Rows').click();
  await page.getByText('Waiting for rows').waitFor();
  await post('/odd/documents', [{ text: 'a\u202Eb\nc', body: [1] }]);
  await says(page.getByRole('group', { name: 'Rows of documents' }), /text STRING\s+body JSON[^]*a\\u202Eb\\nc\s+\[1\]/);
  await says(await enter(page, "SHOW '\u202E';"), /SHOW '\\u202E';/);
});

test('tabs keep their own rows, and show each once', async (t) => {
  const page = await watching(t);
  const numbers = async () => (await cells(page)).map(([n]) => Number(n));
  await page.getByLabel('WHERE').fill('nothing > 1');
  await page.keyboard.press('Enter');
  await says(page.getByRole('alert'), /nothing/);
  await page.getByLabel('WHERE').fill('n % 2 = 0');
  await page.keyboard.press('Enter');
  await page.getByText('Waiting for rows').waitFor();
  await enter(page, 'CREATE SUBSCRIPTION mine TO values BLOCKING WHERE n > 3;');
  await says(page.getByRole('tabpanel', { name: 'Rows' }), /Waiting for rows\s+CREATE SUBSCRIPTION rows TO values DROPPING WHERE n > 3;/);
  for (const n of [1, 2, 3, 4, 5]) await post('/odd', [{ n }]);
  await until(async () => assert.deepEqual(await numbers(), [5, 4]));
  await button(page, 'Pause').click();
  await post('/odd', [{ n: 6 }]);
  const tabs = page.getByRole('tab', { name: /^Rows/ });
  await tabs.first().click();
  await until(async () => assert.deepEqual(await numbers(), [6, 4, 2]));
  await button(page, 'Close the rows of values').click();
  await until(async () => assert.deepEqual(await numbers(), [5, 4]));
  assert.equal(await tabs.count(), 1);
  await button(page, 'Resume').click();
  await run('STOP;', 'odd');
  await run('START;', 'odd');
  await until(async () => (await post('/odd', [{ n: 7 }]), (await numbers())[0] === 7));
});

test('a tab keeps 5,000 rows or 16 MiB, draws few, and holds nothing back', async (t) => {
  const page = await watching(t);
  const many = Array.from({ length: 2000 }, (_, n) => ({ n }));
  await until(async () => {
    assert.ok(await post('/odd', many) < 300);
    assert.match(await page.getByRole('tabpanel', { name: 'Rows' }).innerText(), /5,000 shown · [1-9][\d,]* dropped/);
  });
  assert.ok((await cells(page)).length < 50);
  await page.getByLabel('WHERE').fill('n = 0');
  await page.keyboard.press('Enter');
  await page.getByText('Waiting for rows').waitFor();
  for (let row = 1; row <= 9; row++) {
    await post('/odd', [{ n: 0, text: 'x'.repeat(2 << 20) }]);
    await button(page, `Open row ${row}`).waitFor();
  }
  await page.getByText(/^7 shown/).waitFor();
});

test('a text that becomes sensitive is drawn as masked', async (t) => {
  const text = (mark) => `CREATE DOMAIN turned; CREATE INGESTOR entry FROM ENDPOINT '/turned' DECODE JSON (text STRING ${mark}) INTO values; START;`;
  await apply(text(''));
  const page = await visit(t, 'graph?domain=turned&part=relay.values');
  await button(page, 'Rows').click();
  const newest = (want) => until(async () => {
    await post('/turned', [{ text: 'plain' }]);
    assert.deepEqual((await cells(page))[0], [want]);
  });
  await newest('plain');
  await apply(text('SENSITIVE'));
  await newest('masked');
});
