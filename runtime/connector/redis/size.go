package redis

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/gomodule/redigo/redis"

	"nervix/runtime/connector"
)

// usuallyFits is the default of proto-max-bulk-len, and half that of client-query-buffer-limit.
const usuallyFits = 512 << 20

// fits reports whether the server takes a payload of a size. It answers a larger one by closing the connection,
// which would blame no record.
func (s *sink) fits(ctx context.Context, size int) bool {
	if size <= max(alwaysFits, s.largest) {
		return true
	}
	if s.largest == 0 {
		bulk := s.setting("proto-max-bulk-len")
		s.untold, s.largest = bulk == 0, min(cmp.Or(bulk, alwaysFits), cmp.Or(s.setting("client-query-buffer-limit"), 2*usuallyFits)-slack)
	}
	if s.untold && size <= usuallyFits && !s.refusesSize(ctx, size) {
		s.largest = size
	}
	return size <= s.largest
}

// setting asks the server for a number of its configuration. Many users may not, and get 0.
func (s *sink) setting(name string) int {
	values, _ := redis.IntMap(s.conn.Do("CONFIG", "GET", name))
	return values[name]
}

// refusesSize announces a value on a connection of its own, and sends none. The server's refusal would be lost in the
// reset that unread bytes cause.
func (s *sink) refusesSize(ctx context.Context, size int) bool {
	conn, err := s.dialer.dial(ctx)
	if err != nil {
		return false
	}
	defer conn.cut()
	defer context.AfterFunc(ctx, conn.cut)()
	_, _ = fmt.Fprintf(conn.socket, "*2\r\n$4\r\nPING\r\n$%d\r\n", size) // after a failure no refusal comes
	if socket, is := conn.socket.(interface{ CloseWrite() error }); is {
		_ = socket.CloseWrite() // else a server that takes the size would wait for the value
	}
	_, err = conn.Receive()
	answer, _ := errors.AsType[redis.Error](err)
	return strings.HasSuffix(string(answer), "invalid bulk length") // its code is ERR, as for most failures
}

// hintAtSize adds a likely cause to the end of a connection. At the limit of its buffer a server closes without a word.
func (s *sink) hintAtSize(err error, messages []connector.Message) error {
	if s.untold && s.conn.Err() != nil && slices.ContainsFunc(messages, func(m connector.Message) bool { return m.Size() > alwaysFits }) {
		return fmt.Errorf("%w; a large record may exceed client-query-buffer-limit, and would fail alone if the user could run CONFIG GET", err)
	}
	return err
}
