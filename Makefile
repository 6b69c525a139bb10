# Building, running and testing need only Go. Generation also needs node, npm, python3 and capnp;
# `make toolchain` says how to get them.

export CGO_ENABLED ?= 0
# The toolchain of go.mod has the security fixes. A machine that pins its own Go ignores that line without this one.
export GOTOOLCHAIN := $(shell sed -n 's/^toolchain //p' go.mod)
# Programs, tests and releases have the same flags, so that each package is compiled once.
export GOFLAGS := $(shell go env GOFLAGS) $(shell grep -v '^\#' tools/gate/goflags)
BIN := bin
VERSION ?= $(shell ./tools/pack/version)

# Every target with a description is a command, and no file.
.PHONY: clean $(shell sed -n 's/^\([a-z-]*\):.*\#\#.*/\1/p' Makefile)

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
	$(packer)
endef
packer = cd tools/pack && go build -buildvcs=false -o ../../$(BIN)/pack .
define tarball
	cd tools/typescript && npm ci --ignore-scripts --no-audit --no-fund
	node tools/typescript/pack.mjs dist '$(VERSION)'
endef

package: ## Write archives, .deb, .rpm and OCI images of PLATFORMS, and the libraries, into dist/; needs node and npm
	$(call stripped,$(PLATFORMS))
	rm -rf dist
	$(PACK) -platforms '$(PLATFORMS)' -maintainer '$(MAINTAINER)' -dist dist
	$(tarball)

libraries: ## Write only the libraries for Python and TypeScript into dist/; needs node and npm
	$(packer)
	rm -rf dist
	$(PACK) -libraries -dist dist
	$(tarball)

install: ## Install the programs, completions, manual pages and the systemd unit below DESTDIR and PREFIX
	$(call stripped)
	umask 022 && $(PACK) -destdir '$(DESTDIR)' -prefix '$(patsubst ~/%,$(HOME)/%,$(or $(PREFIX),/))'

# tools/gate/tiers.yaml tells which tests belong to each target below, and which tier runs the target.
# Tests start the programs of `make build`, which are the shipped ones.
export TEST_BINARIES := $(abspath $(BIN))
SUITE := go run ./tools/gate/suite
TESTFLAGS := -vet=off -timeout=40m
TEST := $(SUITE) test $(TESTFLAGS)
PART = $(SUITE) part $@ $(TESTFLAGS)
# Many tests wait for a part of their time, so more packages run at once than there are cores.
JOBS ?= $(shell expr $$(getconf _NPROCESSORS_ONLN) + 1)

test: build ## Test every package of the product that needs no other system, or PACKAGES; THOROUGH=1 runs all cases of each test
	RAPID_CHECKS=$(if $(THOROUGH),100,15) $(if $(PACKAGES),$(TEST) $(PACKAGES),$(PART)) -p=$(JOBS) $(if $(THOROUGH),-count=1)

full: ## Install and run what .ci/run leaves out, except for soaks and long series of kills; RESUME=1 skips the parts that have passed
	./.ci/run full

plan: ## Print the targets that .ci/run would run for this change, or with TIER=full those of `make full`
	@$(SUITE) plan $(or $(TIER),ci)

quick: ## Run the checks and tests that the uncommitted change can affect
	@git diff --quiet HEAD -- spec gen || $(MAKE) generate
	@packages=$$($(SUITE) affected ./... $(addprefix ./tools/bench/,. crossing peers) ./tools/pack ./tools/gate/vulnerability/gate) && \
	  if [ -z "$$packages" ]; then echo "nothing has changed"; else \
	  ./tools/gate/check/run text tidy $$(git diff --quiet HEAD -- go.mod || echo vulnerabilities) code $$packages && \
	  $(MAKE) test PACKAGES="$$(echo $$packages)"; fi

generate: ## Write generated/ and the frames of the libraries from spec/, and build the web console
	go generate ./...

NPM_CI := npm ci --ignore-scripts --no-audit --no-fund
toolchain: ## Install what generation needs below tools/toolchain and tools/console, and check the rest
	cd tools/toolchain && $(NPM_CI)
	cd tools/console && $(NPM_CI)
	@command -v capnp >/dev/null || { echo "capnp is missing: apt-get install capnproto"; exit 1; }
	@command -v python3 >/dev/null || { echo "python3 is missing: apt-get install python3"; exit 1; }

