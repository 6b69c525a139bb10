# Which target of the Makefile runs which tests, and when. `make gates` fails for a test that belongs to no target.
#
# tier      test: `make test`, which .ci/run calls too. ci: every run of .ci/run. full: `make full`. own: only when asked for.
# when      .ci/run also runs this part of `make full` if a file below one of these paths has changed; "." means always.
#           Files that only describe, which are *.md and doc.go, do not count. `make gates` fails for a path that does not exist.
# sample    variables of make by which .ci/run shortens this part of `make full`.
# lane      The lanes "waiting" and "computing" run beside each other, after the parts that have no lane.
# debian    packages that .ci/run and `make full` install first.
# tests     A test belongs to each entry whose `run` matches its name. Any other test belongs to the entry without `run`
#           that names its package most exactly. A target without `tests` repeats tests of others, or runs another tool.

- target: check-text
  tier: ci
- target: generation
  tier: ci
  debian: [capnproto, python3]
- target: test
  tier: test
  tests:
    - packages: [./controlplane/..., ./runtime/..., ./cmd/..., ./grammar/...]
    # These scripts show each kind of step, and each command of the client, once with the real programs.
    - packages: [./tools/test/scenario]
      run: "^TestProgramsAreThere$|\
        ^TestControlPlane$/^(alter|apply|backup|check|create|describe|diagnostics|drop|fmt|json|lifecycle|restart|transactions|users)$|\
        ^TestDataFlow$/^(acknowledgement|branches|correlator|deduplicator|durable_state|generator|http_intake|inferencer|join|junction|kafka|lookup|materialized_state|programs|reorderer|short|windows)$"
- target: gates
  tier: ci
  debian: [prometheus]
  tests:
    - packages: [./tools/gate/..., ./tools/harness/..., ./tools/operations, ./tools/demo]
- target: scenarios
  tier: ci
  debian: [curl, mariadb-server, mosquitto, nats-server, postgresql, redis-server]
  tests:
    - packages: [./tools/test/scenario]
- target: connectors
  tier: ci
  lane: waiting
  debian: [bsdutils, flatbuffers-compiler, mariadb-server, mosquitto, postgresql, prometheus, python3-zmq, redis-server]
  tests:
    - packages: [./runtime/connector/connectortest, ./runtime/connector/mqtt, ./runtime/connector/redis, ./runtime/connector/servertest, ./runtime/guest/wire]
    - packages: [./runtime/connector/mysql, ./runtime/connector/postgres, ./runtime/connector/syslog, ./runtime/connector/web, ./runtime/connector/zeromq]
      run: ^Test(AgainstTheServer|Capture.*|LoggerIsUnderstood|QueriesOfARealPrometheus|BothSidesAgreeWithLibzmq|AnotherTypeOfSocketIsNamed)$
- target: stores
  tier: ci
  lane: waiting
  debian: [curl, openssl]
- target: check-code
  tier: ci
  lane: computing
- target: searches
  tier: ci
  lane: computing
  tests:
    - packages: [./tools/test/commandsearch, ./tools/test/search, ./tools/test/simulation]

- target: simulation
  tier: full
  when: [controlplane/cluster, controlplane/consensus, controlplane/rollout, runtime/forward, runtime/replica, tools/test/simulation,
    runtime/node, runtime/watermark, runtime/execution/holdings, runtime/execution/remote_watermarks.go, runtime/store/nodestate]
  sample: SAMPLE=3
  lane: computing
- target: race
  tier: full
  when: [.]
  sample: CORE=1
  lane: computing
  debian: [bsdutils, build-essential, mariadb-server, mosquitto, postgresql, prometheus, python3-zmq, redis-server]
- target: check-modules
  tier: full
  when: [go.mod, go.sum, tools/bench/go.mod, tools/pack/go.mod, tools/gate/vulnerability]
  lane: computing
- target: generators
  tier: full
  when: [gen]
  lane: computing
  debian: [capnproto, flatbuffers-compiler, python3]
  tests:
    - packages: [./gen/..., ./generated/...]
- target: mutants
  tier: full
  when: [runtime/replica/testdata, runtime/connector/postgres]
  lane: computing
  debian: [postgresql]
- target: packaging
  tier: full
  when: [tools/pack]
  lane: computing
  debian: [rpm]
  tests:
    - packages: [./tools/pack]
- target: bench-tests
  tier: full
  when: [tools/bench]
  lane: computing
  tests:
    - packages: [./tools/bench, ./tools/bench/crossing, ./tools/bench/peers]
- target: limits
  tier: full
  when: [tools/test/limits, tools/test/soak, tools/test/unauthenticated]
  tests:
    - packages: [./tools/test/limits, ./tools/test/soak, ./tools/test/unauthenticated]
- target: sizes
  tier: full
  debian: [postgresql]
  tests:
    - packages: [./tools/test/limits]
      run: ^Test(ATransactionOfFiveMillion|ASnapshotDoesNotGrow|AJoinFinishesABacklog|NoRowIsMissingWhile)
