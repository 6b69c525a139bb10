// What the files of cases share. console_test.go starts the servers of each.
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import { setTimeout as rest } from 'node:timers/promises';
import { promisify } from 'node:util';
import { chromium } from 'playwright-core';

export const setting = JSON.parse(process.argv[2]);
export const repository = join(import.meta.dirname, '../../..');
export const scratch = mkdtempSync(join(tmpdir(), 'nervix-console-'));
export const textOf = (path) => readFileSync(join(repository, path), 'utf8');

const patience = 20_000;

const browser = await chromium.launch({
  executablePath: execFileSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).trim(),
  args: [
    // It reaches nothing but loopback.
    '--disable-background-networking', '--disable-component-update', '--disable-sync', '--disable-quic', '--no-first-run', '--no-proxy-server',
    '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1', '--disable-gpu', '--font-render-hinting=none', '--disable-lcd-text',
  ],
});

after(async () => {
  await browser.close();
  rmSync(scratch, { recursive: true });
});

/** Opens the console. Any violation of the policy, error of the page or request to another origin fails the case. */
export async function visit(t, place = '', { node = setting.nodes[0], user, password = setting.password, prepare, ...options } = {}) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 }, ...options });
  context.setDefaultTimeout(patience);
  // With this, a change of the page needs `node build.mjs` and no new server.
  if (process.env.CONSOLE_FROM_DISK) {
    await context.route(/\/console\/(assets\/.*)?$/, async (route) => {
      const path = join(repository, 'generated/console/files', route.request().url().split('/console/')[1] || 'index.html');
      const policy = (await fetch(`http://${node.console}/console/`, { method: 'HEAD' })).headers.get('Content-Security-Policy');
      await route.fulfill({ path, headers: { 'Content-Security-Policy': policy } });
    });
    await context.grantPermissions(['local-network-access']);
  }
  const page = await context.newPage();
  const faults = [];
  const judge = (url) => /^(data|blob):/.test(url) || new URL(url).host === node.console || faults.push(`a request to ${url}`);
  context.on('request', (request) => judge(request.url()));
  page.on('websocket', (socket) => judge(socket.url()));
  page.on('pageerror', (error) => faults.push(error.stack));
  page.on('dialog', (dialog) => faults.push(`a script has run: ${dialog.message()}`));
  page.on('console', (message) => /Content.Security.Policy/i.test(message.text()) && faults.push(message.text()));
  t.after(async () => {
    await shoot(page, `last-${t.name.replace(/\W+/g, '-').slice(0, 60)}`);
    await context.close();
    assert.deepEqual(faults, []);
  });
  // With this, each layout is late by so many milliseconds. A case that does not wait for its graph then fails every time.
  if (process.env.CONSOLE_LATE_LAYOUT) {
    await page.addInitScript((millis) => {
      const { postMessage } = Worker.prototype;
      Worker.prototype.postMessage = function (message) { setTimeout(() => postMessage.call(this, message), millis); };
    }, Number(process.env.CONSOLE_LATE_LAYOUT));
  }
  await prepare?.(page);
  await page.goto(`http://${node.console}/console/#/${place}`);
  if (password && !setting.password) await button(page, 'Sign out').click(); // The superuser is signed in at once.
  if (password) await signIn(page, user ?? 'admin', password);
  return page;
}

/** For `prepare`: passes each frame of the page through a function. One that returns nothing cuts the connection after the frame. */
export const intercept = (pass) => (page) => page.routeWebSocket(/session/, (socket) => {
  const server = socket.connectToServer();
  socket.onMessage((frame) => {
    const passed = pass(frame);
    server.send(passed ?? frame);
    if (!passed) void Promise.all([socket.close(), server.close()]);
  });
});

export async function signIn(page, user, password) {
  await page.getByLabel('User', { exact: true }).fill(user);
  await page.getByLabel('Password or token').fill(password);
  await page.keyboard.press('Enter');
}

/** Screenshots are looked at, and not compared. */
export async function shoot(page, name) {
  if (process.env.CONSOLE_SCREENSHOTS) await page.screenshot({ path: join(process.env.CONSOLE_SCREENSHOTS, `${name}.png`) });
}

/** Repeats a look until it neither throws nor gives something false. */
export async function until(look, millis = patience) {
  for (const deadline = performance.now() + millis; ; await rest(50)) {
    try {
      const found = await look();
      if (found !== false && found !== null) return found;
      assert.fail(`this never held: ${look}`);
    } catch (error) {
      if (performance.now() > deadline) throw error;
    }
  }
}

