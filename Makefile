# Building, running and testing need only Go. Generation also needs node, npm, python3 and capnp;
# `make toolchain` says how to get them.

export CGO_ENABLED ?= 0
# The toolchain of go.mod has the security fixes. A machine that pins its own Go ignores that line without this one.
export GOTOOLCHAIN := $(shell sed -n 's/^toolchain //p' go.mod)
# Programs, tests and releases have the same flags, so that each package is compiled once.
export GOFLAGS := $(shell go env GOFLAGS) $(shell grep -v '^\#' tools/gate/goflags)
BIN := bin
VERSION ?= $(shell ./tools/pack/version)

.PHONY: build demo cluster-demo test quick simulation mutants scenarios-on-three mysql models duckdb race generate toolchain check compat bench bench-cluster microbench soak soak-cluster crowd fuzz clean

build: ## Build the server and the command line client into bin/
	go build -ldflags '-w -X main.version=$(VERSION)' -o $(BIN)/ ./cmd/...

demo: build ## Send 20,000 flights through a running server and check every total; DEMOFLAGS=-stay goes on for the web console
	go build -o $(BIN)/nervix-demo ./tools/demo
	$(BIN)/nervix-demo -bin $(BIN) $(DEMOFLAGS)

cluster-demo: build ## Send the flights through three nodes, kill one in the middle, and check every total; DEMOFLAGS='-kill windows'
	go build -o $(BIN)/nervix-demo ./tools/demo
	$(BIN)/nervix-demo -bin $(BIN) -cluster $(DEMOFLAGS)

PLATFORMS ?= linux/amd64 linux/arm64 darwin/amd64 darwin/arm64
PREFIX ?= /usr/local
MAINTAINER ?= Nervix
SOURCE_DATE_EPOCH ?= $(shell git -c log.showSignature=false log -1 --format=%ct 2>/dev/null || echo 315532800)
HOST = $(shell go env GOHOSTOS)/$(shell go env GOHOSTARCH)
PACK = $(BIN)/pack -programs $(BIN)/release -version '$(VERSION)' -time $(SOURCE_DATE_EPOCH)
# The programs of this machine are always built, because they write the completions and manual pages.
define stripped
	for platform in $(sort $(HOST) $(1)); do \
	  GOOS=$${platform%/*} GOARCH=$${platform#*/} go build -buildvcs=false -ldflags '-s -w -X main.version=$(VERSION)' \
	    -o $(BIN)/release/$${platform%/*}-$${platform#*/}/ ./cmd/... || exit; \
	done
	cd tools/pack && go build -buildvcs=false -o ../../$(BIN)/pack .
endef

.PHONY: package install
package: ## Write archives, .deb, .rpm and OCI images of PLATFORMS, and the libraries, into dist/; needs node and npm
	$(call stripped,$(PLATFORMS))
	rm -rf dist
	$(PACK) -platforms '$(PLATFORMS)' -maintainer '$(MAINTAINER)' -dist dist
	cd tools/typescript && npm ci --ignore-scripts --no-audit --no-fund
	node tools/typescript/pack.mjs dist '$(VERSION)'

install: ## Install the programs, completions, manual pages and the systemd unit below DESTDIR and PREFIX
	$(call stripped)
	umask 022 && $(PACK) -destdir '$(DESTDIR)' -prefix '$(patsubst ~/%,$(HOME)/%,$(or $(PREFIX),/))'

# Tests start the programs of `make build`, which are the shipped ones. Their own code checks its invariants.
test scenarios-on-three partitions mysql mongodb clickhouse rabbitmq duckdb compat crowd: export TEST_BINARIES := $(abspath $(BIN))
SUITE := go run ./tools/gate/suite
TEST := $(SUITE) -vet=off -timeout=40m
# The packages that mostly wait start first, and have places beside those that compute. So does the longest of those, which
# uses one core and would otherwise end alone.
WAITING := ./tools/test/scenario
LONGEST := ./controlplane/rollout
PACKAGES ?= $(WAITING) $(LONGEST) ./... $(addprefix ./tools/bench/,. crossing engine peers) ./tools/pack ./tools/gate/vulnerability/gate
JOBS ?= $(shell expr $$(getconf _NPROCESSORS_ONLN) + 2)

