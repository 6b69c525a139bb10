import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { apply, button, confirm, enter, intercept, part, run, says, scratch, screen, summary, textOf, until, visit } from './support.mjs';

await run('CREATE DOMAIN bare;');
await apply(textOf('tools/demo/orders.nspl').replace('START;', ''));

test('the prompt answers in order, remembers, and completes', async (t) => {
  const page = await visit(t, 'graph?domain=shop', { viewport: { width: 1280, height: 360 } });
  const log = await enter(page, "DESCRIBE RELAY orders; /* ; */ LIST DOMAINS; DESCRIBE RELAY missing; SHOW USERS;");
  await says(log, /relay: orders[^]*bare status=Stopped[^]*unknown_model/);
  assert.doesNotMatch(await log.innerText(), /SHOW USERS/);
  const input = page.getByLabel('Statement', { exact: true });
  const { y, height } = await input.boundingBox();
  assert.ok(y + height <= 360, 'the input is in sight');

  await enter(page, 'DESCRIBE JUNCTION large;');
  await enter(page, "CREATE USER bob WITH PASSWORD 'a very secret one';");
  await says(log, /created user 'bob'/);
  assert.doesNotMatch(await page.content(), /very secret/);
  await input.press('ArrowUp');
  assert.equal(await input.inputValue(), 'DESCRIBE JUNCTION large;');
  await input.press('ArrowUp');
  assert.match(await input.inputValue(), /^DESCRIBE RELAY orders/);
  await input.press('ArrowDown');
  await input.press('Home');
  for (const _ of 'DESCRIBE') await input.press('Delete');
  await input.pressSequentially('SHOW CREATE');
  await input.press('Enter');
  await says(log, /SHOW CREATE JUNCTION large;\s+CREATE ATTACHED JUNCTION large/);

  await input.pressSequentially('DESC');
  await page.getByRole('option', { name: /^DESCRIBE/ }).first().waitFor();
  await input.fill('DESCRIBE RELAY lar');
  await page.getByRole('option', { name: /^large_orders/ }).waitFor();
  await input.press('Tab');
  assert.equal(await input.inputValue(), 'DESCRIBE RELAY large_orders ');
});

test('domains are listed live, switched, started and stopped', async (t) => {
  const page = await visit(t);
  const domains = page.getByLabel('Domain', { exact: true });
  await domains.selectOption('shop');
  await part(page, 'junction large').waitFor();
  await button(page, 'Start').click();
  await confirm(page, /START;/, 'Start');
  await says(page.getByRole('banner'), /Running/);
  await button(page, 'Stop').click();
  await confirm(page, /STOP;/, 'Stop');
  await says(page.getByRole('banner'), /Stopped/);

  await run('CREATE DOMAIN later;');
  await domains.selectOption('later');
  await page.getByText('later has no steps yet').waitFor();
  await run('DROP DOMAIN later;');
  await page.getByText('There is no domain later').waitFor();
  await enter(page, 'USE shop;');
  await part(page, 'junction large').waitFor();
  await button(page, 'New domain').click();
  await page.getByLabel('Name').fill('fresh');
  await confirm(page, /CREATE DOMAIN fresh;/, 'Create');
  await page.getByRole('heading', { name: 'fresh.nspl' }).waitFor();
});

test('a typed transaction is shown, reviewed and committed', async (t) => {
  const page = await visit(t, 'graph?domain=shop');
  await enter(page, 'BEGIN; CREATE RELAY copies SCHEMA orders BRANCHED BY by_tenant;');
  await enter(page, 'CREATE JUNCTION copy FROM orders BRANCHED BY by_tenant TO copies INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;');
  assert.ok(await until(() => button(page, 'Start').isDisabled()));
  await page.getByRole('link', { name: 'in a transaction · 2 queued' }).click();
  await part(page, 'junction copy, \\+ new').waitFor();
  await page.locator('[data-edge="junction.copy relay.copies rows"].new').waitFor({ state: 'attached' });
  await says(await enter(page, 'COMMIT;'), /transaction committed: 2 commands/);
  await page.getByText('Nothing to review').waitFor();
  await enter(page, 'BEGIN; DROP JUNCTION copy;');
  await part(page, 'junction copy, × dropped').waitFor();
  await button(page, 'Commit').click();
  await says(summary(page), /^Committed/);
  assert.doesNotMatch(await run('SHOW MODELS;', 'shop'), /JUNCTION\s+copy/);
});

test('a folder is uploaded, and rebound', async (t) => {
  const folder = join(scratch, 'certs');
  mkdirSync(join(folder, 'deep'), { recursive: true });
  writeFileSync(join(folder, 'a.txt'), 'one');
  writeFileSync(join(folder, 'deep/b.txt'), 'x'.repeat(3 << 20));
  const page = await visit(t, 'graph?domain=bare');
  await screen(page, 'Resources');
  await button(page, 'New resource…').click();
  await page.getByLabel('Name').fill('certs');
  await confirm(page, /CREATE RESOURCE certs;/, 'Create');
  const card = page.getByRole('region', { name: 'certs' });
  for (const version of [1, 2]) {
    await button(card, 'Upload folder…').click();
    await page.getByLabel('Folder').setInputFiles(folder);
    await confirm(page, /UPLOAD RESOURCE certs VERSION 'certs';/, 'Upload');
    await says(card, new RegExp(`v${version}\\s+2\\s+3\\.0 MiB`));
    writeFileSync(join(folder, 'a.txt'), 'two');
  }
  assert.match(await run('DESCRIBE RESOURCE certs VERSION 1;', 'bare'), /path=deep\/b.txt size=3145728/);
  await enter(page, "CREATE CLIENT far TYPE HTTP MOUNT certs VERSION 1 CONFIG {'endpoint' = 'http://127.0.0.1:1'};");
  await says(card.getByRole('row', { name: /^v1/ }), /CLIENT far/);
  await button(card, 'Rebind…').click();
  await confirm(page, /REBIND RESOURCE certs TO VERSION 2;/, 'Rebind');
  await says(card.getByRole('row', { name: /^v2/ }), /CLIENT far/);
});

test('a statement that waits for its turn stays with its domain', async (t) => {
  await run('CREATE DOMAIN meant;');
  let held = true;
  const page = await visit(t, 'graph?domain=meant', { prepare: intercept((frame) => (held && frame.includes('SHOW UDFS') ? undefined : frame)) });
  const log = await enter(page, 'SHOW UDFS; CREATE SCHEMA here (n I64);');
  await page.getByRole('combobox', { name: 'Domain' }).selectOption('bare');
  held = false;
  await says(log, /meant> CREATE SCHEMA here/);
  await says(await enter(page, 'USE meant; SHOW CREATE SCHEMA here;'), /meant> SHOW CREATE SCHEMA here;\s+CREATE SCHEMA here/);
});