export const says = (locator, pattern) => until(async () => assert.match(await locator.innerText(), pattern));
export const button = (within, name) => within.getByRole('button', { name, exact: typeof name === 'string' });
export const part = (page, name) => page.getByRole('group', { name: /^Graph of/ }).getByRole('button', { name: new RegExp(`^${name}(,|$)`) });
export const screen = (page, name) => page.getByRole('navigation').getByRole('link', { name }).click();
export const editor = (page) => page.getByRole('textbox', { name: /^Text of/ });
export const summary = (page) => page.getByRole('status', { name: 'Summary' });

/** Whether all of a part lies in the window, with nothing on top of it. */
export const inSight = (locator) => locator.evaluate((element) => {
  const { left, right, top, bottom } = element.querySelector('.box').getBoundingClientRect();
  return [[left + 5, top + 12], [right - 5, top + 12], [left + 5, bottom - 12], [right - 5, bottom - 12]].every(([x, y]) => element.contains(document.elementFromPoint(x, y)));
});

/** Selects a part, also one that is out of sight. */
export const pick = (page, name) => part(page, name).dispatchEvent('click');

/** Answers the question of a button, whose statement must be this one. */
export async function confirm(page, statement, verb) {
  const dialog = page.getByRole('dialog');
  await says(dialog, statement);
  await button(dialog, verb).click();
}

/** Enters a text at the prompt, and returns the transcript. */
export async function enter(page, text) {
  await page.getByRole('tab', { name: 'Prompt' }).click();
  await page.getByLabel('Statement', { exact: true }).fill(text);
  await page.keyboard.press('Enter');
  return page.getByRole('log');
}

/** Only the visible lines of the editor are in the page, so its text comes from Download. */
export async function edited(page) {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download').click()]);
  return readFileSync(await download.path(), 'utf8');
}

/** Changes the text of the editor as pasting does. */
export async function rewrite(page, change) {
  const before = await edited(page);
  assert.notEqual(change(before), before);
  await editor(page).press('Control+a');
  await page.keyboard.insertText(change(before));
}

export async function cli(...flags) {
  const env = { ...process.env, NERVIX_ADDRESS: setting.nodes.map(({ session }) => session).join(), NERVIX_PASSWORD: setting.password };
  return (await promisify(execFile)(setting.cli, flags, { env, maxBuffer: 1 << 26 })).stdout;
}

export const run = (text, domain) => cli(...(domain ? ['--domain', domain] : []), '--output', 'plain', '-c', text);

let files = 0;

export function apply(text) {
  const path = join(scratch, `${++files}.nspl`);
  writeFileSync(path, text);
  return cli('apply', path, '--yes');
}

export async function control(action, node = 'node-1') {
  const answer = await fetch(`${setting.control}/${action}/${node}`, { method: 'POST' });
  assert.ok(answer.ok, await answer.text());
}

/** Posts records, or lines as they are, and returns the status. */
export async function post(path, records, { node = setting.nodes[0], signal } = {}) {
  const body = records.map((record) => (typeof record === 'string' ? record : JSON.stringify(record))).join('\n');
  const answer = await fetch(`http://${node.http}${path}`, { method: 'POST', headers: { 'Content-Type': 'application/x-ndjson' }, body, signal });
  await answer.arrayBuffer();
  return answer.status;
}

/** Posts records at a rate until the case ends. The clock says how many are due, so a late turn makes up for itself. */
export function feed(t, path, perSecond, record, { node, millis = 50 } = {}) {
  const [began, over] = [performance.now(), new AbortController()];
  let [sent, open] = [0, 0];
  const timer = setInterval(() => {
    const records = Array.from({ length: Math.floor(((performance.now() - began) * perSecond) / 1000) - sent }, () => record(sent++));
    if (records.length === 0 || open >= 32) return;
    open++;
    void post(path, records, { node, signal: AbortSignal.any([over.signal]) }).catch(() => {}).then(() => open--);
  }, millis).unref();
  t.after(() => [clearInterval(timer), over.abort()]);
}

/** An HTTP sink that can stop answering. */
export async function startSink(t) {
  let held;
  const server = createServer((request, response) => request.resume().on('end', () => (held ? held.push(response) : response.end())));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const sink = {
    url: `http://127.0.0.1:${server.address().port}`,
    stall: () => (held = []),
    resume() {
      for (const response of held ?? []) response.end();
      held = undefined;
    },
  };
  t.after(() => [server.close(), server.closeAllConnections()]);
  return sink;
}

/** Reads a figure such as 1.2k/s. */
export function rateIn(text) {
  const [, digits, unit] = /([\d.]+)([kM]?)\/s/.exec(text) ?? [];
  return Number(digits) * { '': 1, k: 1e3, M: 1e6 }[unit];
}
