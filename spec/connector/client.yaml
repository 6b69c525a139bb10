# The settings of clients. Names are compared without regard to case; a
# required setting is needed when the client is used. In every value, {{ name }} stands for the local
# directory of the resource version that the client mounts under that name. A numeric setting has its
# largest value in `most`. One that names a local file or directory has `file`.
# {{ secret name }} may stand in a `credential`, in the login of a `url`, and as a value in its `query`; connectors never print those.
# The ports of a `url` and of an `address` are checked.
# `alias` is another name. `needs` is a further setting, and then the values of it without which this one has no effect.
# `only` is ingestor or emitter where the other does not read the setting.
# The own settings of a client with `prefixes` may have one of them in front, and dashes for underscores.
# A name that ends in .* stands for all that begin so.
# Each setting is a field of its client's struct in generated/clientconfig. `kind` gives its type: text (the usual one; without
# the blanks around it), verbatim, truth, choice (one of `choices`, or of the other spellings in `also`), or number, milliseconds
# or seconds (from 1, or from `least`, to `most`). In a client or group that is read `by_name`, only a setting with a kind has a field.
groups:
  - {name: tls, by_name: true, settings: [{name: tls_ca_file, file: true, doc: Certificates of trusted authorities.}, {name: tls_cert_file, file: true, doc: Own certificate; only with tls_key_file.}, {name: tls_key_file, file: true, doc: Key of the own certificate.}, {name: tls_hostname_verification_enabled, default: "true", doc: "false takes every certificate that an authority of tls_ca_file has signed, whatever host it names."}]}
  - name: request
    settings:
      - {name: authorization, credential: true, doc: "Value of the header Authorization, such as Bearer and a token."}
      - {name: headers, credential: true, doc: "Further headers of each request, one 'Name: value' on each line."}
      - {name: oauth_token_url, url: true, doc: "Where a token for the header Authorization is fetched, by the client credentials of OAuth 2."}
      - {name: oauth_client_id, needs: [oauth_token_url], credential: true, doc: Name of the client there.}
      - {name: oauth_client_secret, needs: [oauth_token_url], credential: true, doc: Its secret.}
      - {name: oauth_scope, needs: [oauth_token_url], doc: Scopes with blanks between.}
      - {name: oauth_parameters, needs: [oauth_token_url], doc: "Further parameters of the request for a token, such as audience=orders&tenant=7."}
  - name: keys
    settings:
      - {name: access_key_id, credential: true, doc: Access key of Amazon.}
      - {name: secret_access_key, credential: true, doc: Secret of the access key.}
      - {name: session_token, credential: true, doc: Token of temporary keys.}
  - name: role
    settings:
      - {name: host_identity, kind: truth, default: "false", doc: "true logs in with the Amazon role of the host or pod, if the server's --host-identity-domains names the domain."}
      - {name: role_arn, needs: [host_identity, "true"], doc: "Further role that the host assumes, with the session name nervix-DOMAIN."}
      - {name: role_external_id, needs: [role_arn], credential: true, doc: External id that this role demands.}
  - {name: header, by_name: true, settings: [{name: header.*, credential: true, doc: "A header of each request, also of those for a token, such as header.Polaris-Realm."}]}
  - name: table
    settings:
      - {name: missing_partition, kind: choice, choices: [fail, wait], default: fail, doc: "What becomes of a row that no partition takes: fail, or wait until one does."}
  - {name: timeout, settings: [{name: timeout_ms, kind: milliseconds, most: 2147483647, doc: Longest call in milliseconds.}]}
