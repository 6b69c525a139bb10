import assert from 'node:assert/strict';
import { test } from 'node:test';
import { order, shop } from './graphs.mjs';
import { apply, button, editor, enter, feed, part, post, rewrite, run, says, screen, startSink, summary, until, visit } from './support.mjs';

const draft = (page) => page.getByRole('status', { name: 'Draft' });
const filtered = (text) => text.replace('DECODE USING orders_in', 'DECODE USING orders_in FILTER WHERE input.amount > 0.0');

async function editing(t, domain, more = '') {
  const sink = await startSink(t);
  await apply(shop(domain, sink.url).replace('START;', `${more} START;`));
  const page = await visit(t, `edit?domain=${domain}`);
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
  await part(page, 'deduplicator once').click();
  await page.keyboard.type('/*here*/');
  await says(editor(page), /\/\*here\*\/CREATE \w* ?DEDUPLICATOR once/);
  await button(page, 'Discard draft').click();
  await says(draft(page), /no changes/);
});

test('the parts drawn as waiting are those that the commit paused', async (t) => {
  const [page] = await editing(t, 'paused');
  feed(t, '/paused', 500, order);
  await rewrite(page, filtered);
  await button(page, 'Review').click();
  await says(summary(page), /^\d+ parts wait, about [\d.]+ rows\/s\. \d+ parts go on\.$/);
  await says(page.getByRole('complementary'), /orders_in REJECT Senders are told to try again[^]*\+.*FILTER WHERE/);
  await part(page, 'ingestor orders_in, ~ changed, waits').waitFor();
  const drawn = await page.getByRole('button', { name: /, waits/ }).evaluateAll((parts) => parts.map((each) => each.dataset.part));
  const [id] = /^\S+(?=.*domain=paused state=OPEN)/m.exec(await run('SHOW TRANSACTIONS;'));
  await button(page, 'Commit').click();
  await says(summary(page), new RegExp(`^Committed. ${drawn.length} parts waited for at most \\d+ m?s.$`));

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
  await button(page, 'Commit').click();
  await says(summary(page), /^Committed/);
});

test('what another has changed is not overwritten', async (t) => {
  const [page] = await editing(t, 'shared');
  await rewrite(page, (text) => text.replace('100.0', '250.0'));
  await button(page, 'Review').click();
  await says(summary(page), /Nothing pauses/);
  await run('CREATE RELAY theirs SCHEMA big UNBRANCHED;', 'shared');
  await button(page, 'Commit').click();
  await says(page.getByRole('alert'), /shared has changed since the draft began/);
  assert.match(await run('SHOW CREATE JUNCTION large;', 'shared'), /100\.0/);
  await button(page, 'Back').click();
  await says(page.getByRole('textbox', { name: 'The domain now' }), /CREATE RELAY theirs/);
  await says(page.getByRole('textbox', { name: 'Your draft' }), /250\.0/);
  await button(page, 'Take this into the draft').first().press('Enter');
  await button(page, 'Go on with the draft').click();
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
  await button(page, 'Go on with the draft').click();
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
