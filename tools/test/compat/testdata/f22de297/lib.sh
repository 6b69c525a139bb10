# Sourced by store.sh and check.sh, whose arguments are BIN CHECKOUT KIND TARBALL.
# Everything listens on loopback, on ports 26601 to 26635, and the files lie in /tmp/nervix-release-4. Both stand in the stores and cannot be changed.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
bin=$(realpath "$1") checkout=$(realpath "$2") kind=$3 tarball=$(realpath -m "$4")
case $kind in
  single | restored) nodes=(1) ;;
  cluster) nodes=(1 2 3) ;;
  survivors) nodes=(2 3) ;;
  *) echo 'the third argument is single, cluster, survivors or restored' >&2; exit 2 ;;
esac
work=$(mktemp -d) lake=/tmp/nervix-release-4
mkdir "$lake" # fails while another run has it
declare -A pid=()
finish() { for p in "${pid[@]}"; do kill -9 "$p" || true; wait "$p" || true; done 2> /dev/null; rm -rf "$work" "$lake"; }
trap finish EXIT
trap 'exit 130' INT TERM
cd "$work"

# peers DIR [hold]: a Kafka stand-in, and an HTTP sink that prints what it gets; with hold, /held answers 503.
mkdir source && cp "$checkout"/tools/bench/go.{mod,sum} source/
sed -i 's/^module .*/module peers/; /=> \.\./d' source/go.mod
sed -n '/^package main/,/^END/p' "$here/../988ce808/lib.sh" | sed '$d; s/2590/2660/' > source/main.go
(cd source && CGO_ENABLED=0 go build -trimpath -buildvcs=false -mod=mod -o ../peers .)

export NERVIX_PASSWORD=admin-password AWS_EC2_METADATA_DISABLED=true
port() { echo $((26600 + 10 * $1 + $2)); } # NODE, and 0 interconnect, 1 sessions, 2 metrics, 3 HTTP, 4 HTTPS, 5 console
addresses=$(for n in "${nodes[@]}"; do echo "127.0.0.1:$(port "$n" 1)"; done | paste -sd,)
last=${nodes[-1]}
start() { # NODE [FLAG...]
  local n=$1; shift
  if [ "${#nodes[@]}" -gt 1 ]; then
    set -- --interconnect-listen "127.0.0.1:$(port "$n" 0)" --interconnect-endpoint "127.0.0.1:$(port "$n" 0)" \
      --seeds 127.0.0.1:26610,127.0.0.1:26620,127.0.0.1:26630 "$@"
  fi
  (
    cd "nodes/node-$n"
    if [ -f server.env ]; then set -a; . ./server.env; set +a; fi
    exec "$bin/nervix-server" --grpc-listen "127.0.0.1:$(port "$n" 1)" --observability-listen "127.0.0.1:$(port "$n" 2)" \
      --http-listen "127.0.0.1:$(port "$n" 3)" --https-listen "127.0.0.1:$(port "$n" 4)" --console-listen "127.0.0.1:$(port "$n" 5)" \
      --source-folders "$lake" "$@"
  ) >> "node-$n.log" 2>&1 &
  pid[$n]=$!
}
# within SECONDS COMMAND...: tries until the command succeeds
within() { local end=$((SECONDS + $1)); shift; until "$@" > /dev/null 2>&1; do [ $SECONDS -lt $end ] || return 1; sleep 0.2; done; }
ready() {
  for n in "$@"; do
    within 180 curl -m 2 -sf "http://127.0.0.1:$(port "$n" 2)/readyz" || { echo "node-$n is not ready"; tail -5 "node-$n.log"; exit 1; }
  done
}
nervix() { timeout 180 "$bin/nervix-cli" --address "$addresses" --quiet --output plain "$@"; }
# post PATH BODY [CURL FLAG...]: to the last node; prints the status
post() { curl -m 70 -s -o /dev/null -w '%{http_code}\n' --data-binary "$2" "${@:3}" "http://localhost:$(port "$last" 3)$1" || true; }
tenants=(acme globex hooli initech)
# each FORMAT [VALUE...]: one record for every tenant, which FORMAT gets first
each() { local t; for t in "${tenants[@]}"; do printf "{\"tenant\":\"%s\",$1}\n" "$t" "${@:2}"; done; }
# sales FIRST LAST TIME: every tenth is a lamp, so the sketch of the chairs is an estimate and that of the lamps still exact
sales() { local id; for id in $(seq "$1" "$2"); do each '"id":%d,"item":"%s","amount":%d,"at":"%s"' "$id" "$( ((id % 10)) && echo chair || echo lamp)" $((id * id % 997)) "$3"; done; }
order() { each '"id":%d,"customer":"%s","cents":%d,"paid":%s' "$@"; }
rate() { each '"currency":"%s","rate":%d,"gone":%s,"at":"%s"' "$@"; }
bill() { each '"id":%d,"currency":"%s","at":"%s"' "$@"; }
payment() { each '"bill":%d,"cents":%d,"at":"%s"' "$@"; }
tier() { each '"customer":"%s","tier":"%s","gone":%s' "$@"; }
visit() { each '"id":%d,"customer":"%s"' "$@"; }
# put NAME: writes standard input into the lake. A file's time is part of its version, and tar keeps only whole seconds.
put() { mkdir -p "$(dirname "$lake/$1")"; cat > "$lake/.new"; touch -d 2026-03-01T00:00:00Z "$lake/.new"; mv "$lake/.new" "$lake/$1"; }
readings() { seq "$1" "$2" | sed 's/.*/{"id":&}/'; }
