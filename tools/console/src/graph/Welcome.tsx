// The way from an empty server to a running example.
import { keepDraft } from '../edit/draft';
import { lacks } from '../live/rights';
import { cluster, graph, reading } from '../live/watch';
import { Code } from '../nspl/Code';
import { tell } from '../shell/Ask';
import { go, href } from '../shell/route';
import { Button, Empty } from '../ui/controls';

const example = `CREATE DOMAIN shop;
CREATE BRANCH by_tenant (tenant STRING) TTL 10m;
CREATE INGESTOR orders_in FROM ENDPOINT '/orders'
  DECODE JSON (tenant STRING, item STRING, amount F64, card STRING SENSITIVE)
  INTO orders BRANCHED BY by_tenant;
CREATE JUNCTION large FROM orders
  INTO large_orders WHERE amount > 100.0;
START;
`;

const exampleKey = 'nervix.example';

function feedLine(): string {
  const port = /\d+$/.exec(cluster.value?.http ?? '')?.[0] ?? '8080';
  return `curl localhost:${port}/orders -d '{"tenant":"acme","item":"tea","amount":120.5,"card":"4111"}'`;
}

function Copy({ text }: { text: string }) {
  return isSecureContext ? <Button onClick={() => void navigator.clipboard.writeText(text).then(() => tell('Copied'))}>Copy</Button> : null;
}

/** With a domain, that one is empty. */
export function Welcome({ domain }: { domain?: string }) {
  if (domain) {
    return <Empty title={`${domain} has no steps yet`}><p>A graph is a script that defines ingestors, relays, processors and emitters.</p><a class="button primary" href={href({ screen: 'edit' })}>Open the editor</a></Empty>;
  }
  function open() {
    keepDraft('shop', { base: '', text: example });
    sessionStorage.setItem(exampleKey, 'opened');
    go({ domain: 'shop', screen: 'edit' });
  }
  return (
    <div class="sheet welcome">
      <div><h1>Welcome to Nervix</h1><p class="quiet">This server has no domain yet. Here is a small one: it takes orders over HTTP, keeps the tenants apart, and picks the large orders.</p></div>
      <ol class="card">
        <li>
          <div class="heading"><h2>Review the example, and commit it</h2><Button class="primary" barred={lacks('ADMIN')} onClick={open}>Open in the editor</Button></div>
          <Code text={example.trimEnd()} />
        </li>
        <li>
          <div class="heading"><h2>Send it an order, from the server’s machine</h2><Copy text={feedLine()} /></div>
          <pre class="code">{feedLine()}</pre>
        </li>
        <li><div class="heading"><h2>Click a relay in the graph to watch its rows</h2></div></li>
      </ol>
    </div>
  );
}

/** Stays above the example until its first row has come. */
export function FeedHint() {
  const hungry = graph.value?.domain === 'shop' && reading.value?.parts.get('ingestor.orders_in')?.figures?.rows_in === 0;
  if (!hungry || !sessionStorage.getItem(exampleKey)) return null;
  return <div class="note banner">Send it an order: <code class="spring">{feedLine()}</code><Copy text={feedLine()} /></div>;
}
