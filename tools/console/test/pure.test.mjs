// What needs neither a browser nor a server: the layout, the view, the cards of a review, and texts.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import ELK from 'elkjs/lib/elk.bundled.js';
import { buildSync } from 'esbuild';

const modules = ['graph/layout', 'graph/view', 'graph/looks', 'review/cards', 'dock/kept', 'ui/format'];
const { outputFiles: [bundle] } = buildSync({
  stdin: { contents: modules.map((name) => `export * from './${name}';`).join(''), resolveDir: join(import.meta.dirname, '../src') }, bundle: true, format: 'esm', write: false,
});
const { cardsOf, keptRowOf, layOut, legible, mapSize, settled, shows, throughput, visible } = await import(`data:text/javascript,${encodeURIComponent(bundle.text)}`);

/** Lays out chains of parts such as `junction.a relay.b@branch`. */
function laid(...chains) {
  const named = chains.map((chain) => chain.split(' ').map((word) => word.split('@')));
  const parts = [...new Map(named.flat())].map(([id, branch = '']) => ({ id, kind: id.split('.')[0], name: id.split('.')[1], branch, table: id.endsWith('table') }));
  const edges = named.flatMap((chain) => chain.slice(1).map(([to], at) => ({ id: `${chain[at][0]} ${to}`, from: chain[at][0], to, kind: 'rows' })));
  return layOut({ parts, edges }, 'live', (request) => new ELK().layout(request));
}

test('a relay between two steps is a label, unless it is a table', async () => {
  const { boxes } = await laid('ingestor.a relay.one junction.b relay.table junction.c relay.two emitter.d', 'relay.two emitter.e');
  assert.deepEqual(['one', 'table', 'two'].map((name) => boxes.get(`relay.${name}`).figure), ['label', 'table', 'relay']);
  assert.ok(boxes.get('junction.b').x - boxes.get('ingestor.a').x < 1.6 * boxes.get('ingestor.a').width);
});

test('parts outside of a branch stand beside it, and a branch has one ground', async () => {
  const { boxes, grounds } = await laid(
    'relay.all reingestor.a relay.b@key junction.c@key relay.d@key junction.e@key', 'relay.all junction.f relay.g junction.h relay.i emitter.j', 'relay.all reingestor.k relay.l@key');
  assert.equal(boxes.get('junction.h').x, boxes.get('junction.c').x);
  assert.deepEqual(grounds.map(({ branch, parts, names }) => [branch, parts.length, names.length]), [['key', 5, 2]]);
});

test('a picture opens legibly with its target in sight, and clear of the map', () => {
  const room = { width: 1100, height: 740 };
  for (const whole of [{ width: 3000, height: 2000 }, { width: 3000, height: 700 }, { width: 900, height: 2000 }, { width: 1170, height: 740 }]) {
    for (const [right, down] of [[0, 0], [1, 0], [0, 1], [1, 1], [0.5, 0.5]]) {
      const target = { x: right * (whole.width - 150), y: down * (whole.height - 80), width: 150, height: 80 };
      const [view, map] = [settled(undefined, whole, room, target), mapSize(whole, room)];
      assert.ok(view.scale * 12 >= 11);
      assert.ok(shows(view, target, { ...room, width: room.width - map.width - 24 }) || shows(view, target, { ...room, height: room.height - map.height - 56 }), JSON.stringify([whole, target]));
      assert.deepEqual(settled(view, whole, room, target), view, 'it then stays');
    }
  }
});

test('a small picture is shown whole, and a view that the user has chosen stays', () => {
  const [whole, room] = [{ width: 600, height: 300 }, { width: 1100, height: 740 }];
  assert.ok(shows(settled(undefined, whole, room, { x: 450, y: 220, width: 150, height: 80 }), { x: 0, y: 0, ...whole }, room));
  const [large, own] = [{ width: 9000, height: 9000 }, { x: -200, y: -300, scale: 0.4, own: true }];
  assert.deepEqual(settled(own, large, room), own);
  assert.equal(settled(own, large, room, { x: 0, y: 0, width: 150, height: 80 }).scale, legible);
});

test('a step shows in and out only where they differ', () => {
  assert.deepEqual([[200, 195], [200, 100], [0, 0], []].map(([rowsIn, rowsOut]) => throughput({ rowsIn, rowsOut })), ['200/s', '200 → 100/s', '0/s', '–']);
});

test('what discards comes first, and only equal differences fold', () => {
  const entry = (text, diff, discards = false) => ({ text, discards, difference: { action: 'replace', diff } });
  const cards = cardsOf([
    entry('a', ['  a (', '-   id I64', '+   id I64,', '+   note STRING']), entry('b', ['- b (n F64);', '+ b (n F64, note STRING);']),
    entry('c', ['+   note STRING OPTIONAL']), entry('d', undefined), entry('e', undefined), entry('f', ['+   note STRING'], true),
  ]);
  assert.deepEqual(cards.map((card) => card.map(({ text }) => text).join('')), ['f', 'ab', 'c', 'd', 'e']);
});

test('the rows of a table keep every digit and character', () => {
  const { branch, values } = keptRowOf('key={"k":"a payload={"} payload={"n":9223372036854775807,"s":"\\",}:\\\\","v":[1,{"x":[]}],"e":""}');
  assert.equal(branch, '{"k":"a payload={"}');
  assert.deepEqual([...values], [['n', '9223372036854775807'], ['s', '"\\",}:\\\\"'], ['v', '[1,{"x":[]}]'], ['e', '""']]);
  assert.deepEqual(keptRowOf('{}'), { branch: '', values: new Map() });
});

test('control and direction characters are escapes', () => {
  assert.equal(visible('a\u202Eb\n\u0000é👩‍🔬'), 'a\\u202Eb\\n\\u0000é👩‍🔬');
  assert.equal(visible('a\r\n\tb', true), 'a\\r\n\tb');
});