test: build ## Run the whole test suite, or PACKAGES; THOROUGH=1 repeats random cases as often as CI does
	$(TEST) -p=$(JOBS) $(if $(THOROUGH),-count=1) $(PACKAGES)

quick: ## Run the checks and tests that the uncommitted change can affect
	@git diff --quiet HEAD -- spec gen || $(MAKE) generate
	@packages=$$($(SUITE) -affected $(PACKAGES)) && if [ -z "$$packages" ]; then echo "nothing has changed"; else \
	  ./tools/gate/check/run text tidy $$(git diff --quiet HEAD -- go.mod || echo vulnerabilities) code $$packages && \
	  $(MAKE) test PACKAGES="$$(echo $$packages)"; fi

simulation: ## Run seeded clusters, deliveries and replicas with cuts, stalls, resets and restarts, on two cores; SAMPLE=3 runs a third of the seeds
	./tools/gate/check/worlds ./tools/test/simulation TestCommandsSurviveFaults 1 300
	./tools/gate/check/worlds ./runtime/forward TestDeliveriesSurviveFaults 1 500
	SHARE=6 ./tools/gate/check/worlds ./runtime/replica TestCopiesSurviveFaults 1 18
	SHARE=4 ./tools/gate/check/worlds ./controlplane/rollout TestStateSurvivesFaults 1 8
	SHARE=4 ./tools/gate/check/worlds ./controlplane/rollout TestHandoffsSurviveFaults 1 12
	SHARE=4 ./tools/gate/check/worlds ./controlplane/rollout TestShutdownsSurviveFaults 1 4
	SHARE=5 ./tools/gate/check/worlds ./controlplane/rollout TestUpgradesSurviveFaults 1 10
	SHARE=2 ./tools/gate/check/worlds ./controlplane/rollout TestPartitionsSurviveFaults 1 6
	SHARE=2 ./tools/gate/check/worlds ./controlplane/rollout TestSplitsSurviveFaults 1 12

.PHONY: simulation-large partitions
simulation-large: ## Run the faults of `make simulation` on 16 nodes with 64 partitions
	SHARE=1 ./tools/gate/check/worlds ./controlplane/rollout TestPartitionsSurviveFaults 1 2 -nodes 16 -partitions 64

partitions: build ## Run the scenarios with a branch with 7 partitions, on one node and three, and through losses, a drain and a split
	$(TEST) -count=1 '-run=^Test(DataFlow|Jobs|NoRecordIsLostWithItsNode)$$' ./tools/test/scenario -partitions=7
	$(TEST) -count=1 '-run=^Test(DataFlow|Jobs)$$' ./tools/test/scenario -partitions=7 -nodes=3

mutants: ## Take the invariants of replicas out one by one, and see their simulation fail
	./tools/gate/check/mutants ./runtime/replica TestCopiesSurviveFaults

scenarios-on-three: build ## Run the scenarios of one node on three; SCENARIOFLAGS='-sample -draws 2' runs those that a change touches and a tenth
	go test -vet=off -count=1 -timeout 40m -run '^Test(DataFlow|ControlPlane|Disks|Jobs)$$' ./tools/test/scenario -nodes 3 $(SCENARIOFLAGS)

mysql: build ## Run the tests that `make test` runs against MariaDB against MySQL; MYSQLD=/path/to/mysqld
	test -x '$(MYSQLD)' || { echo "MYSQLD must name the program mysqld"; exit 1; }
	$(TEST) ./runtime/connector/mysql
	$(TEST) '-run=^Test(Databases|EveryRunningConnectorConforms)$$/(?i)mysql' ./runtime/connector/connectortest ./tools/test/scenario