tools/%/node_modules: tools/%/package-lock.json
	cd $(@D) && $(NPM_CI)

generation: tools/toolchain/node_modules tools/console/node_modules generate ## Fail if generating changes a committed file
	@! git status --porcelain -- generated spec runtime gen tools/python tools/typescript tools/console | grep . || \
	  { echo "these files differ from what spec/ says"; exit 1; }

CHECKS ?= text tidy code vulnerabilities
check: ## Run check-text, check-code and check-modules, or the groups of CHECKS
	./tools/gate/check/run $(CHECKS)

check-text: ## Check wording, formatting and the rules for imports
	./tools/gate/check/run text

check-code: ## Run vet and static analysis
	./tools/gate/check/run code

check-modules: ## Check that the modules are tidy, and have no known vulnerability
	./tools/gate/check/run tidy vulnerabilities

gates: build ## Check the tiers of the tests, the limits of the build, and the tools of the gate
	$(PART) -count=1

scenarios: build ## Run all scripts, the examples of the manual, and the scenarios with clusters and kills
	$(PART) -count=1

connectors: ## Test the connectors against the servers that Debian has
	$(PART) -count=1

searches: ## Search random graphs, commands and simulated clusters for faults
	$(PART) -count=1

generators: tools/toolchain/node_modules ## Test the generators and what they write
	$(PART)

packaging: build ## Test the archives, packages and images
	$(PART)

bench-tests: build ## Test the tools of the benchmarks
	$(PART)

limits: build ## Take the programs to their limits of memory and connections
	$(PART) -count=1

sizes: build ## Take joins and change capture through millions of rows
	$(PART) -count=1

simulation: ## Run seeded clusters, deliveries and replicas with cuts, stalls, resets and restarts, on two cores; SAMPLE=3 runs a third of the seeds
	./tools/gate/check/worlds ./tools/test/simulation TestCommandsSurviveFaults 1 300
	SHARE=6 ./tools/gate/check/worlds ./tools/test/simulation TestWipedFounderStartsFirst 1 12
	SHARE=6 ./tools/gate/check/worlds ./tools/test/simulation TestPostsSurviveStalls 1 12
	SHARE=6 ./tools/gate/check/worlds ./tools/test/simulation TestRestoreBehindAGroupThatHasMovedOn 1 12
	SHARE=6 ./tools/gate/check/worlds ./tools/test/simulation TestGraphsOfJoinsSurviveFaults 1 30
	./tools/gate/check/worlds ./runtime/forward TestDeliveriesSurviveFaults 1 500
	SHARE=6 ./tools/gate/check/worlds ./runtime/replica TestCopiesSurviveFaults 1 18
	SHARE=4 ./tools/gate/check/worlds ./controlplane/rollout TestStateSurvivesFaults 1 8
	SHARE=4 ./tools/gate/check/worlds ./controlplane/rollout TestHandoffsSurviveFaults 1 12
	SHARE=4 ./tools/gate/check/worlds ./controlplane/rollout TestShutdownsSurviveFaults 1 4
	SHARE=5 ./tools/gate/check/worlds ./controlplane/rollout TestUpgradesSurviveFaults 1 10
	SHARE=2 ./tools/gate/check/worlds ./controlplane/rollout TestPartitionsSurviveFaults 1 6
	SHARE=2 ./tools/gate/check/worlds ./controlplane/rollout TestSplitsSurviveFaults 1 12

simulation-large: ## Run the faults of `make simulation` on 16 nodes with 64 partitions
	SHARE=1 ./tools/gate/check/worlds ./controlplane/rollout TestPartitionsSurviveFaults 1 2 -nodes 16 -partitions 64

partitions: build ## Run the scenarios with a branch with 7 partitions, on one node and three, and through losses, a drain and a split
	$(TEST) -count=1 '-run=^Test(DataFlow|Jobs|NoRecordIsLostWithItsNode)$$' ./tools/test/scenario -partitions=7
	$(TEST) -count=1 '-run=^Test(DataFlow|Jobs)$$' ./tools/test/scenario -partitions=7 -nodes=3

