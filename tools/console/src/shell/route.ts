// The address holds the screen, the domain and the selection, so a link shows a colleague the same thing.
import { computed, signal } from '@preact/signals';

export const screens = ['domains', 'graph', 'edit', 'review', 'resources', 'cluster', 'access'] as const;

/** These show one domain. */
export const ofDomain = (screen: Route['screen']): boolean => ['graph', 'edit', 'resources'].includes(screen);

export interface Route {
  screen: (typeof screens)[number];
  domain: string;
  /** The id of the selected part. */
  part: string;
  /** What the link calls its domain, if no domain can have that name. */
  stranger?: string;
}

function parse(): Route {
  const [path, query] = location.hash.slice(2).split('?');
  const values = new URLSearchParams(query);
  // What a link holds ends up in statements.
  const take = (key: string, form: RegExp) => form.exec(values.get(key) ?? '')?.[0] ?? '';
  const [name, named] = [take('domain', /^\w+$/).toLowerCase(), values.get('domain')];
  const screen = screens.find((each) => each === path) ?? (named ? 'graph' : 'domains');
  return { screen, domain: name, part: take('part', /^\w+\.\w+$/), stranger: named && !name ? named : undefined };
}

export const route = signal(parse());
export const domain = computed(() => route.value.domain);
addEventListener('hashchange', () => (route.value = parse()));

export function href(to: Partial<Route>): string {
  const from = route.value;
  const { screen, domain: name, part } = { ...from, ...(to.domain !== undefined && to.domain !== from.domain && { part: '' }), ...to };
  const query = new URLSearchParams(Object.entries({ domain: name, part }).filter(([, value]) => value)).toString();
  return `#/${screen}${query && `?${query}`}`;
}

export function go(to: Partial<Route>, how: 'pushState' | 'replaceState' = 'pushState'): void {
  history[how](null, '', href(to));
  route.value = parse();
}

/** Stays on the screen, unless that is the list of all domains. */
export function openDomain(name: string): void {
  go({ domain: name, ...(route.peek().screen === 'domains' && { screen: 'graph' }) });
}