# The Python of tools/models needs these to be checked, and the package onnx has the node tests.
$(BIN)/onnx:
	micromamba create -q -y -p $(abspath $@) -c conda-forge python=3.12 onnx=1.21 ruff=0.14 mypy=1.19

models: $(BIN)/onnx ## Run ONNX's own node tests, and check the Python that makes the models of the tests; needs micromamba
	cd tools/models && PATH=$(abspath $<)/bin:$$PATH && ruff check -n && ruff format -n --check && mypy --cache-dir=/dev/null .
	ONNX_NODE_TESTS=$(abspath $<)/lib/python3.12/site-packages/onnx/backend/test/data/node $(TEST) -count=1 -run=TestNodeTestsOfONNX ./runtime/onnx

$(BIN)/python:
	micromamba create -q -y -p $(abspath $@) -c conda-forge python=3.11 grpcio python-flatbuffers pyarrow-core pandas polars pytest pip ruff=0.14 mypy=1.19

.PHONY: python clientsuite
python clientsuite: export TEST_BINARIES := $(abspath $(BIN))
python: build $(BIN)/python ## Check and test the Python library, and run its example from the wheel; needs micromamba
	cd tools/python && PATH=$(abspath $(BIN))/python/bin:$$PATH && ruff check -n && ruff format -n --check && mypy --cache-dir=/dev/null && python -B -m pytest -q
	TEST_PYTHON=$(abspath $(BIN))/python/bin/python $(TEST) -count=1 -run=TestTheWheel ./tools/pack

clientsuite: build $(BIN)/python ## Drive the libraries for Go, TypeScript and Python through the faults of three nodes; needs micromamba, node and npm
	cd tools/typescript && { test -d node_modules || npm ci --ignore-scripts --no-audit --no-fund; } && npm run --silent build
	TEST_PYTHON=$(abspath $(BIN))/python/bin/python $(TEST) -count=1 ./tools/clientsuite

.PHONY: console console-load
console console-load: export TEST_BINARIES := $(abspath $(BIN))
console: build ## Drive the web console in Chromium against one node and three; CONSOLE_SCREENSHOTS=DIR keeps the screenshots. Needs `make toolchain`
	go test -vet=off -count=1 -timeout 15m ./tools/console -browser $(CONSOLEFLAGS)

console-load: build ## Measure what an open console costs a server at full load, and watch its heap for ten minutes; needs Linux
	go test -vet=off -count=1 -timeout 30m -v -run TestUnderLoad ./tools/console -load 10m

$(BIN)/mongodb:
	micromamba create -q -y -p $(abspath $@) -c conda-forge mongodb=8

.PHONY: mongodb
mongodb: build $(BIN)/mongodb ## Test the connector against MongoDB; KILLS=30 kills each side so often; needs micromamba
	MONGOD=$(abspath $(BIN))/mongodb/bin/mongod $(TEST) -count=1 '-run=^Test(AgainstMongoDB|MongoDB)$$|Conforms/MONGODB' \
	  ./runtime/connector/mongodb ./runtime/connector/connectortest ./tools/test/scenario

$(BIN)/clickhouse/node_modules:
	npm install --silent --ignore-scripts --prefix $(abspath $(@D)) @chdb/lib-linux-x64-gnu@26.7.3-stable.1

.PHONY: clickhouse
clickhouse: build $(BIN)/clickhouse/node_modules ## Test the connector against the engine of ClickHouse; KILLS=30 kills each side so often; needs npm and Linux on x86-64
	go build -o $(BIN)/clickhouse/ ./runtime/connector/clickhouse/clickhousetest/engine
	CLICKHOUSE=$(abspath $(BIN))/clickhouse $(TEST) -count=1 '-run=^Test(AgainstClickHouse|ClickHouse)$$|Conforms/CLICKHOUSE' \
	  ./runtime/connector/clickhouse ./runtime/connector/connectortest ./tools/test/scenario

