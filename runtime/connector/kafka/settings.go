package kafka

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// frameBytes is the most that the client library sends to a broker, or takes from one, at once.
const frameBytes = 100 << 20

// use tells what a client is for: some properties concern one direction only.
type use uint8

const (
	both use = iota
	consuming
	producing
	transacting // is producing for EXACTLY ONCE
)

// property maps one librdkafka property to client options.
type property struct {
	use   use
	apply func(value string) ([]kgo.Opt, bool)
}

// aliases are other names of properties.
var aliases = map[string]string{
	"metadata.broker.list": "bootstrap.servers", "request.required.acks": "acks", "queue.buffering.max.ms": "linger.ms",
	"compression.codec": "compression.type", "fetch.message.max.bytes": "max.partition.fetch.bytes",
	"delivery.timeout.ms": "message.timeout.ms",
}

// handled are the properties that options and not the table below deal with.
var handled = []string{"bootstrap.servers", "acks", "enable.idempotence", "enable.auto.commit", "enable.auto.offset.store"}

// framing are the properties of the Confluent header, which package confluent reads.
var framing = []string{
	"schema.registry.url", "schema.registry.basic.auth.user.info", "basic.auth.user.info",
	"schema.registry.bearer.auth.token", "schema.registry.ssl.ca.location", "schema.registry.ssl.certificate.location",
	"schema.registry.ssl.key.location", "schema.directory", "use.schema.id",
	"use.latest.version",
}

// producerDefaults are the defaults of librdkafka's producer that the client library does not share.
var producerDefaults = map[string]string{"partitioner": "consistent_random", "compression.type": "none", "allow.auto.create.topics": "true"}

// shortest is the least that the client library takes for most timeouts.
const shortest = 100 * time.Millisecond

// leastMetadataAge is the pause that the client library keeps between refreshes. It refuses a shorter age.
const leastMetadataAge = 5 * time.Second

// forever stands for a wait without a limit.
const forever = time.Duration(math.MaxInt64)

// mostQueued bounds the records of a queue that has no limit of its own: empty records count no bytes.
const mostQueued = 1 << 20

// properties take what librdkafka takes. A value beyond the range of the client library becomes the nearest within.
var properties = map[string]property{
	"client.id":                          {both, func(v string) ([]kgo.Opt, bool) { return opts(kgo.ClientID(v)), true }},
	"request.timeout.ms":                 {producing, milliseconds(func(d time.Duration) kgo.Opt { return kgo.ProduceRequestTimeout(max(d, shortest)) })},
	"metadata.max.age.ms":                {both, milliseconds(func(d time.Duration) kgo.Opt { return kgo.MetadataMaxAge(min(max(d, leastMetadataAge), time.Hour)) })},
	"connections.max.idle.ms":            {both, milliseconds(idleTimeout)},
	"socket.connection.setup.timeout.ms": {both, milliseconds(func(d time.Duration) kgo.Opt { return kgo.DialTimeout(d) })},

	"auto.offset.reset":             {consuming, offsetReset},
	"session.timeout.ms":            {consuming, milliseconds(func(d time.Duration) kgo.Opt { return kgo.SessionTimeout(max(d, shortest)) })},
	"heartbeat.interval.ms":         {consuming, milliseconds(func(d time.Duration) kgo.Opt { return kgo.HeartbeatInterval(d) })},
	"max.poll.interval.ms":          {consuming, milliseconds(func(d time.Duration) kgo.Opt { return kgo.RebalanceTimeout(max(d, shortest)) })},
	"fetch.wait.max.ms":             {consuming, milliseconds(func(d time.Duration) kgo.Opt { return kgo.FetchMaxWait(max(d, 10*time.Millisecond)) })},
	"fetch.min.bytes":               {consuming, bytes(func(n int32) kgo.Opt { return kgo.FetchMinBytes(n) })},
	"fetch.max.bytes":               {consuming, zeroIs(1e6, bytes(func(n int32) kgo.Opt { return kgo.FetchMaxBytes(min(n, frameBytes)) }))},
	"max.partition.fetch.bytes":     {consuming, bytes(func(n int32) kgo.Opt { return kgo.FetchMaxPartitionBytes(n) })},
	"isolation.level":               {consuming, isolation},
	"partition.assignment.strategy": {consuming, balancers},

	"linger.ms":                    {producing, ownWait},
	"message.timeout.ms":           {producing, ownWait},
	"message.max.bytes":            {producing, bytes(func(n int32) kgo.Opt { return kgo.ProducerBatchMaxBytes(min(n, frameBytes)) })},
	"compression.type":             {producing, compression},
	"queue.buffering.max.kbytes":   {producing, bytes(func(n int32) kgo.Opt { return kgo.MaxBufferedBytes(int(n) << 10) })},
	"queue.buffering.max.messages": {producing, zeroIs(mostQueued, bytes(func(n int32) kgo.Opt { return kgo.MaxBufferedRecords(int(n)) }))},
	"partitioner":                  {producing, partitioning},
	"allow.auto.create.topics":     {producing, topicsOnDemand},
}

