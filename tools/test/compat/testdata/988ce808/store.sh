#!/bin/bash
# Makes the store of a single server, or the three of a cluster, with some of everything; stops the servers in order and packs it.
#
#   store.sh BIN CHECKOUT single|cluster OUT.tar.gz
#
# BIN has nervix-server and nervix-cli; CHECKOUT is a checkout whose tools/bench/go.mod names kfake. Needs go, curl, openssl and tar.
# The archive has nodes (stores, and for a cluster the server.env that `cluster init` wrote), log (the data of the
# Kafka stand-in), secrets, tls (a client certificate) and facts (tokens, ids of transactions, a reference).
. "$(dirname "$0")/lib.sh"
cli() { nervix "$@" > out 2>&1 || { cat out; exit 1; }; }
send() { local status; status=$(post "${@:2}"); [ "$status" = "$1" ] || { echo "$2 answered $status"; exit 1; }; }
fact() { printf '%s=%q\n' "$1" "$2" >> facts; }
begin() { start "$1" --superuser-password admin-password --snapshot-log-entries 100 --state-snapshot-interval 100ms --drain-timeout 3s; }
all() { for n in "${nodes[@]}"; do begin "$n"; done; ready "${nodes[@]}"; }
stop() { for n in "$@"; do kill "${pid[$n]}"; done; for n in "$@"; do wait "${pid[$n]}" || echo "node-$n ended with $?"; unset "pid[$n]"; done; }
./peers "$work/log" hold > sink & pid[peers]=$!

# --- content of resources, secrets and certificates
mkdir -p cities geo protos modules certs tls secrets/shop
printf '{"iata":"BER","city":"Berlin"}\n{"iata":"OSL","city":"Oslo"}\n' | tee cities/cities.jsonl > geo/places.jsonl
printf 'syntax = "proto3";\npackage shelf;\nmessage Pair { int64 id = 1; double v = 2; }\n' > protos/pair.proto
printf model > modules/m.onnx
printf guest > modules/g.wasm
echo sink-secret > secrets/shop/sink
certificate() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "$1.key" -out "$1.crt" -days 36500 "${@:2}" 2> /dev/null; }
certificate certs/tls -subj /CN=secure.example.com -addext subjectAltName=DNS:secure.example.com
certificate tls/ca -subj /CN=meters
certificate tls/meter -subj /CN=meter -CA tls/ca.crt -CAkey tls/ca.key -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=clientAuth
cp tls/ca.crt certs/client-ca.crt && cp certs/tls.crt tls/server.crt && rm tls/ca.*

