#!/bin/bash
# Opens a copy of what f22de297 has stored with a build, and prints what is in it and how it goes on.
#
#   check.sh BIN CHECKOUT single    single.tar.gz  | diff single-expected.txt -
#   check.sh BIN CHECKOUT cluster   cluster.tar.gz | diff cluster-expected.txt -
#   check.sh BIN CHECKOUT survivors cluster.tar.gz | diff survivors-expected.txt -
#   check.sh BIN CHECKOUT restored  cluster.tar.gz | diff restored-expected.txt -
#
# survivors: node-1 never starts, so its state must come from the replicas that f22de297 wrote.
# restored: an empty single server gets f22de297.nvxb, the backup of the three nodes. The tarball gives only the files and Kafka's log.
# BIN and CHECKOUT as for store.sh. Nothing printed depends on the time.
. "$(dirname "$0")/lib.sh"
cli() { nervix "$@" 2>&1 || true; }
say() { printf '\n# %s\n' "$*"; }
tar xzf "$tarball"
. ./facts
cp -a lake/. "$lake"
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
  cp "$here/f22de297.nvxb" .
  say 'the archive'
  cli -c "DESCRIBE BACKUP 'f22de297.nvxb';"
  cli restore cluster --input f22de297.nvxb --on-existing-user replace --resume
fi

say 'domains'
cli -c 'LIST DOMAINS;'
say 'the stored text is the file, which shows no difference; a reader does not get its comments'
for domain in totals joins history systems; do
  cli -d $domain -c 'SHOW TEXT;' | diff $domain.nspl - || true
  cli apply $domain.nspl --dry-run --exit-code | tail -1
done
cli --user bob --password bob-password -d totals -c 'SHOW TEXT;' | { grep -c 'stored text' || true; }
say 'rows and groups in state, while the broker and the sink are still away'
retained() {
  for step in 'totals WINDOW PROCESSOR '{ever,best,days,months,owed} 'joins JOIN '{price,settle,label} 'history WINDOW PROCESSOR files'; do
    echo "$step: $(cli -d "${step%% *}" -c "DESCRIBE ${step#* };" | { grep '^retained_rows' || echo none; })"
  done
}
loaded() { retained > retained && ! grep -qE 'none|: 0$' retained; }
within 60 loaded || true
sed -E '/JOIN|owed/s/: [1-9][0-9]*$/: some/' retained # a table also counts rows that it has yet to clear away

say 'the domains go on: what the sink gets, sorted; of a total only the highest version'
./peers "$work/log" > sink & pid[peers]=$!
within 30 curl -m 2 -s http://127.0.0.1:26602/up
readings 10 12 | put whole/d.jsonl
{
  post /sales "$(sales 331 350 1981-03-29T22:30:00Z)" # the sketches know the first ten
  post /sales "$(sales 351 351 2020-01-01T00:00:00Z)" # closes all of 1981
  post /orders "$(order 1 ada 300 true; order 6 bob 20 false; order 7 cy 5 false)"
  post /bills "$(bill 5 usd 1981-03-01T13:00:00Z)"     # its payment waits
  post /payments "$(payment 1 101 1981-03-01T10:02:00Z)"
  post /rates "$(rate usd 130 false 2020-01-01T00:00:00Z)" # these three end all waits of 1981
  post /bills "$(bill 6 usd 2020-01-01T00:00:00Z)"
  post /payments "$(payment 6 600 2020-01-01T00:00:00Z)"
  post /visits "$(visit 5 ada)"
} | paste -sd' '
results() { # a result may arrive twice, but never with other values
  { grep -v '^/up' sink | grep -v '"version":' || true
    sed -nE 's/^(\S+) .*"key":"([^"]*)".*"version":([0-9]+).*/\1 \2\t\3\t&/p' sink | LC_ALL=C sort -t$'\t' -k1,1 -k2,2nr |
      awk -F'\t' -v seen="$seen" '$1 != key { key = $1; sub(/"version":[0-9]+/, "\"version\":" ($2 "" > seen "" ? "higher" : "as before"), $3); print $3 }'
  } | LC_ALL=C sort -u
}
arrived() { results | diff - <(grep '^/' "$here/$kind-expected.txt"); }
within 60 arrived || true
sleep 2
results

if [ "$kind" != survivors ]; then
  say 'every domain, as it was written'
  for domain in totals joins history systems; do cli -c "SHOW CREATE DOMAIN $domain;"; done
fi
say 'what the servers complained about'
cat node-*.log | grep -E 'level=ERROR|panic|foreign_state|journal_damaged' | grep -v 'connection refused' | sed 's/^time=[^ ]* //' || echo nothing