$(BIN)/duckdb:
	micromamba create -q -y -p $(abspath $@) -c conda-forge duckdb-cli

duckdb: build $(BIN)/duckdb ## Compare expressions and windows with DuckDB on random tables; needs micromamba
	DUCKDB=$(abspath $(BIN))/duckdb/bin/duckdb $(TEST) -count=1 ./tools/test/duckdb

$(BIN)/rabbitmq:
	micromamba create -q -y -p $(abspath $@) -c conda-forge rabbitmq-server=4.2

.PHONY: rabbitmq
rabbitmq: build $(BIN)/rabbitmq ## Test the connector against RabbitMQ; KILLS=30 kills each side so often; needs micromamba
	RABBITMQ=$(abspath $(BIN))/rabbitmq $(TEST) -count=1 '-run=^Test(WhatIsParticularToTheBroker|RabbitMQ|EveryRunningConnectorConforms)$$' \
	  -skip='Conforms/^([^R]|RE)' ./runtime/connector/rabbitmq ./runtime/connector/connectortest ./tools/test/scenario

.PHONY: kills
kills: export TEST_BINARIES := $(abspath $(BIN))
kills: build ## Kill Nervix during commands and records, and the servers of JetStream and Redis streams, each KILLS times
	KILLS=$(or $(KILLS),30) REQUIRE_SERVERS=1 $(TEST) -count=1 '-run=^Test(JetStream|RedisStreams|(Cluster)?Kills.*)$$' ./tools/test/scenario

$(BIN)/lake:
	micromamba create -q -y -p $(abspath $@) -c conda-forge seaweedfs=4.18 python=3.13 pyiceberg=0.11 pyarrow

.PHONY: lake lake-emulators
lake: export TEST_BINARIES := $(abspath $(BIN))
lake: build $(BIN)/lake ## Test Iceberg and objects against SeaweedFS, PyIceberg and PyArrow; KILLS=30 kills each side so often; needs micromamba
	LAKE=$(abspath $(BIN))/lake $(TEST) -count=1 '-run=^Test(ForeignReadersSeeWhatWasWritten|SeaweedFS)$$' ./runtime/connector/lake ./tools/test/scenario

lake-emulators: ## Test the stores of Azure and GCS against Azurite and fake-gcs-server; needs node and npm
	test -d $(BIN)/azurite || npm install --prefix $(BIN)/azurite --ignore-scripts --no-audit --no-fund azurite@3.37
	test -d $(BIN)/gcs || GOBIN=$(abspath $(BIN))/gcs go install github.com/fsouza/fake-gcs-server@v1.56.1
	AZURITE=$(abspath $(BIN))/azurite/node_modules/.bin/azurite-blob FAKE_GCS=$(abspath $(BIN))/gcs/fake-gcs-server \
	  $(TEST) -count=1 -run=^TestEmulator ./runtime/connector/lake/storage

CONCURRENT = $(sort $(dir $(shell git grep -lE '^[[:space:]]*go |\.Go\b' -- 'cmd/*.go' 'controlplane/*.go' 'runtime/*.go' ':!*_test.go')))
race: ## Run the packages with goroutines of their own under the race detector; with SAMPLE, only the simulations of LONGEST
	CGO_ENABLED=1 $(TEST) -race $(if $(SAMPLE),'-run=Survives?Faults') $(LONGEST)
	CGO_ENABLED=1 $(TEST) -race $(filter-out $(LONGEST)/,$(addprefix ./,$(CONCURRENT)))

generate: ## Write generated/ and the frames of the libraries from spec/, and build the web console
	go generate ./...

toolchain: ## Install what generation needs below tools/toolchain and tools/console, and check the rest
	cd tools/toolchain && npm ci --ignore-scripts --no-audit --no-fund
	cd tools/console && npm ci --ignore-scripts --no-audit --no-fund
	@command -v capnp >/dev/null || { echo "capnp is missing: apt-get install capnproto"; exit 1; }
	@command -v python3 >/dev/null || { echo "python3 is missing: apt-get install python3"; exit 1; }

