# The rules whose alternatives become different statements, models or operations. Each gets a visitor
# with one method per alternative, so that a new alternative does not compile until it is built.
rules: [
  statement, createStatement, createNamed, createProcessor, alterStatement, dropStatement, showStatement, describeStatement,
  alterWireSchema, schemaOperation, jsonWireOperation, avroWireOperation, wireOperation, relayOperation, placementOperation,
  ingestorOperation, reingestorOperation, emitterOperation, nodeOperation, inputOperation, processorOperation,
  deduplicatorOperation, reordererOperation, generatorOperation,
  createCodec, placementPolicy, resetWasm, statePolicy, messageError, primary,
  ingestSource, logMode, quiesceMode, emitTarget, codecSink, rowSink, anySinkMode, lookupTarget,
]
