#!/bin/bash
# Makes the store of a single server, or the three of a cluster, with the kinds of stored thing that release 4 has added.
# Stops the servers in order and packs them. For the cluster it also writes the archive of a backup, f22de297.nvxb, beside the tarball.
#
#   store.sh BIN CHECKOUT single|cluster OUT.tar.gz
#
# BIN has nervix-server and nervix-cli. CHECKOUT gives kfake. Needs go, curl, gzip and tar.
# The tarball has nodes (stores, and for a cluster the server.env that `cluster init` wrote), log (the data of the Kafka stand-in),
# lake (the files that were read), the applied scripts, and facts (the highest version that the sink has seen).
# The offsets of change capture are not in it, because they fit only the PostgreSQL server that gave them.
. "$(dirname "$0")/lib.sh"
cli() { nervix "$@" > out 2>&1 || { echo "failed: $*"; cat out; exit 1; }; }
send() { local status; status=$(post "$@"); [ "$status" = 200 ] || { echo "$1 answered $status"; exit 1; }; }
must() { within "$@" || { echo "never true: ${*:2}"; tail -5 sink; exit 1; }; }
got() { [ "$(grep -E "$2" sink | sed 's/"version":[0-9]*//' | sort -u | wc -l)" -ge "$1" ]; } # COUNT PATTERN
begin() { start "$1" --superuser-password admin-password --snapshot-log-entries 100 --state-snapshot-interval 100ms --drain-timeout 6s --node-unavailability-interval 15s; }
all() { for n in "${nodes[@]}"; do begin "$n"; done; ready "${nodes[@]}"; }
stop() { for n in "$@"; do kill "${pid[$n]}"; done; for n in "$@"; do wait "${pid[$n]}" || echo "node-$n ended with $?"; unset "pid[$n]"; done; }
copied() { nervix -c 'SHOW CLUSTER STATUS;' > status && ! sed -n '/^\[warnings/,$p' status | grep -qE 'cop(y|ies)|unavailable'; }
./peers "$work/log" hold > sink & pid[peers]=$!

sinks() { local r; for r in "$@"; do echo "CREATE EMITTER to_$r FROM $r TO HTTP sink PATH '/$r' ENCODE JSON;"; done; }
client="CREATE CLIENT sink TYPE HTTP CONFIG {'endpoint' = 'http://127.0.0.1:26602'};"
branch='CREATE BRANCH by_tenant (tenant STRING) TTL 100y PARTITIONS 2;'
version='version = window_version()'
# The rows are of 1981, and wait for 30 years, so only a row of 2020 ends their wait. A row with a version has a key, by which the check keeps the newest.
cat > totals.nspl <<END
-- Totals that update. This comment is part of the stored text: größer, 東京.
CREATE DOMAIN totals;
$client
$branch
CREATE INGESTOR take_sales FROM ENDPOINT '/sales' DECODE JSON (tenant STRING, id I64, item STRING, amount I64, at DATETIME)
  TIMESTAMP AT at INTO sales BRANCHED BY by_tenant INTO flat;
CREATE WINDOW PROCESSOR ever FROM sales WIDTH ALL GROUP BY item EMIT EACH 100ms TTL 100y
  INTO ever SET key = branch.tenant || ' ' || item, $version, sales = count(*), total = sum(amount), mean = round(avg(amount)), least = min(amount),
    dearest = arg_max(id, amount * 1000 + id), earliest = first(at), exact = count_distinct(amount), ids = approx_count_distinct(id), high = round(approx_percentile(amount, 90)),
    spread = round(stddev_pop(amount)), large = bool_or(amount > 990);
CREATE WINDOW PROCESSOR best FROM flat WIDTH ALL GROUP BY item EMIT EACH 100ms
  INTO best SET key = item, $version, total = sum(amount) ORDER BY total DESC LIMIT 2 RANK AS place;
