// Every screen in both themes, with the demo graph and with one of 40 steps.
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import axe from 'axe-core';
import { event, fillStateful, forty, order, shop, stateful } from './graphs.mjs';
import { apply, button, cli, editor, enter, feed, part, pick, post, repository, rewrite, run, says, scratch, screen, shoot, startSink, summary, textOf, until, visit } from './support.mjs';

/** The second theme changes nothing but colours. */
async function look(page, name) {
  await page.mouse.move(1, 1);
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe.source);
  for (const [colorScheme, rules] of [['dark', { runOnly: ['color-contrast'] }], ['light', {}]]) {
    await page.emulateMedia({ colorScheme });
    await shoot(page, `${name}-${colorScheme}`);
    const { violations } = await page.evaluate((options) => globalThis.axe.run({ ...options, preload: false, resultTypes: ['violations'] }), rules);
    assert.deepEqual(violations.map(({ id, nodes: [first] }) => `${name} in ${colorScheme}, ${id}: ${first.html.slice(0, 200)} ${first.failureSummary}`), []);
  }
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth && document.querySelector('header')?.offsetHeight < 60 || !document.querySelector('header')), `${name} fits`);
}

async function graphScreens(page, name, step, relay, change) {
  await part(page, `${step}, [1-9].*/s`).waitFor();
  await look(page, `${name}-graph`);
  await button(page, 'Table').click();
  await look(page, `${name}-table`);
  await button(page, 'Picture').click();
  await pick(page, `relay ${relay}`);
  await button(page, 'Rows').click();
  await button(page, /^Open row/).nth(6).waitFor();
  await pick(page, step);
  await button(page, 'Pause').click();
  await look(page, `${name}-rows`);
  await button(page, `Close the rows of ${relay}`).click();
  await button(page, 'Hide the panel').click();
  await screen(page, 'Edit');
  await rewrite(page, change);
  await says(page.getByRole('status', { name: 'Draft' }), /\d changes?/);
  await pick(page, step);
  await look(page, `${name}-edit`);
  await button(page, 'Review').click();
  await says(summary(page), /wait|pauses/);
  await part(page, step).waitFor();
  await look(page, `${name}-review`);
  await button(page, 'Revert').click();
}

test('before there is a domain', async (t) => {
  await look(await visit(t, '', { password: 'wrong' }).then(async (page) => (await page.getByRole('alert').waitFor(), page)), 'sign-in');
  const page = await visit(t);
  await button(page, 'Open in the editor').waitFor();
  await look(page, 'welcome');
});

test('the demo graph', async (t) => {
  await cli('apply', join(repository, 'tools/demo/flights.nspl'), '--yes');
  const flights = textOf('tools/demo/data/flights.jsonl').trim().split('\n');
  feed(t, '/flights', 200, (n) => flights[n % flights.length], { millis: 200 });
  const page = await visit(t, 'graph?domain=flights');
  await graphScreens(page, 'demo', 'window processor origin_windows', 'unique_flights', (text) => text
    .replace(/WIDTH 50 MESSAGES(\s+)STEP 50/, 'WIDTH 20 MESSAGES$1STEP 20')
    .replace(/^(COMMIT|START);/m, 'CREATE JUNCTION long_haul FROM unique_flights INTO long_flights WHERE distance > 2000;\n$&'));

  await editor(page).press('Control+End');
  await page.keyboard.type('CREATE JUNCTION early FROM departures INTO early WHERE dealy < 0 AND de');
  await page.getByRole('option', { name: /^delay/ }).waitFor();
  await page.getByRole('list', { name: 'Problems' }).waitFor();
  await look(page, 'demo-mistake');
  await run('CREATE RELAY theirs SCHEMA flight UNBRANCHED;', 'flights');
  await button(page, 'Continue with the draft').waitFor();
  await look(page, 'demo-conflict');

  mkdirSync(join(scratch, 'airports'));
  writeFileSync(join(scratch, 'airports/names.csv'), 'code,name\n'.repeat(9000));
  for (const text of [
    'CREATE RESOURCE airports;', `UPLOAD RESOURCE airports VERSION '${join(scratch, 'airports')}';`, "CREATE USER ann WITH PASSWORD 'a long one';",
    "CREATE CLIENT board TYPE HTTP MOUNT airports CONFIG {'endpoint' = 'http://127.0.0.1:1'};", 'GRANT CHANGE ON DOMAIN flights TO ann;', 'GRANT READ ON CLUSTER TO ann;',
    'CREATE TOKEN deploy FOR ann EXPIRES IN 90d;',
  ]) await run(text, 'flights');
  for (const [name, shown] of [['Resources', 'CLIENT board'], ['Cluster', 'Nodes that answer'], ['Access', 'deploy']]) {
    await screen(page, name);
    await page.getByText(shown).waitFor();
    await look(page, `demo-${name.toLowerCase()}`);
  }
  await button(page, 'Grant…').last().click();
  await look(page, 'demo-question');
  await page.keyboard.press('Escape');
  await screen(page, 'Graph');
  await says(await enter(page, 'DESCRIBE RELAY departures; SHOW GRAHP;'), /syntax/);
  await page.keyboard.type('SHOW CREATE RELAY ');
  await page.getByRole('option', { name: /^departures/ }).waitFor();
  await look(page, 'demo-prompt');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('late');
  await look(page, 'demo-find');
});

