# Sourced by store.sh and check.sh, whose arguments are BIN CHECKOUT single|cluster ARCHIVE.
# Everything listens on loopback, on ports 25901 to 25944; they stand in the stores and cannot be changed.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
bin=$(realpath "$1") checkout=$(realpath "$2") kind=$3 archive=$(realpath -m "$4")
case $kind in single) nodes=(1) ;; cluster) nodes=(1 2 3) ;; *) echo 'the third argument is single or cluster' >&2; exit 2 ;; esac
work=$(mktemp -d)
declare -A pid=()
finish() { for p in "${pid[@]}"; do kill -9 "$p" || true; wait "$p" || true; done 2> /dev/null; rm -rf "$work"; }
trap finish EXIT
trap 'exit 130' INT TERM
cd "$work"

# peers DIR [hold]: a Kafka stand-in, and an HTTP sink that prints what it gets; with hold, /held answers 503.
mkdir source && cp "$checkout"/tools/bench/go.{mod,sum} source/
sed -i 's/^module .*/module peers/; /=> \.\./d' source/go.mod
cat > source/main.go <<'END'
package main

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"github.com/twmb/franz-go/pkg/kfake"
)

func main() {
	stop, hold := make(chan os.Signal, 1), len(os.Args) > 2
	signal.Notify(stop, syscall.SIGTERM)
	options := []kfake.Opt{kfake.NumBrokers(1), kfake.Ports(25901), kfake.DataDir(os.Args[1])}
	if hold {
		options = append(options, kfake.SeedTopics(2, "orders"))
	}
	kafka, err := kfake.NewCluster(options...)
	if err != nil {
		panic(err)
	}
	go http.ListenAndServe("127.0.0.1:25902", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if hold && r.URL.Path == "/held" {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		body, _ := io.ReadAll(r.Body)
		fmt.Println(r.URL.Path, r.Header.Get("Authorization"), strings.TrimSpace(string(body)))
	}))
	<-stop
	kafka.Close()
}
END
(cd source && CGO_ENABLED=0 go build -trimpath -buildvcs=false -mod=mod -o ../peers .)

export NERVIX_PASSWORD=admin-password
port() { echo $((25900 + 10 * $1 + $2)); } # NODE, and 0 interconnect, 1 sessions, 2 metrics, 3 HTTP, 4 HTTPS
addresses=$(for n in "${nodes[@]}"; do echo "127.0.0.1:$(port "$n" 1)"; done | paste -sd,)
last=${nodes[-1]}
# start NODE [FLAG...]: transactions are kept for a century, so that they are there whenever the store is opened.
start() {
  local n=$1; shift
  if [ "$kind" = cluster ]; then
    set -- --interconnect-listen "127.0.0.1:$(port "$n" 0)" --interconnect-endpoint "127.0.0.1:$(port "$n" 0)" \
      --seeds 127.0.0.1:25910,127.0.0.1:25920,127.0.0.1:25930 "$@"
  fi
  (
    cd "nodes/node-$n"
    if [ -f server.env ]; then set -a; . ./server.env; set +a; fi
    exec "$bin/nervix-server" --grpc-listen "127.0.0.1:$(port "$n" 1)" --observability-listen "127.0.0.1:$(port "$n" 2)" \
      --http-listen "127.0.0.1:$(port "$n" 3)" --https-listen "127.0.0.1:$(port "$n" 4)" --secrets-dir "$work/secrets" \
      --transaction-idle-timeout 876000h --transaction-tombstone-retention 876000h --command-retry-validity 24h "$@"
  ) >> "node-$n.log" 2>&1 &
  pid[$n]=$!
}
# within SECONDS COMMAND...: tries until the command succeeds
within() { local end=$((SECONDS + $1)); shift; until "$@" > /dev/null 2>&1; do [ $SECONDS -lt $end ] || return 1; sleep 0.2; done; }
ready() {
  for n in "$@"; do
    within 90 curl -m 2 -sf "http://127.0.0.1:$(port "$n" 2)/readyz" || { echo "node-$n is not ready"; tail -5 "node-$n.log"; exit 1; }
  done
}
nervix() { timeout 120 "$bin/nervix-cli" --address "$addresses" --quiet --output plain "$@"; }
# post PATH BODY [CURL FLAG...]: to the last node; prints the status
post() { curl -m 40 -s -o /dev/null -w '%{http_code}\n' -d "$2" "${@:3}" "http://localhost:$(port "$last" 3)$1" || true; }
order() { printf '{"id":%d,"tenant":"%s","item":"%s","amount":%d,"card":"4111","at":"%s"}\n' "$1" "$2" "${3:-BER}" "$1" "${4:-1800-01-01T10:00:00Z}"; }
