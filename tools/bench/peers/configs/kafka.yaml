http: {enabled: false}
logger: {level: ERROR}
input:
  kafka: {address: "${KAFKA_ADDR}", topic: "${TOPIC_IN}"}
pipeline:
  processors:
    - mapping: |
        root = this
        root.value = this.value.uppercase()
        root = if !this.value.contains("x") { deleted() }
output:
  kafka: {address: "${KAFKA_ADDR}", topic: "${TOPIC_OUT}"}