# --- graphs; the stopped domain 'shelf' and the paced one, 'clocked', are those of release 1
for domain in shelf clocked; do sed -n "/^cat > $domain.nspl/,/^END/p" "$here/../8225780/store.sh" | sed '1d;$d' > $domain.nspl; done
policies='FLUSH IMMEDIATE ON MESSAGE ERROR LOG'
acked='MODE ACK PARALLEL MAX 100 ACK TIMEOUT 30s ON QUIESCE REJECT RETRY AFTER 1s DECODE USING order_json'
unacked='MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s DECODE USING order_json'
tenant="BRANCHED BY by_tenant SET tenant = output.tenant $policies ON GENERAL ERROR LOG"
sums='SET tenant = branch.tenant, orders = count(input.id), total = sum(input.amount), first_id = min(input.id), last_id = max(input.id) ON MESSAGE ERROR LOG'
kafka='MODE ACK PARALLEL MAX 512 BATCH TIMEOUT 20ms ACK TIMEOUT 30s RETRY POLICY BACKOFF 100ms MAX 1s ON QUIESCE SUSPEND DECODE USING order_json'
sink() { # RELAY CODEC CONSTRUCTION: an emitter to the path of that name
  echo "CREATE EMITTER to_$1 FROM $1 TO HTTP sink METHOD 'POST' PATH '/$1' MODE ACK RETRY POLICY BACKOFF 100ms MAX 1s ENCODE USING $2 $3 $policies ON GENERAL ERROR LOG;"
}
common="CREATE SCHEMA order_v1 (id I64, tenant STRING, item STRING, amount F64, card STRING SENSITIVE, at DATETIME);
CREATE WIRE JSON SCHEMA order_wire MODE STRICT (id INTEGER, tenant STRING, item STRING, amount NUMBER, card STRING, at STRING);
CREATE CODEC order_json FROM WIRE JSON SCHEMA order_wire TO SCHEMA order_v1 ENCODE at AS RFC3339;
CREATE SCHEMA summary (tenant STRING, orders I64, total F64, first_id I64, last_id I64);
CREATE SCHEMA tenant_key (tenant STRING);
CREATE BRANCH by_tenant SCHEMA tenant_key TTL 100y;
CREATE VHOST site localhost;"
cat > left.nspl <<END
CREATE DOMAIN left_behind;
USE left_behind;
BEGIN;
$common
CREATE ENDPOINT orders ON site PATH '/left' TYPE HTTP;
CREATE RELAY orders SCHEMA order_v1 BRANCHED BY by_tenant;
CREATE RELAY tens SCHEMA summary BRANCHED BY by_tenant;
CREATE INGESTOR orders FROM ENDPOINT orders $acked TO orders INHERIT ALL $tenant;
CREATE WINDOW PROCESSOR tens FROM orders WIDTH 10 MESSAGES STEP 10 MESSAGES BRANCHED BY by_tenant TO tens $sums;
COMMIT;
START;
END
cat > shop.nspl <<END
CREATE DOMAIN shop;
USE shop;
CREATE RESOURCE cities;
UPLOAD RESOURCE cities VERSION 'cities';
CREATE RESOURCE certs;
UPLOAD RESOURCE certs VERSION 'certs';
BEGIN;
$common
CREATE SCHEMA pair (id I64, amount F64);
CREATE SCHEMA city (iata STRING, city STRING);
CREATE SCHEMA refused (payload STRING SENSITIVE, reason STRING);
CREATE WIRE JSON SCHEMA pair MODE STRICT (id INTEGER, amount NUMBER);
CREATE WIRE JSON SCHEMA city MODE STRICT (iata STRING, city STRING);
CREATE WIRE JSON SCHEMA summary MODE STRICT (tenant STRING, orders INTEGER, total NUMBER, first_id INTEGER, last_id INTEGER);
CREATE CODEC pair FROM WIRE JSON SCHEMA pair TO SCHEMA pair;
CREATE CODEC city FROM WIRE JSON SCHEMA city TO SCHEMA city;
CREATE CODEC summary FROM WIRE JSON SCHEMA summary TO SCHEMA summary;
CREATE HASH MAP cities KEY iata FROM RESOURCE cities PATH 'cities.jsonl' DECODE USING city;
CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '127.0.0.1:25901', 'auto.offset.reset' = 'earliest'};
CREATE CLIENT sink TYPE HTTP CONFIG {'endpoint' = 'http://127.0.0.1:25902', 'authorization' = 'Bearer {{ secret sink }}'};
CREATE VHOST secure secure.example.com WITH TLS certs;
CREATE ENDPOINT orders ON site PATH '/orders' TYPE HTTP REQUIRE TOKEN FROM till;
CREATE ENDPOINT meters ON secure PATH '/meters' TYPE HTTP REQUIRE CLIENT CERTIFICATE;
CREATE ENDPOINT casual ON site PATH '/casual' TYPE HTTP;
CREATE ENDPOINT payments ON site PATH '/payments' TYPE HTTP;
CREATE ENDPOINT dated ON site PATH '/dated' TYPE HTTP;
CREATE ENDPOINT seed ON site PATH '/seed' TYPE HTTP;
CREATE ENDPOINT urgent ON site PATH '/urgent' TYPE HTTP;
CREATE RELAY refused SCHEMA refused UNBRANCHED;
CREATE RELAY seeds SCHEMA order_v1 UNBRANCHED;
CREATE RELAY meters SCHEMA order_v1 UNBRANCHED WITH MATERIALIZED STATE LAST BY TIMESTAMP;
CREATE RELAY latest SCHEMA order_v1 BRANCHED BY by_tenant WITH MATERIALIZED STATE LAST BY TIMESTAMP;
$(for r in orders firsts casual payments dated logged grouped urgent; do echo "CREATE RELAY $r SCHEMA order_v1 BRANCHED BY by_tenant CAPACITY 16;"; done)
$(for r in tens moving casual_tens days logged_tens grouped_tens held; do echo "CREATE RELAY $r SCHEMA summary BRANCHED BY by_tenant;"; done)
$(for r in fresh sorted paid; do echo "CREATE RELAY $r SCHEMA pair BRANCHED BY by_tenant;"; done)
// Acknowledged posts: recent keys, materialized rows, and rows that two windows and a correlator have taken over.
// The reorderer lets its rows out at an orderly stop.
CREATE INGESTOR take_orders FROM ENDPOINT orders $acked
  TO orders INHERIT ALL SET item = coalesce(lookup_hash_map('cities', input.item, 'city'), input.item)
  BRANCHED BY by_tenant SET tenant = output.tenant $policies ON GENERAL ERROR SEND TO refused;
