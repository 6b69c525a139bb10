package socket

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/store/content"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

type step = revision.SignalingStep

// pair is a socket that receives, and the test as its other side.
type pair struct {
	t     *testing.T
	peer  *websocket.Conn
	data  []string // may be read after ended
	ended chan error
}

var ample = Limits{Message: 100 << 10, Silence: time.Hour}

func connect(t *testing.T, plan *revision.Signaling, limits Limits) *pair {
	protocol, err := Compile(plan, content.Files{})
	require.NoError(t, err)
	p := &pair{t: t, ended: make(chan error, 1)}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		opened, err := Accept(w, r, false, limits)
		if err == nil {
			err = opened.Receive(context.Background(), protocol, func() {}, func(message []byte) error {
				p.data = append(p.data, string(message))
				return nil
			})
		}
		p.ended <- err
	}))
	t.Cleanup(server.Close)
	p.peer, _, err = websocket.Dial(t.Context(), server.URL, nil)
	require.NoError(t, err)
	t.Cleanup(func() { _ = p.peer.CloseNow() })
	return p
}

func ofJSON(steps ...step) *revision.Signaling {
	return &revision.Signaling{Name: "p", Document: new(revision.DocumentFormatJson), Steps: steps, Timeout: int64(time.Hour)}
}

func (p *pair) say(frames ...string) {
	for _, frame := range frames {
		require.NoError(p.t, p.peer.Write(p.t.Context(), websocket.MessageText, []byte(frame)))
	}
}

func (p *pair) hear(kind websocket.MessageType, frames ...string) {
	for _, want := range frames {
		got, frame, err := p.peer.Read(p.t.Context())
		require.NoError(p.t, err)
		require.Equal(p.t, want, string(frame))
		require.Equal(p.t, kind, got)
	}
}

// leave closes the socket and requires the data that it has taken.
func (p *pair) leave(data ...string) {
	_ = p.peer.Close(websocket.StatusNormalClosure, "")
	require.Equal(p.t, websocket.StatusNormalClosure, websocket.CloseStatus(<-p.ended))
	require.Equal(p.t, data, p.data)
}

// dismissed requires that the socket closes without another frame, and returns why.
func (p *pair) dismissed(status Status) error {
	_, _, err := p.peer.Read(p.t.Context())
	require.Equal(p.t, status, websocket.CloseStatus(err), err)
	return <-p.ended
}

func TestMatchersTakeTheirFramesInAnyOrder(t *testing.T) {
	p := connect(t, ofJSON(step{Send: []string{`{id: 1}`, `{id: 2}`}}, step{Matchers: []string{`.id == 1`, `.id == 2`}}), ample)
	p.hear(websocket.MessageText, `{"id":1}`, `{"id":2}`)
	p.say(`{"id":2,"more":true}`, `{"early":1}`, `no JSON`, `[1]`, `{"id":1}`, `{"id":1,"n":1}`, ``, `b`)
	p.leave(`{"id":1,"n":1}`, ``, `b`)
}

func TestAProtocolThatOnlySendsLosesNoFrame(t *testing.T) {
	p := connect(t, ofJSON(step{Send: []string{`{watch: "rates"}`}}), ample)
	p.hear(websocket.MessageText, `{"watch":"rates"}`)
	p.say("1", "2")
	p.leave("1", "2")
}

func TestCapturedStateReachesLaterSteps(t *testing.T) {
	p := connect(t, ofJSON(
		step{Matchers: []string{`.challenge`}, Capture: new(`{challenge, token: "old"}`)},
		step{Send: []string{`{answer: $state.challenge}`}},
		step{Matchers: []string{`.of == $state.challenge`}, Capture: new(`{token}`)},
		step{Send: []string{`$state`}},
	), ample)
	p.say(`{"challenge":12345678901234567890}`)
	p.hear(websocket.MessageText, `{"answer":12345678901234567890}`)
	p.say(`{"of":1,"token":"wrong"}`, `{"of":12345678901234567890,"token":"new"}`)
	p.hear(websocket.MessageText, `{"challenge":12345678901234567890,"token":"new"}`)
	p.say("a")
	p.leave("a")
}

func TestAcceptDataOpensTheFlow(t *testing.T) {
	plan := ofJSON(step{Matchers: []string{`.first`}, AcceptData: true}, step{Matchers: []string{`.second`}})
	frames := []string{"1", `{"first":true}`, "2", "no JSON", `{"second":true}`, "3"}
	p := connect(t, plan, ample)
	p.say(frames...)
	p.leave("2", "no JSON", "3")

	p = connect(t, plan, ample)
	p.say("1", `{"second":true}`, "2")
	p.leave()

	plan.AcceptData = true
	p = connect(t, plan, ample)
	p.say(frames...)
	p.leave("1", "2", "no JSON", "3")
}

