// The first screen: every domain with its health, those in trouble first.
import type { DomainStatus } from '../generated/documents';
import { droppedOf, type Finding, findingsOf, sumOf, type Totals, totalsOf } from '../live/health';
import { lacks } from '../live/rights';
import { domains } from '../live/watch';
import { href } from '../shell/route';
import { cut, perSecond, visible, whole } from '../ui/format';
import { messageOf } from '../ui/Problem';
import { type Answer, useReadings } from './useReadings';

interface Health extends Omit<Finding, 'tone'> {
  tone: Finding['tone'] | 'good' | '';
}

interface Line extends Health {
  domain: DomainStatus;
  totals?: Totals;
}

function presentHealth({ name, status }: DomainStatus, { reading, error }: Answer): Health {
  if (lacks('READ', name)) return { state: status.toLowerCase(), tone: '', text: lacks('READ', name) };
  if (status === 'Stopped') return { state: 'stopped', tone: '', text: '' };
  if (error !== undefined) return { state: 'unknown', tone: 'warn', text: messageOf(error) };
  if (!reading) return { state: status.toLowerCase(), tone: '', text: '' };
  const findings = findingsOf(reading);
  const gravest = findings.find(({ tone }) => tone === 'bad') ?? findings[0];
  if (gravest) return { ...gravest, text: `${gravest.text}${findings.length > 1 ? ` (and ${findings.length - 1} more)` : ''}` };
  if (status === 'Paused') return { state: 'paused', tone: 'warn', text: 'A change or a move holds it.' };
  const [[part, worst] = []] = [...reading.parts].sort(([, a], [, b]) => (b.errors ?? 0) - (a.errors ?? 0));
  return worst?.errors ? { state: 'errors', tone: 'warn', text: `${worst.name} fails on some rows`, part } : { state: 'healthy', tone: 'good', text: '' };
}

function healthOf(domain: DomainStatus, answer: Answer): Health {
  const present = presentHealth(domain, answer);
  const dropped = answer.reading && droppedOf(answer.reading);
  if (!dropped) return present;
  if (present.text) return { ...present, text: `${cut(present.text, 200)} · ${dropped.text}` };
  return present.state === 'stopped' ? { ...dropped, state: present.state } : dropped;
}

const rank = ({ tone, state }: Line): number => ['bad', 'warn'].includes(tone) ? Number(tone === 'warn') : 2 + Number(state === 'stopped');

export function Domains() {
  const answers = useReadings();
  const lines = domains.value!.map((domain): Line => {
    const answer = lacks('READ', domain.name) ? {} : (answers.get(domain.name) ?? {});
    return { domain, totals: answer.reading && totalsOf(answer.reading), ...healthOf(domain, answer) };
  }).sort((a, b) => rank(a) - rank(b));
  const sum = (measure: 'rowsIn' | 'rowsOut' | 'errors') => perSecond(sumOf(lines.map(({ totals }) => totals?.[measure])));
  const figures = {
    Running: `${lines.filter(({ domain }) => domain.status !== 'Stopped').length} of ${lines.length}`,
    'In trouble': whole(lines.filter((line) => rank(line) < 2).length),
    In: sum('rowsIn'), Out: sum('rowsOut'), Errors: sum('errors'),
  };
  return (
    <div class="sheet overview">
      <div class="heading"><h1>Domains</h1><dl class="totals">{Object.entries(figures).map(([name, value]) => <div><dt>{name}</dt><dd>{value}</dd></div>)}</dl></div>
      <table class="card" aria-label="Domains">
        <thead>
          <tr><th class="domain">Domain</th><th class="health">Health</th>{['Steps', 'In', 'Out', 'Errors'].map((title) => <th class="number">{title}</th>)}<th class="cause">Cause</th></tr>
        </thead>
        <tbody>{lines.map((line) => <Domain key={line.domain.name} {...line} />)}</tbody>
      </table>
    </div>
  );
}

function Domain({ domain: { name, status, pace }, totals, state, tone, text, part }: Line) {
  const rate = (value?: number) => <td class={`number ${value && status !== 'Stopped' ? '' : 'quiet'}`}>{perSecond(status === 'Stopped' ? undefined : value)}</td>;
  const cause = visible(cut(text, 300));
  return (
    <tr>
      <th scope="row"><a class="mono" href={href({ screen: 'graph', domain: name, part: '' })}>{name}</a>{pace === 'PACED' && <> <span class="badge">paced</span></>}</th>
      <td><span class={`badge ${tone}`}>{state}</span></td>
      <td class="number quiet">{totals ? whole(totals.steps) : '–'}</td>
      {rate(totals?.rowsIn)}{rate(totals?.rowsOut)}{rate(totals?.errors)}
      <td class={`cause ${tone ? '' : 'quiet'}`}>{part ? <a href={href({ screen: 'graph', domain: name, part })}>{cause}</a> : cause}</td>
    </tr>
  );
}
