// Asks the server once a second while the page is seen. All screens draw from these signals.
import { batch, computed, effect, signal } from '@preact/signals';
import { NervixError } from 'nervix-client';
import type { ClusterStatus, DomainStatus, Errors, Graph, Traffic } from '../generated/documents';
import { domain, go, route } from '../shell/route';
import { commands, has, link, readDocument, signOut } from './link';
import { Rates, type Reading } from './rates';
import { lacks, readGrants } from './rights';

export const domains = signal<DomainStatus[]>();
export const cluster = signal<ClusterStatus>();
export const connected = signal(true);
/** The node that the page reads from, and its version. */
export const server = signal({ node: '', version: '' });

// These are of the selected domain.
export const graph = signal<Graph>();
export const reading = signal<Reading>();
export const errors = signal<Errors>();
export const trouble = signal<unknown>();
export let rates = new Rates();

const now = signal(performance.now());
const staleMillis = 3000;

/** The age of the figures in milliseconds once they are too old to trust; else 0. */
export const staleness = computed(() => {
  const age = now.value - (reading.value?.arrived ?? Infinity);
  return age > staleMillis ? age : 0;
});

export const selected = computed(() => domains.value?.find(({ name }) => name === domain.value));

const periodMillis = 1000;
/** The cluster, its domains and the rights are asked for in every so many rounds, and after each command. */
const seldom = 3;

function change<T>(target: { value: T; peek(): T }, fresh: T): void {
  if (JSON.stringify(fresh) !== JSON.stringify(target.peek())) target.value = fresh;
}

async function readDomain(name: string): Promise<void> {
  const traffic = await readDocument<Traffic>('SHOW TRAFFIC', name);
  const known = graph.peek();
  const shape = known?.revision === traffic.revision && known.status === traffic.status ? known : await readDocument<Graph>('SHOW GRAPH', name);
  if (name !== domain.peek()) return;
  batch(() => ([graph.value, reading.value, trouble.value] = [shape, rates.take(traffic), undefined]));
  const latest = await readDocument<Errors>('SHOW ERRORS', name);
  if (name === domain.peek()) change(errors, latest);
}

/** LIST DOMAINS would need a quorum, and the console is needed most without one. */
async function readCluster(): Promise<void> {
  const status = await readDocument<ClusterStatus>('SHOW CLUSTER STATUS');
  const { node, server: version } = link.peek()!.reader.welcome;
  connected.value = true;
  change(server, { node, version });
  change(cluster, status);
  if (status.leader) await readGrants().catch(() => {}); // The last ones stay.
  // The only domain needs no choice, and the prompt then has it.
  if (!domain.peek() && !route.peek().stranger && status.domains.length === 1) go({ domain: status.domains[0].name }, 'replaceState');
  change(domains, status.domains);
}

function forget(): void {
  rates = new Rates();
  batch(() => (graph.value = reading.value = errors.value = trouble.value = undefined));
}

const lost = (error: unknown) => !(error instanceof NervixError) || has(error, 'connect_failed') || has(error, 'connection_lost');

async function round(thorough: boolean): Promise<void> {
  if (thorough || !connected.peek()) await readCluster();
  // Each denied request is a line of the audit log, so none is repeated.
  if (!selected.peek() || lacks('READ', domain.peek())) return forget();
  try {
    await readDomain(domain.peek());
  } catch (error) {
    if (lost(error) || has(error, 'authentication_failed')) throw error;
    if (has(error, 'permission_denied') || has(error, 'unknown_domain')) await readCluster();
    else trouble.value = error;
  }
}

/** Runs until the user must sign in again. */
export async function watch(): Promise<void> {
  let wake: (() => void) | undefined;
  let due = 0;
  let urged = false;
  const urge = () => {
    [due, urged] = [0, true];
    wake?.();
  };
  domain.subscribe(forget);
  effect(() => void [domain.value, commands.value, urge()]);
  document.addEventListener('visibilitychange', urge);
  setInterval(() => (now.value = performance.now()), periodMillis / 2);
  for (;;) {
    const began = performance.now();
    const thorough = due-- <= 0;
    if (thorough) due = seldom - 1;
    urged = false;
    try {
      if (!document.hidden) await round(thorough);
    } catch (error) {
      if (has(error, 'authentication_failed')) return signOut('The server no longer accepts this login.');
      if (lost(error)) connected.value = false;
    }
    await new Promise<void>((resolve) => {
      wake = resolve;
      setTimeout(resolve, urged ? 50 : periodMillis - (performance.now() - began));
    });
  }
}
