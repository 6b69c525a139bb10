# A POST is answered when its results are. They leave as one request of about 50 lines, and one is sent at a time.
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
    - archive: {format: lines}
output:
  http_client:
    url: ${RECEIVER_URL}/items
    verb: POST
    headers: {Content-Type: application/x-ndjson}
    max_in_flight: 1
