package redis

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/go-json-experiment/json/jsontext"
	"github.com/gomodule/redigo/redis"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// longestKey bounds the bytes of a key. A server answers one that is too long for it by closing the connection.
const longestKey = 64 << 10

// asker reads the answers itself, because the library would allocate for each, and take one of any size into memory.
type asker struct {
	config connector.AskerConfig
	dialer *dialer
	hash   bool

	conn   *connection // nil without one
	reader *bufio.Reader
	used   time.Time
	// request has the commands of one pipeline, and sent their rows. The others are parts of one answer.
	request, name, value, object []byte
	sent                         []int32
}

// OpenAsker opens the system of a lookup WITH REDIS.
func OpenAsker(config connector.AskerConfig) (connector.Asker, error) {
	plan, is := config.Target.(*revision.RedisLookup)
	if !is {
		return nil, &failure.Internal{Detail: "a Redis lookup has another plan"}
	}
	d, err := newDialer(config.Client, silence, config.Notices)
	if err != nil {
		return nil, err
	}
	d.selects = true
	return &asker{config: config, dialer: d, hash: plan.Hash}, nil
}

func (a *asker) Ask(ctx context.Context, keys []arrow.Array, rows []int32, answers *connector.Answers) error {
	err := a.connect(ctx)
	if err == nil {
		defer context.AfterFunc(ctx, a.conn.cut)()
	}
	for err == nil && len(rows) > 0 && !answers.Full() {
		var count int
		count, err = a.pipeline(keys[0].(*array.String), rows, answers)
		rows = rows[count:]
	}
	if a.used = time.Now(); err != nil {
		a.Close(ctx) // the next connection may reach another server, such as a new primary
	}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return errors.New("the connection was lost")
	}
	return explain("the lookup", err)
}

// connect tries a connection that has rested, because a server may close idle ones, and also a new one: only a command
// tells whether the server wants a login that the client lacks.
func (a *asker) connect(ctx context.Context) (err error) {
	if a.conn != nil && (time.Since(a.used) <= checkAge || a.ping(ctx) == nil) {
		return nil
	}
	a.Close(ctx)
	if a.conn, err = a.dialer.dial(ctx); err != nil {
		return err
	}
	a.reader = bufio.NewReaderSize(a.conn.socket, 32<<10)
	return a.ping(ctx)
}

func (a *asker) ping(ctx context.Context) error {
	defer context.AfterFunc(ctx, a.conn.cut)()
	_, err := a.conn.Do("PING")
	if answer, refused := errors.AsType[redis.Error](err); refused && !strings.HasPrefix(string(answer), "NOAUTH") {
		return nil
	}
	return err
}

// pipeline asks for some of the first rows, and returns how many.
func (a *asker) pipeline(keys *array.String, rows []int32, answers *connector.Answers) (count int, err error) {
	command := "*2\r\n$3\r\nGET\r\n$"
	if a.hash {
		command = "*2\r\n$7\r\nHGETALL\r\n$"
	}
	a.request, a.sent = a.request[:0], a.sent[:0]
	for ; count < min(len(rows), pipelined) && len(a.request) < alwaysFits-longestKey; count++ {
		key := keys.Value(int(rows[count]))
		if len(key) > longestKey {
			answers.Fail(rows[count], &failure.KeyRefused{Reason: "it is longer than 64 KiB"})
			continue
		}
		a.request = strconv.AppendInt(append(a.request, command...), int64(len(key)), 10)
		a.request, a.sent = append(append(append(a.request, "\r\n"...), key...), "\r\n"...), append(a.sent, rows[count])
	}
	_ = a.conn.socket.SetDeadline(time.Now().Add(a.dialer.silence)) // a closed connection fails below
	_, err = a.conn.socket.Write(a.request)
	for i := 0; i < len(a.sent) && err == nil; i++ {
		err = a.read(a.sent[i], answers)
		if answer, refused := errors.AsType[redis.Error](err); refused && strings.HasPrefix(string(answer), "WRONGTYPE") {
			answers.Fail(a.sent[i], &failure.KeyRefused{Reason: "it holds a value of another type"})
			err = nil
		}
	}
	return count, err
}

// read sets the answer of a row. A hash becomes a JSON object.
func (a *asker) read(row int32, answers *connector.Answers) error {
	read := a.readString
	if a.hash {
		read = a.readHash
	}
	switch payload, size, err := read(); {
	case err != nil:
		return err
	case size < 0:
		answers.Miss(row)
	case size > connector.MaximumAnswer:
		answers.TooLarge(row)
	default:
		answers.Find(row, payload)
	}
	return nil
}

func (a *asker) readString() (payload []byte, size int, err error) {
	a.value, size, err = a.bulk(a.value)
	return a.value, size, err
}

func (a *asker) readHash() (payload []byte, size int, err error) {
	count, err := a.length('*')
	if err != nil || count <= 0 {
		return nil, -1, err
	}
	a.object = append(a.object[:0], '{')
	for range count / 2 {
		var nameSize, valueSize int
		if a.name, nameSize, err = a.bulk(a.name); err == nil {
			a.value, valueSize, err = a.bulk(a.value)
		}
		if err != nil {
			return nil, 0, err
		}
		field, wanted := a.config.Member(a.name)
		if !wanted {
			continue
		}
		if size += nameSize + valueSize + 1; size > connector.MaximumAnswer {
			continue
		}
		if len(a.object) > 1 {
			a.object = append(a.object, ',')
		}
		a.object = append(appendText(a.object, a.name), ':')
		// A hash has only texts, so the field tells which of them stand for other values.
		if field != nil && field.Type != revision.WireTypeString && jsontext.Value(a.value).IsValid() {
			a.object = append(a.object, a.value...)
		} else {
			a.object = appendText(a.object, a.value)
		}
	}
	a.object = append(a.object, '}')
	return a.object, size, nil
}

// appendText appends a JSON string. Bytes that are no UTF-8 stay so, for the codec to refuse.
func appendText(to, text []byte) []byte {
	quoted, err := jsontext.AppendQuote(to, text)
	if err != nil {
		return append(to, "\"\xff\""...)
	}
	return quoted
}

// length reads the head of an answer of a kind. The refusal of the server is a redis.Error.
func (a *asker) length(kind byte) (int, error) {
	line, err := a.reader.ReadSlice('\n')
	if err != nil {
		return 0, err
	}
	if line[0] == '-' {
		return 0, redis.Error(bytes.TrimSpace(line[1:]))
	}
	length, err := strconv.Atoi(string(bytes.TrimSpace(line[1:])))
	if line[0] != kind || err != nil {
		return 0, errNotRedis
	}
	return length, nil
}

// bulk reads a string into the memory of another. It skips one that is too large for an answer. The size of none is negative.
func (a *asker) bulk(into []byte) (text []byte, size int, err error) {
	switch size, err = a.length('$'); {
	case err != nil || size < 0:
	case size > connector.MaximumAnswer:
		_, err = a.reader.Discard(size + len("\r\n"))
	default:
		into = slices.Grow(into[:0], size+len("\r\n"))
		_, err = io.ReadFull(a.reader, into[:size+len("\r\n")])
		return into[:size], size, err
	}
	return into[:0], size, err
}

func (a *asker) Close(context.Context) {
	if a.conn != nil {
		a.conn.cut()
	}
	a.conn, a.reader = nil, nil
}
