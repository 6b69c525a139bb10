// Runs verbs.mjs in a page of Chromium, which it steers by the DevTools protocol over a pipe.
import { spawn } from 'node:child_process';
import { createHash, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

const imports = {
  '@uwdata/flechette': '/node_modules/@uwdata/flechette/src/index.js',
  '@uwdata/wk-geojson': '/node_modules/@uwdata/wk-geojson/dist/index.js',
  flatbuffers: '/node_modules/flatbuffers/mjs/flatbuffers.js',
};
const importMap = JSON.stringify({ imports });
const hash = (bytes) => createHash('sha256').update(bytes).digest('base64');

/** Serves the package under a policy that forbids eval, as a careful site does. */
async function serve(address) {
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url, `http://${address}`);
    if (pathname === '/') {
      response.writeHead(200, { 'Content-Type': 'text/html', 'Content-Security-Policy': `script-src 'self' 'sha256-${hash(importMap)}'` });
      return response.end(`<!doctype html><script type="importmap">${importMap}</script>`);
    }
    const module = await readFile(join(import.meta.dirname, '..', pathname)).catch(() => undefined);
    response.writeHead(module ? 200 : 404, { 'Content-Type': 'text/javascript' }).end(module);
  });
  const [host, port] = address.split(':');
  await once(server.listen(port, host), 'listening');
}

/** Chromium takes no file of authorities, so it is told the keys of the nodes whose folders lie beside that file. */
function keysBeside(authority) {
  const folders = readdirSync(dirname(authority)).filter((name) => name.startsWith('node-'));
  const certificates = folders.map((name) => new X509Certificate(readFileSync(join(dirname(authority), name, 'node.crt'))));
  return certificates.map(({ publicKey }) => hash(publicKey.export({ type: 'spki', format: 'der' })));
}

export async function openPage(address, authority) {
  await serve(address);
  const profile = mkdtempSync(join(tmpdir(), 'nervix-chromium-'));
  const browser = spawn('chromium', [
    '--headless', '--disable-gpu', '--no-first-run', '--remote-debugging-pipe', `--user-data-dir=${profile}`,
    `--ignore-certificate-errors-spki-list=${keysBeside(authority).join(',')}`,
    // It reaches nothing but loopback.
    '--disable-background-networking', '--disable-component-update', '--disable-sync', '--disable-quic', '--no-proxy-server',
    '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
    ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
  ], { stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'] });
  const ended = once(browser, 'exit');

  // Answers are awaited by their id, and events by their method.
  const awaited = new Map();
  const next = (key) => new Promise((resolve) => awaited.set(key, resolve));
  let [unread, ids] = ['', 0];
  browser.stdio[4].setEncoding('utf8').on('data', (text) => {
    const messages = (unread + text).split('\0');
    unread = messages.pop();
    for (const message of messages.map((whole) => JSON.parse(whole))) awaited.get(message.id ?? message.method)?.(message);
  });
  const ask = async (method, params, sessionId) => {
    browser.stdio[3].write(`${JSON.stringify({ id: ++ids, method, params, sessionId })}\0`);
    const { result, error } = await next(ids);
    if (error ?? result.exceptionDetails) throw new Error(`${method}: ${JSON.stringify(error ?? result.exceptionDetails)}`);
    return result;
  };

  const { targetId } = await ask('Target.createTarget', { url: 'about:blank' });
  const { sessionId } = await ask('Target.attachToTarget', { targetId, flatten: true });
  await ask('Page.enable', {}, sessionId);
  await Promise.all([next('Page.loadEventFired'), ask('Page.navigate', { url: `http://${address}/` }, sessionId)]);
  const evaluate = async (expression) => (await ask('Runtime.evaluate', { expression, awaitPromise: true, allowUnsafeEvalBlockedByCSP: false }, sessionId)).result.value;
  await evaluate(`Promise.all([import('/test/verbs.mjs'), import('/build/browser.js')])
    .then(([{ answering }, library]) => { globalThis.answer = answering(library, { tls: true }); })`);
  return {
    answer: (line) => evaluate(`answer(${JSON.stringify(line)})`),
    async close() {
      void ask('Browser.close');
      await ended;
      rmSync(profile, { recursive: true, maxRetries: 10 });
    },
  };
}
