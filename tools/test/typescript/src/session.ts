// One stream to one node: frames, request ids and credit. It repeats nothing; Client does.
import { Readable } from 'node:stream';
import * as grpc from '@grpc/grpc-js';
import { Table, tableFromIPC } from 'apache-arrow';
import { Builder, ByteBuffer } from 'flatbuffers';
import * as wire from './wire';

export interface Login {
  /** The 32 bytes of session.fingerprint. */
  fingerprint: Uint8Array;
  user: string;
  /** A password or a token. */
  password: string;
  /** Plain text when absent. */
  tls?: grpc.ChannelCredentials;
}

/** A failure that the server reported. Decide on its code. */
export class ServerError extends Error {
  readonly code: string;

  constructor(failure: wire.FailureT) {
    super(String(failure.message));
    this.code = String(failure.code);
  }
}

/** The stream has ended. A command that had no answer may still apply. */
export class SessionLost extends Error {}

export interface Answer {
  report: wire.ResultT | wire.DomainsT;
  /** The rows of the subscription that the request opened. */
  rows?: AsyncIterable<Table>;
}

interface Pending {
  resolve(answer: Answer): void;
  reject(reason: Error): void;
  rows?: AsyncIterable<Table>;
}

/** The largest --session-frame-limit. */
const largestFrame = 64 << 20;

export class Session {
  /** Settles with the first event, which carries no request id. */
  readonly welcome: Promise<wire.WelcomeT>;
  private greet!: { resolve(welcome: wire.WelcomeT): void; reject(reason: Error): void };
  private readonly channel: grpc.Client;
  private readonly stream: grpc.ClientDuplexStream<Uint8Array, Uint8Array>;
  private readonly pending = new Map<bigint, Pending>();
  private readonly subscriptions = new Map<bigint, Readable>();
  private lastId = 0n;
  private ended?: Error;

  constructor(address: string, login: Login, replaces?: string) {
    this.welcome = new Promise((resolve, reject) => (this.greet = { resolve, reject }));
    this.channel = new grpc.Client(address, login.tls ?? grpc.credentials.createInsecure(), {
      'grpc.max_receive_message_length': largestFrame,
    });
    const metadata = new grpc.Metadata();
    if (replaces) metadata.set('nervix-replaces', replaces);
    this.stream = this.channel.makeBidiStreamRequest<Uint8Array, Uint8Array>(
      '/nervix.Session/Open', (frame) => Buffer.from(frame), (bytes) => bytes, metadata);
    this.stream.on('data', (bytes: Uint8Array) => this.receive(bytes));
    this.stream.on('error', (error) => this.end(new SessionLost(error.message)));
    this.stream.on('end', () => this.end(new SessionLost('the server ended the stream')));
    const credentials = new wire.AuthenticateT([...login.fingerprint], login.user, login.password, 'nervix-typescript');
    this.send(++this.lastId, wire.Action.Authenticate, credentials);
  }

  get open(): boolean {
    return !this.ended;
  }

  /** Sends a request and waits for its one answer. */
  ask(type: wire.Action, action: wire.RequestT['action']): Promise<Answer> {
    return new Promise((resolve, reject) => {
      if (this.ended) return reject(this.ended);
      this.pending.set(++this.lastId, { resolve, reject });
      this.send(this.lastId, type, action);
    });
  }

  /** Ends the session cleanly, which reverts its open transaction. */
  async close(): Promise<void> {
    if (this.ended) return;
    const over = new Promise((resolve) => this.stream.once('status', resolve));
    this.send(0n, wire.Action.Close, new wire.CloseT());
    await over;
  }

  /** Drops the connection as a broken network would. */
  abandon(): void {
    this.end(new SessionLost('the session was abandoned'));
  }

  private send(id: bigint, type: wire.Action, action: wire.RequestT['action']): void {
    if (this.ended) return;
    const builder = new Builder();
    wire.Frame.finishFrameBuffer(builder, new wire.FrameT(wire.Body.Request, new wire.RequestT(id, type, action)).pack(builder));
    this.stream.write(builder.asUint8Array());
  }

  private receive(bytes: Uint8Array): void {
    const event: wire.Event = wire.Frame.getRootAsFrame(new ByteBuffer(bytes)).body(new wire.Event());
    if (event.reportType() === wire.Report.SubscriptionRows) {
      // Unpacking would turn every byte of the rows into a number. The copy aligns them for Arrow.
      const rows: wire.SubscriptionRows = event.report(new wire.SubscriptionRows());
      this.subscriptions.get(rows.subscription())?.push(tableFromIPC(Uint8Array.from(rows.arrowArray()!)));
      return;
    }
    const { request, report } = event.unpack();
    const asked = this.pending.get(request);
    if (report instanceof wire.WelcomeT) {
      this.greet.resolve(report);
    } else if (report instanceof wire.RefusedT || report instanceof wire.ByeT) {
      this.end(report.failure ? new ServerError(report.failure) : new SessionLost('the server said Bye'));
    } else if (report instanceof wire.SubscriptionOpenedT && asked) {
      asked.rows = this.subscribe(report.subscription);
    } else if (report instanceof wire.SubscriptionClosedT) {
      this.finish(report.subscription, report.failure && new ServerError(report.failure));
    } else if (report instanceof wire.ResultT || report instanceof wire.DomainsT) {
      this.pending.delete(request);
      asked?.resolve({ report, rows: asked.rows });
    }
  }

  /** Credit goes back only for what the reader has taken, so the window of the server bounds the queue. */
  private subscribe(subscription: bigint): AsyncIterable<Table> {
    const queue = new Readable({ objectMode: true, read() {} });
    this.subscriptions.set(subscription, queue);
    const credit = () => this.send(0n, wire.Action.Credit, new wire.CreditT(subscription, 1));
    return (async function* () {
      for await (const item of queue) {
        if (item instanceof Error) throw item;
        yield item as Table;
        credit();
      }
    })();
  }

  /** Ends a subscription behind the rows that have come. */
  private finish(subscription: bigint, reason: Error | null): void {
    const queue = this.subscriptions.get(subscription);
    this.subscriptions.delete(subscription);
    if (reason) queue?.push(reason);
    queue?.push(null);
  }

  private end(reason: Error): void {
    if (this.ended) return;
    this.ended = reason;
    this.greet.reject(reason);
    for (const asked of this.pending.values()) asked.reject(reason);
    this.pending.clear();
    for (const subscription of this.subscriptions.keys()) this.finish(subscription, reason);
    this.stream.cancel();
    this.channel.close();
  }
}
