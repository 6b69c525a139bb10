import assert from 'node:assert/strict';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { eightLines, everyKind, order, shop } from './graphs.mjs';
import { apply, button, cli, confirm, edited, editor, enter, feed, intercept, part, pick, post, repository, rewrite, run, says, scratch, screen, startSink, summary, textOf, until, visit } from './support.mjs';

const draft = (page) => page.getByRole('status', { name: 'Draft' });
const filtered = (text) => text.replace(' INTO orders;', ' FILTER WHERE amount > 0.0 INTO orders;');

async function editing(t, domain, more = '', options = {}) {
  const sink = await startSink(t);
  await apply(shop(domain, sink.url).replace('START;', () => `${more} START;`));
  const page = await visit(t, `edit?domain=${domain}`, options);
  await says(draft(page), /no changes/);
  return [page, sink];
}

test('a mistake is marked while typing, completion mends it, and the draft graph follows', async (t) => {
  const [page] = await editing(t, 'typed');
  await editor(page).press('Control+End');
  await page.keyboard.insertText('CREATE JUNCTION audit FROM big INTO audited WHERE amout > 1.0;');
  await says(page.getByRole('list', { name: 'Problems' }), /error\s+\d+:\d+\s.*amout/);
  assert.equal(await page.locator('.cm-lintRange-error').innerText(), 'amout');
  assert.ok(await button(page, 'Review').isDisabled());
  for (const _ of 'ut > 1.0;') await page.keyboard.press('Backspace');
  await page.keyboard.type('u');
  await page.getByRole('option', { name: /^amount/ }).click();
  await page.keyboard.type(' > 1.0;');
  await part(page, 'junction audit, \\+ new').waitFor();

  await page.reload();
  await part(page, 'junction audit, \\+ new').waitFor();
  await pick(page, 'deduplicator once');
  await page.keyboard.type('/*here*/');
  await says(editor(page), /\/\*here\*\/CREATE \w* ?DEDUPLICATOR once/);
  await button(page, 'Discard draft').click();
  await says(draft(page), /no changes/);
});

test('a file of 8 lines comes back as it is, a new field takes one edit, and the commit stores the text', async (t) => {
  const text = eightLines('eight');
  await apply(text);
  const page = await visit(t, 'edit?domain=eight');
  await says(draft(page), /no changes/);
  assert.equal(await edited(page), text);
  assert.equal(text.trimEnd().split('\n').length, 8);

  await editor(page).press('Control+Home');
  for (let at = 0; at < text.indexOf(') INTO orders'); at++) await page.keyboard.press('ArrowRight');
  await page.keyboard.insertText(', note STRING OPTIONAL');
  await button(page, 'Review').click();
  await part(page, 'relay fresh, ~ changed').waitFor();
  await says(summary(page), /^The whole domain pauses/);
  for (const box of await page.getByRole('checkbox').all()) await box.check();
  await button(page, 'Commit').click();
  await says(summary(page), /^Committed/);
  assert.match(await run('SHOW CREATE SCHEMA rest;', 'eight'), /note STRING OPTIONAL/);
  const longer = text.replace('amount F64', '$&, note STRING OPTIONAL');
  await screen(page, 'Edit');
  await says(draft(page), /no changes/);
  assert.equal(await edited(page), longer);

  // A comment needs no review, and a change by other means ends the text.
  await rewrite(page, (before) => before.replace('the bank', 'the till'));
  await button(page, 'Save').click();
  await says(draft(page), /no changes/);
  assert.equal(JSON.parse(await run('SHOW TEXT FORMAT JSON;', 'eight')).text, longer.replace('the bank', 'the till'));
  await run('DROP JUNCTION small;', 'eight');
  await page.getByText(/This is the short form/).waitFor();
  assert.doesNotMatch(await edited(page), /the till|JUNCTION small|FLUSH/);
});

test('the review begins with what is discarded, and folds equal differences', async (t) => {
  await apply(eightLines('folded'));
  const page = await visit(t, 'edit?domain=folded');
  await rewrite(page, (text) => text.replace('amount F64', '$&, note STRING OPTIONAL').replaceAll('50 MESSAGES', '20 MESSAGES'));
  await button(page, 'Review').click();
  const cards = page.locator('.statements > li');
  await says(cards.first(), /^REPLACE WINDOW PROCESSOR sums\s+discards/);
  await says(cards.last(), /note STRING OPTIONAL[^]*The same difference in 5 more definitions/);
  assert.equal(await cards.count(), 2);
});

