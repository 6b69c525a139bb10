// Everything about the selected part.
import { useState } from 'preact/hooks';
import { openRows } from '../dock/state';
import { laidOut } from '../edit/language';
import { read } from '../live/link';
import { useRead } from '../live/useRead';
import { errors, rates as history } from '../live/watch';
import { Coloured } from '../nspl/Code';
import { href } from '../shell/route';
import { Button, Tabs } from '../ui/controls';
import { clock, cut, percent, perSecond, span, visible } from '../ui/format';
import { IconButton } from '../ui/Icon';
import { Problem } from '../ui/Problem';
import { Chart } from './Chart';
import { type Fact, generalFacts, ownFacts, type Selection } from './facts';
import { errorCount, headingOf, unanswered } from './looks';
import { idOf } from './shape';

const tabs = ['Overview', 'NSPL', 'State'].map((id) => ({ id, title: id }));

export function Details(props: Selection) {
  const { part, present: { domain }, onSelect } = props;
  const [tab, setTab] = useState('Overview');
  const model = `${part.kind.toUpperCase()} ${part.name}`;
  return (
    <aside class="side" aria-label="Details">
      <div class="heading">
        <div><p class="eyebrow">{headingOf(part)}</p><h2 class="mono">{part.name}</h2></div>
        {part.kind === 'relay' && <Button class="primary" onClick={() => openRows(domain, part.name)}>Rows</Button>}
        <a class="button" href={href({ screen: 'edit' })} aria-label={`Edit ${part.name}`}>Edit</a>
        <IconButton name="close" label="Close the details" onClick={() => onSelect('')} />
      </div>
      <Tabs label="Details" tabs={tabs} current={tab} onSelect={setTab} />
      <div class="body" role="tabpanel" aria-label={tab} tabIndex={0}>
        {tab === 'Overview' && <Overview {...props} />}
        {tab === 'NSPL' && <Definition model={model} domain={domain} revision={props.present.revision} />}
        {tab === 'State' && <Answer statement={`DESCRIBE ${model};`} domain={domain} />}
      </div>
    </aside>
  );
}

function Definition({ model, domain, revision }: { model: string; domain: string; revision: number }) {
  const { value, error } = useRead(`${model} ${revision}`, async () => laidOut(domain, (await read(`SHOW CREATE ${model};`, domain)).lines.join('\n')), 60_000);
  return error === undefined ? <pre><Coloured text={value ?? ''} /></pre> : <Problem error={error} />;
}

function Answer({ statement, domain }: { statement: string; domain: string }) {
  const { value, error } = useRead(statement, () => read(statement, domain));
  return (
    <>
      <pre><Coloured text={statement} /></pre>
      {error === undefined ? <pre>{visible(cut(value?.lines.join('\n') ?? '', 100_000), true)}</pre> : <Problem error={error} />}
    </>
  );
}

function Facts({ list }: { list: Fact[] }) {
  return <dl class="facts">{list.filter(([, value]) => value).map(([name, value]) => <><dt>{name}</dt><dd>{value}</dd></>)}</dl>;
}

function Overview(props: Selection) {
  const { part, figures } = props;
  const id = idOf(part);
  const rates = figures.parts.get(id);
  const connection = rates?.connection;
  // What cost no row on a connection that is ready again is over.
  const last = errors.value?.errors.find((entry) => entry.part && idOf(entry.part) === id && (entry.rows > 0 || !connection?.ready));
  const relay = part.kind === 'relay';
  const own = ownFacts(props);
  return (
    <>
      {unanswered(rates) && <p class="note warn">No answer from {rates!.silent.join(', ')}.</p>}
      {connection && !connection.ready ? (
        <div class="note bad problem">
          <p>{visible(cut(connection.error ?? 'It is not connected.', 400))}</p>
          <p class="quiet">{connection.hint} {connection.next_try_seconds ? `Next try in ${span(connection.next_try_seconds * 1000)}.` : 'It is trying.'}</p>
        </div>
      ) : rates?.errors && last ? <div class="note bad problem"><p>{visible(cut(last.text, 400))}</p><p class="quiet">Last reported at {clock(last.last_unix_millis)}. {last.hint}</p></div> : null}
      {own.some(([, value]) => value) && <div class="lead"><Facts list={own} /></div>}
      <div class="charts">
        {part.kind !== 'generator' && <Chart title={relay ? 'Rows' : 'Rows in'} series={history.series(id, 'rowsIn')} format={perSecond} />}
        {!relay && <Chart title="Rows out" series={history.series(id, 'rowsOut')} format={perSecond} />}
        {!relay && <Chart title="Works" series={history.series(id, 'working')} format={percent} top={1} />}
        {!relay && <Chart title="Waits" series={history.series(id, 'waiting')} format={percent} top={1} tone="warn" />}
        {errorCount(rates) > 0 && <Chart title="Errors" series={history.series(id, 'errors')} format={perSecond} tone="bad" />}
      </div>
      <Facts list={generalFacts(props)} />
    </>
  );
}
