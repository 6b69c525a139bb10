// One stream to one node: the login, request ids and keep-alive. It repeats nothing.
import { failure, NervixError } from './errors.js';
import { type Action, decode, encode } from './frame.js';
import type { Options } from './options.js';
import { Changes, farewell, within } from './waiting.js';
import * as wire from './wire.js';

/** Carries frames: gRPC or WebSocket. */
export interface Transport {
  /** The addresses to begin with. */
  addresses: string[];
  /** Calls the receiver only after it has returned. Frames may be sent at once. */
  dial(address: string, replaces: string, receiver: { frame(bytes: Uint8Array): void; end(cause: Error): void }): Link;
  /** Where to reach a node that the server at an address has named; empty if nowhere. */
  locate(node: wire.ClusterNode, from: string): string;
}

export interface Link {
  send(frame: Uint8Array): void;
  close(): void;
}

const fingerprint = Uint8Array.from(wire.fingerprint.match(/../g)!, (digits) => parseInt(digits, 16));

export class Session {
  welcome!: wire.Welcome;
  /** Why the session is over. */
  ended?: NervixError;
  /** These are called in the order of the server, before any waiter goes on. */
  onEvent?: (event: wire.Event) => void;
  onEnd?: (reason: NervixError) => void;

  private readonly link: Link;
  private readonly changes = new Changes();
  private readonly calls = new Map<bigint, { answer?: wire.Report }>();
  private lastId = 0n;
  private watch?: ReturnType<typeof setInterval>;
  private silences = 0;

  private constructor(transport: Transport, readonly address: string, replaces: string) {
    this.link = transport.dial(address, replaces, { frame: (bytes) => this.receive(bytes), end: (cause) => this.drop(cause) });
  }

  static async open(transport: Transport, address: string, replaces: string, options: Options, millis: number, signal?: AbortSignal): Promise<Session> {
    const session = new Session(transport, address, replaces);
    try {
      session.post({ is: 'Authenticate', fingerprint, user: options.user ?? 'admin', password: options.password ?? '', client: 'nervix-client' });
      await within([signal], millis, (bound) => session.changes.until(() => session.welcome ?? session.ended, bound));
    } catch (error) {
      session.drop(error);
      signal?.throwIfAborted();
    }
    if (session.ended) throw session.ended;
    session.watch = setInterval(() => session.probe(), options.keepAliveMillis ?? 15_000);
    return session;
  }

  /** Sends a request, and returns its id. */
  post(action: Action): bigint {
    const frame = encode(++this.lastId, action);
    const limit = this.welcome?.limits.frameBytes;
    if (limit && frame.length > limit) throw failure('frame_too_large', `a frame has ${frame.length} bytes, at most ${limit} are accepted`);
    if (!this.ended) this.link.send(frame);
    return this.lastId;
  }

  /** Sends a request and waits for its one answer. */
  async ask(action: Action, signal?: AbortSignal): Promise<wire.Report> {
    signal?.throwIfAborted();
    const request = this.post(action);
    const call: { answer?: wire.Report } = {};
    this.calls.set(request, call);
    try {
      await this.changes.until(() => call.answer ?? this.ended, signal);
    } catch (reason) {
      this.post({ is: 'Cancel', request });
      throw reason;
    } finally {
      this.calls.delete(request);
    }
    if (!call.answer) throw this.ended;
    return call.answer;
  }

  /** Whether somebody still waits for the answer to a request. */
  awaits(request: bigint): boolean {
    return this.calls.has(request);
  }

  /** Ends the session cleanly, which reverts its open transaction. */
  async close(signal?: AbortSignal): Promise<void> {
    this.post({ is: 'Close' });
    await within([signal], farewell, (bound) => this.changes.until(() => this.ended, bound)).catch((cause) => this.drop(cause));
  }

  /** Ends the session as a broken network would. */
  drop(cause?: unknown): void {
    this.end(this.welcome
      ? failure('connection_lost', `the connection to ${this.address} was lost`, cause)
      : failure('connect_failed', `cannot connect to ${this.address}`, cause));
  }

  private probe(): void {
    this.silences++;
    if (this.silences === 2) this.post({ is: 'Ping' });
    if (this.silences > 2) this.drop(new Error('the server does not answer'));
  }

  private receive(bytes: Uint8Array): void {
    if (this.ended) return;
    this.silences = 0;
    let event: wire.Event;
    try {
      event = decode(bytes);
    } catch (cause) {
      return this.end(failure('malformed_frame', 'malformed frame', cause));
    }
    const { request, report } = event;
    switch (report.is) {
      case 'Welcome':
        this.welcome = report;
        return this.changes.notify();
      case 'Refused':
        if (report.failure.code === 'contract_mismatch') report.failure.message += '; upgrade the server before this library';
        return this.end(new NervixError(report.failure));
      case 'Bye': {
        const cause = report.failure ? new NervixError(report.failure) : new Error(report.text || report.reason);
        return report.reason === 'ProtocolViolation' && cause instanceof NervixError ? this.end(cause) : this.drop(cause);
      }
    }
    const call = report.is === 'SubscriptionOpened' ? undefined : this.calls.get(request);
    if (call) call.answer = report;
    this.onEvent?.(event);
    if (call) this.changes.notify();
  }

  private end(reason: NervixError): void {
    if (this.ended) return;
    this.ended = reason;
    clearInterval(this.watch);
    this.link.close();
    this.onEnd?.(reason);
    this.changes.notify();
  }
}
