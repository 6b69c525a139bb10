group: record_attributes
doc: What an emitter to a broker writes beside the payload and the headers.
functions:
  - {name: write_key, signatures: ["(STRING) -> none"], null_rule: never, volatility: volatile, contexts: [Invoke], supported: true, lowered: true, doc: "Sets the key of the emitted Kafka record; null is no key."}
  - {name: write_timestamp, signatures: ["(DATETIME) -> none"], null_rule: never, volatility: volatile, contexts: [Invoke], supported: true, lowered: true, doc: "Sets the timestamp of the emitted Kafka record, in whole milliseconds; null is the time of publication."}
  - {name: write_tombstone, signatures: ["(BOOL) -> none"], null_rule: never, volatility: volatile, contexts: [Invoke], supported: true, lowered: true, doc: "Emits the Kafka record without a value when the argument is true."}
  - {name: write_key_base64, signatures: ["(STRING) -> none"], null_rule: never, volatility: volatile, contexts: [Invoke], supported: true, lowered: true, doc: "Sets the key of the emitted Kafka record to bytes that are given in standard Base64; null is no key."}
  - {name: write_topic, signatures: ["(STRING) -> none"], null_rule: never, volatility: volatile, contexts: [Invoke], supported: true, lowered: true, doc: "Sets the Kafka or MQTT topic or the NATS subject of the emitted record; null is that of the emitter."}
  - {name: write_retain, signatures: ["(BOOL) -> none"], null_rule: never, volatility: volatile, contexts: [Invoke], supported: true, lowered: true, doc: "Lets the broker retain the emitted MQTT message when the argument is true."}
  - {name: write_exchange, signatures: ["(STRING) -> none"], null_rule: never, volatility: volatile, contexts: [Invoke], supported: true, lowered: true, doc: "Sets the exchange of the emitted RabbitMQ message; null is the default exchange."}
  - {name: write_routing_key, signatures: ["(STRING) -> none"], null_rule: never, volatility: volatile, contexts: [Invoke], supported: true, lowered: true, doc: "Sets the routing key of the emitted RabbitMQ message; null is the QUEUE of the emitter."}
