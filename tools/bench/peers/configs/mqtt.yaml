# QoS 0 in MQTT 3.1.1, with batches as in the other rows.
http: {enabled: false}
logger: {level: ERROR}
input:
  batched:
    child:
      mqtt: {url: "${MQTT_URL}", topic: "${TOPIC_IN}"}
    policy: {count: 500, period: 5ms}
pipeline:
  processors:
    - mapping: |
        root = this
        root.value = this.value.uppercase()
        root = if !this.value.contains("x") { deleted() }
output:
  mqtt: {url: "${MQTT_URL}", topic: "${TOPIC_OUT}"}
