import assert from 'node:assert/strict';
import { test } from 'node:test';
import { order, shop } from './graphs.mjs';
import { apply, button, confirm, control, enter, feed, part, rewrite, run, says, screen, setting, shoot, startSink, summary, until, visit } from './support.mjs';

const ann = { user: 'ann', password: 'a long one' };
await run(`CREATE USER ann WITH PASSWORD '${ann.password}';`);
await run('GRANT ADMIN ON CLUSTER TO ann;');

const connection = (page) => page.getByRole('status', { name: 'Connection' });

async function roles() {
  const { leader } = JSON.parse(await run('SHOW CLUSTER STATUS FORMAT JSON;'));
  return [setting.nodes.find(({ name }) => name === leader), ...setting.nodes.filter(({ name }) => name !== leader)];
}

async function both(page, name) {
  for (const colorScheme of ['dark', 'light']) {
    await page.emulateMedia({ colorScheme });
    await shoot(page, `${name}-${colorScheme}`);
  }
}

test('on a follower, commands and transactions reach the leader', async (t) => {
  const [leader, follower] = await roles();
  await apply(shop('followed', 'http://127.0.0.1:1'));
  const page = await visit(t, 'graph?domain=followed', { node: follower, ...ann });
  await says(connection(page), new RegExp(`${follower.name} · live · ${leader.name} leads`));
  const log = await enter(page, 'BEGIN; CREATE RELAY more SCHEMA big UNBRANCHED;');
  await page.getByRole('link', { name: 'in a transaction · 1 queued' }).waitFor();
  await enter(page, 'COMMIT;');
  await says(log, /transaction committed/);
  await part(page, 'relay more').waitFor();

  // A preview rests on the nodes too.
  await screen(page, 'Edit');
  await rewrite(page, (text) => text.replace('100.0', '250.0'));
  await button(page, 'Review').click();
  await until(() => button(page, 'Commit').isEnabled());
  await run(`CORDON NODE ${follower.name};`);
  await button(page, 'Commit').click();
  await says(page.getByRole('alert'), /has changed since the preview, so nothing was committed/);
  assert.match(await run('SHOW CREATE JUNCTION large;', 'followed'), /100\.0/);
  await button(page, 'Commit').click();
  await says(summary(page), /^Committed/);

  await screen(page, 'Cluster');
  const row = page.getByRole('row', { name: new RegExp(`^${follower.name}`) });
  await says(row, /voter\s+ok\s*cordoned/);
  await button(row, 'Uncordon…').click();
  await confirm(page, new RegExp(`UNCORDON NODE ${follower.name};`), 'Uncordon');
  await button(row, 'Cordon…').waitFor();
  assert.match(await connection(page).innerText(), new RegExp(`^${follower.name}`), 'it still reads from its own node');
});

test('without a password, a follower names the console of the leader', async (t) => {
  const [leader, follower] = await roles();
  const page = await visit(t, 'cluster', { node: follower });
  assert.match(await page.getByRole('link', { name: 'Open its console' }).getAttribute('href'), new RegExp(`^http://${leader.console}/console/#/cluster`));
  await says(await enter(page, 'CREATE DOMAIN never;'), /another node leads/);
  await says(await enter(page, 'SHOW USERS;'), /ann password=set/);
});

test('a revoked right ends the graph and its rows', async (t) => {
  const [, follower] = await roles();
  await apply(shop('guarded', 'http://127.0.0.1:1'));
  await run("CREATE USER rob WITH PASSWORD 'only reading';");
  await run('GRANT READ ON DOMAIN guarded TO rob;');
  const page = await visit(t, 'graph?domain=guarded&part=relay.orders', { node: follower, user: 'rob', password: 'only reading' });
  await button(page, 'Rows').click();
  await page.getByText('Waiting for rows').waitFor();
  await run('REVOKE READ ON DOMAIN guarded FROM rob;');
  await page.getByText('Needs GRANT READ ON DOMAIN guarded TO rob').waitFor();
  await says(page.getByRole('alert'), /subscription.*ended/);
});

test('a part on a silent node shows no answer', async (t) => {
  await apply(shop('silent', (await startSink(t)).url));
  const [leader, ...followers] = await roles();
  const { parts } = JSON.parse(await run('SHOW GRAPH FORMAT JSON;', 'silent'));
  const far = parts.find(({ kind, owners }) => kind !== 'relay' && owners.length === 1 && owners[0] !== leader.name);
  assert.ok(followers.some(({ name }) => name === far.owners[0]));
  feed(t, '/silent', 300, order, { node: leader });
  const page = await visit(t, 'graph?domain=silent', { node: leader, ...ann });
  await button(page, 'Owner').click();
  await part(page, 'deduplicator once, [1-9].*/s').waitFor();
  await both(page, 'three-owners');
  await control('freeze', far.owners[0]);
  try {
    await part(page, `${far.kind} ${far.name}, (! cause, )?no answer`).waitFor();
    await both(page, 'three-silent');
    await screen(page, 'Domains');
    await says(page.getByRole('row', { name: /^silent/ }), /no answer|and \d more/);
    await both(page, 'three-domains');
    await screen(page, 'Cluster');
    await page.getByText('2 of 3 voters answer: one more loss stops changes.').waitFor();
    await both(page, 'three-cluster');
  } finally {
    await control('thaw', far.owners[0]);
    await control('settle');
  }
});

test('a commit outlives its leader', async (t) => {
  const sink = await startSink(t);
  const [leader, follower] = await roles();
  // With no part on the leader, its loss leaves the change as it was planned.
  await run(`CORDON NODE ${leader.name};`);
  await apply(shop('killed', sink.url));
  const page = await visit(t, 'edit?domain=killed', { node: follower, ...ann });
  await rewrite(page, (text) => text.replace(' INTO orders;', ' FILTER WHERE amount > 0.0 INTO orders;'));
  // The commit waits for the drain.
  sink.stall();
  feed(t, '/killed', 100, order, { node: follower });
  await button(page, 'Review').click();
  await page.getByText(/to_db holds rows up now/).waitFor();
  await part(page, 'emitter to_db').waitFor();
  await button(page, 'Commit').click();
  await until(async () => assert.match(await run('SHOW TRANSACTIONS;'), /domain=killed state=COMMITTING/));
  await control('kill', leader.name);
  await says(summary(page), /Outcome unknown/);
  assert.ok(await part(page, 'emitter to_db').isVisible());
  sink.resume();
  await until(async () => assert.match(await summary(page).innerText(), /^Committed/), 60_000);
  assert.match(await run('SHOW CREATE INGESTOR orders_in;', 'killed'), /FILTER WHERE/);
  await until(async () => assert.doesNotMatch(await connection(page).innerText(), new RegExp(`${leader.name}|no leader|reconnecting`)));
  await says(await enter(page, 'CREATE DOMAIN after;'), /created domain 'after'/);

  // A visit without a quorum still shows the graph.
  await control('kill', setting.nodes.find((node) => node !== leader && node !== follower).name);
  const alone = await visit(t, 'graph?domain=killed', { node: follower, ...ann });
  await part(alone, 'emitter to_db').waitFor();
  await says(connection(alone), /live · no leader/);
  await shoot(alone, 'three-alone');
  await screen(alone, 'Cluster');
  await alone.getByText('1 of 3 voters answer: nothing can be changed.').waitFor();
});
