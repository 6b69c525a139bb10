// node driver.mjs grpc | websocket | chromium ADDRESS is the driver of this library for tools/clientsuite.
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import * as grpc from 'nervix-client';
import * as websocket from 'nervix-client/websocket';
import { openPage } from './chromium.mjs';
import { answering } from './verbs.mjs';

const [way, address] = process.argv.slice(2);
// Node dials each node of the cluster itself. The page has its sessions passed on, as is the default with a password.
const { answer, close } = await {
  grpc: () => ({ answer: answering(grpc, { tls: { ca: readFileSync(process.env.CA_FILE, 'utf8') } }) }),
  websocket: () => ({ answer: answering(websocket, { tls: true, direct: true }) }),
  chromium: () => openPage(address, process.env.CA_FILE),
}[way]();

for await (const line of createInterface({ input: process.stdin })) void answer(line).then(console.log);
await close?.();
process.exit();
