// Which buttons are enabled. Only the server enforces anything.
import { signal } from '@preact/signals';
import { link, read } from './link';

export const rights = ['READ', 'CHANGE', 'ADMIN'] as const;
export type Right = (typeof rights)[number];

export interface Grant {
  right: Right;
  /** Empty for the cluster. */
  domain: string;
  user: string;
}

/** Those of the own user. They cannot be read without a quorum, and while they are unknown nothing is disabled. */
export const grants = signal<Grant[]>();

export function grantsOf(lines: string[]): Grant[] {
  return lines.flatMap((line) => {
    const [, right, domain = '', user] = /^GRANT (\w+) ON (?:CLUSTER|DOMAIN (\w+)) TO (\w+);$/.exec(line) ?? [];
    return user ? [{ right: right as Right, domain, user }] : [];
  });
}

export async function readGrants(): Promise<void> {
  const fresh = grantsOf((await read(`SHOW GRANTS FOR ${link.peek()!.user};`, '', 2000)).lines);
  if (JSON.stringify(fresh) !== JSON.stringify(grants.peek())) grants.value = fresh;
}

export const scoped = (right: Right, domain: string): string => `${right} ON ${domain ? `DOMAIN ${domain}` : 'CLUSTER'}`;

/** Names the missing grant; empty if the user has the right. */
export function lacks(right: Right, domain = ''): string {
  const holds = !grants.value || grants.value.some((grant) => ['', domain].includes(grant.domain) && rights.indexOf(grant.right) >= rights.indexOf(right));
  return holds ? '' : `Needs GRANT ${scoped(right, domain)} TO ${link.value?.user}`;
}