func opts(opt ...kgo.Opt) []kgo.Opt { return opt }

// duration reads milliseconds that may have a fraction, as linger.ms may.
func duration(value string) (time.Duration, bool) {
	n, err := strconv.ParseFloat(value, 64)
	return time.Duration(n * float64(time.Millisecond)), err == nil && n >= 0 && n <= math.MaxInt32
}

func milliseconds(option func(time.Duration) kgo.Opt) func(string) ([]kgo.Opt, bool) {
	return func(value string) ([]kgo.Opt, bool) {
		d, ok := duration(value)
		return opts(option(d)), ok
	}
}

// ownWait checks a property that waitsOf reads.
func ownWait(value string) ([]kgo.Opt, bool) {
	_, ok := duration(value)
	return nil, ok
}

// waitsOf returns linger.ms and message.timeout.ms of a checked client; zero for one that is not given.
func waitsOf(client *revision.Client) (linger, timeout time.Duration) {
	values := valuesOf(connector.SettingsOf(client))
	linger, _ = duration(values["linger.ms"])
	if given, ok := duration(values["message.timeout.ms"]); ok {
		timeout = cmp.Or(given, forever)
	}
	return min(linger, time.Minute), timeout
}

// idleTimeout takes zero, which is never, for the longest time that the client library allows.
func idleTimeout(d time.Duration) kgo.Opt {
	return kgo.ConnIdleTimeout(min(max(cmp.Or(d, forever), shortest), 15*time.Minute))
}

// zeroIs gives the value 0 of a property the meaning of another.
func zeroIs(meaning int, apply func(string) ([]kgo.Opt, bool)) func(string) ([]kgo.Opt, bool) {
	return func(value string) ([]kgo.Opt, bool) {
		if value == "0" {
			value = strconv.Itoa(meaning)
		}
		return apply(value)
	}
}

// truth returns "true" or "false" for each spelling of a boolean, and any other value as it is.
func truth(value string) string {
	if is, err := strconv.ParseBool(strings.ToLower(value)); err == nil {
		return strconv.FormatBool(is)
	}
	return value
}

// topicsOnDemand leaves it to the broker whether asking for a missing topic makes it.
func topicsOnDemand(value string) ([]kgo.Opt, bool) {
	if truth(value) == "true" {
		return opts(kgo.AllowAutoTopicCreation()), true
	}
	return nil, truth(value) == "false"
}

func bytes(option func(int32) kgo.Opt) func(string) ([]kgo.Opt, bool) {
	return func(value string) ([]kgo.Opt, bool) {
		n, err := strconv.ParseInt(value, 10, 32)
		return opts(option(int32(n))), err == nil && n > 0
	}
}

// reset tells where a partition begins that has no offset.
type reset uint8

const (
	resetEnd reset = iota
	resetStart
	resetNone
)

// resets are the values of auto.offset.reset.
var resets = map[string]reset{
	"earliest": resetStart, "smallest": resetStart, "beginning": resetStart,
	"latest": resetEnd, "largest": resetEnd, "end": resetEnd, "error": resetNone,
}

func offsetReset(value string) ([]kgo.Opt, bool) {
	offsets := map[reset]kgo.Offset{resetEnd: kgo.NewOffset().AtEnd(), resetStart: kgo.NewOffset().AtStart(), resetNone: kgo.NoResetOffset()}
	chosen, known := resets[strings.ToLower(value)]
	return opts(kgo.ConsumeStartOffset(offsets[chosen]), kgo.ConsumeResetOffset(offsets[chosen])), known
}

// resetOf reads auto.offset.reset; the end is its default.
func resetOf(client *revision.Client) (chosen reset, given bool) {
	chosen, given = resets[strings.ToLower(strings.TrimSpace(connector.SettingsOf(client).Get("auto.offset.reset")))]
	return chosen, given
}

func isolation(value string) ([]kgo.Opt, bool) {
	switch strings.ToLower(value) {
	case "read_committed":
		return opts(kgo.FetchIsolationLevel(kgo.ReadCommitted())), true
	case "read_uncommitted":
		return opts(kgo.FetchIsolationLevel(kgo.ReadUncommitted())), true
	}
	return nil, false
}

func balancers(value string) ([]kgo.Opt, bool) {
	var chosen []kgo.GroupBalancer
	for name := range strings.SplitSeq(value, ",") {
		switch strings.TrimSpace(name) {
		case "cooperative-sticky":
			chosen = append(chosen, kgo.CooperativeStickyBalancer())
		case "range":
			chosen = append(chosen, kgo.RangeBalancer())
		case "roundrobin":
			chosen = append(chosen, kgo.RoundRobinBalancer())
		default:
			return nil, false
		}
	}
	return opts(kgo.Balancers(chosen...)), true
}

