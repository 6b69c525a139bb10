import { link, signOut, transaction } from '../live/link';
import { cluster, connected, domains, selected, server } from '../live/watch';
import { change } from '../review/change';
import { Button } from '../ui/controls';
import { sentence } from '../ui/format';
import { Icon, IconButton, Logo } from '../ui/Icon';
import { ask, AskButton, barredFrom } from './Ask';
import { newDomain, start, stop } from './lifecycle';
import { finding } from './Palette';
import { domain, href, ofDomain, openDomain, route, screens } from './route';
import { switchTheme } from './theme';

export function Header() {
  const status = selected.value?.status;
  const choosing = Boolean(domain.value || domains.value?.length);
  const reviewed = transaction.value?.domain ?? change.value?.domain;
  return (
    <header class="top">
      <span class="brand"><Logo />Nervix</span>
      {choosing && (
        <select aria-label="Domain" value={domain.value} onChange={(event) => openDomain(event.currentTarget.value)}>
          {!selected.value && <option value={domain.value}>{domain.value || 'Choose a domain'}</option>}
          {domains.value?.map(({ name }) => <option key={name} value={name}>{name}</option>)}
        </select>
      )}
      <Button class={choosing ? 'plain square' : 'plain'} label="New domain" barred={barredFrom(newDomain)} onClick={() => ask(newDomain)}><Icon name="plus" />{!choosing && 'New domain'}</Button>
      {status && <span class={`badge ${{ Running: 'good', Paused: 'warn' }[status] ?? ''}`}>{status}</span>}
      {status && (status === 'Stopped' ? <AskButton question={start(domain.value)}>Start</AskButton> : <AskButton question={stop(domain.value)}>Stop</AskButton>)}
      <nav aria-label="Screens">
        {screens.filter((screen) => (screen === 'review' ? reviewed || route.value.screen === screen : domain.value || !ofDomain(screen))).map((screen) => (
          <a key={screen} href={href(screen === 'review' && reviewed ? { screen, domain: reviewed } : { screen })} aria-current={screen === route.value.screen ? 'page' : undefined}>
            {sentence(screen)}{screen === 'review' && transaction.value && <span class="badge warn">open</span>}
          </a>
        ))}
      </nav>
      <span class="spring" />
      <button class="find" aria-label="Find a step or action, Ctrl K" aria-keyshortcuts="Control+K" onClick={() => (finding.value = true)}><Icon name="search" /><kbd>Ctrl K</kbd></button>
      <Connection />
      <span class="user">{link.value!.user}</span>
      <IconButton name="theme" label="Switch between light and dark" onClick={switchTheme} />
      <IconButton name="leave" label="Sign out" onClick={() => void signOut()} />
    </header>
  );
}

function Connection() {
  const { node } = server.value;
  const leader = cluster.value?.leader;
  const led = leader === undefined || leader === node ? '' : leader ? ` · ${leader} leads` : ' · no leader';
  return <span class={`connection ${connected.value ? '' : 'lost'}`} role="status" aria-label="Connection">{connected.value ? `${node} · live${led}` : 'reconnecting…'}</span>;
}
