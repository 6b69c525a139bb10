// The facts of the picture as a table that can be sorted, and read aloud.
import { useState } from 'preact/hooks';
import type { Part } from '../generated/documents';
import type { PartRates, Reading } from '../live/rates';
import { percent, perSecond, whole } from '../ui/format';
import { errorCount, headingOf, ownerText, unanswered } from './looks';
import { idOf } from './shape';

interface Column {
  title: string;
  value(part: Part, rates?: PartRates): string | number | undefined;
  /** Makes it a column of figures. */
  format?(value: number): string;
}

const columns: Column[] = [
  { title: 'Step', value: (part) => part.name },
  { title: 'Kind', value: headingOf },
  { title: 'Branch', value: (part) => part.branch ?? '' },
  { title: 'Owner', value: ownerText },
  { title: 'In', value: (_, rates) => rates?.rowsIn, format: perSecond },
  { title: 'Out', value: (_, rates) => rates?.rowsOut, format: perSecond },
  { title: 'Works', value: (_, rates) => rates?.working, format: percent },
  { title: 'Waits', value: (_, rates) => rates?.waiting, format: percent },
  { title: 'Queued', value: (_, rates) => rates?.queue?.batches, format: whole },
  { title: 'Retained', value: (_, rates) => rates?.figures?.retained_rows, format: whole },
  { title: 'Errors', value: (_, rates) => (rates?.figures ? errorCount(rates) : undefined), format: whole },
];

export function PartTable({ parts, figures, selected, onSelect }: { parts: Part[]; figures: Reading; selected?: Part; onSelect(id: string): void }) {
  const [{ by, descending }, setOrder] = useState({ by: 0, descending: false });
  const causes = new Set(figures.traffic.causes.map(({ part }) => idOf(part)));
  const rows = parts.map((part) => {
    const rates = figures.parts.get(idOf(part));
    return { part, rates, values: columns.map(({ value }) => value(part, rates)) };
  }).sort(({ values: { [by]: a = -1 } }, { values: { [by]: b = -1 } }) =>
    (typeof a === 'string' ? a.localeCompare(String(b), 'en', { numeric: true }) : a - Number(b)) * (descending ? -1 : 1));
  return (
    <div class="scroller parts">
      <table aria-label="Steps">
        <thead>
          <tr>
            {columns.map(({ title, format }, at) => (
              <th class={format && 'number'} aria-sort={at !== by ? undefined : descending ? 'descending' : 'ascending'}>
                <button class="link" onClick={() => setOrder({ by: at, descending: at === by ? !descending : Boolean(format) })}>{title}<span aria-hidden="true">{at === by && (descending ? ' ↓' : ' ↑')}</span></button>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ part, rates, values }) => (
            <tr key={idOf(part)} class={part === selected ? 'selected' : ''}>
              <th scope="row">
                <button class="link mono" onClick={() => onSelect(idOf(part))}>{part.name}</button>
                {causes.has(idOf(part)) && <> <span class="badge bad">cause</span></>}
                {unanswered(rates) && <> <span class="badge warn">no answer</span></>}
              </th>
              {values.slice(1).map((value, at) => {
                const { format } = columns[at + 1];
                return <td class={`${format ? 'number' : ''} ${value ? '' : 'quiet'}`}>{value === undefined ? '–' : format ? format(value as number) : value}</td>;
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
