import type { ComponentType } from 'preact';
import { useEffect, useErrorBoundary, useState } from 'preact/hooks';
import { Access } from '../access/Access';
import { Cluster } from '../cluster/Cluster';
import { Dock } from '../dock/Dock';
import { Domains } from '../domains/Domains';
import { forgetOthersDrafts } from '../edit/draft';
import { GraphScreen } from '../graph/GraphScreen';
import { Welcome } from '../graph/Welcome';
import { link } from '../live/link';
import { lacks } from '../live/rights';
import { cluster, domains, selected, server, watch } from '../live/watch';
import { Resources } from '../resources/Resources';
import { Review } from '../review/Review';
import { Empty } from '../ui/controls';
import { cut, sentence, visible } from '../ui/format';
import { Problem } from '../ui/Problem';
import { Asking } from './Ask';
import { Header } from './Header';
import { finding, Palette } from './Palette';
import { href, route } from './route';
import { SignIn } from './SignIn';

export function App() {
  return link.value ? <Frame /> : <SignIn />;
}

function Frame() {
  const { screen, domain } = route.value;
  useEffect(() => {
    forgetOthersDrafts();
    void watch();
    // It reverts the open transaction, which would otherwise wait for its timeout.
    addEventListener('pagehide', (event) => event.persisted || void link.value!.commander.close());
  }, []);
  useEffect(() => void (document.title = [sentence(screen), screen !== 'domains' && domain, 'Nervix'].filter(Boolean).join(' · ')), [screen, domain]);
  return (
    <div class="app">
      <Header />
      <main>
        <Notes />
        {domains.value && <Screen key={`${screen} ${domain}`} />}
      </main>
      <Dock />
      <Asking />
      {finding.value && <Palette />}
    </div>
  );
}

function Notes() {
  const { reader, passwordless, server: loaded } = link.value!;
  const { node, version } = server.value;
  const leader = cluster.value?.leader;
  const address = reader.welcome.nodes.find(({ name }) => name === leader)?.console;
  return (
    <>
      {version && version !== loaded && (
        <p class="note banner" role="status">The server now runs {version}, and may have a newer console. <button class="link" onClick={() => location.reload()}>Reload</button></p>
      )}
      {passwordless && leader && leader !== node && (
        <p class="note banner">
          {leader} leads. Without a password, changes work only there.
          {address && <a href={`${location.protocol}//${address}/console/${href({})}`}>Open its console</a>}
        </p>
      )}
    </>
  );
}

function Screen() {
  const { screen, domain, stranger } = route.value;
  const [fault] = useErrorBoundary();
  if (fault) return <div class="sheet"><Problem error={fault} /></div>;
  if (screen === 'cluster') return <Cluster />;
  if (screen === 'access') return <Access />;
  if (screen === 'review') return <Review />;
  if (stranger) return <Unknown name={stranger} />;
  if (screen === 'domains' || !domain) return domains.value!.length === 0 ? <Welcome /> : <Domains />;
  if (lacks('READ', domain)) return <Empty title={`You may not read ${domain}`}><p>{lacks('READ', domain)}</p></Empty>;
  if (screen === 'edit') return <Editing domain={domain} />;
  if (!selected.value) return <Unknown name={domain} />;
  return screen === 'graph' ? <GraphScreen /> : <Resources domain={domain} />;
}

function Unknown({ name }: { name: string }) {
  return <Empty title={`There is no domain ${visible(cut(name, 80))}`}><h1 class="unseen">Unknown domain</h1><p><a href={href({ screen: 'domains', domain: '' })}>Show all domains</a></p></Empty>;
}

/** The editor is three times the rest of the page, so it loads on demand. */
function Editing({ domain }: { domain: string }) {
  const [{ Loaded, error }, setState] = useState<{ Loaded?: ComponentType<{ domain: string }>; error?: unknown }>({});
  useEffect(() => void import('../edit/EditScreen').then(({ EditScreen }) => setState({ Loaded: EditScreen }), (failed) => setState({ error: failed })), []);
  return Loaded ? <Loaded domain={domain} /> : error ? <div class="sheet"><Problem error={error} /></div> : null;
}