mutants: ## Take the invariants of replicas and of change capture out one by one, and see their tests fail
	./tools/gate/check/mutants ./runtime/replica TestCopiesSurviveFaults
	./tools/gate/check/mutants ./runtime/connector/postgres TestCaptureKeepsItsRules

scenarios-on-three: build ## Run the scenarios of one node on three; SCENARIOFLAGS='-sample -draws 2' runs those that a change touches and a tenth
	go test $(TESTFLAGS) -count=1 -run '^Test(DataFlow|ControlPlane|Disks|Jobs)$$' ./tools/test/scenario -nodes 3 $(SCENARIOFLAGS)

CONCURRENT = $(sort $(dir $(shell git grep -lE '^[[:space:]]*go |\.Go\b' -- 'cmd/*.go' 'controlplane/*.go' 'runtime/*.go' ':!*_test.go')))
# The detector needs each path only once, and makes it ten times slower, so it runs no sweeps.
race: ## Run the packages that start goroutines under the race detector; CORE=1 runs only the core of the data plane
	THOROUGH= RAPID_CHECKS=15 CGO_ENABLED=1 $(TEST) -race $(if $(CORE),$(addprefix ./runtime/,ack relay node node/emit node/ingest execution forward replica),$(addprefix ./,$(CONCURRENT)))

stores: build ## Open the stores that the releases wrote
	go run ./tools/test/compat -bin $(BIN) -built 0

compat: build ## Show that what was stored with a release, and written against one, goes on working; BUILT=1 builds only the latest release
	[ "$$(git rev-parse --is-shallow-repository)" = false ] || git fetch --quiet --unshallow # Releases are built from their commits.
	go build -o $(BIN)/ ./tools/test/compat ./tools/test/compat/customer
	$(BIN)/compat -bin $(BIN) $(if $(BUILT),-built $(BUILT))
	grep -v '^#' tools/test/compat/releases.txt | cat -n | tail -n +$$(($$(cat spec/released/build) - 1)) | tail -n $(or $(BUILT),2) | while read -r number commit; do \
	  TEST_RELEASE=$$number TEST_RELEASED=$(TEST_BINARIES)/releases/$$(git rev-parse $$commit)/bin $(PART) -count=1 || exit; \
	done

console: build tools/console/node_modules ## Drive the web console in Chromium against one node and three; CONSOLE_SCREENSHOTS=DIR keeps the screenshots
	$(PART) -count=1 $(CONSOLEFLAGS) -browser

console-load: build tools/console/node_modules ## Measure what an open console costs a server at full load, and watch its heap for ten minutes; needs Linux
	$(PART) -count=1 -v -load=10m

typescript: build tools/typescript/node_modules tools/console/node_modules ## Check and test the TypeScript library, and check the sources of the web console
	./tools/gate/check/run typescript
	$(PART) -count=1

# The targets that install their programs from conda-forge need micromamba.
CONDA := micromamba create -q -y -c conda-forge -p

$(BIN)/python:
	$(CONDA) $(abspath $@) python=3.11 grpcio python-flatbuffers pyarrow-core pandas polars pytest pip ruff=0.14 mypy=1.19

python: build $(BIN)/python ## Check and test the Python library, and run its example from the wheel
	cd tools/python && PATH=$(abspath $(BIN))/python/bin:$$PATH && ruff check -n && ruff format -n --check && mypy --cache-dir=/dev/null && python -B -m pytest -q
	TEST_PYTHON=$(abspath $(BIN))/python/bin/python $(PART) -count=1

clientsuite: build $(BIN)/python tools/typescript/node_modules ## Drive the libraries for Go, TypeScript and Python through the faults of three nodes
	cd tools/typescript && npm run --silent build
	TEST_PYTHON=$(abspath $(BIN))/python/bin/python $(PART) -count=1

schemas: build ## Compile what flatc makes of the published schemas, and run a client in C++
	$(PART) -count=1

# The Python of tools/models needs these to be checked, and the package onnx has the node tests.
$(BIN)/onnx:
	$(CONDA) $(abspath $@) python=3.12 onnx=1.21 ruff=0.14 mypy=1.19

