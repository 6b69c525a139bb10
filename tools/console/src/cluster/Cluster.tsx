import type { ClusterStatus, Member } from '../generated/documents';
import { readDocument } from '../live/link';
import { useRead } from '../live/useRead';
import { AskButton, type Question } from '../shell/Ask';
import { Meter } from '../ui/controls';
import { counted, cut, size, span, whole } from '../ui/format';
import { Icon } from '../ui/Icon';
import { Problem } from '../ui/Problem';

const ofNode = (verb: string, node: string, explanation: string): Question =>
  ({ title: `${verb} ${node}`, verb, needs: ['ADMIN'], danger: verb === 'Drain', explanation, statement: () => `${verb.toUpperCase()} NODE ${node};` });

function quorum({ members, leader }: ClusterStatus): string {
  const voters = members.filter(({ role }) => role !== 'learner');
  const answering = voters.filter(({ health }) => health === 'ok').length;
  const spare = answering - (Math.floor(voters.length / 2) + 1);
  if (spare < 0) return `${answering} of ${voters.length} voters answer: nothing can be changed.`;
  if (!leader) return 'No leader is known: changes wait for the election.';
  return spare === 0 && answering < voters.length ? `${answering} of ${voters.length} voters answer: one more loss stops changes.` : '';
}

export function Cluster() {
  const { value: status, error } = useRead('', () => readDocument<ClusterStatus>('SHOW CLUSTER STATUS'), 2000);
  if (!status) return <div class="sheet"><h1>Cluster</h1>{error !== undefined && <Problem error={error} />}</div>;
  const { members, domains, warnings, hidden_warnings: hidden } = status;
  const alarms = [quorum(status), ...warnings].filter(Boolean);
  const tiles = {
    'Nodes that answer': `${members.filter(({ health }) => health === 'ok').length} of ${members.length}`,
    Leader: status.leader ?? 'none',
    'Running domains': `${domains.filter((domain) => domain.status === 'Running').length} of ${domains.length}`,
    'Owned steps': whole(members.reduce((sum, { parts }) => sum + parts, 0)),
  };
  return (
    <div class="sheet">
      <div class="heading"><h1>Cluster {status.cluster}</h1><span class="quiet">as {status.self} sees it · term {status.term} · release {status.release}</span></div>
      {alarms.length > 0 && <div class="note warn"><Icon name="warning" /><ul aria-label="Warnings">{alarms.map((text) => <li>{text}</li>)}</ul></div>}
      {hidden > 0 && <p class="note">{counted(hidden, 'warning')} of domains that you may not read.</p>}
      <dl class="tiles">{Object.entries(tiles).map(([name, value]) => <div class="card"><dt>{name}</dt><dd>{value}</dd></div>)}</dl>
      <table class="card nodes" aria-label="Nodes">
        <thead>
          <tr><th>Node</th><th>Role</th><th>Health</th><th class="number">Lag</th><th>Memory</th><th class="number">Steps</th><th>Version</th><th><span class="unseen">Actions</span></th></tr>
        </thead>
        <tbody>{members.map((member) => <Node key={member.name} member={member} alone={members.length === 1} />)}</tbody>
      </table>
      <p class="quiet"><a href="licenses.txt">Licences of the console’s libraries</a></p>
    </div>
  );
}

function Node({ member, alone }: { member: Member; alone: boolean }) {
  const { name, health, silent_seconds: silent, memory_bytes: used, memory_limit_bytes: limit } = member;
  return (
    <tr>
      <th scope="row" title={member.address}><span class="mono">{name}</span></th>
      <td>{member.role}</td>
      <td class="chips">
        <span class={`badge ${{ ok: 'good', silent: 'warn', unavailable: 'bad' }[health]}`}>{health}{silent ? ` ${span(silent * 1000)}` : ''}</span>
        {member.draining ? <span class="badge warn">draining</span> : member.cordoned && <span class="badge warn">cordoned</span>}
      </td>
      <td class="number">{member.lag === null ? '–' : whole(member.lag)}</td>
      <td>{used === null ? '–' : limit ? <Meter share={used / limit}>{size(used)} of {size(limit)}</Meter> : size(used)}</td>
      <td class="number">{whole(member.parts)}</td>
      <td class="mono" title={member.version ?? undefined}>{cut(member.version ?? '–', 16)}</td>
      <td class="actions">
        {member.cordoned
          ? <AskButton question={ofNode('Uncordon', name, 'The node may get new steps again.')}>Uncordon…</AskButton>
          : !alone && <AskButton question={ofNode('Cordon', name, 'The node keeps its steps, but gets no new ones.')}>Cordon…</AskButton>}
        {!alone && <AskButton question={ofNode('Drain', name, 'The steps of this node pause, and move to other nodes with their state. The node stays cordoned until you uncordon it.')}>Drain…</AskButton>}
      </td>
    </tr>
  );
}
