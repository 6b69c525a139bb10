import type { WaitOptions } from './waiting.js';
import type * as wire from './wire.js';

/** What `connect` takes on both transports. The signal ends only the wait of `connect`. */
export interface Options extends WaitOptions {
  /** The server, or some nodes of a cluster. */
  address?: string | string[];
  /** Default admin. */
  user?: string;
  /** A password or a token. */
  password?: string;
  /** The selected domain. */
  domain?: string;
  /** False stays with its node, and fails what only another can answer; default true. */
  follow?: boolean;
  /** Bounds the login at one node; default 10 s. */
  connectMillis?: number;
  /** How long a command, or the first opening of a producer or consumer, is tried again after its first failure; default 15 s. */
  retryMillis?: number;
  /** A connection that is silent for this long gets a ping, and as long to answer it; default 15 s. */
  keepAliveMillis?: number;
  /** Takes what happens without a request, such as runtime errors. */
  onNotice?: (notice: wire.Notice) => void;
}