func compression(value string) ([]kgo.Opt, bool) {
	codecs := map[string]kgo.CompressionCodec{
		"none": kgo.NoCompression(), "gzip": kgo.GzipCompression(), "snappy": kgo.SnappyCompression(),
		"lz4": kgo.Lz4Compression(), "zstd": kgo.ZstdCompression(), "inherit": kgo.NoCompression(),
	}
	codec, known := codecs[strings.ToLower(value)]
	return opts(kgo.ProducerBatchCompression(codec)), known
}

// valuesOf returns the known properties under their main names, which count in place of their aliases.
func valuesOf(settings connector.Settings) map[string]string {
	values := maps.Clone(producerDefaults)
	for _, key := range settings.Keys() {
		name := key
		if alias, ok := aliases[key]; ok {
			if name = alias; strings.TrimSpace(settings.Get(name)) != "" {
				continue
			}
		}
		if _, mapped := properties[name]; !mapped && !slices.Contains(slices.Concat(handled, securing, framing), name) {
			continue
		}
		values[name] = strings.TrimSpace(settings.Get(key))
	}
	return values
}

// clientOptions maps the settings of a client for one use. Unknown properties are ignored.
func clientOptions(client *revision.Client, host connector.HostIdentity, use use) ([]kgo.Opt, error) {
	if client == nil {
		return nil, &failure.Internal{Detail: "a Kafka connector has no client"}
	}
	settings := connector.SettingsOf(client)
	values := valuesOf(settings)
	options, err := connection(settings, host, values)
	if err != nil {
		return nil, err
	}
	transacts := use == transacting
	if transacts {
		use = producing
	}
	for name, property := range properties {
		value, given := values[name]
		if !given || property.use != both && property.use != use {
			continue
		}
		mapped, ok := property.apply(value)
		if !ok {
			return nil, settings.Invalid(name, "has a value that is not usable")
		}
		options = append(options, mapped...)
	}
	if use == producing {
		confirmation, err := confirmation(settings, values, transacts)
		return append(options, confirmation...), err
	}
	return options, nil
}

// connection maps what every client needs.
func connection(settings connector.Settings, host connector.HostIdentity, values map[string]string) ([]kgo.Opt, error) {
	protocol, options, err := security(settings, host, values)
	if err != nil {
		return nil, err
	}
	var servers []string
	for server := range strings.SplitSeq(values["bootstrap.servers"], ",") {
		if server = strings.TrimSpace(server); server == "" {
			continue
		}
		if prefix, rest, prefixed := strings.Cut(server, "://"); prefixed {
			if !strings.EqualFold(prefix, protocol) {
				return nil, settings.Invalid("bootstrap.servers", "names another protocol than security.protocol")
			}
			server = rest
		}
		servers = append(servers, server)
	}
	if len(servers) == 0 {
		_, err := settings.Require("bootstrap.servers")
		if err == nil {
			err = settings.Invalid("bootstrap.servers", "names no server")
		}
		return nil, err
	}
	return append(options, kgo.SeedBrokers(servers...)), nil
}

// confirmation maps acks and idempotence, which depend on each other. Idempotent writing is on
// unless it is turned off or acks allows no such thing.
func confirmation(settings connector.Settings, values map[string]string, transacts bool) ([]kgo.Opt, error) {
	var options []kgo.Opt
	all := true
	switch strings.ToLower(values["acks"]) {
	case "", "all", "-1":
	case "1":
		options, all = opts(kgo.RequiredAcks(kgo.LeaderAck())), false
	case "0":
		options, all = opts(kgo.RequiredAcks(kgo.NoAck())), false
	default:
		return nil, settings.Invalid("acks", "must be all, -1, 1 or 0")
	}
	switch idempotence := truth(values["enable.idempotence"]); {
	case idempotence != "" && idempotence != "true" && idempotence != "false":
		return nil, settings.Invalid("enable.idempotence", "must be true or false")
	case idempotence == "true" && !all:
		return nil, settings.Invalid("enable.idempotence", "needs acks=all")
	case transacts && !all:
		return nil, settings.Invalid("acks", "must be all for EXACTLY ONCE")
	case transacts && idempotence == "false":
		return nil, settings.Invalid("enable.idempotence", "must be true for EXACTLY ONCE")
	case transacts:
	case idempotence == "false" || !all:
		options = append(options, kgo.DisableIdempotentWrite())
	default:
		options = append(options, kgo.AllowIdempotentProduceCancellation())
	}
	return options, nil
}
