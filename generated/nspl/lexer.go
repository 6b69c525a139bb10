// Code generated from spec/ by go generate. DO NOT EDIT.

package nspl

import (
	"fmt"
	"github.com/antlr4-go/antlr/v4"
	"sync"
	"unicode"
)

// Suppress unused import error
var _ = fmt.Printf
var _ = sync.Once{}
var _ = unicode.IsLetter

type NsplLexer struct {
	*antlr.BaseLexer
	channelNames []string
	modeNames    []string
}

var NsplLexerLexerStaticData struct {
	once                   sync.Once
	serializedATN          []int32
	ChannelNames           []string
	ModeNames              []string
	LiteralNames           []string
	SymbolicNames          []string
	RuleNames              []string
	PredictionContextCache *antlr.PredictionContextCache
	atn                    *antlr.ATN
	decisionToDFA          []*antlr.DFA
}

func nspllexerLexerInit() {
	staticData := &NsplLexerLexerStaticData
	staticData.ChannelNames = []string{
		"DEFAULT_TOKEN_CHANNEL", "HIDDEN",
	}
	staticData.ModeNames = []string{
		"DEFAULT_MODE",
	}
	staticData.LiteralNames = []string{
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "",
		"", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "", "'{'",
		"'}'", "'['", "']'", "'('", "')'", "','", "';'", "'::'", "':'", "'.'",
		"'-'", "'='", "'!='", "'>'", "'<'", "'>='", "'<='", "'+'", "'*'", "'/'",
		"'%'", "'=='", "'<>'", "'||'",
	}
	staticData.SymbolicNames = []string{
		"", "ACCEPT", "ACK", "ADD", "ADDRESSES", "ALL", "ALTER", "AND", "ARGS",
		"ARRAY", "AS", "AT", "ATTACHED", "AVRO", "AZURE_BLOB", "BACKOFF", "BATCH",
		"BEGIN", "BLOCKING", "BOOL", "BOOLEAN", "BRANCH", "BRANCHED", "BROKER",
		"BY", "BYTES", "CAPACITY", "CAPTURE", "CATALOG", "CBOR", "CHANNEL",
		"CLEAN", "CLICKHOUSE", "CLIENT", "CLUSTER", "CODE", "CODEC", "COLLECT",
		"COLLECTION", "COLOCATION", "COMMIT", "CONFIG", "CONFLICT", "CONNECT",
		"CONSUMER", "CORDON", "CORRELATE", "CORRELATION", "CORRELATOR", "CREATE",
		"DATA", "DATETIME", "DECODE", "DEDUPLICATE", "DEDUPLICATOR", "DEFAULT",
		"DELETE", "DENSE", "DESCRIBE", "DETACHED", "DO", "DOMAIN", "DOMAINS",
		"DOUBLE", "DRAIN", "DROP", "DROPPING", "DURATION", "DYNAMIC", "EACH",
		"EARLIEST", "EMIT", "EMITTER", "EMITTING", "ENCODE", "ENDPOINT", "ENUM",
		"ERROR", "EVERY", "EVICT", "EXCEPT", "EXISTS", "F32", "F64", "FAIL",
		"FALSE", "FIELD", "FIFO", "FILE", "FILTER", "FIRST", "FIXED", "FLOAT",
		"FLUSH", "FOR", "FORMAT", "FROM", "FUEL", "GCS", "GENERAL", "GENERATOR",
		"GLOBAL", "GROUP", "HASH", "HTTP", "I16", "I32", "I64", "I8", "ICEBERG",
		"ICEBERG_REST", "IF", "IGNORE", "IMMEDIATE", "INFERENCER", "INGESTION",
		"INGESTOR", "INHERIT", "INNER_INPUT", "INNER_OUTPUT", "INPUTS", "INSERT",
		"INSTANCES", "INT", "INTEGER", "INTERSECTION", "INTO", "INVOKE", "JAQ",
		"JETSTREAM", "JSON", "JUNCTION", "KAFKA", "KAFKA_BROKER", "KEY", "LAST",
		"LATEST", "LEAK", "LEFT", "LIST", "LOCATION", "LOG", "LONG", "LOOKUP",
		"LOOSE", "LRU", "MAP", "MATCH", "MATERIALIZED", "MAX", "MEMORY", "MESSAGE",
		"MESSAGES", "MIN", "MODE", "MONGODB", "MOUNT", "MQTT", "MYSQL", "NATS",
		"NEUTRAL", "NODE", "NOT", "NOTHING", "NOW", "NO_ACK", "NULL", "NUMBER",
		"OBJECT", "OFFSET", "ON", "ONEOF", "OPTIONAL", "OR", "OUTPUT", "PACED",
		"PARALLEL", "PARSE", "PASSWORD", "PATH", "PERIOD", "PERSISTENT", "PLACEMENT",
		"PLACEMENTS", "POLICY", "POSTGRES", "PREFER", "PROCESSED", "PROCESSOR",
		"PROMETHEUS", "PROTOBUF", "PROTOCOL", "PUBSUB", "PULSAR", "QOS", "QUERY",
		"QUEUE", "RABBITMQ", "RANK", "RATE", "RAW", "RECORD", "REDIS", "REINGESTOR",
		"RELAY", "RENAME", "REORDERER", "REPLACE", "REQUIRE", "REQUIRED", "RESOURCE",
		"RETRY", "RETURNS", "REVERT", "RFC3339", "RIGHT", "ROTO_0_11", "ROUTE",
		"S3", "SAMPLE", "SAME", "SCHEMA", "SEND", "SENSITIVE", "SENTRY", "SEPARATION",
		"SEQUENTIAL", "SESSION", "SET", "SHOW", "SIGNALING", "SINGLE", "SIZE",
		"SKEW", "SKIP_WORD", "SLIDING_WINDOW", "SQS", "START", "STATE", "STATUS",
		"STEP", "STOP", "STRICT", "STRING", "SUBJECT", "SUBSCRIPTION", "SUGGEST",
		"TABLE", "TENSOR", "TIME", "TIMEOUT", "TIMESTAMP", "TLS", "TO", "TOML",
		"TOPIC", "TRANSFORMATIONS", "TRUE", "TTL", "TYPE", "U16", "U32", "U64",
		"U8", "UDF", "UDFS", "UNBRANCHED", "UNCORDON", "UNPACED", "UPDATE",
		"UPLOAD", "USE", "USER", "USING", "VALUES", "VEC", "VERSION", "VHOST",
		"VOLATILE", "WAIT", "WASM", "WEBSOCKETS", "WHERE", "WIDTH", "WINDOW",
		"WIRE", "WITH", "XML", "YAML", "ZEROMQ", "AFTER", "ATTACH", "BACKUP",
		"BODY", "BRANCHES", "BUFFER", "CONNECTION", "DRY", "EXISTING", "FOLLOW",
		"FORCE", "IN", "LISTENER", "METHOD", "NAMED", "NEWEST", "OFFSETS", "OLDEST",
		"ONTO", "OPERATION", "OVERFLOW", "PAUSE", "POLL", "PREFERENCES", "QUIESCE",
		"REBIND", "REJECT", "REJECTED", "RELOCATE", "RELOCATION", "RESET", "RESOURCES",
		"RESTORE", "RESUME", "RUN", "SOCKET", "SOURCE", "SUSPEND", "SYSLOG",
		"TEXT", "TRANSACTION", "TRANSACTIONS", "CSV", "DATE", "DECIMAL", "FORM",
		"HEADER", "REST", "SECRET", "SEPARATOR", "SIGNATURE", "WITHOUT", "ALIGNED",
		"LATENESS", "KEEP", "TOMBSTONE", "UNNEST", "EPOCH", "EPOCH_MS", "BETWEEN",
		"DISTINCT", "ILIKE", "IS", "LIKE", "ASC", "DESC", "GAP", "LIMIT", "ORDER",
		"ADMIN", "CERTIFICATE", "CHANGE", "EXPIRES", "GRANT", "GRANTS", "READ",
		"REVOKE", "TOKEN", "TOKENS", "USERS", "MODELS", "REBALANCE", "ROTO_0_13",
		"CURSOR", "NEWER", "NEXT", "PAGE", "STREAM", "COMPRESSION", "FOLDER",
		"GZIP", "LINES", "NONE", "PARQUET", "PARTITION", "SNAPPY", "ZSTD", "GRAPH",
		"TRAFFIC", "ERRORS", "INSTANCE", "PARTITIONS", "PER", "NO", "DAY", "WEEK",
		"MONTH", "YEAR", "DROPPED", "ROWS", "ASOF", "BEFORE", "IDLE", "JOIN",
		"LAG", "MISSING", "WITHIN", "CACHE", "PUBLICATION", "REWIND", "SLOT",
		"SNAPSHOT", "EXACTLY", "FILES", "ONCE", "CASE", "WHEN", "THEN", "ELSE",
		"END", "INPUT", "METADATA", "PARTIAL_OUTPUT", "RELAY_STATE", "UINT8",
		"INT8", "UINT16", "INT16", "UINT32", "INT32", "UINT64", "INT64", "FLOAT32",
		"FLOAT64", "UTF8", "WORD", "NUMERAL", "QUOTED", "DOLLAR_QUOTED", "SPACE",
		"COMMENT", "LEFT_BRACE", "RIGHT_BRACE", "LEFT_BRACKET", "RIGHT_BRACKET",
		"LEFT_PARENTHESIS", "RIGHT_PARENTHESIS", "COMMA", "SEMICOLON", "SCOPE_MARK",
		"COLON", "DOT", "MINUS", "EQUAL", "NOT_EQUAL", "GREATER", "LESS", "GREATER_OR_EQUAL",
		"LESS_OR_EQUAL", "PLUS", "STAR", "SLASH", "PERCENT", "DOUBLE_EQUAL",
		"LESS_OR_GREATER", "DOUBLE_BAR", "UNKNOWN",
	}
	staticData.RuleNames = []string{
		"WORD", "NUMERAL", "QUOTED", "DOLLAR_QUOTED", "SPACE", "COMMENT", "LEFT_BRACE",
		"RIGHT_BRACE", "LEFT_BRACKET", "RIGHT_BRACKET", "LEFT_PARENTHESIS",
		"RIGHT_PARENTHESIS", "COMMA", "SEMICOLON", "SCOPE_MARK", "COLON", "DOT",
		"MINUS", "EQUAL", "NOT_EQUAL", "GREATER", "LESS", "GREATER_OR_EQUAL",
		"LESS_OR_EQUAL", "PLUS", "STAR", "SLASH", "PERCENT", "DOUBLE_EQUAL",
		"LESS_OR_GREATER", "DOUBLE_BAR", "UNKNOWN",
	}
	staticData.PredictionContextCache = antlr.NewPredictionContextCache()
	staticData.serializedATN = []int32{
		4, 0, 466, 197, 6, -1, 2, 0, 7, 0, 2, 1, 7, 1, 2, 2, 7, 2, 2, 3, 7, 3,
		2, 4, 7, 4, 2, 5, 7, 5, 2, 6, 7, 6, 2, 7, 7, 7, 2, 8, 7, 8, 2, 9, 7, 9,
		2, 10, 7, 10, 2, 11, 7, 11, 2, 12, 7, 12, 2, 13, 7, 13, 2, 14, 7, 14, 2,
		15, 7, 15, 2, 16, 7, 16, 2, 17, 7, 17, 2, 18, 7, 18, 2, 19, 7, 19, 2, 20,
		7, 20, 2, 21, 7, 21, 2, 22, 7, 22, 2, 23, 7, 23, 2, 24, 7, 24, 2, 25, 7,
		25, 2, 26, 7, 26, 2, 27, 7, 27, 2, 28, 7, 28, 2, 29, 7, 29, 2, 30, 7, 30,
		2, 31, 7, 31, 1, 0, 1, 0, 5, 0, 68, 8, 0, 10, 0, 12, 0, 71, 9, 0, 1, 0,
		1, 0, 1, 1, 1, 1, 1, 1, 5, 1, 78, 8, 1, 10, 1, 12, 1, 81, 9, 1, 3, 1, 83,
		8, 1, 1, 1, 1, 1, 4, 1, 87, 8, 1, 11, 1, 12, 1, 88, 3, 1, 91, 8, 1, 1,
		2, 1, 2, 5, 2, 95, 8, 2, 10, 2, 12, 2, 98, 9, 2, 1, 2, 1, 2, 1, 2, 5, 2,
		103, 8, 2, 10, 2, 12, 2, 106, 9, 2, 1, 2, 3, 2, 109, 8, 2, 1, 3, 1, 3,
		5, 3, 113, 8, 3, 10, 3, 12, 3, 116, 9, 3, 1, 3, 1, 3, 1, 3, 1, 4, 4, 4,
		122, 8, 4, 11, 4, 12, 4, 123, 1, 4, 1, 4, 1, 5, 1, 5, 1, 5, 1, 5, 5, 5,
		132, 8, 5, 10, 5, 12, 5, 135, 9, 5, 1, 5, 1, 5, 1, 6, 1, 6, 1, 7, 1, 7,
		1, 8, 1, 8, 1, 9, 1, 9, 1, 10, 1, 10, 1, 11, 1, 11, 1, 12, 1, 12, 1, 13,
		1, 13, 1, 14, 1, 14, 1, 14, 1, 15, 1, 15, 1, 16, 1, 16, 1, 17, 1, 17, 1,
		18, 1, 18, 1, 19, 1, 19, 1, 19, 1, 20, 1, 20, 1, 21, 1, 21, 1, 22, 1, 22,
		1, 22, 1, 23, 1, 23, 1, 23, 1, 24, 1, 24, 1, 25, 1, 25, 1, 26, 1, 26, 1,
		27, 1, 27, 1, 28, 1, 28, 1, 28, 1, 29, 1, 29, 1, 29, 1, 30, 1, 30, 1, 30,
		1, 31, 1, 31, 0, 0, 32, 1, 435, 3, 436, 5, 437, 7, 438, 9, 439, 11, 440,
		13, 441, 15, 442, 17, 443, 19, 444, 21, 445, 23, 446, 25, 447, 27, 448,
		29, 449, 31, 450, 33, 451, 35, 452, 37, 453, 39, 454, 41, 455, 43, 456,
		45, 457, 47, 458, 49, 459, 51, 460, 53, 461, 55, 462, 57, 463, 59, 464,
		61, 465, 63, 466, 1, 0, 8, 3, 0, 65, 90, 95, 95, 97, 122, 4, 0, 48, 57,
		65, 90, 95, 95, 97, 122, 1, 0, 49, 57, 1, 0, 48, 57, 2, 0, 10, 10, 39,
		39, 2, 0, 10, 10, 34, 34, 10, 0, 9, 13, 32, 32, 133, 133, 160, 160, 5760,
		5760, 8192, 8202, 8232, 8233, 8239, 8239, 8287, 8287, 12288, 12288, 2,
		0, 10, 10, 13, 13, 207, 0, 1, 1, 0, 0, 0, 0, 3, 1, 0, 0, 0, 0, 5, 1, 0,
		0, 0, 0, 7, 1, 0, 0, 0, 0, 9, 1, 0, 0, 0, 0, 11, 1, 0, 0, 0, 0, 13, 1,
		0, 0, 0, 0, 15, 1, 0, 0, 0, 0, 17, 1, 0, 0, 0, 0, 19, 1, 0, 0, 0, 0, 21,
		1, 0, 0, 0, 0, 23, 1, 0, 0, 0, 0, 25, 1, 0, 0, 0, 0, 27, 1, 0, 0, 0, 0,
		29, 1, 0, 0, 0, 0, 31, 1, 0, 0, 0, 0, 33, 1, 0, 0, 0, 0, 35, 1, 0, 0, 0,
		0, 37, 1, 0, 0, 0, 0, 39, 1, 0, 0, 0, 0, 41, 1, 0, 0, 0, 0, 43, 1, 0, 0,
		0, 0, 45, 1, 0, 0, 0, 0, 47, 1, 0, 0, 0, 0, 49, 1, 0, 0, 0, 0, 51, 1, 0,
		0, 0, 0, 53, 1, 0, 0, 0, 0, 55, 1, 0, 0, 0, 0, 57, 1, 0, 0, 0, 0, 59, 1,
		0, 0, 0, 0, 61, 1, 0, 0, 0, 0, 63, 1, 0, 0, 0, 1, 65, 1, 0, 0, 0, 3, 82,
		1, 0, 0, 0, 5, 108, 1, 0, 0, 0, 7, 110, 1, 0, 0, 0, 9, 121, 1, 0, 0, 0,
		11, 127, 1, 0, 0, 0, 13, 138, 1, 0, 0, 0, 15, 140, 1, 0, 0, 0, 17, 142,
		1, 0, 0, 0, 19, 144, 1, 0, 0, 0, 21, 146, 1, 0, 0, 0, 23, 148, 1, 0, 0,
		0, 25, 150, 1, 0, 0, 0, 27, 152, 1, 0, 0, 0, 29, 154, 1, 0, 0, 0, 31, 157,
		1, 0, 0, 0, 33, 159, 1, 0, 0, 0, 35, 161, 1, 0, 0, 0, 37, 163, 1, 0, 0,
		0, 39, 165, 1, 0, 0, 0, 41, 168, 1, 0, 0, 0, 43, 170, 1, 0, 0, 0, 45, 172,
		1, 0, 0, 0, 47, 175, 1, 0, 0, 0, 49, 178, 1, 0, 0, 0, 51, 180, 1, 0, 0,
		0, 53, 182, 1, 0, 0, 0, 55, 184, 1, 0, 0, 0, 57, 186, 1, 0, 0, 0, 59, 189,
		1, 0, 0, 0, 61, 192, 1, 0, 0, 0, 63, 195, 1, 0, 0, 0, 65, 69, 7, 0, 0,
		0, 66, 68, 7, 1, 0, 0, 67, 66, 1, 0, 0, 0, 68, 71, 1, 0, 0, 0, 69, 67,
		1, 0, 0, 0, 69, 70, 1, 0, 0, 0, 70, 72, 1, 0, 0, 0, 71, 69, 1, 0, 0, 0,
		72, 73, 6, 0, 0, 0, 73, 2, 1, 0, 0, 0, 74, 83, 5, 48, 0, 0, 75, 79, 7,
		2, 0, 0, 76, 78, 7, 3, 0, 0, 77, 76, 1, 0, 0, 0, 78, 81, 1, 0, 0, 0, 79,
		77, 1, 0, 0, 0, 79, 80, 1, 0, 0, 0, 80, 83, 1, 0, 0, 0, 81, 79, 1, 0, 0,
		0, 82, 74, 1, 0, 0, 0, 82, 75, 1, 0, 0, 0, 83, 90, 1, 0, 0, 0, 84, 86,
		5, 46, 0, 0, 85, 87, 7, 3, 0, 0, 86, 85, 1, 0, 0, 0, 87, 88, 1, 0, 0, 0,
		88, 86, 1, 0, 0, 0, 88, 89, 1, 0, 0, 0, 89, 91, 1, 0, 0, 0, 90, 84, 1,
		0, 0, 0, 90, 91, 1, 0, 0, 0, 91, 4, 1, 0, 0, 0, 92, 96, 5, 39, 0, 0, 93,
		95, 8, 4, 0, 0, 94, 93, 1, 0, 0, 0, 95, 98, 1, 0, 0, 0, 96, 94, 1, 0, 0,
		0, 96, 97, 1, 0, 0, 0, 97, 99, 1, 0, 0, 0, 98, 96, 1, 0, 0, 0, 99, 109,
		5, 39, 0, 0, 100, 104, 5, 34, 0, 0, 101, 103, 8, 5, 0, 0, 102, 101, 1,
		0, 0, 0, 103, 106, 1, 0, 0, 0, 104, 102, 1, 0, 0, 0, 104, 105, 1, 0, 0,
		0, 105, 107, 1, 0, 0, 0, 106, 104, 1, 0, 0, 0, 107, 109, 5, 34, 0, 0, 108,
		92, 1, 0, 0, 0, 108, 100, 1, 0, 0, 0, 109, 6, 1, 0, 0, 0, 110, 114, 5,
		36, 0, 0, 111, 113, 7, 1, 0, 0, 112, 111, 1, 0, 0, 0, 113, 116, 1, 0, 0,
		0, 114, 112, 1, 0, 0, 0, 114, 115, 1, 0, 0, 0, 115, 117, 1, 0, 0, 0, 116,
		114, 1, 0, 0, 0, 117, 118, 5, 36, 0, 0, 118, 119, 6, 3, 1, 0, 119, 8, 1,
		0, 0, 0, 120, 122, 7, 6, 0, 0, 121, 120, 1, 0, 0, 0, 122, 123, 1, 0, 0,
		0, 123, 121, 1, 0, 0, 0, 123, 124, 1, 0, 0, 0, 124, 125, 1, 0, 0, 0, 125,
		126, 6, 4, 2, 0, 126, 10, 1, 0, 0, 0, 127, 128, 5, 47, 0, 0, 128, 129,
		5, 47, 0, 0, 129, 133, 1, 0, 0, 0, 130, 132, 8, 7, 0, 0, 131, 130, 1, 0,
		0, 0, 132, 135, 1, 0, 0, 0, 133, 131, 1, 0, 0, 0, 133, 134, 1, 0, 0, 0,
		134, 136, 1, 0, 0, 0, 135, 133, 1, 0, 0, 0, 136, 137, 6, 5, 2, 0, 137,
		12, 1, 0, 0, 0, 138, 139, 5, 123, 0, 0, 139, 14, 1, 0, 0, 0, 140, 141,
		5, 125, 0, 0, 141, 16, 1, 0, 0, 0, 142, 143, 5, 91, 0, 0, 143, 18, 1, 0,
		0, 0, 144, 145, 5, 93, 0, 0, 145, 20, 1, 0, 0, 0, 146, 147, 5, 40, 0, 0,
		147, 22, 1, 0, 0, 0, 148, 149, 5, 41, 0, 0, 149, 24, 1, 0, 0, 0, 150, 151,
		5, 44, 0, 0, 151, 26, 1, 0, 0, 0, 152, 153, 5, 59, 0, 0, 153, 28, 1, 0,
		0, 0, 154, 155, 5, 58, 0, 0, 155, 156, 5, 58, 0, 0, 156, 30, 1, 0, 0, 0,
		157, 158, 5, 58, 0, 0, 158, 32, 1, 0, 0, 0, 159, 160, 5, 46, 0, 0, 160,
		34, 1, 0, 0, 0, 161, 162, 5, 45, 0, 0, 162, 36, 1, 0, 0, 0, 163, 164, 5,
		61, 0, 0, 164, 38, 1, 0, 0, 0, 165, 166, 5, 33, 0, 0, 166, 167, 5, 61,
		0, 0, 167, 40, 1, 0, 0, 0, 168, 169, 5, 62, 0, 0, 169, 42, 1, 0, 0, 0,
		170, 171, 5, 60, 0, 0, 171, 44, 1, 0, 0, 0, 172, 173, 5, 62, 0, 0, 173,
		174, 5, 61, 0, 0, 174, 46, 1, 0, 0, 0, 175, 176, 5, 60, 0, 0, 176, 177,
		5, 61, 0, 0, 177, 48, 1, 0, 0, 0, 178, 179, 5, 43, 0, 0, 179, 50, 1, 0,
		0, 0, 180, 181, 5, 42, 0, 0, 181, 52, 1, 0, 0, 0, 182, 183, 5, 47, 0, 0,
		183, 54, 1, 0, 0, 0, 184, 185, 5, 37, 0, 0, 185, 56, 1, 0, 0, 0, 186, 187,
		5, 61, 0, 0, 187, 188, 5, 61, 0, 0, 188, 58, 1, 0, 0, 0, 189, 190, 5, 60,
		0, 0, 190, 191, 5, 62, 0, 0, 191, 60, 1, 0, 0, 0, 192, 193, 5, 124, 0,
		0, 193, 194, 5, 124, 0, 0, 194, 62, 1, 0, 0, 0, 195, 196, 9, 0, 0, 0, 196,
		64, 1, 0, 0, 0, 12, 0, 69, 79, 82, 88, 90, 96, 104, 108, 114, 123, 133,
		3, 1, 0, 0, 1, 3, 1, 6, 0, 0,
	}
	deserializer := antlr.NewATNDeserializer(nil)
	staticData.atn = deserializer.Deserialize(staticData.serializedATN)
	atn := staticData.atn
	staticData.decisionToDFA = make([]*antlr.DFA, len(atn.DecisionToState))
	decisionToDFA := staticData.decisionToDFA
	for index, state := range atn.DecisionToState {
		decisionToDFA[index] = antlr.NewDFA(state, index)
	}
}

