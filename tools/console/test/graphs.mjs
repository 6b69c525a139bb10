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

/** A stopped domain in which one model of each kind is called x, and depends on n. The resource x holds their files. */
export const everyKind = (n) => `CREATE DOMAIN kinds;
CREATE RESOURCE x;
CREATE SCHEMA row (id I64);
CREATE SCHEMA score (value F32);
CREATE SCHEMA x (f${n} I64);
CREATE WIRE JSON SCHEMA x MODE ${['LOOSE', 'STRICT'][n - 1]} (id INTEGER);
CREATE WIRE CBOR SCHEMA x MODE STRICT (c${n} INTEGER);
CREATE WIRE AVRO SCHEMA x MODE STRICT (a${n} LONG);
CREATE CODEC row FROM WIRE JSON SCHEMA x TO SCHEMA row;
CREATE CODEC x FROM XML TO SCHEMA row WITH JAQ TRANSFORMATIONS ON INGESTION '{id: ${n}}';
CREATE CLIENT x TYPE KAFKA CONFIG {'bootstrap.servers' = '127.0.0.1:${n}'};
CREATE VHOST x host${n}.test;
CREATE SIGNALING PROTOCOL x FORMAT JSON ON CONNECT SEND JAQ '.' WAIT JAQ 'true' TIMEOUT ${n}s;
CREATE ENDPOINT x ON x PATH '/x${n}' TYPE HTTP;
CREATE BRANCH x SCHEMA row TTL ${n}h;
CREATE RELAY x SCHEMA row UNBRANCHED CAPACITY ${n} WITH MATERIALIZED STATE LAST BY TIMESTAMP;
CREATE RELAY more SCHEMA row UNBRANCHED;
CREATE RELAY out SCHEMA row UNBRANCHED;
CREATE RELAY scores SCHEMA score UNBRANCHED;
CREATE HASH MAP x KEY id FROM RESOURCE x VERSION 1 PATH '${n}.jsonl' DECODE USING row;
CREATE UDF x WITH ROTO_0_11 ARGS (v I64) RETURNS I64 CODE 'fn x(v: i64) -> i64 { v / ${n} }';
CREATE INGESTOR x FROM ENDPOINT x DECODE USING row TO x INHERIT ALL WHERE id > ${n} UNBRANCHED;
CREATE REINGESTOR x FROM x TO more INHERIT ALL WHERE id > ${n} UNBRANCHED;
CREATE GENERATOR x USING MATERIALIZED STATE x EACH ${n}s UNBRANCHED TO out SET id = relay_state.x.id;
CREATE JUNCTION x FROM x UNBRANCHED TO out INHERIT ALL WHERE id > ${n};
CREATE JUNCTION near FROM x UNBRANCHED TO more INHERIT ALL;
CREATE JUNCTION far FROM more UNBRANCHED TO out INHERIT ALL;
CREATE DEDUPLICATOR x FROM x DEDUPLICATE ON id MAX TIME ${n}s UNBRANCHED TO out INHERIT ALL;
CREATE REORDERER x FROM x BY id MAX TIME ${n}s UNBRANCHED TO out INHERIT ALL;
CREATE WINDOW PROCESSOR x FROM x WIDTH ${n} MESSAGES STEP 1 MESSAGES UNBRANCHED TO out SET id = max(id);
CREATE CORRELATOR x LEFT FROM x RIGHT FROM more CORRELATE WHERE left.id = right.id MATCH EARLIEST MAX TIME ${n}s ON CORRELATION TIMEOUT DROP, DROP UNBRANCHED TO out SET id = left.id;
CREATE JOIN x FROM x WITH more ON id = right.id MATCH WITHIN ${n}s AFTER ON MISSING DROP UNBRANCHED TO out INHERIT ALL;
CREATE INFERENCER x FROM x USING RESOURCE x VERSION 1 FILE 'net.onnx' INPUTS {'x' DENSE TENSOR<F32>[BATCH] = (id + ${n}) AS F32}
  OUTPUT SCHEMA {'y' DENSE TENSOR<F32>[BATCH]} UNBRANCHED TO scores SET value = y;
CREATE WASM PROCESSOR x FROM x USING RESOURCE x VERSION 1 FILE 'g.wasm' MAX FUEL ${n}000000 MAX MEMORY 16MiB UNBRANCHED TO out ON MESSAGE ERROR LOG ON GLOBAL ERROR LOG;
CREATE EMITTER x FROM out TO KAFKA x TOPIC t${n} ENCODE USING row INHERIT ALL;
CREATE PLACEMENT x FROM near TO far PREFER COLOCATION RANK ${n};`;

