package socket

import (
	"errors"
	"io"
	"net"
	"net/http"
)

// errCut stands for the io.EOF of a connection. The library would take that for the end of the message that it is
// reading, and a part of a message would pass for all of it.
var errCut = errors.New("the other side ended the connection without a close frame")

func readUncut(from io.Reader, to []byte) (int, error) {
	n, err := from.Read(to)
	if errors.Is(err, io.EOF) {
		err = errCut
	}
	return n, err
}

// accepted is a connection whose end is errCut.
type accepted struct{ net.Conn }

func (c accepted) Read(to []byte) (int, error) { return readUncut(c.Conn, to) }

// dialled is the same for the body of an answer that switches protocols.
type dialled struct{ io.ReadWriteCloser }

func (c dialled) Read(to []byte) (int, error) { return readUncut(c.ReadWriteCloser, to) }

// dialler makes such bodies.
type dialler struct{ http.RoundTripper }

func (d dialler) RoundTrip(r *http.Request) (*http.Response, error) {
	answer, err := d.RoundTripper.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	if conn, is := answer.Body.(io.ReadWriteCloser); is && answer.StatusCode == http.StatusSwitchingProtocols {
		answer.Body = dialled{conn}
	}
	return answer, nil
}
