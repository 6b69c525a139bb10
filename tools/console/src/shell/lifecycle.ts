// What can be asked of a domain as a whole.
import type { Question } from './Ask';
import { go } from './route';

export const start = (domain: string): Question => ({ title: `Start ${domain}`, verb: 'Start', domain, needs: ['CHANGE', domain], statement: () => 'START;' });

export const stop = (domain: string): Question => ({
  title: `Stop ${domain}`, verb: 'Stop', danger: true, domain, needs: ['CHANGE', domain], explanation: 'The domain drains its rows and takes no new ones.', statement: () => 'STOP;',
});

export const newDomain: Question = {
  title: 'New domain', verb: 'Create', needs: ['ADMIN'], explanation: 'A domain holds one graph, which you start, stop and change independently of other domains.',
  fields: [{ name: 'name', label: 'Name' }], statement: ({ name }) => `CREATE DOMAIN ${name || '…'};`, done: ({ name }) => go({ domain: name.toLowerCase(), screen: 'edit' }),
};
