import assert from 'node:assert/strict';
import { test } from 'node:test';
import { shop } from './graphs.mjs';
import { apply, button, confirm, editor, enter, part, run, says, screen, setting, signIn, until, visit } from './support.mjs';

await apply(shop('shop', 'http://127.0.0.1:1'));

test('a wrong password is told, the right one connects, and nothing keeps it', async (t) => {
  const page = await visit(t, '', { password: 'wrong' });
  await says(page.getByRole('alert'), /Wrong user or password/);
  await signIn(page, 'admin', setting.password);
  await says(page.getByRole('status', { name: 'Connection' }), /node-1 · live/);
  assert.deepEqual(await page.context().cookies(), []);
  assert.ok(!(await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, location.href]))).includes(setting.password));
  await page.reload();
  await button(page, 'Sign in').waitFor();
});

test('users, rights and tokens are managed by statements that are shown', async (t) => {
  const page = await visit(t, 'access');
  await button(page, 'New user…').click();
  await page.getByLabel('Name').fill('ann');
  await page.getByLabel('Password').fill(`it's "quoted"`);
  await confirm(page, /CREATE USER ann WITH PASSWORD '…';/, 'Create');
  const row = page.getByRole('table', { name: 'Users' }).getByRole('row', { name: /^ann/ });
  await button(row, 'Grant…').click();
  await page.getByRole('combobox', { name: 'Right' }).selectOption('CHANGE');
  await confirm(page, /GRANT CHANGE ON DOMAIN shop TO ann;/, 'Grant');
  await says(row, /CHANGE on shop/);
  await button(row, 'New token…').click();
  await page.getByLabel('Name').fill('deploy');
  await confirm(page, /CREATE TOKEN deploy FOR ann EXPIRES IN 90d;/, 'Create');
  const token = await page.getByRole('textbox', { name: 'Token' }).inputValue();
  await button(page, 'Done').click();
  await says(await enter(page, 'SHOW TOKENS;'), /CREATE TOKEN deploy[^]*deploy user=ann/);
  assert.ok(!(await page.content()).includes(token));

  await part(await visit(t, 'graph?domain=shop', { user: 'ann', password: `it's "quoted"` }), 'junction large').waitFor();
  const other = await visit(t, '', { user: '', password: token });
  await says(other.getByRole('banner'), /\bann\b/);
  await button(page.getByRole('table', { name: 'Tokens' }), 'Drop…').click();
  await confirm(page, /DROP TOKEN deploy FOR ann;/, 'Drop');
  await says(other.getByRole('alert'), /no longer accepts this login/);
});

test('a reader sees masked text, and is told which grant it lacks', async (t) => {
  await run("CREATE USER rob WITH PASSWORD 'only reading';");
  await run('GRANT READ ON DOMAIN shop TO rob;');
  const prepare = (fresh) => fresh.addInitScript(() => sessionStorage.setItem('nervix.draft admin shop', '{}'));
  const page = await visit(t, 'edit?domain=shop', { user: 'rob', password: 'only reading', prepare });
  await says(page.getByRole('status', { name: 'Draft' }), /read-only/);
  assert.deepEqual(await page.evaluate(() => Object.keys(sessionStorage)), []);
  await part(page, 'junction large').waitFor();
  await says(editor(page), /<masked>/);
  assert.equal(await page.getByRole('list', { name: 'Problems' }).count(), 0);
  assert.equal(await editor(page).getAttribute('aria-readonly'), 'true');
  assert.ok(await button(page, 'Stop').isDisabled());
  assert.equal(await button(page, 'Stop').getAttribute('title'), 'Needs GRANT CHANGE ON DOMAIN shop TO rob');
  await says(await enter(page, 'STOP;'), /permission_denied/);
  await screen(page, 'Access');
  await says(page.getByRole('table', { name: 'Users' }), /rob\s+READ on shop/);
  await run('GRANT CHANGE ON DOMAIN shop TO rob;');
  await until(() => button(page, 'Stop').isEnabled());
});