test('the steps drawn as waiting are those that the commit paused', async (t) => {
  const [page] = await editing(t, 'paused');
  feed(t, '/paused', 500, order);
  await rewrite(page, filtered);
  await button(page, 'Review').click();
  await says(summary(page), /^\d+ steps? waits?, about [\d.]+ rows\/s\. \d+ steps go on\.$/);
  await says(page.getByRole('complementary'), /orders_in REJECT Senders are told to try again[^]*\+.*FILTER WHERE/);
  await part(page, 'ingestor orders_in, ~ changed, waits').waitFor();
  const drawn = await page.getByRole('button', { name: /, waits/ }).evaluateAll((parts) => parts.map((each) => each.dataset.part));
  const [id] = /^\S+(?=.*domain=paused state=OPEN)/m.exec(await run('SHOW TRANSACTIONS;'));
  await button(page, 'Commit').click();
  await says(summary(page), new RegExp(`^Committed. ${drawn.filter((each) => !each.startsWith('relay.')).length} steps? waited for at most \\d+ m?s.$`));

  const { report } = JSON.parse(await run(`DESCRIBE TRANSACTION '${id}' FORMAT JSON;`));
  const paused = report.steps.flatMap(({ engagements }) => engagements).flatMap((engagement) => engagement.paused).map(({ kind, name }) => `${kind}.${name}`);
  assert.deepEqual(drawn.toSorted(), paused.toSorted());
  assert.ok(drawn.includes('ingestor.orders_in') && !drawn.includes('junction.divide'));
  assert.match(await run('SHOW CREATE INGESTOR orders_in;', 'paused'), /FILTER WHERE/);
  await screen(page, 'Edit');
  await says(draft(page), /no changes/);
});

test('lost state must be ticked, and Revert changes nothing', async (t) => {
  const [page] = await editing(t, 'lossy', 'CREATE WINDOW PROCESSOR sums FROM fresh WIDTH 50 MESSAGES STEP 50 MESSAGES INTO sums SET total = sum(amount);');
  // Its answer waits for the window.
  void post('/lossy', [1, 2, 3].map(order), { signal: t.signal }).catch(() => {});
  await rewrite(page, (text) => text.replaceAll('50 MESSAGES', '20 MESSAGES'));
  await button(page, 'Review').click();
  await button(page, 'Revert').click();
  await says(draft(page), /1 change/);
  assert.doesNotMatch(await run('SHOW TRANSACTIONS;'), /domain=lossy state=OPEN/);
  await button(page, 'Review').click();
  const loss = page.getByRole('checkbox', { name: /window processor sums: 3 retained rows/ });
  await until(() => loss.isEnabled());
  assert.ok(await button(page, 'Commit').isDisabled());
  await loss.check();
  void post('/lossy', [order(4)], { signal: t.signal }).catch(() => {});
  await page.getByRole('checkbox', { name: /sums: 4 retained rows/ }).waitFor();
  await button(page, 'Commit').click();
  await says(summary(page), /^Committed/);
});

test('what another has changed is not overwritten', async (t) => {
  const [page, sink] = await editing(t, 'shared');
  await rewrite(page, (text) => text.replace('100.0', '250.0'));
  await button(page, 'Review').click();
  await says(summary(page), /Nothing pauses/);
  await run('CREATE RELAY theirs SCHEMA big UNBRANCHED;', 'shared');
  await button(page, 'Commit').click();
  await says(page.getByRole('alert'), /shared has changed since the draft began/);
  assert.match(await run('SHOW CREATE JUNCTION large;', 'shared'), /100\.0/);
  assert.doesNotMatch(await run('SHOW TRANSACTIONS;'), /domain=shared state=OPEN/);
  await button(page, 'Back').click();
  // A statement has ended the applied text, so only what it changed is shown.
  await says(page.getByRole('group', { name: 'What has changed' }), /^\+ CREATE RELAY theirs [^\n]*$/);
  await apply(shop('shared', sink.url).replace('CREATE CLIENT', 'CREATE RELAY theirs (n I64);\n$&'));
  await says(page.getByRole('textbox', { name: 'The domain now' }), /CREATE RELAY theirs/);
  await says(page.getByRole('textbox', { name: 'Your draft' }), /250\.0/);
  await button(page, 'Take this into the draft').first().press('Enter');
  await button(page, 'Continue with the draft').click();
  await says(draft(page), /^1 change$/);
  await button(page, 'Review').click();
  await button(page, 'Commit').click();
  await says(summary(page), /^Committed/);
  assert.match(await run('SHOW CREATE DOMAIN;', 'shared'), /RELAY theirs[^]*250\.0/);
});

