# Sourced by store.sh and check.sh, whose arguments are BIN CHECKOUT KIND TARBALL.
# Everything listens on loopback, on ports 26901 to 26935; they stand in the stores and cannot be changed.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
bin=$(realpath "$1") checkout=$(realpath "$2") kind=$3 tarball=$(realpath -m "$4")
case $kind in
  single | restored) nodes=(1) ;;
  cluster) nodes=(1 2 3) ;;
  survivors) nodes=(2 3) ;;
  *) echo 'the third argument is single, cluster, survivors or restored' >&2; exit 2 ;;
esac
work=$(mktemp -d)
declare -A pid=()
finish() { for p in "${pid[@]}"; do kill -9 "$p" || true; wait "$p" || true; done 2> /dev/null; rm -rf "$work"; }
trap finish EXIT
trap 'exit 130' INT TERM
cd "$work"

# peers DIR [hold]: a Kafka stand-in, and an HTTP sink that prints what it gets; with hold, /held answers 503.
mkdir source && cp "$checkout"/tools/bench/go.{mod,sum} source/
sed -i 's/^module .*/module peers/; /=> \.\./d' source/go.mod
sed -n '/^package main/,/^END/p' "$here/../988ce808/lib.sh" | sed '$d; s/2590/2690/' > source/main.go
(cd source && CGO_ENABLED=0 go build -trimpath -buildvcs=false -mod=mod -o ../peers .)

export NERVIX_PASSWORD=admin-password AWS_EC2_METADATA_DISABLED=true
port() { echo $((26900 + 10 * $1 + $2)); } # NODE, and 0 interconnect, 1 sessions, 2 metrics, 3 HTTP, 4 HTTPS, 5 console
addresses=$(for n in "${nodes[@]}"; do echo "127.0.0.1:$(port "$n" 1)"; done | paste -sd,)
last=${nodes[-1]}
start() { # NODE [FLAG...]
  local n=$1; shift
  if [ "${#nodes[@]}" -gt 1 ]; then
    set -- --interconnect-listen "127.0.0.1:$(port "$n" 0)" --interconnect-endpoint "127.0.0.1:$(port "$n" 0)" \
      --seeds 127.0.0.1:26910,127.0.0.1:26920,127.0.0.1:26930 "$@"
  fi
  (
    cd "nodes/node-$n"
    if [ -f server.env ]; then set -a; . ./server.env; set +a; fi
    exec "$bin/nervix-server" --grpc-listen "127.0.0.1:$(port "$n" 1)" --observability-listen "127.0.0.1:$(port "$n" 2)" \
      --http-listen "127.0.0.1:$(port "$n" 3)" --https-listen "127.0.0.1:$(port "$n" 4)" --console-listen "127.0.0.1:$(port "$n" 5)" \
      --secrets-dir ../../secrets --sink-folders ../../files "$@"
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
signed() { post "$1" "$2" -H "x-signature: $(printf %s "$2" | openssl dgst -sha256 -hmac hook-secret | sed 's/.* //')"; }
tenants=(acme globex hooli initech umbrella wayne)
# order ID TENANT [TIME]; orders FIRST LAST [TIME]: those ids for every tenant
order() {
  printf '{"id":%d,"tenant":"%s","item":"item-%d","amount":%d,"card":"4111","at":"%s","shop":{"city":"Oslo"},"z":%d.50,"a":[null]}\n' \
    "$1" "$2" $(($1 % 3)) $(($1 * ${#2})) "${3:-1800-01-01T10:0$(($1 % 10)):00Z}" "$1"
}
orders() { local t id; for t in "${tenants[@]}"; do for id in $(seq "$1" "$2"); do order "$id" "$t" "${3:-}"; done; done; }
# sales FIRST LAST: a table for producers
sales() { local t id; echo till,id,cents; for t in "${tenants[@]}"; do for id in $(seq "$1" "$2"); do echo "$t,$id,$((id * ${#t}))"; done; done; }
