#!/bin/bash
# Makes the store of a single server, or the three of a cluster, with every kind of stored thing that release 3 has added.
# Stops the servers in order and packs them. For the cluster it also writes the archive of a backup, fdcffe82.nvxb, beside the tarball.
#
#   store.sh BIN CHECKOUT single|cluster OUT.tar.gz
#
# BIN has nervix-server and nervix-cli. CHECKOUT gives kfake, a guest in Rust and a model. Needs go, curl, openssl and tar.
# The tarball has nodes (stores, and for a cluster the server.env that `cluster init` wrote), log (the data of the
# Kafka stand-in), secrets and facts (a token). Only the single server has a guest of the Go SDK, because that is large.
. "$(dirname "$0")/lib.sh"
cli() { nervix "$@" > out 2>&1 || { echo "failed: $*"; cat out; exit 1; }; }
send() { local status; status=$("${@:2}"); [ "$status" = "$1" ] || { echo "$3 answered $status"; exit 1; }; }
begin() { start "$1" --superuser-password admin-password --snapshot-log-entries 100 --state-snapshot-interval 100ms --drain-timeout 6s --node-unavailability-interval 15s; }
all() { for n in "${nodes[@]}"; do begin "$n"; done; ready "${nodes[@]}"; }
stop() { for n in "$@"; do kill "${pid[$n]}"; done; for n in "$@"; do wait "${pid[$n]}" || echo "node-$n ended with $?"; unset "pid[$n]"; done; }
copied() { nervix -c 'SHOW CLUSTER STATUS;' > status && ! sed -n '/^\[warnings/,$p' status | grep -qE 'cop(y|ies)|unavailable'; }
./peers "$work/log" hold > sink & pid[peers]=$!

mkdir -p code model files secrets/shop
cp "$checkout/tools/test/guest/second.wasm" code/ # emits every second row with its number; its save is the count
cp "$checkout/tools/demo/model/late.onnx" model/
echo sink-secret > secrets/shop/sink
echo hook-secret > secrets/shop/hook

sink() { echo "CREATE EMITTER to_$1 FROM $1 ${2:-} TO HTTP sink PATH '/$1' ENCODE JSON;"; } # RELAY [CLAUSE]
fields="id I64, tenant STRING, item STRING, amount I64, card STRING SENSITIVE, at DATETIME, city STRING PATH '\$.shop.city', more JSON REST"
sums='SET tenant = branch.tenant, orders = count(*), total = sum(amount)'
cat > shop.nspl <<END
CREATE DOMAIN shop;
USE shop;
CREATE RESOURCE code;
UPLOAD RESOURCE code VERSION 'code';
CREATE RESOURCE model;
UPLOAD RESOURCE model VERSION 'model';
BEGIN;
CREATE UDF net ARGS (gross I64) RETURNS I64 AS gross * 100 / 125;
CREATE UDF label WITH ROTO_0_13 ARGS (id I64) RETURNS STRING CODE \$roto\$
fn label(id: i64) -> String { f"order-{id}" }
test one { if label(1) == "order-1" { accept } else { reject } }
\$roto\$;
CREATE UDF size WITH ROTO_0_13 ARGS (gross I64) RETURNS STRING CODE \$roto\$
fn size(gross: I64Column) -> StringColumn { when_s(gross.gt_s(30), "large").otherwise_s("small") }
\$roto\$;
CREATE BRANCH by_tenant (tenant STRING) TTL 100y PARTITIONS 2;
CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '127.0.0.1:26901', 'auto.offset.reset' = 'earliest'};
CREATE CLIENT sink TYPE HTTP CONFIG {'endpoint' = 'http://127.0.0.1:26902', 'authorization' = 'Bearer {{ secret sink }}'};
// Partitions, which are split later: keys that a function makes, a window, materialized documents, the saves of a guest, a correlator.
CREATE INGESTOR take_orders FROM ENDPOINT '/orders' REQUIRE SIGNATURE HEADER 'x-signature' SECRET hook DECODE JSON ($fields) INTO orders BRANCHED BY by_tenant;
CREATE DEDUPLICATOR once FROM orders DEDUPLICATE ON udf::label(id) MAX TIME 100y INTO firsts;
CREATE JUNCTION keep FROM firsts INTO latest MATERIALIZED INTO slim INHERIT id, tenant SET size = udf::size(amount);
CREATE WINDOW PROCESSOR fives FROM firsts WIDTH 5 MESSAGES
  INTO fives $sums, net = sum(udf::net(amount)), ids = collect(id), items = count_distinct(item), middle = median(amount), more = first(more);