models: $(BIN)/onnx ## Run ONNX's own node tests, and check the Python that makes the models of the tests
	cd tools/models && PATH=$(abspath $<)/bin:$$PATH && ruff check -n && ruff format -n --check && mypy --cache-dir=/dev/null .
	ONNX_NODE_TESTS=$(abspath $<)/lib/python3.12/site-packages/onnx/backend/test/data/node $(PART) -count=1

$(BIN)/duckdb:
	$(CONDA) $(abspath $@) duckdb-cli

duckdb: build $(BIN)/duckdb ## Compare expressions, windows, totals and joins with DuckDB on random tables; KILLS=100 kills servers so often
	DUCKDB=$(abspath $(BIN))/duckdb/bin/duckdb $(PART) -count=1

# MySQL runs as the user nobody, who may be unable to read bin/.
mysql: build ## Run the tests of MariaDB against MySQL; MYSQLD=/path/to/mysqld names an installed one
	home=$$(mktemp -d) && trap 'rm -rf "$$home"' EXIT && chmod 755 "$$home" && export MYSQLD="$(or $(MYSQLD),$$home/mysql/bin/mysqld)" && \
	  $(if $(MYSQLD),,$(CONDA) "$$home/mysql" mysql-server=9.6 &&) \
	  $(TEST) -count=1 '-run=^TestAgainstTheServer$$|^Test(Databases|EveryRunningConnectorConforms)$$/(?i)mysql' \
	    ./runtime/connector/mysql ./runtime/connector/connectortest ./tools/test/scenario

$(BIN)/mongodb:
	$(CONDA) $(abspath $@) mongodb=8

mongodb: build $(BIN)/mongodb ## Test the connector against MongoDB; KILLS=30 kills each side so often
	MONGOD=$(abspath $(BIN))/mongodb/bin/mongod $(PART) -count=1

$(BIN)/postgres:
	$(CONDA) $(abspath $@) postgresql=18

postgres: $(BIN)/postgres ## Test the connector against the newest PostgreSQL, where other targets use that of Debian
	POSTGRES_BIN=$(abspath $(BIN))/postgres/bin $(TEST) -count=1 '-run=^Test(AgainstTheServer|Capture.*)$$|Conforms/POSTGRES' \
	    ./runtime/connector/postgres ./runtime/connector/connectortest

$(BIN)/rabbitmq:
	$(CONDA) $(abspath $@) rabbitmq-server=4.2

rabbitmq: build $(BIN)/rabbitmq ## Test the connector against RabbitMQ; KILLS=30 kills each side so often
	RABBITMQ=$(abspath $(BIN))/rabbitmq $(PART) -count=1

$(BIN)/librdkafka:
	$(CONDA) $(abspath $@) python=3.12 python-confluent-kafka=2 ruff=0.14 mypy=1.19

kafka: build $(BIN)/librdkafka ## Test Kafka against the mock cluster, the producer and the consumer of librdkafka
	cd tools/test/librdkafka && PATH=$(abspath $(BIN))/librdkafka/bin:$$PATH && ruff check -n && ruff format -n --check && mypy --cache-dir=/dev/null .
	LIBRDKAFKA_PYTHON=$(abspath $(BIN))/librdkafka/bin/python $(PART) -count=1

$(BIN)/moto:
	$(CONDA) $(abspath $@) moto=5.1 flask flask-cors

sqs: build $(BIN)/moto ## Run the tests of SQS against moto
	MOTO=$(abspath $(BIN))/moto/bin/moto_server AWS_EC2_METADATA_DISABLED=true \
	  $(TEST) -count=1 '-run=^TestSQS$$|Conforms$$/^SQS' ./runtime/connector/connectortest ./tools/test/scenario

$(BIN)/lake:
	$(CONDA) $(abspath $@) seaweedfs=4.18 python=3.13 pyiceberg=0.11 pyarrow

lake: build $(BIN)/lake ## Test Iceberg and objects against SeaweedFS, PyIceberg and PyArrow; KILLS=30 kills each side so often
	LAKE=$(abspath $(BIN))/lake $(PART) -count=1

