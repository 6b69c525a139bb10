#!/bin/bash
# Opens a copy of a packed store of 988ce808 with a build and prints what is in it and how it goes on.
#
#   check.sh BIN CHECKOUT single single.tar.gz | diff single-expected.txt -
#   check.sh BIN CHECKOUT cluster cluster.tar.gz | diff cluster-expected.txt -
#
# BIN and CHECKOUT as for store.sh. Nothing printed depends on the time.
. "$(dirname "$0")/lib.sh"
# repeat ADDRESS DOMAIN REFERENCE TEXT: repeats a command under its reference, with the client of the checkout.
cat > repeat.go <<'END'
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"nervix/controlplane/client"
)

func main() {
	a, ctx := os.Args[1:], context.Background()
	c, err := client.Dial(ctx, client.Config{Address: a[0], User: "admin", Password: os.Getenv("NERVIX_PASSWORD"), Domain: a[1]})
	if err != nil {
		log.Fatal(err)
	}
	result, err := c.Run(ctx, client.Command{Reference: a[2], Text: a[3]})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(result.Disposition)
}
END
(cd "$checkout" && CGO_ENABLED=0 go build -trimpath -o "$work/repeat" "$work/repeat.go")
tar xzf "$archive"
. ./facts
if [ "$kind" = cluster ]; then
  "$bin/nervix-cli" cluster init fresh > /dev/null 2>&1
  for n in "${nodes[@]}"; do cp fresh/node-"$n"/{ca.crt,node.crt,node.key} "nodes/node-$n"; done
fi
./peers "$work/log" > sink & pid[peers]=$!
within 30 curl -m 2 -s http://127.0.0.1:25902/up
for n in "${nodes[@]}"; do start "$n" --node-unavailability-interval 2m; done # a slow start moves no part
ready "${nodes[@]}"
cli() { nervix "$@" 2>&1 || true; }
say() { printf '\n# %s\n' "$*"; }

say 'domains'
cli -c 'LIST DOMAINS;'
say 'users and rights'
cli -c 'SHOW USERS;' -c 'SHOW GRANTS FOR ann;' -c 'SHOW GRANTS FOR bob;' | sed 's/ tokens=.*//' # an expired token may be swept
for login in ann:ann-password ann:first-password gone:gone-password admin:other; do
  echo "$login: $(cli --user "${login%:*}" --password "${login#*:}" -c 'LIST DOMAINS;' | head -1)"
done
cli --user bob --password bob-password -d shop -c 'SHOW CREATE CLIENT sink;' -c 'STOP;' | head -2
say 'tokens: one that holds, one that has expired, one that was dropped'
for token in "$token_reads" "$token_short" "$token_dropped"; do cli --token "$token" -c 'SHOW GRANTS;' | head -1; done
cli -c 'SHOW TOKENS;' | { grep -E 'posts|reads' || echo none; }
say 'endpoints: no token, the token of another user, no certificate, a certificate'
post /orders "$(order 1 acme)"
post /orders "$(order 1 acme)" -H "Authorization: Bearer $token_reads"
meter() {
  curl -m 40 -s -o /dev/null -w '%{http_code}\n' --cacert tls/server.crt --noproxy '*' --resolve "secure.example.com:$(port "$last" 4):127.0.0.1" \
    -d "$(order 7 acme)" "$@" "https://secure.example.com:$(port "$last" 4)/meters" || true
}
meter; meter --cert tls/meter.crt --key tls/meter.key

say 'transactions: the open one is attached and committed'
cli -d shelf -c 'SHOW TRANSACTIONS;' > transactions
grep owner=ann transactions | grep -o 'state=[A-Z]*' | sort || echo none
open=$(grep -iw open transactions | grep -oE '[0-9a-f]{8}-[0-9a-f-]{27}' | head -1) || true
cli --user ann --password ann-password -d shelf -c "ATTACH TRANSACTION '$open';" -c 'COMMIT;' > /dev/null
cli -d shelf -c 'SHOW CREATE RELAY open_end;'
say 'a command under its old reference has its stored result for 24 hours, is refused later, and never runs again'
./repeat "127.0.0.1:$(port 1 1)" shelf "$reference" 'CREATE SCHEMA late (id I64);' 2>&1 | sed -E 's/^(Completed|ExecutionReferenceExpired)$/not run again/' || true

say 'latest rows of each branch'
cli -d shop -c 'SHOW RELAY latest MATERIALIZED STATE;' | { grep payload || echo none; }
cli -d clocked -c 'SHOW RELAY ticks MATERIALIZED STATE;' | tail -1
say 'resources'
for r in 'shop cities' 'shop certs' 'shelf geo' 'shelf protos' 'shelf modules'; do
  set -- $r
  cli -d "$1" -c "DESCRIBE RESOURCE $2;" | sed -E 's/root_checksum=(.{12}).* nodes=/content=\1 nodes=/; s/root_checksum=(.{12}).*/content=\1/' | grep -v version_details
done
cli -d shop -c "LOOKUP cities KEY 'OSL';"
say 'rows that state has taken over'
for part in 'WINDOW PROCESSOR '{ten_orders,median,each_day,ten_logged,ten_grouped} 'CORRELATOR match'; do
  echo "$part: $(cli -d shop -c "DESCRIBE $part;" | { grep '^retained_rows' || echo none; })"
done
if [ "$kind" = cluster ]; then
  say 'members, owners, and rows on a former owner'
  cli -c 'SHOW CLUSTER STATUS;' > status
  grep -E '^raft.cordoned_nodes|^- node-. \[' status || echo none
  grep -oE 'domain=[a-z_]+ kind=(deduplicator|window_processor|correlator) name=[a-z_]+ owner=[^ ]+' status || echo none
  for n in "${nodes[@]}"; do curl -m 5 -s "http://127.0.0.1:$(port "$n" 2)/metrics"; done | awk '/^nervix_stranded_rows/ { s += $NF } END { print "stranded rows:", s + 0 }'
fi

say 'the domain goes on: what the sink gets, with the secret, sorted'
{
  for id in 1 5 18 19 20; do post /orders "$(order $id acme OSL)" -H "Authorization: Bearer $token_posts"; done # 1, 5 and 18 were there
  for id in 8 9 10; do post /casual "$(order $id acme)"; done                                                   # 1 to 7 are in the window
  post /payments "$(order 4 acme)"                                                                              # its order waits
  post /dated "$(order 4 acme; order 5 acme BER 1990-01-01T00:00:00Z)"                                          # closes two days
  post /seed "$(order 209 initech; order 210 initech)"                                                          # 201 to 208 were read
} | paste -sd' '
arrived() { [ "$(grep -vc '^/up' sink)" -ge 12 ]; }
within 40 arrived || true
sleep 2
grep -v '^/up' sink | LC_ALL=C sort || echo nothing

say 'every domain, as it was written'
for domain in shop clocked shelf; do cli -c "SHOW CREATE DOMAIN $domain;"; done
say 'what the servers complained about'
cat node-*.log | grep -E 'level=ERROR|panic|foreign_state|journal_damaged' | sed 's/^time=[^ ]* //' || echo nothing