CREATE RELAY seconds (id I64, tenant STRING, size STRING, number I64) BRANCHED BY by_tenant;
CREATE WASM PROCESSOR second FROM slim USING RESOURCE code FILE 'second.wasm' MAX FUEL 10000000 MAX MEMORY 4MiB TO seconds;
CREATE INGESTOR take_payments FROM ENDPOINT '/payments' DECODE CSV (id I64, tenant STRING, cents I64 AS DECIMAL 2, day DATETIME AS DATE) INTO payments BRANCHED BY by_tenant;
CREATE CORRELATOR match LEFT FROM firsts RIGHT FROM payments CORRELATE WHERE left.id = right.id MATCH EARLIEST MAX TIME 100y
  ON CORRELATION TIMEOUT DROP, DROP INTO paid SET id = left.id, tenant = left.tenant, cents = right.cents, day = right.day;
// State behind state, out of the partitions.
CREATE REINGESTOR gather FROM fives INTO all_fives INHERIT total UNBRANCHED;
CREATE WINDOW PROCESSOR dozen FROM all_fives WIDTH 12 MESSAGES INTO dozens SET results = count(*), total = sum(total);
// Sessions, a ranking and overlapping windows of the year 1800, which only a row from a century later closes.
CREATE INGESTOR take_dated FROM ENDPOINT '/dated' DECODE JSON (id I64, tenant STRING, item STRING, amount I64, at DATETIME)
  TIMESTAMP AT at INTO dated BRANCHED BY by_tenant INTO flat;
CREATE WINDOW PROCESSOR visits FROM dated GAP 30m LATENESS 100y INTO visits $sums, since = window_start(), until = window_end();
CREATE WINDOW PROCESSOR top FROM flat WIDTH 1d ALIGNED LATENESS 100y GROUP BY tenant, item
  INTO top SET total = sum(amount) ORDER BY total DESC LIMIT 4 RANK AS place;
CREATE WINDOW PROCESSOR two_days FROM flat WIDTH 2d STEP 1d ALIGNED LATENESS 100y
  INTO two_days SET since = window_start(), orders = count(*), tenants = count_distinct(tenant), large = count_if(amount IN (20, 40) OR item LIKE '%0'),
    best = arg_max(tenant, amount), spread = round(stddev_pop(amount));
// A model.
CREATE INGESTOR take_flights FROM ENDPOINT '/flights' DECODE FORM (hour F32, distance F32) INTO flights;
CREATE INFERENCER late FROM flights USING RESOURCE model FILE 'late.onnx'
  INPUTS { 'X' DENSE TENSOR<F32>[BATCH, 2] = [hour, distance] }
  OUTPUT SCHEMA { 'output_label' DENSE TENSOR<STRING>[BATCH], 'output_probability' DENSE TENSOR<F32>[BATCH, 2] }
  INTO forecasts SET verdict = output_label, percent = round(first(output_probability) * 100.0 AS F32);
// Offsets of the domain, a group with instances, and the positions that partitions know.
CREATE INGESTOR take_seeds FROM ENDPOINT '/seed' DECODE JSON (tenant STRING, amount I64) INTO seeds;
CREATE EMITTER to_log FROM seeds TO KAFKA log TOPIC orders ENCODE JSON INVOKE write_key(tenant);
CREATE INGESTOR from_log FROM KAFKA log TOPIC orders OFFSET BY DOMAIN DECODE JSON (tenant STRING, amount I64) INTO logged BRANCHED BY by_tenant;
CREATE INGESTOR from_group FROM KAFKA log TOPIC orders OFFSET BY CONSUMER GROUP shop INSTANCES 2
  DECODE JSON (tenant STRING, amount I64) INTO grouped BRANCHED BY by_tenant;