/** 40 steps: five regions, and a join whose rows go to a window of event time. The emitter ship_south has a sink of its own. */
export function forty(domain, sink, ownSink) {
  return regions(domain, sink, 5).replace('CREATE INGESTOR', `CREATE CLIENT depot TYPE HTTP CONFIG {'endpoint' = '${ownSink}'};\n$&`)
    .replace(/(ship_south .*) ledger PATH '\/'/, "$1 depot PATH '/totals'")
    .replace('START;', `CREATE INGESTOR plans_in FROM ENDPOINT '/${domain}/plans' DECODE JSON (tenant STRING, plan STRING) INTO plans;
CREATE JOIN with_plan FROM audited WITH plans ON tenant = right.tenant MATCH LATEST ON MISSING NULL
  INTO planned INHERIT id, amount SET plan = coalesce(right.plan, 'none');
CREATE WINDOW PROCESSOR per_minute FROM planned WIDTH 1m DURATION ALIGNED GROUP BY plan INTO minutes SET total = sum(amount);
START;`);
}

export const event = (n) => ({ id: n, tenant: `t${n % 3}`, amount: n % 170 });

/** A window of event time, a materialized relay, and a join that waits for its right side. */
export const stateful = (domain) => `CREATE DOMAIN ${domain};
CREATE BRANCH by_shop (shop STRING) TTL 1h;
CREATE INGESTOR sales_in FROM ENDPOINT '/${domain}/sales' DECODE JSON (shop STRING, cents I64, at DATETIME) TIMESTAMP AT at INTO sales;
CREATE WINDOW PROCESSOR daily FROM sales WIDTH 24h DURATION ALIGNED INTO days SET cents = sum(cents);
CREATE INGESTOR shops_in FROM ENDPOINT '/${domain}/shops' DECODE JSON (shop STRING, name STRING, visits I64) INTO shops;
CREATE REINGESTOR keep FROM shops INTO known_shops MATERIALIZED BRANCHED BY by_shop;
CREATE JOIN naming FROM sales WITH shops ON shop = right.shop MATCH LATEST ON MISSING DROP INTO named INHERIT cents SET name = right.name;
CREATE INGESTOR refunds_in FROM ENDPOINT '/${domain}/refunds' DECODE JSON (shop STRING, at DATETIME) TIMESTAMP AT at INTO refunds;
CREATE JOIN refunding FROM sales WITH refunds ON shop = right.shop MATCH WITHIN 48h AFTER ON MISSING DROP INTO refunded INHERIT shop, cents;
START;`;

/** The second sale is two days late. */
export async function fillStateful(domain, post) {
  await post(`/${domain}/shops`, [{ shop: 'a', name: 'Tea & more', visits: 1 }, '{"shop":"b","name":"Books, \\"used\\"","visits":9223372036854775807}']);
  await post(`/${domain}/sales`, [{ shop: 'a', cents: 250, at: '2020-03-03T12:00:00Z' }]);
  await post(`/${domain}/sales`, [{ shop: 'b', cents: 100, at: '2020-03-01T12:00:00Z' }]);
}

export const eightLines = (domain) => `CREATE DOMAIN ${domain};
-- Orders come from the shop, and each counts once.
CREATE INGESTOR orders_in FROM ENDPOINT '/${domain}' DECODE JSON (id I64, amount F64) INTO orders;
CREATE DEDUPLICATOR once FROM orders DEDUPLICATE ON id MAX TIME 1h INTO fresh;
CREATE JUNCTION large FROM fresh INTO big WHERE amount > 100.0;   -- the limit of the bank
CREATE JUNCTION small FROM fresh INTO rest WHERE amount <= 100.0;
CREATE WINDOW PROCESSOR sums FROM big WIDTH 50 MESSAGES STEP 50 MESSAGES INTO sums SET total = sum(amount);
START;
`;
