// The package in a browser: sessions over WebSocket.
import { Client } from './client.js';
import type { Options } from './options.js';
import type { Transport } from './session.js';

export * from './api.js';

export interface ConnectOptions extends Options {
  /** True dials wss for an address without a scheme; the default on a page that came by https. */
  tls?: boolean;
  /**
   * Dials other nodes at their own addresses. Otherwise the dialled node passes the session on, which works behind a
   * load balancer but needs a password. The default is true without a password.
   */
  direct?: boolean;
}

/** Connects to `--console-listen` and logs in. An address is HOST:PORT or a URL; by default the host of the page, or else 127.0.0.1:47420. */
export async function connect(options: ConnectOptions = {}): Promise<Client> {
  if (typeof WebSocket === 'undefined') throw new TypeError('there is no WebSocket here; node 20 needs --experimental-websocket');
  const page: Location | undefined = globalThis.location;
  const { tls = page?.protocol === 'https:', direct = !options.password } = options;
  const transport: Transport = {
    addresses: [options.address ?? (page?.host || '127.0.0.1:47420')].flat().map((address) => urlOf(address, tls)),
    locate(node, from) {
      const url = new URL(from);
      if (direct) return node.console && urlOf(node.console, url.protocol === 'wss:');
      url.searchParams.set('node', node.name);
      return node.name && url.href;
    },
    dial,
  };
  return Client.connect(transport, options);
}

function urlOf(address: string, tls: boolean): string {
  const url = new URL(address.includes('://') ? address.replace(/^http/, 'ws') : `${tls ? 'wss' : 'ws'}://${address}`);
  if (url.pathname === '/') url.pathname = '/session';
  return url.href;
}

const dial: Transport['dial'] = (address, replaces, receiver) => {
  const url = new URL(address);
  if (replaces) url.searchParams.set('replaces', replaces);
  const socket = new WebSocket(url, 'nervix.session');
  const early: Uint8Array[] = [];
  const send = (frame: Uint8Array) => (socket.readyState === WebSocket.CONNECTING ? early.push(frame) : socket.send(frame as BufferSource));
  socket.binaryType = 'arraybuffer';
  socket.addEventListener('open', () => early.splice(0).forEach(send));
  socket.addEventListener('message', ({ data }) => receiver.frame(new Uint8Array(data instanceof ArrayBuffer ? data : [])));
  // A page is not told why.
  socket.addEventListener('error', () => receiver.end(new Error('the WebSocket failed: the server is away, or refuses this host or origin')));
  socket.addEventListener('close', ({ code }) => receiver.end(new Error(`the WebSocket was closed with the code ${code}`)));
  return { send, close: () => socket.close() };
};