// NsplLexerInit initializes any static state used to implement NsplLexer. By default the
// static state used to implement the lexer is lazily initialized during the first call to
// NewNsplLexer(). You can call this function if you wish to initialize the static state ahead
// of time.
func NsplLexerInit() {
	staticData := &NsplLexerLexerStaticData
	staticData.once.Do(nspllexerLexerInit)
}

// NewNsplLexer produces a new lexer instance for the optional input antlr.CharStream.
func NewNsplLexer(input antlr.CharStream) *NsplLexer {
	NsplLexerInit()
	l := new(NsplLexer)
	l.BaseLexer = antlr.NewBaseLexer(input)
	staticData := &NsplLexerLexerStaticData
	l.Interpreter = antlr.NewLexerATNSimulator(l, staticData.atn, staticData.decisionToDFA, staticData.PredictionContextCache)
	l.channelNames = staticData.ChannelNames
	l.modeNames = staticData.ModeNames
	l.RuleNames = staticData.RuleNames
	l.LiteralNames = staticData.LiteralNames
	l.SymbolicNames = staticData.SymbolicNames
	l.GrammarFileName = "NsplLexer.g4"

	return l
}

// NsplLexer tokens.
const (
	NsplLexerACCEPT            = 1
	NsplLexerACK               = 2
	NsplLexerADD               = 3
	NsplLexerADDRESSES         = 4
	NsplLexerALL               = 5
	NsplLexerALTER             = 6
	NsplLexerAND               = 7
	NsplLexerARGS              = 8
	NsplLexerARRAY             = 9
	NsplLexerAS                = 10
	NsplLexerAT                = 11
	NsplLexerATTACHED          = 12
	NsplLexerAVRO              = 13
	NsplLexerAZURE_BLOB        = 14
	NsplLexerBACKOFF           = 15
	NsplLexerBATCH             = 16
	NsplLexerBEGIN             = 17
	NsplLexerBLOCKING          = 18
	NsplLexerBOOL              = 19
	NsplLexerBOOLEAN           = 20
	NsplLexerBRANCH            = 21
	NsplLexerBRANCHED          = 22
	NsplLexerBROKER            = 23
	NsplLexerBY                = 24
	NsplLexerBYTES             = 25
	NsplLexerCAPACITY          = 26
	NsplLexerCAPTURE           = 27
	NsplLexerCATALOG           = 28
	NsplLexerCBOR              = 29
	NsplLexerCHANNEL           = 30
	NsplLexerCLEAN             = 31
	NsplLexerCLICKHOUSE        = 32
	NsplLexerCLIENT            = 33
	NsplLexerCLUSTER           = 34
	NsplLexerCODE              = 35
	NsplLexerCODEC             = 36
	NsplLexerCOLLECT           = 37
	NsplLexerCOLLECTION        = 38
	NsplLexerCOLOCATION        = 39
	NsplLexerCOMMIT            = 40
	NsplLexerCONFIG            = 41
	NsplLexerCONFLICT          = 42
	NsplLexerCONNECT           = 43
	NsplLexerCONSUMER          = 44
	NsplLexerCORDON            = 45
	NsplLexerCORRELATE         = 46
	NsplLexerCORRELATION       = 47
	NsplLexerCORRELATOR        = 48
	NsplLexerCREATE            = 49
	NsplLexerDATA              = 50
	NsplLexerDATETIME          = 51
	NsplLexerDECODE            = 52
	NsplLexerDEDUPLICATE       = 53
	NsplLexerDEDUPLICATOR      = 54
	NsplLexerDEFAULT           = 55
	NsplLexerDELETE            = 56
	NsplLexerDENSE             = 57
	NsplLexerDESCRIBE          = 58
	NsplLexerDETACHED          = 59
	NsplLexerDO                = 60
	NsplLexerDOMAIN            = 61
	NsplLexerDOMAINS           = 62
	NsplLexerDOUBLE            = 63
	NsplLexerDRAIN             = 64
	NsplLexerDROP              = 65
	NsplLexerDROPPING          = 66
	NsplLexerDURATION          = 67
	NsplLexerDYNAMIC           = 68
	NsplLexerEACH              = 69
	NsplLexerEARLIEST          = 70
	NsplLexerEMIT              = 71
	NsplLexerEMITTER           = 72
	NsplLexerEMITTING          = 73
	NsplLexerENCODE            = 74
	NsplLexerENDPOINT          = 75
	NsplLexerENUM              = 76
	NsplLexerERROR             = 77
	NsplLexerEVERY             = 78
	NsplLexerEVICT             = 79
	NsplLexerEXCEPT            = 80
	NsplLexerEXISTS            = 81
	NsplLexerF32               = 82
	NsplLexerF64               = 83
	NsplLexerFAIL              = 84
	NsplLexerFALSE             = 85
	NsplLexerFIELD             = 86
	NsplLexerFIFO              = 87
	NsplLexerFILE              = 88
	NsplLexerFILTER            = 89
	NsplLexerFIRST             = 90
	NsplLexerFIXED             = 91
	NsplLexerFLOAT             = 92
	NsplLexerFLUSH             = 93
	NsplLexerFOR               = 94
	NsplLexerFORMAT            = 95
	NsplLexerFROM              = 96
	NsplLexerFUEL              = 97
	NsplLexerGCS               = 98
	NsplLexerGENERAL           = 99
	NsplLexerGENERATOR         = 100
	NsplLexerGLOBAL            = 101
	NsplLexerGROUP             = 102
	NsplLexerHASH              = 103
	NsplLexerHTTP              = 104
	NsplLexerI16               = 105
	NsplLexerI32               = 106
	NsplLexerI64               = 107
	NsplLexerI8                = 108
	NsplLexerICEBERG           = 109
	NsplLexerICEBERG_REST      = 110
	NsplLexerIF                = 111
	NsplLexerIGNORE            = 112
	NsplLexerIMMEDIATE         = 113
	NsplLexerINFERENCER        = 114
	NsplLexerINGESTION         = 115
	NsplLexerINGESTOR          = 116
	NsplLexerINHERIT           = 117
	NsplLexerINNER_INPUT       = 118
	NsplLexerINNER_OUTPUT      = 119
	NsplLexerINPUTS            = 120
	NsplLexerINSERT            = 121
	NsplLexerINSTANCES         = 122
	NsplLexerINT               = 123
	NsplLexerINTEGER           = 124
	NsplLexerINTERSECTION      = 125
	NsplLexerINTO              = 126
	NsplLexerINVOKE            = 127
	NsplLexerJAQ               = 128
	NsplLexerJETSTREAM         = 129
	NsplLexerJSON              = 130
	NsplLexerJUNCTION          = 131
	NsplLexerKAFKA             = 132
	NsplLexerKAFKA_BROKER      = 133
	NsplLexerKEY               = 134
	NsplLexerLAST              = 135
	NsplLexerLATEST            = 136
	NsplLexerLEAK              = 137
	NsplLexerLEFT              = 138
	NsplLexerLIST              = 139
	NsplLexerLOCATION          = 140
	NsplLexerLOG               = 141
	NsplLexerLONG              = 142
	NsplLexerLOOKUP            = 143
	NsplLexerLOOSE             = 144
	NsplLexerLRU               = 145
	NsplLexerMAP               = 146
	NsplLexerMATCH             = 147
	NsplLexerMATERIALIZED      = 148
	NsplLexerMAX               = 149
	NsplLexerMEMORY            = 150
	NsplLexerMESSAGE           = 151
	NsplLexerMESSAGES          = 152
	NsplLexerMIN               = 153
	NsplLexerMODE              = 154
	NsplLexerMONGODB           = 155
	NsplLexerMOUNT             = 156
	NsplLexerMQTT              = 157
	NsplLexerMYSQL             = 158
	NsplLexerNATS              = 159
	NsplLexerNEUTRAL           = 160
	NsplLexerNODE              = 161
	NsplLexerNOT               = 162
	NsplLexerNOTHING           = 163
	NsplLexerNOW               = 164
	NsplLexerNO_ACK            = 165
	NsplLexerNULL              = 166
	NsplLexerNUMBER            = 167
	NsplLexerOBJECT            = 168
	NsplLexerOFFSET            = 169
	NsplLexerON                = 170
	NsplLexerONEOF             = 171
	NsplLexerOPTIONAL          = 172
	NsplLexerOR                = 173
	NsplLexerOUTPUT            = 174
	NsplLexerPACED             = 175
	NsplLexerPARALLEL          = 176
	NsplLexerPARSE             = 177
	NsplLexerPASSWORD          = 178
	NsplLexerPATH              = 179
	NsplLexerPERIOD            = 180
	NsplLexerPERSISTENT        = 181
	NsplLexerPLACEMENT         = 182
	NsplLexerPLACEMENTS        = 183
	NsplLexerPOLICY            = 184
	NsplLexerPOSTGRES          = 185
	NsplLexerPREFER            = 186
	NsplLexerPROCESSED         = 187
	NsplLexerPROCESSOR         = 188
	NsplLexerPROMETHEUS        = 189
	NsplLexerPROTOBUF          = 190
	NsplLexerPROTOCOL          = 191
	NsplLexerPUBSUB            = 192
	NsplLexerPULSAR            = 193
	NsplLexerQOS               = 194
	NsplLexerQUERY             = 195
	NsplLexerQUEUE             = 196
	NsplLexerRABBITMQ          = 197
	NsplLexerRANK              = 198
	NsplLexerRATE              = 199
	NsplLexerRAW               = 200
	NsplLexerRECORD            = 201
	NsplLexerREDIS             = 202
	NsplLexerREINGESTOR        = 203
	NsplLexerRELAY             = 204
	NsplLexerRENAME            = 205
	NsplLexerREORDERER         = 206
	NsplLexerREPLACE           = 207
	NsplLexerREQUIRE           = 208
	NsplLexerREQUIRED          = 209
	NsplLexerRESOURCE          = 210
	NsplLexerRETRY             = 211
	NsplLexerRETURNS           = 212
	NsplLexerREVERT            = 213
	NsplLexerRFC3339           = 214
	NsplLexerRIGHT             = 215
	NsplLexerROTO_0_11         = 216
	NsplLexerROUTE             = 217
	NsplLexerS3                = 218
	NsplLexerSAMPLE            = 219
	NsplLexerSAME              = 220
	NsplLexerSCHEMA            = 221
	NsplLexerSEND              = 222
	NsplLexerSENSITIVE         = 223
	NsplLexerSENTRY            = 224
	NsplLexerSEPARATION        = 225
	NsplLexerSEQUENTIAL        = 226
	NsplLexerSESSION           = 227
	NsplLexerSET               = 228
	NsplLexerSHOW              = 229
	NsplLexerSIGNALING         = 230
	NsplLexerSINGLE            = 231
	NsplLexerSIZE              = 232
	NsplLexerSKEW              = 233
	NsplLexerSKIP_WORD         = 234
	NsplLexerSLIDING_WINDOW    = 235
	NsplLexerSQS               = 236
	NsplLexerSTART             = 237
	NsplLexerSTATE             = 238
	NsplLexerSTATUS            = 239
	NsplLexerSTEP              = 240
	NsplLexerSTOP              = 241
	NsplLexerSTRICT            = 242
	NsplLexerSTRING            = 243
	NsplLexerSUBJECT           = 244
	NsplLexerSUBSCRIPTION      = 245
	NsplLexerSUGGEST           = 246
	NsplLexerTABLE             = 247
	NsplLexerTENSOR            = 248
	NsplLexerTIME              = 249
	NsplLexerTIMEOUT           = 250
	NsplLexerTIMESTAMP         = 251
	NsplLexerTLS               = 252
	NsplLexerTO                = 253
	NsplLexerTOML              = 254
	NsplLexerTOPIC             = 255
	NsplLexerTRANSFORMATIONS   = 256
	NsplLexerTRUE              = 257
	NsplLexerTTL               = 258
	NsplLexerTYPE              = 259
	NsplLexerU16               = 260
	NsplLexerU32               = 261
	NsplLexerU64               = 262
	NsplLexerU8                = 263
	NsplLexerUDF               = 264
	NsplLexerUDFS              = 265
	NsplLexerUNBRANCHED        = 266
	NsplLexerUNCORDON          = 267
	NsplLexerUNPACED           = 268
	NsplLexerUPDATE            = 269
	NsplLexerUPLOAD            = 270
	NsplLexerUSE               = 271
	NsplLexerUSER              = 272
	NsplLexerUSING             = 273
	NsplLexerVALUES            = 274
	NsplLexerVEC               = 275
	NsplLexerVERSION           = 276
	NsplLexerVHOST             = 277
	NsplLexerVOLATILE          = 278
	NsplLexerWAIT              = 279
	NsplLexerWASM              = 280
	NsplLexerWEBSOCKETS        = 281
	NsplLexerWHERE             = 282
	NsplLexerWIDTH             = 283
	NsplLexerWINDOW            = 284
	NsplLexerWIRE              = 285
	NsplLexerWITH              = 286
	NsplLexerXML               = 287
	NsplLexerYAML              = 288
	NsplLexerZEROMQ            = 289
	NsplLexerAFTER             = 290
	NsplLexerATTACH            = 291
	NsplLexerBACKUP            = 292
	NsplLexerBODY              = 293
	NsplLexerBRANCHES          = 294
	NsplLexerBUFFER            = 295
	NsplLexerCONNECTION        = 296
	NsplLexerDRY               = 297
	NsplLexerEXISTING          = 298
	NsplLexerFOLLOW            = 299
	NsplLexerFORCE             = 300
	NsplLexerIN                = 301
	NsplLexerLISTENER          = 302
	NsplLexerMETHOD            = 303
	NsplLexerNAMED             = 304
	NsplLexerNEWEST            = 305
	NsplLexerOFFSETS           = 306
	NsplLexerOLDEST            = 307
	NsplLexerONTO              = 308
	NsplLexerOPERATION         = 309
	NsplLexerOVERFLOW          = 310
	NsplLexerPAUSE             = 311
	NsplLexerPOLL              = 312
	NsplLexerPREFERENCES       = 313
	NsplLexerQUIESCE           = 314
	NsplLexerREBIND            = 315
	NsplLexerREJECT            = 316
	NsplLexerREJECTED          = 317
	NsplLexerRELOCATE          = 318
	NsplLexerRELOCATION        = 319
	NsplLexerRESET             = 320
	NsplLexerRESOURCES         = 321
	NsplLexerRESTORE           = 322
	NsplLexerRESUME            = 323
	NsplLexerRUN               = 324
	NsplLexerSOCKET            = 325
	NsplLexerSOURCE            = 326
	NsplLexerSUSPEND           = 327
	NsplLexerSYSLOG            = 328
	NsplLexerTEXT              = 329
	NsplLexerTRANSACTION       = 330
	NsplLexerTRANSACTIONS      = 331
	NsplLexerCSV               = 332
	NsplLexerDATE              = 333
	NsplLexerDECIMAL           = 334
	NsplLexerFORM              = 335
	NsplLexerHEADER            = 336
	NsplLexerREST              = 337
	NsplLexerSECRET            = 338
	NsplLexerSEPARATOR         = 339
	NsplLexerSIGNATURE         = 340
	NsplLexerWITHOUT           = 341
	NsplLexerALIGNED           = 342
	NsplLexerLATENESS          = 343
	NsplLexerKEEP              = 344
	NsplLexerTOMBSTONE         = 345
	NsplLexerUNNEST            = 346
	NsplLexerEPOCH             = 347
	NsplLexerEPOCH_MS          = 348
	NsplLexerBETWEEN           = 349
	NsplLexerDISTINCT          = 350
	NsplLexerILIKE             = 351
	NsplLexerIS                = 352
	NsplLexerLIKE              = 353
	NsplLexerASC               = 354
	NsplLexerDESC              = 355
	NsplLexerGAP               = 356
	NsplLexerLIMIT             = 357
	NsplLexerORDER             = 358
	NsplLexerADMIN             = 359
	NsplLexerCERTIFICATE       = 360
	NsplLexerCHANGE            = 361
	NsplLexerEXPIRES           = 362
	NsplLexerGRANT             = 363
	NsplLexerGRANTS            = 364
	NsplLexerREAD              = 365
	NsplLexerREVOKE            = 366
	NsplLexerTOKEN             = 367
	NsplLexerTOKENS            = 368
	NsplLexerUSERS             = 369
	NsplLexerMODELS            = 370
	NsplLexerREBALANCE         = 371
	NsplLexerROTO_0_13         = 372
	NsplLexerCURSOR            = 373
	NsplLexerNEWER             = 374
	NsplLexerNEXT              = 375
	NsplLexerPAGE              = 376
	NsplLexerSTREAM            = 377
	NsplLexerCOMPRESSION       = 378
	NsplLexerFOLDER            = 379
	NsplLexerGZIP              = 380
	NsplLexerLINES             = 381
	NsplLexerNONE              = 382
	NsplLexerPARQUET           = 383
	NsplLexerPARTITION         = 384
	NsplLexerSNAPPY            = 385
	NsplLexerZSTD              = 386
	NsplLexerGRAPH             = 387
	NsplLexerTRAFFIC           = 388
	NsplLexerERRORS            = 389
	NsplLexerINSTANCE          = 390
	NsplLexerPARTITIONS        = 391
	NsplLexerPER               = 392
	NsplLexerNO                = 393
	NsplLexerDAY               = 394
	NsplLexerWEEK              = 395
	NsplLexerMONTH             = 396
	NsplLexerYEAR              = 397
	NsplLexerDROPPED           = 398
	NsplLexerROWS              = 399
	NsplLexerASOF              = 400
	NsplLexerBEFORE            = 401
	NsplLexerIDLE              = 402
	NsplLexerJOIN              = 403
	NsplLexerLAG               = 404
	NsplLexerMISSING           = 405
	NsplLexerWITHIN            = 406
	NsplLexerCACHE             = 407
	NsplLexerPUBLICATION       = 408
	NsplLexerREWIND            = 409
	NsplLexerSLOT              = 410
	NsplLexerSNAPSHOT          = 411
	NsplLexerEXACTLY           = 412
	NsplLexerFILES             = 413
	NsplLexerONCE              = 414
	NsplLexerCASE              = 415
	NsplLexerWHEN              = 416
	NsplLexerTHEN              = 417
	NsplLexerELSE              = 418
	NsplLexerEND               = 419
	NsplLexerINPUT             = 420
	NsplLexerMETADATA          = 421
	NsplLexerPARTIAL_OUTPUT    = 422
	NsplLexerRELAY_STATE       = 423
	NsplLexerUINT8             = 424
	NsplLexerINT8              = 425
	NsplLexerUINT16            = 426
	NsplLexerINT16             = 427
	NsplLexerUINT32            = 428
	NsplLexerINT32             = 429
	NsplLexerUINT64            = 430
	NsplLexerINT64             = 431
	NsplLexerFLOAT32           = 432
	NsplLexerFLOAT64           = 433
	NsplLexerUTF8              = 434
	NsplLexerWORD              = 435
	NsplLexerNUMERAL           = 436
	NsplLexerQUOTED            = 437
	NsplLexerDOLLAR_QUOTED     = 438
	NsplLexerSPACE             = 439
	NsplLexerCOMMENT           = 440
	NsplLexerLEFT_BRACE        = 441
	NsplLexerRIGHT_BRACE       = 442
	NsplLexerLEFT_BRACKET      = 443
	NsplLexerRIGHT_BRACKET     = 444
	NsplLexerLEFT_PARENTHESIS  = 445
	NsplLexerRIGHT_PARENTHESIS = 446
	NsplLexerCOMMA             = 447
	NsplLexerSEMICOLON         = 448
	NsplLexerSCOPE_MARK        = 449
	NsplLexerCOLON             = 450
	NsplLexerDOT               = 451
	NsplLexerMINUS             = 452
	NsplLexerEQUAL             = 453
	NsplLexerNOT_EQUAL         = 454
	NsplLexerGREATER           = 455
	NsplLexerLESS              = 456
	NsplLexerGREATER_OR_EQUAL  = 457
	NsplLexerLESS_OR_EQUAL     = 458
	NsplLexerPLUS              = 459
	NsplLexerSTAR              = 460
	NsplLexerSLASH             = 461
	NsplLexerPERCENT           = 462
	NsplLexerDOUBLE_EQUAL      = 463
	NsplLexerLESS_OR_GREATER   = 464
	NsplLexerDOUBLE_BAR        = 465
	NsplLexerUNKNOWN           = 466
)

func (l *NsplLexer) Action(localctx antlr.RuleContext, ruleIndex, actionIndex int) {
	switch ruleIndex {
	case 0:
		l.WORD_Action(localctx, actionIndex)

	case 3:
		l.DOLLAR_QUOTED_Action(localctx, actionIndex)

	default:
		panic("No registered action for: " + fmt.Sprint(ruleIndex))
	}
}

func (l *NsplLexer) WORD_Action(localctx antlr.RuleContext, actionIndex int) {
	switch actionIndex {
	case 0:
		l.keyword()

	default:
		panic("No registered action for: " + fmt.Sprint(actionIndex))
	}
}
func (l *NsplLexer) DOLLAR_QUOTED_Action(localctx antlr.RuleContext, actionIndex int) {
	switch actionIndex {
	case 1:
		l.dollarQuoted()

	default:
		panic("No registered action for: " + fmt.Sprint(actionIndex))
	}
}