- target: console
  tier: full
  when: [tools/console]
  debian: [chromium]
  tests:
    - packages: [./tools/console]
- target: typescript
  tier: full
  when: [tools/typescript, tools/console, spec/client]
  debian: [flatbuffers-compiler]
  tests:
    - packages: [./tools/typescript]
- target: python
  tier: full
  when: [tools/python]
  tests:
    - packages: [./tools/pack]
      run: ^TestTheWheel
- target: clientsuite
  tier: full
  when: [tools/clientsuite, tools/python, tools/typescript]
  debian: [chromium]
  tests:
    - packages: [./tools/clientsuite]
- target: schemas
  tier: full
  when: [generated/session, spec/guest, tools/clientsuite]
  lane: computing
  debian: [flatbuffers-compiler, g++, libflatbuffers-dev, python3]
  tests:
    - packages: [./tools/clientsuite]
      run: ^TestFlatc
- target: models
  tier: full
  when: [runtime/onnx, tools/models]
  lane: computing
  tests:
    - packages: [./runtime/onnx]
      run: ^TestNodeTestsOfONNX$
- target: duckdb
  tier: full
  when: [tools/test/duckdb, tools/bench/peers/nexmark,
    runtime/node, runtime/watermark, runtime/execution/holdings, runtime/execution/remote_watermarks.go, runtime/store/nodestate]
  lane: computing
  debian: [postgresql]
  tests:
    - packages: [./tools/test/duckdb]
    - packages: [./tools/bench/peers]
      run: ^TestAServerKeepsNexmarkCurrent$
- target: mysql
  tier: full
  when: [runtime/connector/mysql]
  lane: waiting
- target: postgres
  tier: full
  when: [runtime/connector/postgres]
  lane: waiting
- target: mongodb
  tier: full
  when: [runtime/connector/mongodb, runtime/connector/table]
  lane: waiting
  tests:
    - packages: [./runtime/connector/mongodb, ./runtime/connector/connectortest, ./tools/test/scenario]
      run: ^Test(AgainstMongoDB|MongoDB)$|Conforms/MONGODB
- target: rabbitmq
  tier: full
  when: [runtime/connector/rabbitmq, runtime/connector/pushed]
  lane: waiting
  tests:
    - packages: [./runtime/connector/rabbitmq, ./runtime/connector/connectortest, ./tools/test/scenario]
      run: ^Test(WhatIsParticularToTheBroker|RabbitMQ)$|Conforms/^RABBITMQ|^TestMatrix$/^RABBITMQ
- target: kafka
  tier: full
  when: [runtime/connector/kafka, tools/test/librdkafka]
  lane: waiting
  tests:
    - packages: [./tools/test/scenario]
      run: ^TestLibrdkafka$
- target: sqs
  tier: full
  when: [runtime/connector/sqs, runtime/connector/pushed]
  lane: waiting
- target: clickhouse
  tier: full
  when: [runtime/connector/clickhouse]
  lane: waiting
  tests:
    - packages: [./runtime/connector/clickhouse, ./runtime/connector/connectortest, ./tools/test/scenario]
      run: ^Test(AgainstClickHouse|ClickHouse)$|Conforms/CLICKHOUSE
- target: lake
  tier: full
  when: [runtime/connector/lake]
  lane: waiting
  tests:
    - packages: [./runtime/connector/lake, ./tools/test/scenario]
      run: ^Test(ForeignReadersSeeWhatWasWritten|SeaweedFS)$
- target: lake-emulators
  tier: full
  when: [runtime/connector/lake/storage]
  lane: waiting
  tests:
    - packages: [./runtime/connector/lake/storage]
      run: ^TestEmulator
- target: scenarios-on-three
  tier: full
  when: [tools/test/scenario/testdata]
  # The seed is fixed, so that the verdict is about the change.
  sample: SCENARIOFLAGS=-sample -draws 2
  lane: waiting
  debian: [mosquitto, postgresql]
- target: compat
  tier: full
  when: [spec/wire, spec/model, spec/released, tools/test/compat]
  sample: BUILT=1
  lane: waiting
  debian: [curl, openssl]
  tests:
    - packages: [./tools/test/compat/...]
    - packages: [./tools/test/scenario]
      run: ^TestRollingUpgrade

- target: kills
  tier: own
  tests:
    - packages: [./tools/test/scenario]
      run: ^TestRestoreWithoutLeaderAndClientFailsInTime$
- target: cluster-times
  tier: own
  tests:
    - packages: [./tools/test/scenario]
      run: ^TestCluster(Command|Failover)Times
- target: console-load
  tier: own
  tests:
    - packages: [./tools/console]
      run: ^TestUnderLoad$
- {target: partitions, tier: own}
- {target: simulation-large, tier: own}
- {target: crowd, tier: own}
- {target: fuzz, tier: own}
- {target: soak, tier: own}
- {target: soak-cluster, tier: own}