// Summer time began in Berlin on 29 March 1981.
CREATE WINDOW PROCESSOR days FROM flat WIDTH DAY IN 'Europe/Berlin' LATENESS 30y EMIT EACH 100ms
  INTO days SET key = CAST(window_start() AS STRING), $version, until = window_end(), closed = window_closed(), sales = count(*), ids = approx_count_distinct(id);
CREATE WINDOW PROCESSOR months FROM flat WHERE id % 10 = 0 WIDTH MONTH IN 'America/New_York' LATENESS 30y GROUP BY tenant
  INTO months SET since = window_start(), until = window_end(), sales = count(*), middle = median(amount), near = round(approx_percentile(amount, 50));
CREATE INGESTOR take_orders FROM ENDPOINT '/orders' DECODE JSON (tenant STRING, id I64, customer STRING, cents I64, paid BOOL) INTO orders BRANCHED BY by_tenant;
CREATE WINDOW PROCESSOR owed FROM orders WIDTH ALL LATEST BY id DELETE WHEN paid GROUP BY customer EMIT EACH 100ms
  INTO owed SET key = branch.tenant || ' ' || customer, $version, orders = count(*), cents = sum(cents), middle = median(cents);
$(sinks ever best days months owed)
START;
END
cat > joins.nspl <<END
-- The three joins, each with rows that wait.
CREATE DOMAIN joins;
$client
CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '127.0.0.1:26601', 'auto.offset.reset' = 'earliest'};
$branch
CREATE INGESTOR take_bills FROM ENDPOINT '/bills' DECODE JSON (tenant STRING, id I64, currency STRING, at DATETIME) TIMESTAMP AT at INTO bills BRANCHED BY by_tenant;
CREATE INGESTOR take_rates FROM ENDPOINT '/rates' DECODE JSON (tenant STRING, currency STRING, rate I64, gone BOOL, at DATETIME) TIMESTAMP AT at INTO rates BRANCHED BY by_tenant;
CREATE JOIN price FROM bills WITH rates ON currency = right.currency MATCH ASOF LATENESS 30y IDLE 100y DELETE WHEN gone TTL 100y ON MISSING NULL
  INTO priced INHERIT tenant, id SET rate = right.rate;
CREATE INGESTOR take_payments FROM ENDPOINT '/payments' DECODE JSON (tenant STRING, bill I64, cents I64, at DATETIME) TIMESTAMP AT at INTO payments BRANCHED BY by_tenant;
CREATE RELAY unpaid SCHEMA bills BRANCHED BY by_tenant;
CREATE JOIN settle FROM bills WITH payments ON id = right.bill MATCH WITHIN 1m BEFORE 15m AFTER LATENESS 30y IDLE 100y ON MISSING SEND TO unpaid
  INTO paid INHERIT tenant, id SET cents = right.cents;
// The table comes through Kafka, so visits wait while the broker is away.
CREATE INGESTOR take_tiers FROM ENDPOINT '/tiers' DECODE JSON (tenant STRING, customer STRING, tier STRING, gone BOOL) INTO seeds;
CREATE EMITTER to_log FROM seeds TO KAFKA log TOPIC orders ENCODE JSON INVOKE write_key(tenant);
CREATE INGESTOR from_log FROM KAFKA log TOPIC orders OFFSET BY DOMAIN DECODE JSON (tenant STRING, customer STRING, tier STRING, gone BOOL) INTO tiers BRANCHED BY by_tenant;
CREATE INGESTOR take_visits FROM ENDPOINT '/visits' DECODE JSON (tenant STRING, id I64, customer STRING) INTO visits BRANCHED BY by_tenant;
CREATE JOIN label FROM visits WITH tiers ON customer = right.customer MATCH LATEST DELETE WHEN gone ON MISSING NULL
  INTO labelled INHERIT tenant, id SET tier = right.tier;
