// The console with 40 steps and with 20 domains.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { event, forty, order, shop } from './graphs.mjs';
import { apply, button, feed, inSight, part, rewrite, run, says, screen, shoot, startSink, until, visit } from './support.mjs';

const viewport = { width: 1440, height: 900 };

/** The size in pixels of the smallest text, as it is drawn. */
const smallest = (page) => page.locator('.picture text').evaluateAll((texts) =>
  Math.min(...texts.filter((text) => text.getBoundingClientRect().width > 0).map((text) => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a)));

async function legible(page) {
  assert.equal(await page.locator('.picture .near .name:visible').count(), await page.locator('[data-part]').count(), 'each part has its name');
  const size = await smallest(page);
  assert.ok(size >= 11 && size < 20, `the smallest text has ${size} pixels`);
}

test('the first screen lists 20 domains, and those in trouble first', async (t) => {
  const [sink, stalled] = [await startSink(t), await startSink(t)];
  stalled.stall();
  for (let n = 10; n < 27; n++) await run(`CREATE DOMAIN idle_${n};`);
  for (const [name, { url }] of [['well', sink], ['wrong', sink], ['zapped', stalled]]) await apply(shop(name, url));
  feed(t, '/well', 200, order);
  feed(t, '/wrong/notes', 40, (n) => ({ cents: 1, pieces: n % 2 }));
  feed(t, '/zapped', 200, order);
  const page = await visit(t, '', { viewport });
  const rows = page.getByRole('table', { name: 'Domains' }).locator('tbody tr');
  await says(rows.nth(0), /^zapped\s+stalled\s+6\s.*to_db .*sink/s);
  await says(rows.nth(1), /^wrong\s+errors\s+6\s+[1-9][\d.]*\/s\s+0\/s\s+[1-9][\d.]*\/s\s+divide fails on some rows/);
  await says(rows.nth(2), /^well\s+healthy\s+6\s+[1-9][\d.]*\/s\s+[1-9][\d.]*\/s\s+0\/s/);
  await says(rows.nth(3), /^idle_10\s+stopped/);
  assert.equal(await rows.count(), 20);
  await shoot(page, 'twenty-domains-light');
  assert.equal(await button(page, 'Stop').count(), 0);
  await rows.nth(0).getByRole('link', { name: /to_db/ }).click();
  await says(page.getByRole('complementary'), /HTTP EMITTER\s+to_db/);

  for (const name of ['nowhere', 'well-known']) {
    await page.evaluate((hash) => (location.hash = hash), `#/graph?domain=${name}`);
    await page.getByText(`There is no domain ${name}`).waitFor();
    assert.equal(await button(page, 'Stop').count(), 0);
  }
});

test('40 steps open legibly at the cause of a stall, and their review at the change', async (t) => {
  const [sink, stalled] = [await startSink(t), await startSink(t)];
  stalled.stall();
  await apply(forty('forty', sink.url, stalled.url));
  feed(t, '/forty', 200, event, { millis: 250 });
  // On a busy machine the other sink is a cause now and then, but only this one holds steps up for good.
  await until(async () => {
    const [cause] = JSON.parse(await run('SHOW TRAFFIC FORMAT JSON;', 'forty')).causes;
    return cause?.part.name === 'ship_south' && cause.slows.length > 1;
  }, 60_000);
  const page = await visit(t, 'graph?domain=forty', { viewport });
  await until(() => inSight(part(page, 'emitter ship_south, ! cause')));
  await says(page.getByRole('main'), /Steps\s+40\b/);
  await legible(page);
  await says(page.getByRole('list', { name: 'Branches' }), /^branch\s+by_tenant\s+· 3 live$/);

  // The map leads to what is out of sight, and Fit leads back.
  const map = page.getByRole('img', { name: 'Map of the whole graph' });
  const away = await page.locator('[data-part]').evaluateAll((parts) => parts.findIndex((each) => each.getBoundingClientRect().bottom > innerHeight || each.getBoundingClientRect().top < 0));
  const { x, y, width, height } = await map.locator('.spot').nth(away).boundingBox();
  await page.mouse.click(x + width / 2, y + height / 2);
  await until(() => inSight(page.locator('[data-part]').nth(away)));
  await button(page, 'Fit').click();
  await until(() => inSight(part(page, 'emitter ship_south')));
  await part(page, 'emitter ship_south').click();
  await says(page.getByRole('complementary'), new RegExp(`Writes to\\s+${stalled.url}\\s+Path\\s+/totals`));
  await until(() => inSight(part(page, 'emitter ship_south')));
  await legible(page);
  stalled.resume();

  await screen(page, 'Edit');
  await rewrite(page, (text) => text.replace(/(sum_alps .*)10 MESSAGES STEP 10/, '$120 MESSAGES STEP 20'));
  await button(page, 'Review').click();
  await page.getByRole('group', { name: 'Graph of the change' }).waitFor();
  await until(() => inSight(part(page, 'window processor sum_alps, ~ changed')));
  await legible(page);
});