CREATE DEDUPLICATOR firsts_only FROM orders DEDUPLICATE ON input.id MAX TIME 100y BRANCHED BY by_tenant TO firsts INHERIT ALL $policies;
CREATE JUNCTION keep FROM firsts BRANCHED BY by_tenant TO latest INHERIT ALL $policies TO fresh INHERIT id, amount $policies;
CREATE WINDOW PROCESSOR ten_orders FROM firsts WIDTH 10 MESSAGES STEP 10 MESSAGES BRANCHED BY by_tenant TO tens $sums;
CREATE WINDOW PROCESSOR median FROM firsts WIDTH 10 MESSAGES STEP 5 MESSAGES BRANCHED BY by_tenant
  TO moving ${sums/sum(input.amount)/percentile_linear_histogram(input.amount, 50, 100, 0, 1000, \'100y\')};
CREATE REORDERER sort FROM firsts WHERE input.id > 100 BY 0 - input.id MAX TIME 100y BRANCHED BY by_tenant TO sorted INHERIT id, amount $policies;
CREATE INGESTOR take_payments FROM ENDPOINT payments $acked TO payments INHERIT ALL $tenant;
CREATE CORRELATOR match LEFT FROM firsts RIGHT FROM payments CORRELATE WHERE left.id = right.id MATCH EARLIEST MAX TIME 100y ON CORRELATION TIMEOUT DROP, DROP
  BRANCHED BY by_tenant TO paid SET id = left.id, amount = left.amount + right.amount $policies;
CREATE INGESTOR take_meters FROM ENDPOINT meters $acked TO meters INHERIT ALL UNBRANCHED $policies ON GENERAL ERROR LOG;
// Rows of a NO_ACK source in an open window.
CREATE INGESTOR take_casual FROM ENDPOINT casual $unacked TO casual INHERIT ALL $tenant;
CREATE WINDOW PROCESSOR ten_casual FROM casual WIDTH 10 MESSAGES STEP 10 MESSAGES BRANCHED BY by_tenant TO casual_tens $sums;
// Aligned windows of the year 1800, which only a row from a century later closes, and their watermark.
CREATE INGESTOR take_dated FROM ENDPOINT dated $acked TIMESTAMP AT at TO dated INHERIT ALL $tenant;
CREATE WINDOW PROCESSOR each_day FROM dated WIDTH 1d DURATION STEP 1d DURATION ALIGNED OFFSET 22h LATENESS 100y BRANCHED BY by_tenant TO days $sums;
// Offsets of the domain and of a group, and the positions that windows know.
CREATE INGESTOR take_seeds FROM ENDPOINT seed $acked TO seeds INHERIT ALL UNBRANCHED $policies ON GENERAL ERROR LOG;
CREATE EMITTER to_log FROM seeds TO KAFKA log TOPIC orders MODE ACK SEQUENTIAL ACK TIMEOUT 10s RETRY POLICY BACKOFF 100ms MAX 1s
  ENCODE USING order_json INHERIT id, tenant, item, amount, card LEAK SENSITIVE, at $policies ON GENERAL ERROR LOG;
CREATE INGESTOR from_log FROM KAFKA log TOPIC orders OFFSET BY DOMAIN $kafka TO logged INHERIT ALL $tenant;
CREATE INGESTOR from_group FROM KAFKA log TOPIC orders OFFSET BY CONSUMER GROUP shop $kafka TO grouped INHERIT ALL $tenant;
CREATE WINDOW PROCESSOR ten_logged FROM logged WIDTH 10 MESSAGES STEP 10 MESSAGES BRANCHED BY by_tenant TO logged_tens $sums;
CREATE WINDOW PROCESSOR ten_grouped FROM grouped WIDTH 10 MESSAGES STEP 10 MESSAGES BRANCHED BY by_tenant TO grouped_tens $sums;
// A result that is stored, but that its sink has not taken.
CREATE INGESTOR take_urgent FROM ENDPOINT urgent $acked TO urgent INHERIT ALL $tenant;
CREATE WINDOW PROCESSOR two_urgent FROM urgent WIDTH 2 MESSAGES STEP 2 MESSAGES BRANCHED BY by_tenant TO held $sums;
$(for r in tens moving casual_tens days logged_tens grouped_tens held; do sink $r summary 'INHERIT ALL'; done)
$(for r in fresh sorted paid; do sink $r pair 'INHERIT ALL'; done)
CREATE PLACEMENT together FROM firsts_only TO ten_orders REQUIRE COLOCATION;
CREATE PLACEMENT apart FROM ten_orders TO to_tens SUGGEST SEPARATION RANK 3;
COMMIT;
START;
END
cat > more.nspl <<'END'
USE shelf;
BEGIN;
CREATE SCHEMA basket (id I64, skus VEC<STRING>);
CREATE SCHEMA line (id I64, sku STRING);
CREATE CODEC basket FROM JSON TO SCHEMA basket WITH JAQ TRANSFORMATIONS ON INGESTION '{id, skus: [.items[].sku]}' MAX FUEL 500000;
CREATE RELAY baskets SCHEMA basket UNBRANCHED;
CREATE RELAY lines SCHEMA line UNBRANCHED;
CREATE JUNCTION unpack FROM baskets UNNEST skus AS sku UNBRANCHED TO lines INHERIT id, sku FLUSH IMMEDIATE ON MESSAGE ERROR LOG;
CREATE ENDPOINT baskets ON shelf PATH '/baskets' TYPE WEBSOCKETS REQUIRE TOKEN;
CREATE INGESTOR over_frames FROM ENDPOINT baskets MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s DECODE USING basket TO baskets INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE INGESTOR over_mqtt FROM MQTT mqtt TOPIC 'plant/+/Baskets' INSTANCES 2 SESSION PERSISTENT QOS 1 MODE ACK PARALLEL MAX 256 BATCH TIMEOUT 5ms ACK TIMEOUT 30s RETRY POLICY BACKOFF 100ms MAX 5s ON QUIESCE SUSPEND DECODE USING basket TO baskets INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE INGESTOR over_redis FROM REDIS PUBSUB redis CHANNEL 'plant:baskets' MODE NO_ACK SEQUENTIAL ON QUIESCE BUFFER MAX SIZE 16MiB ON OVERFLOW DROP OLDEST DECODE USING basket TO baskets INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE INGESTOR over_kafka FROM KAFKA kafka TOPIC baskets OFFSET BY CONSUMER GROUP g INSTANCES 3 ON TOMBSTONE FAIL MODE NO_ACK PARALLEL ON QUIESCE SUSPEND DECODE USING basket TO baskets INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE EMITTER my FROM lines TO MYSQL mysql INSERT TO TABLE 'Lines' VALUES {'id' = input.id, 'sku' = input.sku} ON CONFLICT DO NOTHING WITH MAX BATCH 100 MODE ACK RETRY POLICY BACKOFF 1s MAX 1s FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE EMITTER purge FROM lines TO HTTP web METHOD 'DELETE' PATH concat('/cache/', url_encode(input.sku)) MODE ACK RETRY POLICY BACKOFF 1s MAX 1min WITHOUT BODY FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE EMITTER batches FROM pairs TO HTTP web METHOD 'POST' PATH '/pairs' MODE ACK RETRY POLICY BACKOFF 1s MAX 1min ENCODE USING json SET id = input.id, k = 'k', v = input.v, at = now() BATCH MAX MESSAGES 500 MAX SIZE 1MiB FLUSH EACH 1s MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
COMMIT;
CREATE USER ann WITH PASSWORD 'first-password';
CREATE USER bob WITH PASSWORD 'bob-password';
CREATE USER till WITH PASSWORD 'till-password';
CREATE USER gone WITH PASSWORD 'gone-password';
ALTER USER ann SET PASSWORD 'ann-password';
GRANT CHANGE ON DOMAIN shelf TO ann;
GRANT READ ON CLUSTER TO ann;
GRANT READ ON DOMAIN shop TO bob;
GRANT ADMIN ON DOMAIN clocked TO bob;
REVOKE READ ON DOMAIN clocked FROM bob;
CREATE DOMAIN dropped;
GRANT READ ON DOMAIN dropped TO bob;
DROP DOMAIN dropped;
DROP USER gone;
END

# --- the first life
if [ "$kind" = cluster ]; then "$bin/nervix-cli" cluster init nodes > /dev/null; else mkdir -p nodes/node-1; fi
all
if [ "$kind" = cluster ]; then
  # A fourth member that is dropped again, and four rows that stay on a former owner.
  "$bin/nervix-cli" cluster certify nodes node-4 > /dev/null
  begin 4; ready 4; sleep 3; stop 4
  within 60 nervix -c 'DROP NODE node-4;'
  rm -r nodes/node-4
  cli -f left.nspl
  send 200 /left "$(for id in 1 2 3 4; do order $id acme; done)"
  owner() { nervix -d left_behind -c 'DESCRIBE WINDOW PROCESSOR tens;' | sed -n 's/^owner: node-//p'; }
  former=$(owner)
  moved() { local now; now=$(owner); [ -n "$now" ] && [ "$now" != "$former" ]; }
  stop "$former"; within 60 moved; begin "$former"; ready "$former"; sleep 2
fi
cli -f shop.nspl
cli -f clocked.nspl
cli -d clocked -c "START AT '2026-01-01T00:00:00Z' TIME RATE 2;"
cli -f shelf.nspl
cli -f more.nspl
token() { cli -c "CREATE TOKEN $1 FOR $2 EXPIRES IN $3;"; fact "token_$1" "$(tail -1 out)"; }
token posts till 100y; token reads bob 100y; token short bob 1s; token dropped bob 100y
cli -c 'DROP TOKEN dropped FOR bob;'
. ./facts
for id in $(seq 17); do send 200 /orders "$(order "$id" acme)" -H "Authorization: Bearer $token_posts"; done
for id in 102 104 101 103; do send 200 /orders "$(order "$id" globex)" -H "Authorization: Bearer $token_posts"; done
for id in $(seq 7); do send 202 /casual "$(order "$id" acme)"; done
send 200 /payments "$(order 3 acme; order 19 acme)" # one finds its order, one waits for it
send 200 /dated "$(order 1 acme; order 2 acme; order 3 acme BER 1800-01-01T23:00:00Z)"
send 200 /seed "$(for id in $(seq 201 208); do order "$id" initech; done)"
for id in 1 2 3; do send 202 /ticks "{\"id\":$id,\"v\":$id.5}" -H 'Host: clocked.example.com'; done
read_all() { [ "$(nervix -d shop -c 'DESCRIBE WINDOW PROCESSOR ten_logged;' -c 'DESCRIBE WINDOW PROCESSOR ten_grouped;' | grep -c '^retained_rows: 8$')" = 2 ]; }
within 60 read_all
sleep 2
stop "${nodes[@]}"

# --- a second life: part of each store is in tables now, part in the journals
all
send 200 /orders "$(order 18 acme)" -H "Authorization: Bearer $token_posts"
cli -d shop -c "UPLOAD RESOURCE cities VERSION 'cities';"
cli -d shelf -c 'DROP RESOURCE nothing;'
member() { grep -o "\"$1\":\"[0-9a-f-]*\"" "$2" | tail -1 | cut -d'"' -f4; }
cli -d shelf --output json -c 'CREATE SCHEMA late (id I64);'; fact reference "$(member reference out)"
cli -d shelf -c 'ALTER SCHEMA late ADD FIELD note STRING OPTIONAL;'
ann=(--user ann --password ann-password -d shelf)
cli "${ann[@]}" -c 'BEGIN; CREATE SCHEMA given_up (id I64); REVERT;'
cli "${ann[@]}" -c 'BEGIN; CREATE SCHEMA done (id I64); COMMIT;'
# A transaction that nobody finished: its client is gone without a farewell.
mkfifo typed
"$bin/nervix-cli" --address "$addresses" "${ann[@]}" < typed > open 2>&1 & pid[client]=$!
exec 3> typed
printf 'BEGIN;\nCREATE SCHEMA open_end (id I64);\nCREATE RELAY open_end SCHEMA open_end UNBRANCHED;\nSHOW TRANSACTIONS;\n' >&3
within 60 grep -qi 'given_up\|reverted' open
{ kill -9 "${pid[client]}"; wait "${pid[client]}" || true; } 2> /dev/null; unset 'pid[client]'; exec 3>&-
[ "$kind" = single ] || cli -c 'CORDON NODE node-3;'
send 200 /urgent "$(order 1 acme; order 2 acme)"
sleep 2
stop "${nodes[@]}"
stop peers # in order, so that its topics keep their ids
rm -f nodes/ca.* nodes/*/{ca.crt,node.crt,node.key} # the check makes new ones, so that none runs out
tar --sparse --owner=0 --group=0 -czf "$archive" nodes log secrets tls facts
ls -l "$archive"