test('a commit takes neither later typing nor a typed transaction with it', async (t) => {
  const [page] = await editing(t, 'later');
  await rewrite(page, (text) => text.replace('100.0', '250.0'));
  await button(page, 'Review').click();
  await says(summary(page), /Nothing pauses/);
  await screen(page, 'Edit');
  await rewrite(page, (text) => text.replace('250.0', '300.0'));
  await screen(page, 'Review');
  await button(page, 'Commit').click();
  await says(summary(page), /^Committed/);
  await enter(page, 'BEGIN;');
  await screen(page, 'Edit');
  await button(page, 'Continue with the draft').click();
  await says(draft(page), /^1 change$/);
  await until(async () => assert.match(await button(page, 'Review').getAttribute('title'), /open transaction/));
});

test('a stalled sink is a warning, and a slow commit shows that it runs', async (t) => {
  const [page, sink] = await editing(t, 'stuck');
  sink.stall();
  feed(t, '/stuck', 200, order);
  await rewrite(page, filtered);
  await button(page, 'Review').click();
  await page.getByText(/to_db holds rows up now, so the drain may time out/).waitFor();
  await button(page, 'Commit').click();
  await says(summary(page), /Committing/);
  assert.ok(await button(page, 'Revert').isDisabled());
  sink.resume();
  await says(summary(page), /^Committed/);
  await says(page.getByRole('complementary'), /orders_in\s+pauses\s+done/);
});

test('a review commits nothing by accident', async (t) => {
  await run('CREATE DOMAIN beside;');
  const [page] = await editing(t, 'wary');
  await post('/wary', [1, 2, 3, 3].map(order));
  await rewrite(page, (text) => text.replace('100.0', '250.0'));
  await button(page, 'Review').click();
  await button(page, 'Commit').click({ trial: true });
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  assert.equal(await summary(page).innerText(), 'Nothing pauses.');

  await page.getByRole('combobox', { name: 'Domain' }).selectOption('beside');
  await page.getByRole('link', { name: 'Review the change of wary' }).click();
  await screen(page, 'Edit');
  await button(page, 'Discard draft').click();
  await page.getByRole('navigation').getByRole('link', { name: 'Review' }).waitFor({ state: 'hidden' });
  assert.doesNotMatch(await run('SHOW TRANSACTIONS;'), /domain=wary state=OPEN/);

  await rewrite(page, (text) => text.replace(/DEDUPLICATE ON \S+/, 'DEDUPLICATE ON input.tenant'));
  await button(page, 'Review').click();
  await page.getByRole('checkbox', { name: /deduplicator once: 3 remembered keys$/ }).waitFor();
  // What is typed into its transaction is not reverted by the next review, and does not end the comparison with the base.
  await screen(page, 'Edit');
  await enter(page, 'CREATE RELAY mine SCHEMA big UNBRANCHED;');
  await until(async () => assert.match(await button(page, 'Review').getAttribute('title'), /open transaction/));
  await run('CREATE RELAY theirs SCHEMA big UNBRANCHED;', 'wary');
  await screen(page, 'Review');
  await says(page.getByRole('alert'), /wary has changed since the draft began/);

  await enter(page, 'REVERT; BEGIN; DROP DEDUPLICATOR once;');
  await page.getByRole('checkbox', { name: /deduplicator once: 3 remembered keys$/ }).waitFor();
  assert.ok(await button(page, 'Commit').isDisabled());
});

test('a check that was cut off is repeated, and a commit that cannot be asked for is not called failed', async (t) => {
  let [cuts, locked] = [3, false]; // The client itself tries three times.
  const prepare = intercept((frame) => {
    if (frame.includes('250.0') && !frame.includes('jsonrpc') && cuts-- > 0) return undefined;
    if (frame.includes('COMMIT;') && !frame.includes('CREATE')) return void (locked = true);
    return locked ? Buffer.from(frame.toString('latin1').replace('admin', 'nobod'), 'latin1') : frame;
  });
  const [page] = await editing(t, 'cut', '', { prepare });
  await rewrite(page, (text) => text.replace('100.0', '250.0'));
  await button(page, 'Review').click();
  await button(page, 'Commit').click();
  await says(summary(page), /^Outcome unknown\. SHOW TRANSACTIONS/);
});

test('the editor changes no character of a string', async (t) => {
  const [page] = await editing(t, 'exact', 'CREATE JUNCTION breaks FROM big INTO broken SET text = $$a\r\nb\rc$$;');
  const open = (buffer) => page.locator('input[type=file]').setInputFiles({ name: 'a.nspl', mimeType: 'text/plain', buffer });
  await open(Buffer.from('// é', 'latin1'));
  await page.getByText('a.nspl is not UTF-8').waitFor();
  const text = await run('SHOW CREATE DOMAIN;', 'exact');
  await open(Buffer.from(`${text}\nCREATE RELAY more SCHEMA big UNBRANCHED;`));
  await says(draft(page), /^1 change$/);
  await editor(page).press('Control+End');
  await page.keyboard.insertText('\nCREATE JUNCTION audit FROM big INTO audited WHERE amout > 1.0;');
  await says(page.locator('.cm-lintRange-error'), /^amout$/);
});

