// What both transports export.
export type { Difference } from './apply.js';
export type { ApplyOptions, Client, CommandOptions, DomainOptions, ExecuteOptions, Result } from './client.js';
export { newReference } from './commands.js';
export type { Batch, Consumer } from './consumer.js';
export { BatchError, NervixError } from './errors.js';
export type { HandleOptions } from './handle.js';
export type { ProducerOptions } from './log.js';
export type { Options } from './options.js';
export type { Pending, Producer } from './producer.js';
export type { Row, Rows } from './rows.js';
export type { Subscription, SubscriptionRows } from './subscription.js';
export type { WaitOptions } from './waiting.js';
export type * as wire from './wire.js';