CREATE WINDOW PROCESSOR logged_fives FROM logged WIDTH 5 MESSAGES INTO logged_fives $sums;
CREATE WINDOW PROCESSOR grouped_fives FROM grouped WIDTH 5 MESSAGES INTO grouped_fives $sums;
// Results that are stored, but that their sink has not taken.
CREATE INGESTOR take_urgent FROM ENDPOINT '/urgent' REQUIRE TOKEN FROM till DECODE JSON (tenant STRING, amount I64) INTO urgent BRANCHED BY by_tenant;
CREATE WINDOW PROCESSOR two_urgent FROM urgent WIDTH 2 MESSAGES INTO held $sums;
$(for r in seconds paid dozens visits top two_days forecasts logged_fives grouped_fives held; do sink $r; done)
$(sink fives 'INSTANCES PER PARTITION')
COMMIT;
START;
END
# Producers and consumers. Its copy 'resting' is made by a restore.
cat > tills.nspl <<'END'
CREATE DOMAIN tills;
USE tills;
CREATE RESOURCE code;
UPLOAD RESOURCE code VERSION 'code';
BEGIN;
CREATE BRANCH by_till (till STRING) TTL 100y PARTITIONS 2;
CREATE SCHEMA sale (till STRING, id I64, cents I64);
CREATE INGESTOR sales_in FROM CLIENT SCHEMA sale REQUIRE USER till INTO sales BRANCHED BY by_till;
CREATE DEDUPLICATOR once FROM sales DEDUPLICATE ON id MAX TIME 100y INTO firsts;
CREATE RELAY seconds (till STRING, id I64, cents I64, number I64) BRANCHED BY by_till;
CREATE WASM PROCESSOR second FROM firsts USING RESOURCE code FILE 'second.wasm' MAX FUEL 10000000 MAX MEMORY 4MiB TO seconds;
CREATE WINDOW PROCESSOR pairs FROM seconds WIDTH 2 MESSAGES INTO totals SET till = branch.till, ids = collect(id), numbers = collect(number), cents = sum(cents);
CREATE EMITTER totals_out FROM totals TO CLIENT SCHEMA totals REQUIRE USER till, bob INHERIT ALL BATCH MAX MESSAGES 100 MAX SIZE 1MiB;
COMMIT;
START;
END
# The new systems and codecs. This domain never runs, and nothing listens at its addresses.
cat > systems.nspl <<'END'
CREATE DOMAIN systems;
USE systems;
BEGIN;
CREATE RELAY readings (sensor STRING, celsius I64);
CREATE WIRE JSON SCHEMA reading MODE LOOSE (sensor STRING, celsius INTEGER);
CREATE CODEC reading FROM WIRE JSON SCHEMA reading TO SCHEMA readings;
CREATE CODEC cells FROM CSV SEPARATOR ';' WITHOUT HEADER TO SCHEMA readings;
CREATE VHOST anywhere '*';
CREATE INGESTOR texts FROM ENDPOINT '/texts' ON anywhere DECODE TEXT (celsius F64) INTO degrees;
CREATE JUNCTION mild FROM degrees INTO mild SET doc = json_object('c', TRY_CAST(celsius AS I64), 'text', 'is ' || CAST(celsius AS STRING))
  WHERE input.celsius BETWEEN 10.0 AND 20.0 AND input.celsius IS DISTINCT FROM 15.0;
