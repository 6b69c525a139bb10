// The package in node: sessions over gRPC.
import * as grpc from '@grpc/grpc-js';
import { Client } from './client.js';
import type { Options } from './options.js';
import type { Transport } from './session.js';

export * from './api.js';

export interface ConnectOptions extends Options {
  /** True trusts the authorities of the system; the texts are PEM. Without it nothing protects the password. */
  tls?: boolean | { ca?: string; cert?: string; key?: string };
}

/** The largest --session-frame-limit. */
const largestFrame = 64 << 20;

/** Connects to `--grpc-listen`, by default 127.0.0.1:47391, and logs in. */
export async function connect(options: ConnectOptions = {}): Promise<Client> {
  const { ca, key, cert } = typeof options.tls === 'object' ? options.tls : {};
  const pem = (text?: string) => (text === undefined ? null : Buffer.from(text));
  const credentials = options.tls ? grpc.credentials.createSsl(pem(ca), pem(key), pem(cert)) : grpc.credentials.createInsecure();
  const transport: Transport = {
    addresses: [options.address ?? '127.0.0.1:47391'].flat(),
    locate: (node) => node.endpoint,
    dial(address, replaces, receiver) {
      const channel = new grpc.Client(address, credentials, {
        'grpc.max_receive_message_length': largestFrame,
        'grpc.enable_http_proxy': 0,
        // A shared connection would hand its backoff, or its silent death, on to the next session.
        'grpc.use_local_subchannel_pool': 1,
      });
      const metadata = new grpc.Metadata();
      if (replaces) metadata.set('nervix-replaces', replaces);
      const stream = channel.makeBidiStreamRequest<Uint8Array, Uint8Array>(
        '/nervix.Session/Open', (frame) => Buffer.from(frame.buffer, frame.byteOffset, frame.length), (bytes) => bytes, metadata);
      stream.on('data', receiver.frame);
      // The status may overtake the last frames, which say more.
      stream.on('error', (error: grpc.ServiceError) => setImmediate(() => receiver.end(new Error(error.details))));
      stream.on('end', () => setImmediate(() => receiver.end(new Error('the server ended the stream'))));
      return {
        send: (frame) => stream.write(frame),
        close() {
          stream.cancel();
          channel.close();
        },
      };
    },
  };
  return Client.connect(transport, options);
}
