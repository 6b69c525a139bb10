// What can be asked of a domain as a whole.
import { idOf } from '../graph/shape';
import { graph, reading } from '../live/watch';
import { counted } from '../ui/format';
import type { Question } from './Ask';
import { go } from './route';

/** Undefined until the graph of the domain is known. */
const materialized = (domain: string) => (graph.value?.domain === domain ? graph.value.parts.filter((part) => part.materialized) : undefined);

function listed(domain: string, text: string) {
  return !materialized(domain)?.length ? null : (
    <>
      <p>{text}</p>
      <ul aria-label="Materialized relays">
        {materialized(domain)!.map((relay) => {
          const rows = reading.value?.parts.get(idOf(relay))?.figures?.retained_rows;
          return <li><code>{relay.name}</code>{rows !== undefined && `: ${counted(rows, 'row')}`}</li>;
        })}
      </ul>
    </>
  );
}

export const start = (domain: string): Question => ({
  title: `Start ${domain}`, verb: 'Start', domain, needs: ['CHANGE', domain],
  stakes: ({ empty }, set) => !materialized(domain)?.length ? null : (
    <>
      {listed(domain, empty ? 'START empties these materialized relays:' : 'START RESUME keeps the rows of these materialized relays:')}
      <label class="note bad">
        <input type="checkbox" checked={!!empty} onChange={({ currentTarget }) => set({ empty: currentTarget.checked ? 'yes' : '' })} />
        <span>Discard their rows, and start with empty relays</span>
      </label>
    </>
  ),
  statement: ({ empty }) => (empty || materialized(domain)?.length === 0 ? 'START;' : 'START RESUME;'),
});

export const stop = (domain: string): Question => ({
  title: `Stop ${domain}`, verb: 'Stop', danger: true, domain, needs: ['CHANGE', domain], explanation: 'The domain drains its rows and takes no new ones.', statement: () => 'STOP;',
  stakes: () => listed(domain, 'These materialized relays keep their rows for START RESUME, but a plain START will empty them:'),
});

export const dismissDropped = (domain: string): Question => ({
  title: `Dismiss the dropped rows of ${domain}`, verb: 'Dismiss', domain, needs: ['CHANGE', domain],
  explanation: 'The count begins again at 0 for all users. The rows do not come back.', statement: () => 'RESET DROPPED ROWS;',
});

export const newDomain: Question = {
  title: 'New domain', verb: 'Create', needs: ['ADMIN'], explanation: 'A domain holds one graph, which you start, stop and change independently of other domains.',
  fields: [{ name: 'name', label: 'Name' }], statement: ({ name }) => `CREATE DOMAIN ${name || '…'};`, done: ({ name }) => go({ domain: name.toLowerCase(), screen: 'edit' }),
};
