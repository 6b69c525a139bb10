#!/bin/bash
# Opens a copy of what fdcffe82 has stored with a build, and prints what is in it and how it goes on.
#
#   check.sh BIN CHECKOUT single    single.tar.gz  | diff single-expected.txt -
#   check.sh BIN CHECKOUT cluster   cluster.tar.gz | diff cluster-expected.txt -
#   check.sh BIN CHECKOUT survivors cluster.tar.gz | diff survivors-expected.txt -
#   check.sh BIN CHECKOUT restored  cluster.tar.gz | diff restored-expected.txt -
#
# survivors: node-1 never starts, so its state must come from the replicas that fdcffe82 wrote.
# restored: an empty single server gets fdcffe82.nvxb, the backup of the three nodes. The tarball gives only secrets and Kafka's log.
# BIN and CHECKOUT as for store.sh. Nothing printed depends on the time.
. "$(dirname "$0")/lib.sh"
cli() { nervix "$@" 2>&1 || true; }
say() { printf '\n# %s\n' "$*"; }
tar xzf "$tarball"
. ./facts
./peers "$work/log" > sink & pid[peers]=$!
within 30 curl -m 2 -s http://127.0.0.1:26902/up
case $kind in
  single) start 1 ;;
  restored) rm -r nodes; mkdir -p nodes/node-1; start 1 --superuser-password admin-password ;;
  *)
    "$bin/nervix-cli" cluster init fresh > /dev/null 2>&1
    for n in "${nodes[@]}"; do
      cp fresh/node-"$n"/{ca.crt,node.crt,node.key} "nodes/node-$n"
      start "$n" --node-unavailability-interval "$([ "$kind" = cluster ] && echo 2m || echo 20s)" # a slow start moves no step
    done ;;
esac
ready "${nodes[@]}"
if [ "$kind" = survivors ]; then
  moved() { nervix -c 'SHOW CLUSTER STATUS;' > status && ! grep -qE '(owner|replicas)=node-1' status; }
  within 120 moved || echo 'node-1 keeps its steps'
elif [ "$kind" = restored ]; then
  cp "$here/fdcffe82.nvxb" .
  say 'the archive'
  cli -c "DESCRIBE BACKUP 'fdcffe82.nvxb';"
  cli restore cluster --input fdcffe82.nvxb --on-existing-user replace --resume
fi

say 'domains'
cli -c 'LIST DOMAINS;'
say 'users and rights'
cli -c 'SHOW USERS;' -c 'SHOW GRANTS FOR ann;' -c 'SHOW GRANTS FOR bob;' -c 'SHOW TOKENS;'
sales 4 4 > sales.csv
cli --user ann --password ann-password -d tills produce sales_in sales.csv | head -1
say 'endpoints: no signature, no token'
post /orders "$(order 1 acme)"
post /urgent "$(order 1 acme)"
if [ "$kind" = cluster ]; then
  say 'members, and who has each state'
  cli -c 'SHOW CLUSTER STATUS;' > status
  grep -E '^- node-. \[' status || echo none
  grep -E '^- domain=.* holders=' status | sed 's/ listeners=.*//' || echo none
fi
say 'latest rows of each branch'
cli -d shop -c 'SHOW RELAY latest MATERIALIZED STATE;' | { grep payload || echo none; } | LC_ALL=C sort
say 'rows that state has taken over'
for step in 'WINDOW PROCESSOR '{fives,dozen,visits,top,two_days,logged_fives,grouped_fives} 'CORRELATOR match'; do
  echo "$step: $(cli -d shop -c "DESCRIBE $step;" | { grep '^retained_rows' || echo none; })"
done

say 'the domain goes on: what the sink gets, with the secret, sorted'
{
  signed /orders "$(orders 1 10)"                                           # 1 to 7 were there
  post /payments "$(printf 'id,tenant,cents,day\n2,wayne,0.05,2026-03-02\n')" # its order waits
  post /dated "$(orders 4 4)"                                               # joins the first session
  post /dated "$(order 5 acme 1990-01-01T00:00:00Z)"                        # closes all of 1800
  post /flights 'hour=21&distance=300'
  post /seed "$(orders 4 5)"                                                # 1 to 3 were read
  post /urgent "$(order 2 hooli)" -H "Authorization: Bearer $token"
  [ "$kind" != single ] || post /sdk "$(order 10 acme; order 10 globex)"
} | paste -sd' '
results() { grep -v '^/up' sink | LC_ALL=C sort -u; } # a result may arrive twice, but never with other values
arrived() { [ "$(results | wc -l)" -ge "$(grep -c '^/' "$here/$kind-expected.txt" || echo 99)" ]; }
within 60 arrived || true
sleep 2
results || echo nothing

say 'producers and consumers go on; the stopped copy is split and resets the guest of wayne'
till=(--user till --password till-password)
cli -d resting -c 'START;'
sales 1 5 > sales.csv # 1 to 3 were there
for domain in tills resting; do
  cli "${till[@]}" -d $domain produce sales_in --log second-day sales.csv
  cli "${till[@]}" -d $domain consume totals_out --count 6 --timeout 60s | LC_ALL=C sort
done

if [ "$kind" != survivors ]; then
  say 'every domain, as it was written'
  for domain in $(cli -c 'LIST DOMAINS;' | cut -d' ' -f1); do cli -c "SHOW CREATE DOMAIN $domain;"; done
fi
say 'what the servers complained about'
cat node-*.log | grep -E 'level=ERROR|panic|foreign_state|journal_damaged' | sed 's/^time=[^ ]* //' || echo nothing