$(sinks priced paid unpaid labelled)
START;
END
cat > history.nspl <<END
-- Files that are read, and one that is read in part.
CREATE DOMAIN history;
$client
CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '$lake'};
CREATE INGESTOR whole FROM FILES ON FOLDER disk LOCATION 'whole' MATCH '**.jsonl*' EVERY 200ms DECODE JSON (id I64) INTO readings INHERIT ALL SET path = metadata.path;
CREATE INGESTOR part FROM FILES ON FOLDER disk LOCATION 'part' EVERY 200ms DECODE JSON (id I64)
  TO readings INHERIT ALL SET path = metadata.path INTO held WHERE id > 103;
CREATE WINDOW PROCESSOR files FROM readings WIDTH ALL EMIT EACH 100ms INTO files SET key = 'all', $version, rows = count(*), ids = sum(id), paths = count_distinct(path);
CREATE EMITTER to_held FROM held TO HTTP sink PATH '/held' ENCODE JSON INHERIT id SET row = row_id();
$(sinks files)
START;
END
# The other new clauses. This domain never runs, and nothing listens at its addresses.
cat > systems.nspl <<'END'
CREATE DOMAIN systems;
CREATE CLIENT db TYPE POSTGRES CONFIG {'addr' = 'postgres://nervix@127.0.0.1:26609/shop', 'bytea' = 'literal'};
CREATE INGESTOR changes FROM POSTGRES db PUBLICATION orders SLOT owed DECODE JSON (id I64, customer STRING)
  INTO orders INHERIT ALL SET gone = metadata.deleted, version = metadata.offset;
CREATE INGESTOR news FROM POSTGRES db PUBLICATION news SLOT news WITHOUT SNAPSHOT DECODE JSON (id I64) INTO news;
CREATE JOIN by_table FROM orders WITH POSTGRES db TABLE customers KEY {'name' = customer} DECODE JSON (tier STRING) CACHE 1m ON MISSING DROP INTO tiers INHERIT id SET tier = right.tier;
CREATE CLIENT cache TYPE REDIS CONFIG {'addr' = 'redis://127.0.0.1:26609'};
CREATE JOIN by_hash FROM orders WITH REDIS cache HASH 'customer:' || customer DECODE JSON (city STRING) ON MISSING NULL INTO cities INHERIT id SET city = right.city;
CREATE CLIENT risk TYPE HTTP CONFIG {'endpoint' = 'http://127.0.0.1:26609'};
CREATE JOIN by_path FROM orders WITH HTTP risk PATH '/score/' || url_encode(customer) PARALLEL MAX 4 DECODE JSON (score F64) ON MISSING NULL INTO scores INHERIT id SET score = right.score;
CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '127.0.0.1:26609'};
CREATE INGESTOR topics FROM KAFKA log TOPIC orders, 'logs-*' OFFSET BY CONSUMER GROUP nervix DECODE JSON (id I64) TO news INHERIT ALL;
CREATE EMITTER once FROM tiers TO KAFKA log TOPIC tiers EXACTLY ONCE USING TOPIC positions ENCODE JSON INVOKE write_topic('tier-' || tier);
CREATE CLIENT rabbit TYPE RABBITMQ CONFIG {'addr' = 'amqp://127.0.0.1:26609'};
CREATE INGESTOR queue FROM RABBITMQ rabbit QUEUE 'news' DECODE JSON (id I64) TO news INHERIT ALL;
CREATE CLIENT store TYPE S3 CONFIG {'endpoint' = 'http://127.0.0.1:26609', 'access_key_id' = 'id', 'secret_access_key' = 'key'};
CREATE INGESTOR past FROM FILES ON S3 store LOCATION 's3://objects/news' MATCH '**.parquet' IN TIME ORDER DECODE PARQUET (id I64, at DATETIME) TIMESTAMP AT at INTO past;
END