test('40 steps, and the list of domains', async (t) => {
  const [sink, own] = [await startSink(t), await startSink(t)];
  await apply(forty('regions', sink.url, own.url));
  await post('/regions/plans', [0, 1, 2].map((n) => ({ tenant: `t${n}`, plan: ['free', 'team', 'pro'][n] })));
  feed(t, '/regions', 200, event, { millis: 250 });
  const page = await visit(t, 'graph?domain=regions', { viewport: { width: 1440, height: 900 } });
  await graphScreens(page, 'forty', 'deduplicator once_east', 'east_fresh', (text) => text.replace(/(once_east\s[^;]*DEDUPLICATE ON) \S+/, '$1 tenant').replace('plan STRING', '$&, note STRING OPTIONAL'));

  own.stall();
  for (const [name, rate] of [['billing', 120], ['checkout', 340], ['returns', 40]]) {
    await apply(shop(name, sink.url));
    feed(t, `/${name}`, rate, order, { millis: 250 });
  }
  feed(t, '/returns/notes', 20, (n) => ({ cents: 100, pieces: n % 5 }), { millis: 250 });
  await run('CREATE DOMAIN staging;');
  await screen(page, 'Domains');
  await says(page.getByRole('row', { name: /^regions/ }), /ship_south .*sink/);
  await says(page.getByRole('row', { name: /^returns/ }), /errors\s+6\s+[1-9]/);
  await page.getByRole('link', { name: 'staging' }).waitFor();
  await page.setViewportSize({ width: 1280, height: 420 });
  await look(page, 'domains');
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.getByRole('link', { name: 'regions', exact: true }).click();
  await part(page, 'emitter ship_south, ! cause').waitFor();
  await look(page, 'forty-stalled');
  own.resume();
});

test('windows, joins and tables', async (t) => {
  await apply(stateful('shops'));
  await fillStateful('shops', post);
  const page = await visit(t, 'graph?domain=shops', { viewport: { width: 1440, height: 900 } });
  for (const [name, step, shown] of [['window', 'window processor daily', /Next close\s+2020/], ['join', 'join refunding', /refunds_in\s+2 left/], ['endpoint', 'ingestor sales_in', /URL/]]) {
    await pick(page, step);
    await says(page.getByRole('complementary'), shown);
    await look(page, name);
  }
  await pick(page, 'relay known_shops');
  await button(page, 'Show the table').click();
  await page.getByText('Tea & more').waitFor();
  await look(page, 'table');
  await page.evaluate(() => (location.hash = '#/graph?domain=nowhere'));
  await page.getByText('There is no domain nowhere').waitFor();
  await look(page, 'unknown');
});

test('a stalled sink, and errors', async (t) => {
  const sink = await startSink(t);
  await apply(shop('shop', sink.url));
  feed(t, '/shop', 1200, order);
  feed(t, '/shop/notes', 40, (n) => ({ cents: 100, pieces: n % 10 }));
  await post('/shop/notes', ['{"cents":"many"}']);
  const page = await visit(t, 'graph?domain=shop&part=emitter.to_db');
  await part(page, 'emitter to_db, [1-9].*/s').waitFor();
  await says(page.getByRole('complementary'), /[3-9],\d{3} out/);
  sink.stall();
  await part(page, 'emitter to_db, ! cause').waitFor();
  await says(page.getByRole('region', { name: 'Findings' }), /to_db .*sink/);
  await part(page, 'emitter to_db, ! cause, 0/s').waitFor();
  await look(page, 'stalled');
  await page.getByRole('tab', { name: /^Errors/ }).click();
  await look(page, 'errors');
});

test('everything is reached by keyboard', async (t) => {
  await apply(shop('keys', 'http://127.0.0.1:1'));
  const page = await visit(t, 'graph?domain=keys');
  const { keyboard } = page;
  const focused = (locator) => locator.evaluate((element) => element.getRootNode().activeElement === element);
  const tabTo = async (locator) => {
    await locator.waitFor();
    for (let presses = 0; !(await focused(locator)); presses++) {
      assert.ok(presses < 80, `the tab key does not reach ${locator}`);
      await keyboard.press('Tab');
    }
  };
  const use = async (locator) => [await tabTo(locator), await keyboard.press('Enter')];
  const find = async (text) => {
    await keyboard.press('Control+k');
    await tabTo(page.getByRole('dialog').getByRole('combobox'));
    await keyboard.type(text);
    await keyboard.press('Enter');
  };

  await tabTo(page.locator('[data-part][tabindex="0"]'));
  await find('orders_in');
  await until(async () => (await part(page, 'ingestor orders_in').getAttribute('aria-pressed')) === 'true');
  await tabTo(part(page, 'ingestor orders_in'));
  await keyboard.press('ArrowRight');
  assert.ok(await focused(part(page, 'relay orders')));
  await keyboard.press('Enter');
  await use(button(page, 'Rows'));
  await tabTo(page.getByRole('tab', { name: 'Rows: orders' }));
  await keyboard.press('ArrowRight');
  await tabTo(page.getByLabel('Statement', { exact: true }));

  await find('edit');
  await tabTo(editor(page));
  await keyboard.press('Control+End');
  await keyboard.insertText('CREATE RELAY typed (n I64);');
  await until(() => button(page, 'Review').isEnabled());
  await use(button(page, 'Review'));
  await until(() => button(page, 'Commit').isEnabled());
  await use(button(page, 'Commit'));
  await says(summary(page), /^Committed/);

  for (const [name, control] of [['Resources', 'New resource…'], ['Access', 'New user…']]) {
    await use(page.getByRole('link', { name, exact: true }));
    await use(button(page, control));
    await until(() => focused(page.getByLabel('Name')));
    await keyboard.press('Escape');
    await until(() => focused(button(page, control)));
  }
  await find('domains');
  await use(page.getByRole('link', { name: 'keys', exact: true }));
  await use(button(page, 'Switch between light and dark'));
  assert.equal(await page.evaluate(() => getComputedStyle(document.documentElement).colorScheme), 'dark');
});
