# A message is acknowledged when its row is committed.
http: {enabled: false}
logger: {level: ERROR}
input:
  rabbitmq: {url: "${RABBITMQ_URL}", queue: "${TOPIC_IN}"}
pipeline:
  processors:
    - mapping: |
        root = this
        root.value = this.value.uppercase()
        root = if !this.value.contains("x") { deleted() }
output:
  postgres_copy:
    url: ${POSTGRES_URL}
    batching: {count: 1000, period: 10ms}
