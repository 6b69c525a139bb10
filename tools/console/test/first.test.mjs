import assert from 'node:assert/strict';
import { exec } from 'node:child_process';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { button, control, editor, enter, part, says, setting, summary, until, visit } from './support.mjs';

test('a first visit leads to a running example within a minute', async (t) => {
  const began = performance.now();
  const page = await visit(t);
  await button(page, 'Open in the editor').click();
  await says(editor(page), /CREATE JUNCTION large/);
  await button(page, 'Review').click();
  await button(page, 'Commit').click();
  await says(summary(page), /^Committed/);
  await button(page, 'Show the graph').click();
  await says(page.getByRole('banner'), /Running/);

  await part(page, 'relay large_orders').click();
  await button(page, 'Rows').click();
  await page.getByText('Waiting for rows').waitFor();
  const line = await page.getByText(/^curl /).innerText();
  assert.ok(line.startsWith(`curl localhost:${setting.nodes[0].http.split(':')[1]}/orders `), line);
  await promisify(exec)(line, { env: { PATH: process.env.PATH } });
  await says(page.getByRole('group', { name: 'Rows of large_orders' }), /acme\s+tea\s+120\.5\s+masked/);
  await page.getByText(/^curl /).waitFor({ state: 'hidden' });
  assert.ok(performance.now() - began < 60_000);
});

test('the page outlives a restart of its server', async (t) => {
  const page = await visit(t, 'graph?domain=shop');
  const connection = page.getByRole('status', { name: 'Connection' });
  await says(connection, /node-1 · live/);
  await part(page, 'relay orders').click();
  await button(page, 'Rows').click();
  await page.getByText('Waiting for rows').waitFor();
  await control('stop');
  await says(connection, /reconnecting/);
  await page.getByText(/figures are \d+ s old/).waitFor();
  assert.ok(await part(page, 'junction large').isVisible());
  await control('start');
  await says(connection, /node-1 · live/);
  await until(async () => !(await page.getByText(/figures are/).isVisible()));
  await page.getByText('Waiting for rows').waitFor();
  await says(await enter(page, 'SHOW MODELS;'), /JUNCTION large/);
});