test('the review says that a domain stops, and that live branches end', async (t) => {
  const [page] = await editing(t, 'ending', 'CREATE BRANCH by_tenant (tenant STRING) TTL 10m; CREATE REINGESTOR split FROM fresh INTO tenants BRANCHED BY by_tenant;');
  await post('/ending', [1, 2, 3].map(order));
  await rewrite(page, (text) => `${text.replace('TTL 10m', 'TTL 10m MAX INSTANCES 2 EVICT LRU')}START; STOP;`);
  await button(page, 'Review').click();
  await says(summary(page), /^ending stops, and takes no records/);
  const loss = page.getByRole('checkbox', { name: /by_tenant has 3 live instances/ });
  await loss.waitFor();
  assert.ok(await button(page, 'Commit').isDisabled());
  await loss.check();
  await button(page, 'Commit').click();
  await says(summary(page), /^Committed\. ending is stopped\.$/);
});

test('each kind of model shows its own difference, although they share a name', async (t) => {
  const files = join(scratch, 'files');
  mkdirSync(files);
  cpSync(join(repository, 'runtime/guest/testdata/wayward.wasm'), join(files, 'g.wasm'));
  cpSync(join(repository, 'runtime/onnx/testdata/scenarios/scalars.onnx'), join(files, 'net.onnx'));
  for (const n of [1, 2]) writeFileSync(join(files, `${n}.jsonl`), '{"id":1}');
  await apply(everyKind(1).replace('CREATE RESOURCE x;', `$& UPLOAD RESOURCE x VERSION '${files}';`));
  const changed = join(scratch, 'changed.nspl');
  writeFileSync(changed, everyKind(2));
  const { changes } = JSON.parse(await cli('--output', 'json', 'apply', '--dry-run', changed));
  const kinds = [...textOf('spec/model/model.yaml').matchAll(/text: ([a-z ]+), is: /g)].map(([, kind]) => kind).filter((kind) => kind !== 'resource');
  assert.deepEqual(changes.map(({ kind }) => kind).toSorted(), [...new Set(kinds)].toSorted());

  const page = await visit(t, 'edit?domain=kinds');
  await says(draft(page), /no changes/);
  await rewrite(page, () => everyKind(2));
  await button(page, 'Review').click();
  await says(summary(page), /Nothing pauses/);
  const cards = await page.locator('.statements .statement').evaluateAll((all) => all.map((card) => [card.querySelector('code').textContent, [...card.querySelectorAll('.diff span')].map((line) => line.textContent)]));
  const title = ({ kind, name }) => `REPLACE ${kind.replace(/wire (\w+)/, '$1 wire').toUpperCase()} ${name}`;
  assert.deepEqual(cards.toSorted(), [['DROP ENDPOINT x', []], ['DROP VHOST x', []], ...changes.map((change) => [title(change), change.diff])].toSorted());
});

test('Stop, Start and the review name the rows of materialized relays, and only a tick discards them', async (t) => {
  await apply("CREATE DOMAIN tables; CREATE BRANCH by_id (id I64) TTL 1h; CREATE INGESTOR entry FROM ENDPOINT '/tables' DECODE JSON (id I64) INTO prices MATERIALIZED BRANCHED BY by_id; START;");
  await post('/tables', [{ id: 1 }, { id: 2 }]);
  const page = await visit(t, 'edit?domain=tables');
  const [banner, stored] = [page.getByRole('banner'), () => run('SHOW RELAY prices MATERIALIZED STATE;', 'tables')];
  await button(banner, 'Stop').click();
  await confirm(page, /plain START will empty them:\s+prices: 2 rows\s+STOP;/, 'Stop');
  await button(banner, 'Start').click();
  await confirm(page, /prices: 2 rows[^]*START RESUME;/, 'Start');
  await says(banner, /Running/);
  assert.match(await stored(), /"id":1[^]*"id":2/);

  await run('STOP;', 'tables');
  await until(async () => assert.doesNotMatch(await edited(page), /START/)); // An edit must not undo the STOP.
  await rewrite(page, (text) => `${text} START;`);
  await says(draft(page), /^1 change$/);
  await button(page, 'Review').click();
  await page.getByRole('checkbox', { name: /relay prices: 2 retained rows/ }).waitFor();
  assert.ok(await button(page, 'Commit').isDisabled());
  await button(page, 'Revert').click();

  await button(banner, 'Start').click();
  await page.getByRole('checkbox', { name: /Discard their rows/ }).check();
  await confirm(page, /START empties[^]*prices: 2 rows[^]*START;/, 'Start');
  await says(banner, /Running/);
  assert.match(await stored(), /is empty/);
});
