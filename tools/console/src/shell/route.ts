// The address holds the screen, the domain and the selection, so a link shows a colleague the same thing.
import { computed, signal } from '@preact/signals';

export const screens = ['graph', 'edit', 'review', 'resources', 'cluster', 'access'] as const;

export interface Route {
  screen: (typeof screens)[number];
  domain: string;
  /** The id of the selected part. */
  part: string;
}

function parse(): Route {
  const [path, query] = location.hash.slice(2).split('?');
  const values = new URLSearchParams(query);
  // What a link holds ends up in statements.
  const take = (name: string, form: RegExp) => form.exec(values.get(name) ?? '')?.[0] ?? '';
  return { screen: screens.find((screen) => screen === path) ?? 'graph', domain: take('domain', /^\w+$/), part: take('part', /^\w+\.\w+$/) };
}

export const route = signal(parse());
export const domain = computed(() => route.value.domain);
addEventListener('hashchange', () => (route.value = parse()));

export function href(to: Partial<Route>): string {
  const from = route.value;
  const { screen, ...rest } = { ...from, ...(to.domain !== undefined && to.domain !== from.domain && { part: '' }), ...to };
  const query = new URLSearchParams(Object.entries(rest).filter(([, value]) => value)).toString();
  return `#/${screen}${query && `?${query}`}`;
}

export function go(to: Partial<Route>, how: 'pushState' | 'replaceState' = 'pushState'): void {
  history[how](null, '', href(to));
  route.value = parse();
}