func TestFailedHandshakesCloseTheSocket(t *testing.T) {
	plan := ofJSON(step{Matchers: []string{`.ok`}, Fail: []string{`.own`}, Capture: new(`.state`)}, step{Send: []string{`1, 2`}})
	plan.Fail = []string{`.error`}
	for frame, want := range map[string]string{
		`{"ok":true,"error":"a\nb"}`:                    `FAIL gave "a\nb"`,
		`{"error":1,"own":2}`:                           `FAIL gave 2`,
		`{"error":"` + strings.Repeat("é", 1000) + `"}`: `FAIL gave "` + strings.Repeat("é", 255),
		`{"ok":true,"state":1}`:                         `CAPTURE gave no object`,
		`{"ok":true,"state":{}}`:                        `SEND made no frame: ` + (&failure.TransformationFailed{Reason: "gave more than one value"}).Error(),
	} {
		p := connect(t, plan, ample)
		p.say(`{"data":1}`, frame)
		require.EqualError(t, p.dismissed(Refused), "signaling protocol 'p' failed: "+want)
		require.Empty(t, p.data)
	}
}

func TestTheTimeoutEndsAHandshakeThatWaits(t *testing.T) {
	plan := ofJSON(step{Matchers: []string{`.a`, `.b`}}, step{Send: []string{`"too early"`}})
	plan.Timeout = int64(50 * time.Millisecond)
	require.EqualError(t, connect(t, plan, ample).dismissed(Refused), "signaling protocol 'p' failed: it did not end within 50ms; no frame matched '.a', '.b'")
}

func TestFormats(t *testing.T) {
	for _, c := range []struct {
		format         *revision.DocumentFormat
		kind           websocket.MessageType
		program, frame string
	}{
		{nil, websocket.MessageText, `"PING 1"`, "PING 1"},
		{new(revision.DocumentFormatYaml), websocket.MessageText, `{a: 1}`, "a: 1\n"},
		{new(revision.DocumentFormatToml), websocket.MessageText, `{a: 1}`, "a = 1\n"},
		{new(revision.DocumentFormatXml), websocket.MessageText, `{t: "a", c: ["b"]}`, "<a>b</a>"},
		{new(revision.DocumentFormatCbor), websocket.MessageBinary, `1`, "\x01"},
	} {
		plan := ofJSON(step{Send: []string{c.program}}, step{Matchers: []string{". == " + c.program}})
		plan.Document, plan.AcceptData = c.format, true
		p := connect(t, plan, ample)
		p.hear(c.kind, c.frame)
		var data []string
		if c.kind == websocket.MessageBinary {
			p.say(c.frame) // a binary format reads no text frame
			data = append(data, c.frame)
		}
		require.NoError(t, p.peer.Write(t.Context(), websocket.MessageBinary, []byte(c.frame)))
		p.say("data")
		p.leave(append(data, "data")...)
	}
}

func TestAMessageAboveTheBoundClosesTheSocket(t *testing.T) {
	p, most := connect(t, nil, ample), strings.Repeat("a", ample.Message)
	p.say(most, "b", most+"c")
	require.ErrorIs(t, p.dismissed(websocket.StatusMessageTooBig), failure.CodePayloadTooLarge)
	require.Equal(t, []string{most, "b"}, p.data)
}

// The frames have a mask of zeros from a client, and none from a server.
func TestAMessageThatIsCutIsNotTaken(t *testing.T) {
	for _, cut := range []string{"\x01\x03_123", "\x81\x06_", "\x81\x06_123"} {
		for _, dials := range []bool{false, true} {
			frames := []byte(strings.ReplaceAll("\x81\x01_a"+cut, "_", ""))
			if !dials {
				frames = []byte(strings.ReplaceAll("\x81\x81_a"+cut[:1]+string([]byte{cut[1] | 0x80})+cut[2:], "_", "\x00\x00\x00\x00"))
			}
			var taken []string
			ended := make(chan error, 1)
			receive := func(s *Socket, err error) {
				if err == nil {
					err = s.Receive(context.Background(), nil, func() {}, func(message []byte) error {
						taken = append(taken, string(message))
						return nil
					})
				}
				ended <- err
			}
			send := func(s *Socket, err error) {
				if assert.NoError(t, err) {
					_, err = s.raw.Write(frames)
					assert.NoError(t, errors.Join(err, s.conn.CloseNow()))
				}
			}
			server, client := receive, send
			if dials {
				server, client = send, receive
			}
			site := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { server(Accept(w, r, false, ample)) }))
			s, _, err := Dial(t.Context(), site.URL, nil, site.Client().Transport, ample)
			client(s, err)
			require.ErrorIs(t, <-ended, errCut)
			require.Equal(t, []string{"a"}, taken)
			site.Close()
		}
	}
}

func TestAPeerThatAnswersNoPingIsLeft(t *testing.T) {
	p := connect(t, nil, Limits{Message: 1, Silence: 10 * time.Millisecond}) // the peer does not read
	require.ErrorIs(t, <-p.ended, errSilent)
}