lake-emulators: ## Test the stores of Azure and GCS against Azurite and fake-gcs-server; needs node and npm
	test -d $(BIN)/azurite || npm install --prefix $(BIN)/azurite --ignore-scripts --no-audit --no-fund azurite@3.37
	test -d $(BIN)/gcs || GOBIN=$(abspath $(BIN))/gcs go install github.com/fsouza/fake-gcs-server@v1.56.1
	AZURITE=$(abspath $(BIN))/azurite/node_modules/.bin/azurite-blob FAKE_GCS=$(abspath $(BIN))/gcs/fake-gcs-server $(PART) -count=1

$(BIN)/clickhouse/node_modules:
	npm install --silent --ignore-scripts --prefix $(abspath $(@D)) @chdb/lib-linux-x64-gnu@26.7.3-stable.1

clickhouse: build $(BIN)/clickhouse/node_modules ## Test the connector against ClickHouse; KILLS=30 kills each side so often; needs npm, python3 and Linux on x86-64
	CLICKHOUSE=$(abspath $(BIN))/clickhouse $(PART) -count=1

kills: build ## Kill Nervix during commands, records and a restore, and the servers of JetStream and Redis streams, each KILLS times
	KILLS=$(or $(KILLS),30) REQUIRE_SERVERS=1 $(TEST) -count=1 '-run=^Test(JetStream|RedisStreams|(Cluster)?Kills.*)$$' ./tools/test/scenario
	$(PART) -count=1 -backup-faults=0

cluster-times: build ## Measure how long commands, failovers and a shutdown take on three idle nodes
	$(PART) -count=1 -v -parallel=1 -timed-commands=500 -timed-failovers=6
	$(TEST) -count=1 -v '-run=^TestANodeWithManyPartitionsStopsSoon$$' ./tools/test/limits -stop-within=5s

SCALE ?= 1
BASE ?=
BENCHFLAGS ?=
bench: build ## Compare CPU time with peers, or with the commit BASE; SCALE=20 runs a twentieth, BENCHFLAGS='-only w1 -runs 1' a part
	cd tools/bench && go build -o ../../$(BIN)/ ./peers ./broker $(if $(BASE),,./benthos ./crossing)
	$(if $(BASE),,test -d $(BIN)/tools || ! command -v micromamba >/dev/null || micromamba create -q -y -p $(abspath $(BIN))/tools -c conda-forge duckdb-cli miller jq)
	$(if $(BASE),,! command -v micromamba >/dev/null || $(MAKE) $(BIN)/rabbitmq)
	$(if $(BASE),,test -d $(BIN)/onnxruntime || ! command -v micromamba >/dev/null || micromamba create -q -y -p $(abspath $(BIN))/onnxruntime -c conda-forge python=3.12 'onnxruntime=*=*cpu*')
	$(if $(BASE),,! command -v micromamba >/dev/null || $(MAKE) $(BIN)/flink)
	$(BIN)/peers -bin $(BIN) -scale $(SCALE) $(if $(BASE),-base '$(BASE)') $(BENCHFLAGS)
	$(if $(BASE)$(BENCHFLAGS),,$(BIN)/crossing -bin $(BIN) -records $$((2000000 / $(SCALE))) -only 'window-of|partitions-each-row')

# The package has only Flink's archives. What it depends on is for Python.
$(BIN)/flink:
	$(CONDA) $(abspath $@) openjdk=17 && micromamba install -q -y -c conda-forge -p $(abspath $@) --no-deps apache-flink-libraries=2.1.0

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
	cd tools/test/scenario && unshare --net --map-root-user $(abspath $(BIN))/scenario.test -test.v -test.timeout 0 \
	  -test.run '^TestNoRecordIsLostWithItsNode$$' -namespaces -losses $(LOSSES) -losses-for $(DURATION)

FUZZTIME ?= 20s
crowd: build ## Serve users for two minutes among 1,000 clients that never authenticate
	go test -count=1 -v -run /mixed ./tools/test/unauthenticated -for 2m -within 1s

fuzz: ## Run every fuzz target for FUZZTIME, and random graphs for long
	./tools/gate/check/fuzz $(FUZZTIME)

clean:
	rm -rf $(BIN) dist
