// The graphs of the cases.

export const order = (n) => ({ id: n, tenant: ['acme', 'globex', 'initech'][n % 3], amount: n % 2 ? 150 : 50, card: '4111-1111' });

/** Half of the orders are large, and go to the sink. */
export const shop = (domain, sink) => `CREATE DOMAIN ${domain};
CREATE CLIENT ledger TYPE HTTP CONFIG {'endpoint' = '${sink}'};
CREATE INGESTOR orders_in FROM ENDPOINT '/${domain}' DECODE JSON (id I64, tenant STRING, amount F64, card STRING SENSITIVE) INTO orders;
CREATE DEDUPLICATOR once FROM orders DEDUPLICATE ON id MAX TIME 1h INTO fresh;
CREATE JUNCTION large FROM fresh INTO big INHERIT id, amount WHERE amount > 100.0;
CREATE EMITTER to_db FROM big TO HTTP ledger PATH '/' ENCODE JSON BATCH MAX MESSAGES 5000 MAX SIZE 1MiB;
CREATE INGESTOR notes_in FROM ENDPOINT '/${domain}/notes' DECODE JSON (cents I64, pieces I64) INTO notes;
CREATE RELAY failed (code STRING);
CREATE JUNCTION divide FROM notes INTO prices SET each = cents / pieces ON MESSAGE ERROR SEND TO failed SET code = error.code;
START;`;

/** Each region has 12 parts, and four are shared. */
export function regions(domain, sink, count = 8) {
  const names = Array.from({ length: count }, (_, at) => ['north', 'south', 'east', 'west', 'alps', 'coast', 'isles', 'plains'][at] ?? `region_${at}`);
  const chain = (name, at) => `
CREATE JUNCTION pick_${name} FROM events INTO ${name} WHERE id % ${count} = ${at};
CREATE REINGESTOR split_${name} FROM ${name} INTO ${name}_tenants BRANCHED BY by_tenant;
CREATE DEDUPLICATOR once_${name} FROM ${name}_tenants DEDUPLICATE ON id MAX TIME 1m INTO ${name}_fresh;
CREATE JUNCTION large_${name} FROM ${name}_fresh INTO ${name}_large WHERE amount > 100.0;
CREATE WINDOW PROCESSOR sum_${name} FROM ${name}_fresh WIDTH 10 MESSAGES STEP 10 MESSAGES INTO ${name}_sums SET total = sum(amount);
CREATE EMITTER ship_${name} FROM ${name}_sums TO HTTP ledger PATH '/' ENCODE JSON;
CREATE EMITTER alert_${name} FROM ${name}_large TO HTTP ledger PATH '/' ENCODE JSON BATCH MAX MESSAGES 500 MAX SIZE 1MiB;`;
  return `CREATE DOMAIN ${domain};
CREATE BRANCH by_tenant (tenant STRING) TTL 10m;
CREATE CLIENT ledger TYPE HTTP CONFIG {'endpoint' = '${sink}'};
CREATE INGESTOR events_in FROM ENDPOINT '/${domain}' DECODE JSON (id I64, tenant STRING, amount F64) INTO events;
CREATE JUNCTION audit FROM events INTO audited;${names.map(chain).join('')}
START;`;
}