clients:
  - type: KAFKA
    by_name: true
    groups: [keys, role]
    settings:
      - {name: bootstrap.servers, alias: metadata.broker.list, address: true, required: true, doc: "Brokers. It and every other setting have librdkafka's names."}
      - {name: auto.offset.reset, only: ingestor, doc: "Where a reader without an offset begins: earliest, latest or error. Without it, latest, which skips what the topic already holds; but a reader whose offset the topic no longer has goes on at the oldest record."}
      - {name: security.protocol, kind: choice, choices: [plaintext, ssl, sasl_plaintext, sasl_ssl], default: plaintext, doc: "plaintext, ssl, sasl_plaintext or sasl_ssl."}
      - {name: ssl.ca.location, needs: [security.protocol, ssl, sasl_ssl], file: true, doc: "File or directory with certificates of trusted authorities; those of the system without one, or with probe."}
      - {name: ssl.ca.pem, needs: [security.protocol, ssl, sasl_ssl], credential: true, doc: Certificates of trusted authorities as text.}
      - {name: ssl.certificate.location, needs: [security.protocol, ssl, sasl_ssl], file: true, doc: File with the own certificate; only with a key.}
      - {name: ssl.certificate.pem, needs: [security.protocol, ssl, sasl_ssl], credential: true, doc: Own certificate as text.}
      - {name: ssl.key.location, needs: [security.protocol, ssl, sasl_ssl], file: true, doc: File with the key of the own certificate.}
      - {name: ssl.key.pem, needs: [security.protocol, ssl, sasl_ssl], credential: true, doc: Key of the own certificate as text.}
      - {name: ssl.key.password, needs: [security.protocol, ssl, sasl_ssl], credential: true, doc: Password of an encrypted PKCS 8 key.}
      - {name: enable.ssl.certificate.verification, default: "true", doc: "false accepts any certificate."}
      - {name: ssl.endpoint.identification.algorithm, default: https, doc: "https checks the host name of the certificate, none does not."}
      - {name: sasl.mechanism, kind: text, alias: sasl.mechanisms, needs: [security.protocol, sasl_plaintext, sasl_ssl], doc: "PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER or AWS_MSK_IAM. Needed for sasl_plaintext and sasl_ssl."}
      - {name: sasl.username, kind: verbatim, needs: [security.protocol, sasl_plaintext, sasl_ssl], credential: true, doc: User of the mechanism.}
      - {name: sasl.password, kind: verbatim, needs: [security.protocol, sasl_plaintext, sasl_ssl], credential: true, doc: Password of the mechanism.}
      - {name: sasl.oauthbearer.method, kind: text, needs: [sasl.mechanism, oauthbearer], doc: "oidc, which is the only method: tokens are fetched by the client credentials of OAuth 2."}
      - {name: sasl.oauthbearer.token.endpoint.url, kind: text, needs: [sasl.mechanism, oauthbearer], url: true, doc: Where tokens are fetched.}
      - {name: sasl.oauthbearer.client.id, kind: text, needs: [sasl.mechanism, oauthbearer], credential: true, doc: Name of the client there.}
      - {name: sasl.oauthbearer.client.secret, kind: text, needs: [sasl.mechanism, oauthbearer], credential: true, doc: Its secret.}
      - {name: sasl.oauthbearer.scope, kind: text, needs: [sasl.mechanism, oauthbearer], doc: Scopes with blanks between.}
      - {name: sasl.oauthbearer.extensions, kind: text, needs: [sasl.mechanism, oauthbearer], doc: "Sent to the broker with the token, such as logicalCluster=lkc-1,identityPoolId=pool-1."}
      - {name: https.ca.location, needs: [sasl.mechanism, oauthbearer], file: true, doc: "File or directory with the authorities of the token endpoint; those of the system without one, or with probe."}
      - {name: https.ca.pem, needs: [sasl.mechanism, oauthbearer], credential: true, doc: Those authorities as text.}
      - {name: request.timeout.ms, only: emitter, most: 2147483647, doc: Longest wait of a broker for its replicas.}
      - {name: metadata.max.age.ms, most: 86400000, doc: Time between refreshes of metadata; at least 5 s and at most an hour are used.}
      - {name: connections.max.idle.ms, most: 2147483647, doc: "Idle time that closes a connection; 15 minutes for 0, and at most."}
      - {name: socket.connection.setup.timeout.ms, most: 2147483647, doc: Longest connection attempt.}
      - {name: session.timeout.ms, only: ingestor, most: 2147483647, doc: Silence that removes a member from its group.}
      - {name: heartbeat.interval.ms, only: ingestor, most: 2147483647, doc: Time between heartbeats; at most the session timeout.}
      - {name: max.poll.interval.ms, only: ingestor, most: 2147483647, doc: Longest rebalance.}
      - {name: fetch.wait.max.ms, only: ingestor, most: 2147483647, doc: Longest wait of a broker for records.}
      - {name: fetch.min.bytes, only: ingestor, most: 2147483647, doc: Bytes that a broker waits for.}
      - {name: fetch.max.bytes, only: ingestor, most: 2147483647, doc: Bytes of one fetch; no more than 100 MiB are used.}
      - {name: max.partition.fetch.bytes, only: ingestor, most: 2147483647, doc: Bytes of one fetch for each partition.}
      - {name: fetch.message.max.bytes, only: ingestor, most: 2147483647, doc: Another name of max.partition.fetch.bytes.}
      - {name: linger.ms, only: emitter, most: 2147483647, doc: Wait for further records of a NO_ACK batch; no more than a minute is used.}
      - {name: queue.buffering.max.ms, only: emitter, most: 2147483647, doc: Another name of linger.ms.}
      - {name: message.timeout.ms, only: emitter, most: 2147483647, doc: Longest wait for a confirmation; 0 is no limit. A shorter ACK TIMEOUT wins.}
      - {name: delivery.timeout.ms, only: emitter, most: 2147483647, doc: Another name of message.timeout.ms.}
      - {name: message.max.bytes, only: emitter, most: 2147483647, doc: Bytes of one batch; no more than 100 MiB are used.}
      - {name: queue.buffering.max.kbytes, only: emitter, most: 2147483647, doc: KiB that a producer queues.}
      - {name: queue.buffering.max.messages, only: emitter, most: 2147483647, doc: Records that a producer queues; 0 stands for 1048576.}
      - {name: client.id, doc: Name of the client at the brokers.}
      - {name: isolation.level, only: ingestor, doc: read_committed or read_uncommitted.}
      - {name: partition.assignment.strategy, only: ingestor, doc: "cooperative-sticky, range or roundrobin; several with commas between."}
      - {name: acks, only: emitter, alias: request.required.acks, doc: "Replicas that confirm a record: all, 1 or 0. Without it, all."}
      - {name: enable.idempotence, only: emitter, doc: "On unless it is false, or acks is not all."}
      - {name: compression.type, only: emitter, alias: compression.codec, default: none, doc: "none, gzip, snappy, lz4 or zstd."}
      - {name: partitioner, only: emitter, default: consistent_random, doc: "Partition of a key: consistent (CRC-32), murmur2 (as the Java client) or fnv1a. With _random behind the name, records without a key are spread; random spreads all."}
      - {name: allow.auto.create.topics, only: emitter, default: "true", doc: Whether a broker that makes topics on demand may make the topic of an emitter.}
      - {name: schema.registry.url, url: true, doc: "Addresses of a Confluent schema registry, with commas between."}
      - {name: schema.registry.basic.auth.user.info, credential: true, doc: "user:password at the registry."}
      - {name: basic.auth.user.info, credential: true, doc: "Another name of schema.registry.basic.auth.user.info."}
      - {name: schema.registry.bearer.auth.token, credential: true, doc: "Token at the registry."}
      - {name: schema.registry.ssl.ca.location, file: true, doc: "File or directory with the authorities of the registry."}
      - {name: schema.registry.ssl.certificate.location, file: true, doc: "File with the own certificate for the registry."}
      - {name: schema.registry.ssl.key.location, file: true, doc: "File with the key of that certificate."}
      - {name: schema.directory, file: true, doc: "Directory of schemas named by id, such as 7.avsc, 8-order.proto or 9.json. They come before the registry."}
      - {name: use.schema.id, only: emitter, doc: "Emitters write the Confluent header with this id."}
      - {name: use.latest.version, only: emitter, doc: "With true, emitters write the Confluent header with the latest schema of the subject TOPIC-value."}
  - {type: PULSAR, groups: [timeout, tls], settings: [{name: addr, url: true, required: true, doc: "Address, pulsar:// or pulsar+ssl://."}, {name: namespace, default: public/default, doc: Namespace of short topic names.}, {name: tls_allow_insecure_connection, kind: truth, default: "false", doc: Accept any certificate.}, {name: token, credential: true, doc: Token of the login.}]}
  - type: HTTP
    groups: [request, timeout, tls]
    settings:
      - {name: endpoint, url: true, query: true, required: true, doc: "Polled URL of a source, origin of a sink or a lookup."}
      - {name: method, only: ingestor, doc: "Method of a poll. Without it, GET, or POST where there is a body."}
      - {name: body, kind: verbatim, only: ingestor, credential: true, doc: "Body of a poll. It is JSON, unless headers has a Content-Type."}
      - {name: batch_format, kind: choice, choices: [lines, array], only: emitter, default: lines, doc: "Body of a BATCH: lines of JSON, or a JSON array."}
      - {name: fail_on_status, only: emitter, doc: "Statuses that fail the record of an emitter instead of being repeated, with commas between."}
      - {name: retry_on_status, only: emitter, doc: "Statuses that an emitter repeats instead of failing the record, with commas between."}
  - {type: SENTRY, groups: [timeout, tls], settings: [{name: dsn, address: true, credential: true, required: true, doc: "Address and key of the project, https://key@host/number."}]}
  - {type: PROMETHEUS, groups: [request, keys, role, timeout, tls], settings: [{name: addr, url: true, required: true, doc: "URL of the server, without /api/v1/query."}, {name: region, doc: "Region of Amazon's signature. Without it, the one in the host name, or else us-east-1."}]}
  - {type: RABBITMQ, groups: [tls], settings: [{name: addr, url: true, required: true, doc: "amqp://user:password@host:5672/vhost, or amqps://; TLS files make TLS obligatory too."}]}
  - {type: REDIS, groups: [tls], settings: [{name: addr, url: true, required: true, doc: "Address, redis:// or rediss://, with user:password@ for a login; TLS files make TLS obligatory too."}]}
  - type: MQTT
    groups: [tls]
    settings:
      - {name: addr, url: true, required: true, doc: "Address, mqtt:// or mqtts://, with user:password@ for a login; TLS files make TLS obligatory too."}
      - {name: client_id, doc: "Identity of the subscriber; with INSTANCES above 1 it must contain {{instance}}. An emitter appends its own name."}
      - {name: emitter_client_id, only: emitter, doc: "Exact identity of an emitter. Such a client serves one emitter."}
      - {name: read_retained, kind: truth, only: ingestor, default: "false", doc: "true gives a new subscription the retained messages that its topics already have."}
      - {name: protocol_version, kind: choice, choices: ["5", 3.1.1], also: {"5.0": "5", "4": 3.1.1}, doc: "5 or 3.1.1. Without it, 5, and 3.1.1 where the broker refuses that."}
      - {name: keep_alive_seconds, kind: seconds, most: 65535, default: "30", doc: "Silence after which either side gives a connection up; at least 1."}
      - {name: max_packet_bytes, kind: number, only: emitter, most: 268435455, doc: "Largest packet that an emitter sends. A broker tells its own limit only in MQTT 5."}
  - type: NATS
    by_name: true
    groups: [tls]
    settings:
      - {name: addr, kind: text, url: true, required: true, doc: "Addresses, nats:// or tls://, with commas between; TLS files make TLS obligatory too."}
      - {name: credentials_file, file: true, doc: "File with the JWT and the seed of a user, as nsc writes it."}
      - {name: credentials, credential: true, doc: The content of such a file.}
      - {name: nkey_file, file: true, doc: File with the seed of a user's NKey.}
      - {name: nkey, credential: true, doc: Such a seed as text.}
  - {type: ZEROMQ, settings: [{name: addr, url: true, required: true, doc: "tcp://host:port, with * for every interface of a bound socket; or ipc:// and a path in a folder of --client-files."}, {name: bind, kind: truth, default: "false", doc: Bind instead of connect.}]}
  - {type: SQS, groups: [keys, role, timeout, tls], settings: [{name: endpoint, url: true, required: true, doc: URL of the service.}, {name: region, doc: "Region. Without it, the one in the host name of an Amazon endpoint, or else us-east-1."}]}
  - type: S3
    groups: [role, timeout, tls]
    prefixes: [s3.]
    settings:
      - {name: endpoint, url: true, doc: "URL of the service; without it, that of Amazon for the region."}
      - {name: region, doc: "Region. Without it, the one in the host name of an Amazon endpoint, or else us-east-1."}
      - {name: access_key_id, credential: true, doc: Access key.}
      - {name: secret_access_key, credential: true, doc: Secret of the access key.}
      - {name: session_token, credential: true, doc: Token of a session.}
      - {name: sse.type, kind: choice, choices: [none, s3, kms, dsse-kms, custom], default: none, doc: "Encryption that the store is asked for: none, s3, kms, dsse-kms or custom."}
      - {name: sse.key, needs: [sse.type, kms, dsse-kms, custom], credential: true, doc: "Id of the key in KMS, or for custom the key itself in Base64."}
      - {name: path_style_access, kind: truth, doc: "true puts the bucket into the path, false into the host name. Without it, true if there is an endpoint."}
      - {name: allow_anonymous, kind: truth, default: "false", doc: "true sends requests unsigned if there is no access key."}
  - type: GCS
    groups: [timeout, tls]
    prefixes: [gcs.]
    settings:
      - {name: service_path, alias: endpoint, default: "https://storage.googleapis.com", doc: URL of the service.}
      - {name: token, credential: true, doc: Access token.}
      - {name: credentials_json, credential: true, doc: "Key of a service account, as JSON or as that in Base64."}
      - {name: host_identity, kind: truth, default: "false", doc: "true logs in with the Google identity of the host or pod, if the server's --host-identity-domains names the domain."}
      - {name: no_auth, kind: truth, default: "false", doc: "true sends no credentials."}
      - {name: allow_anonymous, kind: truth, default: "false", doc: "true sends no credentials if there are none."}
  - type: AZURE_BLOB
    groups: [timeout, tls]
    prefixes: [azure., adls.]
    settings:
      - {name: account_name, doc: "Account; without it, that of the LOCATION."}
      - {name: account_key, credential: true, doc: Key of the account.}
      - {name: sas_token, credential: true, doc: Shared access signature.}
      - {name: tenant_id, doc: Tenant of the application.}
      - {name: host_identity, kind: truth, default: "false", doc: "true logs in with the workload or managed identity of the host or pod, if the server's --host-identity-domains names the domain."}
      - {name: client_id, doc: "Application, or with host_identity the one of the host's identities that is used."}
      - {name: client_secret, credential: true, doc: Secret of the application.}
      - {name: authority_host, default: "https://login.microsoftonline.com", doc: URL of the authority.}
      - {name: connection_string, credential: true, doc: "Account, key or signature, and BlobEndpoint in one text."}
      - {name: endpoint, doc: "URL of the blobs of the account; without it, the host of the LOCATION, or else Azure's public cloud."}
  - {type: FOLDER, settings: [{name: path, required: true, doc: "Absolute path of a folder that exists, within one that the server allows: by --sink-folders for an emitter, and by --source-folders or --domain-source-dir for an ingestor."}]}
  - type: ICEBERG_REST
    groups: [header, timeout, tls]
    settings:
      - {name: uri, required: true, doc: "URL of the catalogue, without /v1."}
      - {name: warehouse, doc: Warehouse that the catalogue is asked for.}
      - {name: prefix, doc: "Part of the paths behind /v1, unless the catalogue overrides it."}
      - {name: token, credential: true, doc: Bearer token.}
      - {name: credential, credential: true, doc: "client_id:client_secret, with which tokens are fetched."}
      - {name: oauth2-server-uri, needs: [credential], doc: "Where tokens are fetched; without it, /v1/oauth/tokens of the catalogue."}
      - {name: scope, needs: [credential], default: catalog, doc: Scope of those tokens.}
      - {name: audience, needs: [credential], doc: Their audience.}
      - {name: resource, needs: [credential], doc: Their resource.}
      - {name: host_identity, kind: truth, default: "false", doc: "true sends the Google token of the host or pod, as BigLake demands, if the server's --host-identity-domains names the domain."}
      - {name: rest.sigv4-enabled, kind: truth, default: "false", doc: "true signs requests with the login of the S3 client, as Glue and S3 Tables demand."}
      - {name: rest.signing-name, needs: [rest.sigv4-enabled], default: execute-api, doc: "Service of that signature, such as glue or s3tables."}
      - {name: rest.signing-region, needs: [rest.sigv4-enabled], doc: "Region of that signature; without it, that of the S3 client."}
  - {type: CLICKHOUSE, groups: [timeout, tls], settings: [{name: addr, url: true, required: true, doc: "URL of the HTTP interface, such as http://host:8123 or https://host:8443."}, {name: user, kind: verbatim, credential: true, doc: User.}, {name: password, kind: verbatim, credential: true, doc: Password.}, {name: database, doc: Database of a table whose name has none.}]}
  - {type: POSTGRES, groups: [table, timeout, tls], settings: [{name: addr, url: true, required: true, doc: "postgres://user:password@host:5432/database, or host=… user=… dbname=…; sslmode as in libpq."}, {name: bytea, kind: choice, choices: [bytes, literal], default: bytes, doc: "Whether an emitter writes the bytes of a text to a bytea column, or reads it as a literal, as change capture gives it."}, {name: session_replication_role, kind: choice, choices: [origin, replica], default: origin, only: emitter, doc: "replica writes as PostgreSQL's own replication does, without foreign keys and ordinary triggers."}]}
  - {type: MYSQL, groups: [table, timeout, tls], settings: [{name: addr, url: true, required: true, doc: "mysql://user:password@host:3306/database; ?ssl-mode=REQUIRED, ?require_ssl=true or TLS files make TLS obligatory."}, {name: foreign_key_checks, kind: truth, default: "true", doc: "false writes without the checks and cascades of foreign keys, as a copy of several tables needs."}]}
  - {type: MONGODB, groups: [timeout, tls], settings: [{name: addr, url: true, required: true, doc: "mongodb://user:password@host:27017, or mongodb+srv://; ?tls=true or TLS files make TLS obligatory."}, {name: database, required: true, doc: Database of the collections.}]}
  - {type: SYSLOG, groups: [tls], settings: [{name: protocol, kind: choice, choices: [udp, tcp, tls], required: true, doc: "udp, tcp or tls."}, {name: addr, url: true, required: true, doc: "host:port, at which an ingestor listens or to which an emitter sends."}, {name: max_message_size, kind: number, most: 2147483647, default: "131072", doc: "Most bytes of a message; values above 16 MiB count as that."}, {name: framing, kind: choice, choices: [octet-counting, non-transparent], needs: [protocol, tcp, tls], doc: "octet-counting or non-transparent. Without it an ingestor takes both, and an emitter counts."}]}
  - {type: WEBSOCKETS, groups: [request, timeout, tls], settings: [{name: endpoint, url: true, query: true, required: true, doc: "URL, ws:// or wss://."}, {name: heartbeat, kind: verbatim, credential: true, doc: A text that is sent again and again once the socket is open.}, {name: heartbeat_interval_ms, kind: milliseconds, needs: [heartbeat], most: 2147483647, default: "25000", doc: Time between two of them.}, {name: heartbeat_answer, kind: verbatim, needs: [heartbeat], doc: A message with exactly this text is no record.}]}
