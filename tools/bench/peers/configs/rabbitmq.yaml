# A message is acknowledged when its result is confirmed.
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
  rabbitmq: {url: "${RABBITMQ_URL}", queue: "${TOPIC_OUT}"}