CREATE JUNCTION unpack FROM mild INTO whole SET c = JSON_VALUE(doc, '$.c' AS I64) WHERE JSON_EXISTS(input.doc, '$.c');
CREATE CLIENT rabbit TYPE RABBITMQ CONFIG {'addr' = 'amqp://127.0.0.1:26909'};
CREATE INGESTOR from_rabbit FROM RABBITMQ rabbit QUEUE 'readings' DECODE USING reading TO readings INHERIT ALL;
CREATE EMITTER to_rabbit FROM readings TO RABBITMQ rabbit QUEUE 'alarms' ENCODE USING reading INHERIT ALL;
CREATE CLIENT pulsar TYPE PULSAR CONFIG {'addr' = 'pulsar://127.0.0.1:26909'};
CREATE INGESTOR from_pulsar FROM PULSAR pulsar TOPIC readings SUBSCRIPTION nervix DECODE USING reading TO readings INHERIT ALL;
CREATE EMITTER to_pulsar FROM readings TO PULSAR pulsar TOPIC alarms ENCODE USING reading INHERIT ALL;
CREATE CLIENT queue TYPE SQS CONFIG {'endpoint' = 'http://127.0.0.1:26909', 'region' = 'eu-west-1', 'access_key_id' = 'id', 'secret_access_key' = 'key'};
CREATE INGESTOR from_sqs FROM SQS queue QUEUE readings DECODE USING reading TO readings INHERIT ALL;
CREATE EMITTER to_sqs FROM readings TO SQS queue QUEUE alarms MODE BATCH ENCODE USING reading INHERIT ALL;
CREATE CLIENT bus TYPE NATS CONFIG {'addr' = 'nats://127.0.0.1:26909'};
CREATE INGESTOR from_jetstream FROM NATS JETSTREAM bus STREAM 'READINGS' CONSUMER nervix SUBJECT 'plant.>' DECODE USING reading TO readings INHERIT ALL;
CREATE CLIENT cache TYPE REDIS CONFIG {'addr' = 'redis://127.0.0.1:26909'};
CREATE INGESTOR from_stream FROM REDIS STREAM cache KEY 'plant:readings' GROUP nervix DECODE USING cells TO readings INHERIT ALL;
CREATE EMITTER to_stream FROM readings TO REDIS STREAM cache KEY 'plant:alarms' KEEP LAST 1000 ENCODE USING reading INHERIT ALL;
CREATE CLIENT broker TYPE MQTT CONFIG {'addr' = 'mqtt://127.0.0.1:26909', 'read_retained' = 'true'};
CREATE INGESTOR from_mqtt FROM MQTT broker TOPIC 'plant/+' DECODE USING reading TO readings INHERIT celsius SET sensor = metadata.topic;
CREATE EMITTER to_mqtt FROM readings TO MQTT broker TOPIC 'valves' ENCODE USING reading INHERIT ALL INVOKE write_topic(concat('valves/', input.sensor)), write_retain(true);
CREATE CLIENT pull TYPE ZEROMQ CONFIG {'addr' = 'tcp://127.0.0.1:26908', 'bind' = true};
CREATE CLIENT push TYPE ZEROMQ CONFIG {'addr' = 'tcp://127.0.0.1:26909'};
CREATE INGESTOR from_zeromq FROM ZEROMQ pull DECODE USING reading TO readings INHERIT ALL;
CREATE EMITTER to_zeromq FROM readings TO ZEROMQ push ENCODE USING reading INHERIT ALL;
CREATE SCHEMA event (severity U8, message STRING OPTIONAL);
CREATE CODEC event FROM SYSLOG TO SCHEMA event;
CREATE CLIENT devices TYPE SYSLOG CONFIG {'protocol' = 'tcp', 'addr' = '127.0.0.1:26907'};
CREATE CLIENT collector TYPE SYSLOG CONFIG {'protocol' = 'tcp', 'addr' = '127.0.0.1:26909'};
CREATE INGESTOR from_syslog FROM SYSLOG devices DECODE USING event INTO events;
CREATE EMITTER to_syslog FROM events TO SYSLOG collector ENCODE USING event INHERIT ALL;
CREATE CLIENT project TYPE SENTRY CONFIG {'dsn' = 'http://key@127.0.0.1:26909/42'};
CREATE DETACHED EMITTER to_sentry FROM events TO SENTRY project ENCODE JSON INHERIT message;
CREATE CLIENT monitoring TYPE PROMETHEUS CONFIG {'addr' = 'http://127.0.0.1:26909'};
CREATE INGESTOR from_prometheus FROM PROMETHEUS monitoring QUERY 'up' EVERY 15s DECODE JSON (value F64, timestamp DATETIME) INTO samples;
CREATE CLIENT house TYPE CLICKHOUSE CONFIG {'addr' = 'http://127.0.0.1:26909', 'user' = 'writer', 'password' = 'word'};
CREATE EMITTER to_clickhouse FROM readings TO CLICKHOUSE house INSERT TO TABLE history;
CREATE CLIENT mongo TYPE MONGODB CONFIG {'addr' = 'mongodb://127.0.0.1:26909', 'database' = 'plant'};
CREATE EMITTER to_mongodb FROM readings TO MONGODB mongo INSERT TO COLLECTION latest ON CONFLICT ('sensor') DO UPDATE;
CREATE CLIENT db TYPE POSTGRES CONFIG {'addr' = 'postgres://nervix@127.0.0.1:26909/plant'};
CREATE EMITTER to_postgres FROM readings TO POSTGRES db INSERT TO TABLE latest ON CONFLICT ('sensor') DO UPDATE IF NEWER 'celsius' OR DELETE WHEN input.celsius < 0;
CREATE CLIENT store TYPE S3 CONFIG {'endpoint' = 'http://127.0.0.1:26909', 'access_key_id' = 'id', 'secret_access_key' = 'key'};
CREATE CLIENT tables TYPE ICEBERG_REST CONFIG {'uri' = 'http://127.0.0.1:26909', 'prefix' = 'lake'};
CREATE EMITTER to_iceberg FROM readings TO ICEBERG ON S3 store TABLE readings LOCATION 's3://lake/readings' CATALOG tables COMMIT EACH 10s MAX SIZE 64MiB;
CREATE EMITTER to_parquet FROM readings TO PARQUET ON S3 store LOCATION 's3://objects/readings' PARTITION BY {'name' = sensor} COMPRESSION ZSTD COMMIT EACH 10s MAX SIZE 64MiB;
CREATE EMITTER to_lines FROM readings TO LINES ON S3 store LOCATION 's3://objects/lines' COMMIT EACH 10s MAX SIZE 64MiB ENCODE USING cells INHERIT ALL;
COMMIT;
END
cat > sdk.nspl <<'END'
CREATE DOMAIN sdk;
USE sdk;
CREATE RESOURCE code;
UPLOAD RESOURCE code VERSION 'totals/module';
CREATE BRANCH by_tenant (tenant STRING) TTL 100y;
CREATE INGESTOR take FROM ENDPOINT '/sdk' DECODE JSON (tenant STRING, amount F64) INTO orders BRANCHED BY by_tenant;
CREATE RELAY totals (tenant STRING, amount F64, sum F64) BRANCHED BY by_tenant;
CREATE WASM PROCESSOR total FROM orders USING RESOURCE code FILE 'guest.wasm' MAX FUEL 1000000000 MAX MEMORY 64MiB TO totals;
CREATE CLIENT sink TYPE HTTP CONFIG {'endpoint' = 'http://127.0.0.1:26902'};
CREATE EMITTER to_totals FROM totals TO HTTP sink PATH '/sdk' ENCODE JSON;
START;
END
cat > users.nspl <<'END'
CREATE USER ann WITH PASSWORD 'ann-password';
CREATE USER bob WITH PASSWORD 'bob-password';
CREATE USER till WITH PASSWORD 'till-password';
GRANT READ ON CLUSTER TO ann;
GRANT CHANGE ON DOMAIN tills TO ann;
GRANT READ ON DOMAIN shop TO bob;
GRANT ADMIN ON DOMAIN systems TO bob;
END
till=(--user till --password till-password)

