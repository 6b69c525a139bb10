# A POST is answered when its rows are committed. A batch has about 1,000 rows, and one is written at a time.
http: {enabled: false}
logger: {level: ERROR}
input:
  http_server:
    address: ${HTTP_ADDR}
    path: /post
    allowed_verbs: [POST]
    timeout: 30s
pipeline:
  processors:
    - unarchive: {format: lines}
    - mapping: |
        root = this
        root.value = this.value.uppercase()
        root = if !this.value.contains("x") { deleted() }
output:
  postgres_copy:
    url: ${POSTGRES_URL}
    batching: {count: 1000, period: 10ms}
