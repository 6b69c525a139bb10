http: {enabled: false}
logger: {level: ERROR}
input:
  nats: {url: "${NATS_URL}", subject: "${TOPIC_IN}"}
pipeline:
  processors:
    - mapping: |
        root = this
        root.value = this.value.uppercase()
        root = if !this.value.contains("x") { deleted() }
output:
  nats: {url: "${NATS_URL}", subject: "${TOPIC_OUT}"}