# --- the first life
if [ "$kind" = cluster ]; then "$bin/nervix-cli" cluster init nodes > /dev/null; else mkdir -p nodes/node-1; fi
all
[ "$kind" = single ] || sleep 3
for file in shop tills systems users; do cli -f $file.nspl; done
cli -c 'CREATE TOKEN posts FOR till EXPIRES IN 100y;'
token=$(tail -1 out); printf 'token=%q\n' "$token" > facts
if [ "$kind" = single ]; then
  "$bin/nervix-cli" new guest totals > /dev/null
  (cd totals && GOOS=wasip1 GOARCH=wasm go build -trimpath -ldflags='-s -w' -buildmode=c-shared -o module/guest.wasm .)
  within 600 nervix apply sdk.nspl --yes # compiling it can outlast the patience of the client
  send 200 post /sdk "$(order 1 acme; order 2 acme; order 3 globex)"
fi
send 200 signed /orders "$(orders 1 6)" # one result of each tenant waits in 'dozen'
send 200 post /dated "$(orders 1 2)"
send 200 post /seed "$(orders 1 2)"
cli -d shop -c 'ALTER BRANCH by_tenant SET PARTITIONS 4;'
cli -d shop -c "RESET WASM PROCESSOR second STATE FOR BRANCH VALUES {tenant = 'hooli'};"
sales 1 3 > sales.csv
cli "${till[@]}" -d tills produce sales_in --log first-day sales.csv
if [ "$kind" = cluster ]; then
  # Owners that have followed others: after a lost node, and by a move.
  within 60 copied
  { kill -9 "${pid[2]}"; wait "${pid[2]}" || true; } 2> /dev/null
  moved() { nervix -c 'SHOW CLUSTER STATUS;' > status && ! grep -q owner=node-2 status; }
  within 90 moved; begin 2; ready 2; within 60 copied
  cli -c 'REBALANCE;'
  cli -d shop -c 'RELOCATE WINDOW PROCESSOR fives PARTITION 1 ONTO NODE node-1 IGNORE PREFERENCES;'
  within 60 copied