CHECKS ?= text tidy code vulnerabilities
check: ## Wording, formatting, import rules and tidiness; vet and static analysis; known vulnerabilities
	./tools/gate/check/run $(CHECKS)

compat: build ## Show that what was stored with a release, and written against one, goes on working
	go build -o $(BIN)/ ./tools/test/compat ./tools/test/compat/customer
	$(BIN)/compat -bin $(BIN)
	$(TEST) -run='TestRollingUpgrade|TestArchivesOfReleases' ./tools/test/scenario \
	  -released=$(TEST_BINARIES)/releases/$$(git rev-parse $$(tail -n 1 tools/test/compat/releases.txt))/bin

SCALE ?= 1
BASE ?=
BENCHFLAGS ?=
bench: build ## Compare CPU time with peers, or with the commit BASE; SCALE=20 runs a twentieth, BENCHFLAGS='-only w1 -runs 1' a part
	cd tools/bench && go build -o ../../$(BIN)/ ./peers ./engine ./broker $(if $(BASE),,./benthos)
	$(if $(BASE),,test -d $(BIN)/tools || ! command -v micromamba >/dev/null || micromamba create -q -y -p $(abspath $(BIN))/tools -c conda-forge duckdb-cli miller jq)
	$(if $(BASE),,! command -v micromamba >/dev/null || $(MAKE) $(BIN)/rabbitmq)
	$(if $(BASE),,test -d $(BIN)/onnxruntime || ! command -v micromamba >/dev/null || micromamba create -q -y -p $(abspath $(BIN))/onnxruntime -c conda-forge python=3.12 'onnxruntime=*=*cpu*')
	$(BIN)/peers -bin $(BIN) -scale $(SCALE) $(if $(BASE),-base '$(BASE)') $(BENCHFLAGS)

bench-cluster: build ## Compare the CPU time of records that cross three processes with one; BENCHFLAGS='-profiles bin/profiles'
	cd tools/bench && go build -o ../../$(BIN)/ ./crossing
	$(BIN)/crossing -bin $(BIN) $(BENCHFLAGS)

BENCHTIME ?= 0.2s
microbench: ## Benchmarks with allocations: every kernel, codec and node; HTTP in, subscription out; an idle hop; check
	cd tools/bench && go test -run '^$$' -bench . -benchmem .
	go test -run '^$$' -bench . -benchmem -benchtime $(BENCHTIME) ./runtime/... ./cmd/nervix-cli/replay

DURATION ?= 1h
soak: build ## Run a disturbed server for DURATION and judge it; SOAKFLAGS='-overload -output json'
	go build -o $(BIN)/nervix-soak ./tools/test/soak
	$(BIN)/nervix-soak -bin $(BIN) -duration $(DURATION) $(SOAKFLAGS)

LOSSES ?= 200
soak-cluster: build ## Kill, freeze, wipe, cut off, drain and alter three nodes for DURATION and at least LOSSES times; needs Linux and iproute2
	go test -vet=off -c -o $(BIN)/scenario.test ./tools/test/scenario
	cd tools/test/scenario && TEST_BINARIES=$(abspath $(BIN)) unshare --net --map-root-user $(abspath $(BIN))/scenario.test -test.v -test.timeout 0 \
	  -test.run '^TestNoRecordIsLostWithItsNode$$' -namespaces -losses $(LOSSES) -losses-for $(DURATION)

FUZZTIME ?= 20s
crowd: build ## Serve users for two minutes among 1,000 clients that never authenticate
	go test -count=1 -v -run /mixed ./tools/test/unauthenticated -for 2m -within 1s

fuzz: ## Run every fuzz target for FUZZTIME, and random graphs for long
	./tools/gate/check/fuzz $(FUZZTIME)

clean:
	rm -rf $(BIN) dist