# --- the first life
if [ "$kind" = cluster ]; then "$bin/nervix-cli" cluster init nodes > /dev/null; else mkdir -p nodes/node-1; fi
all
[ "$kind" = single ] || sleep 3
readings 1 5 | put whole/a.jsonl
for file in totals joins history systems; do cli apply $file.nspl --yes; done
cli -c "CREATE USER bob WITH PASSWORD 'bob-password';" -c 'GRANT READ ON DOMAIN totals TO bob;'
send /sales "$(sales 1 300 1981-03-28T22:30:00Z)"
send /orders "$(order 1 ada 300 false; order 2 ada 500 false; order 3 bob 900 false; order 4 cy 100 false)"
send /rates "$(rate usd 110 false 1981-03-01T09:00:00Z; rate gbp 80 false 1981-03-01T09:00:00Z)"
send /bills "$(bill 1 usd 1981-03-01T10:00:00Z; bill 2 gbp 1981-03-01T10:00:00Z)"
send /payments "$(payment 1 100 1981-03-01T10:01:00Z)"
send /tiers "$(tier ada gold false; tier bob iron false; tier cy tin false)"
must 60 got 1 '^/files.*"rows":5,'
cli -d history -c 'REWIND INGESTOR whole;' # the first file counts twice
must 60 got 1 '^/files.*"rows":10,'
for file in totals joins; do sed -i 's/PARTITIONS 2/PARTITIONS 4/' $file.nspl; cli apply $file.nspl --yes --keep-state; done
if [ "$kind" = cluster ]; then
  # Owners that have followed others: after a lost node, and by a move.
  within 60 copied
  { kill -9 "${pid[2]}"; wait "${pid[2]}" || true; } 2> /dev/null
  moved() { nervix -c 'SHOW CLUSTER STATUS;' > status && ! grep -q owner=node-2 status; }
  within 90 moved; begin 2; ready 2; within 60 copied
  cli -c 'REBALANCE;'
  within 60 copied
fi
stop "${nodes[@]}"

# --- a second life: part of each store is in tables now, part in the journals
all
send /sales "$(sales 301 340 1981-03-29T21:30:00Z)"
send /orders "$(order 2 bob 700 false; order 4 cy 100 true)" # one order changes its group, and a group ends
send /rates "$(rate usd 120 false 1981-03-01T11:00:00Z; rate gbp 0 true 1981-03-01T11:00:00Z)"
send /bills "$(bill 3 usd 1981-03-01T12:00:00Z; bill 4 gbp 1981-03-01T12:00:00Z)"
send /payments "$(payment 5 500 1981-03-01T13:01:00Z)" # waits for its bill
send /tiers "$(tier bob silver false; tier cy tin true)"
send /visits "$(visit 1 bob)"
readings 6 9 | gzip -n | put whole/day=2/b.jsonl.gz
must 60 got 1 '^/files.*"rows":14,'
readings 101 106 | put part/c.jsonl # the total has all six rows, but the sink refuses the last three
must 60 got 1 '^/files.*"rows":20,'
must 60 got 4 '^/labelled.*silver'
must 60 got 8 '^/ever.*"sales":(306|34),'
must 60 got 4 '^/owed.*"orders":0'
sleep 2
stop peers # in order, so that its topics keep their ids
echo "seen=$(grep -o '"version":[0-9]*' sink | cut -d: -f2 | sort -n | tail -1)" > facts
send /visits "$(visit 2 ada; visit 3 bob; visit 4 cy)" # they wait for the broker
send /payments "$(payment 3 300 1981-03-01T12:05:00Z)" # results that are stored, but that their sink has not taken
send /orders "$(order 5 dee 50 false)"
[ "$kind" = single ] || cli backup cluster --output "$(dirname "$tarball")/f22de297.nvxb"
[ "$kind" = single ] || within 60 copied
sleep 2
stop "${nodes[@]}"
rm -rf nodes/ca.* nodes/*/{ca.crt,node.crt,node.key} # the check makes new ones, so that none runs out
cp -a "$lake" lake
tar --sparse --owner=0 --group=0 -c nodes log lake ./*.nspl facts | gzip -9 > "$tarball"
ls -l "$tarball"