fi
stop "${nodes[@]}"

# --- a second life: part of each store is in tables now, part in the journals
all
send 200 signed /orders "$(orders 7 7)"
send 200 post /payments "$(printf 'id,tenant,cents,day\n8,acme,12.34,2026-03-01\n')" # waits for its order
send 200 post /dated "$(orders 3 3 1800-01-01T12:00:00Z)"                             # a second session
send 200 post /seed "$(orders 3 3)"
read_all() { [ "$(nervix -d shop -c 'DESCRIBE WINDOW PROCESSOR logged_fives;' -c 'DESCRIBE WINDOW PROCESSOR grouped_fives;' | grep -c '^retained_rows: 18$')" = 2 ]; }
within 120 read_all
# A restored domain that has run, and was then stopped, split and told to reset a guest. Both are finished by the next START.
cli -c "BACKUP DOMAIN tills TO 'tills.nvxb';" -c "RESTORE DOMAIN tills AS resting FROM 'tills.nvxb' RESUME;"
cli -d resting -c 'STOP;' -c 'ALTER BRANCH by_till SET PARTITIONS 6;' -c "RESET WASM PROCESSOR second STATE FOR BRANCH VALUES {till = 'wayne'};"
[ "$kind" = single ] || cli backup cluster --output "$(dirname "$tarball")/fdcffe82.nvxb"
send 200 post /urgent "$(order 1 acme; order 2 acme; order 1 globex; order 2 globex; order 1 hooli)" -H "Authorization: Bearer $token"
[ "$kind" = single ] || within 60 copied
sleep 2
stop "${nodes[@]}"
stop peers # in order, so that its topics keep their ids
rm -rf nodes/ca.* nodes/*/{ca.crt,node.crt,node.key} # the check makes new ones, so that none runs out
rm -rf nodes/*/nervix-data/guests                    # compiled for this processor; the manual lets it be deleted
tar --sparse --owner=0 --group=0 -c nodes log secrets files facts | gzip -9 > "$tarball"
ls -l "$tarball"
