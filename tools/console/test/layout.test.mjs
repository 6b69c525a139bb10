import assert from 'node:assert/strict';
import { copyFileSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { regions } from './graphs.mjs';
import { apply, part, repository, run, says, scratch, shoot, textOf, until, visit } from './support.mjs';

/** Runs in the page, and returns what is wrong with its picture. */
function flaws() {
  const found = [];
  const parts = [...document.querySelectorAll('[data-part]')].map((element) => ({ element, id: element.dataset.part, box: element.querySelector('.box').getBoundingClientRect() }));
  const within = ({ x, y }, box) => x > box.left + 0.5 && x < box.right - 0.5 && y > box.top + 0.5 && y < box.bottom - 0.5;
  const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  for (const { element, id, box } of parts) {
    for (const other of parts) if (id < other.id && overlap(box, other.box)) found.push(`${id} overlaps ${other.id}`);
    for (const text of element.querySelectorAll('text:not(.below, .flag *)')) {
      const { left, right, width } = text.getBoundingClientRect();
      if (width > 0 && (left < box.left || right > box.right)) found.push(`${text.textContent} sticks out of ${id}`);
    }
    if (!element.querySelector('title').textContent.includes(id.split('.')[1])) found.push(`${id} has no tooltip`);
  }
  for (const edge of document.querySelectorAll('[data-edge]')) {
    const line = edge.querySelector('.line');
    const [length, matrix] = [line.getTotalLength(), line.getScreenCTM()];
    const points = Array.from({ length: Math.ceil(length / 16) }, (_, at) => line.getPointAtLength(at * 16).matrixTransform(matrix));
    for (const { id, box } of parts) if (points.some((point) => within(point, box))) found.push(`${edge.dataset.edge} crosses ${id}`);
    const from = parts.find(({ id }) => edge.dataset.edge.startsWith(`${id} `)).box;
    if (Math.abs(points[0].x - from.right) > 2 || points[0].y < from.top || points[0].y > from.bottom) found.push(`${edge.dataset.edge} begins nowhere`);
  }
  return found;
}

/** Waits for the whole graph of a domain, and judges its picture. */
async function judge(page, domain) {
  const { parts, edges } = JSON.parse(await run('SHOW GRAPH FORMAT JSON;', domain));
  await page.evaluate((hash) => (location.hash = hash), `#/graph?domain=${domain}`);
  const picture = page.getByRole('group', { name: `Graph of ${domain}`, exact: true });
  await until(async () => assert.equal(await picture.locator('[data-part]').count(), parts.length));
  assert.equal(await picture.locator('[data-edge]').count(), edges.length);
  assert.deepEqual(await page.evaluate(flaws), [], domain);
}

test('every graph of the manual is drawn without a flaw', async (t) => {
  const pages = ['README.md', ...readdirSync(join(repository, 'spec/manual')).filter((name) => name.endsWith('.md')).map((name) => `spec/manual/${name}`)];
  // Those with parameters, or that need other files of their page, cannot be applied here.
  const texts = pages.flatMap((path) => Array.from(textOf(path).matchAll(/^```sql\n([^`]*?CREATE (?:\w+ )?DOMAIN [^`]*?)^```/gm), ([, text]) => text))
    .filter((text) => !/\$\{|UPLOAD RESOURCE/.test(text));
  const page = await visit(t);
  let drawn = 0;
  for (const [at, text] of texts.entries()) {
    // They never start, so none dials the systems that it names.
    const domain = `manual_${at}`;
    const refusal = await apply(text.replace(/(CREATE (?:\w+ )?DOMAIN|^USE) \w+/gm, `$1 ${domain}`).replace(/^START\b.*;/gm, '')).then(() => '', ({ stderr }) => stderr);
    if (refusal.includes('unknown_reference')) continue;
    assert.equal(refusal, '');
    drawn++;
    await judge(page, domain);
    await shoot(page, `layout-${domain}`);
    await run(`DROP DOMAIN ${domain};`);
  }
  t.diagnostic(`${drawn} of ${texts.length} graphs`);
  assert.ok(drawn > 35);
});

test('every kind of step and edge is drawn, with long names and shared sinks', async (t) => {
  const long = 'a_name_that_is_much_too_long_for_any_box_of_the_picture';
  mkdirSync(join(scratch, 'module'));
  copyFileSync(join(repository, 'tools/test/guest/second.wasm'), join(scratch, 'module/guest.wasm'));
  await apply(`CREATE DOMAIN kinds;
CREATE RESOURCE code;
UPLOAD RESOURCE code VERSION 'module';
CREATE BRANCH by_user (user STRING) TTL 1h;
CREATE BRANCH by_page (page STRING) TTL 1h;
CREATE SCHEMA visit (user STRING, page STRING);
CREATE RELAY visits SCHEMA visit BRANCHED BY by_user WITH MATERIALIZED STATE LAST BY TIMESTAMP;
CREATE RELAY ${long} SCHEMA visit BRANCHED BY by_user;
CREATE RELAY lonely SCHEMA visit BRANCHED BY by_user;
CREATE RELAY scored SCHEMA visit BRANCHED BY by_page;
CREATE CORRELATOR pair LEFT FROM visits RIGHT FROM ${long} CORRELATE WHERE left.page = right.page MATCH LATEST MAX TIME 30s
  ON CORRELATION TIMEOUT SEND TO lonely, DROP INTO pairs SET user = left.user, page = left.page;
CREATE JUNCTION enrich FROM lonely USING MATERIALIZED STATE visits REQUIRED SKIP TO pairs INHERIT ALL;
CREATE REINGESTOR regroup FROM pairs INTO of_page BRANCHED BY by_page;
CREATE DEDUPLICATOR first FROM of_page DEDUPLICATE ON page MAX TIME 1h INTO firsts;
CREATE WASM PROCESSOR score FROM firsts USING RESOURCE code FILE 'guest.wasm' MAX FUEL 1000000 MAX MEMORY 64MiB BRANCHED BY by_page TO scored ON MESSAGE ERROR LOG;
CREATE CLIENT far TYPE HTTP CONFIG {'endpoint' = 'http://127.0.0.1:1'};
CREATE RELAY skipped SCHEMA visit BRANCHED BY by_page;
CREATE JUNCTION skip FROM firsts TO skipped INHERIT ALL;
CREATE EMITTER both FROM scored, skipped TO HTTP far PATH '/' ENCODE JSON;`);
  const page = await visit(t);
  await judge(page, 'kinds');
  for (const name of ['correlator pair', 'reingestor regroup', 'deduplicator first', 'wasm processor score', `relay ${long}`]) await part(page, name).waitFor();
  const drawn = await page.getByRole('group', { name: 'Graph of kinds' }).textContent();
  for (const word of ['by_user', 'by_page', 'left', 'right', 'timeout', 'state', 'a_name_that_is_much_too…']) assert.ok(drawn.includes(word), word);
});

test('100 parts are drawn whole, and of more than 300 the neighbours', async (t) => {
  const page = await visit(t);
  await apply(regions('hundred', 'http://127.0.0.1:1').replace('START;', ''));
  await judge(page, 'hundred');
  await apply(regions('vast', 'http://127.0.0.1:1', 25).replace('START;', ''));
  await page.getByLabel('Domain', { exact: true }).selectOption('vast');
  await page.getByLabel('Find a step', { exact: true }).fill('ship_region_20');
  await says(page.getByRole('main'), /of 304 steps and relays that are nearest/);
  await page.keyboard.press('Enter');
  await part(page, 'relay region_20_sums').waitFor();
  assert.deepEqual(await page.evaluate(flaws), []);
});
