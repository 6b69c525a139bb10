package interconnect_test

import (
	"cmp"
	"context"
	"errors"
	"hash/crc32"
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation/simnet"
)

var file = &operation.Download[text]{Operation: streamed("file", operation.QuotaResource, 100), Request: decodeText}

type readFunc func([]byte) (int, error)

func (f readFunc) Read(p []byte) (int, error) { return f(p) }

// fetch returns the download from b of a body with a declared length.
func (w *world) fetch(length int64, body io.Reader) *interconnect.Download {
	a, b := w.pair()
	require.NoError(w, interconnect.HandleFetch(b.Hub, file, func(_ context.Context, _ interconnect.Peer, name text) (io.ReadCloser, int64, error) {
		if name == "missing" {
			return nil, 0, &failure.RemoteUnavailable{Subject: "file"}
		}
		return io.NopCloser(body), length, nil
	}))
	_, err := interconnect.Fetch(w.Context(), a.Hub, "b", file, "missing")
	require.ErrorIs(w, err, failure.CodeRemoteUnavailable)
	download, err := interconnect.Fetch(w.Context(), a.Hub, "b", file, "")
	require.NoError(w, err)
	require.Equal(w, length, download.Length)
	return download
}

func TestDownloadLargerThanItsBudget(t *testing.T) {
	simulateOn(t, 1, simnet.Conditions{Latency: 10 * latency}, func(w *world) {
		const length = 33 << 20
		sent, got := crc32.NewIEEE(), crc32.NewIEEE()
		download := w.fetch(length, io.TeeReader(io.LimitReader(w.Entropy("file"), length), sent))
		require.Less(w, w.nodes[1].Stats().Memory[operation.BudgetBulk], 64<<10)
		_, err := io.Copy(got, download)
		require.NoError(w, err)
		require.Equal(w, sent.Sum32(), got.Sum32())
	})
}

func TestDownloadMustBeWhatWasDeclared(t *testing.T) {
	stall := readFunc(func([]byte) (int, error) { time.Sleep(6 * time.Second); return 0, io.EOF })
	for name, test := range map[string]struct {
		length int64
		body   io.Reader
		want   error
	}{
		"empty":   {0, strings.NewReader(""), nil},
		"exact":   {4, strings.NewReader("four"), nil},
		"short":   {5, strings.NewReader("four"), failure.CodeExchangeMalformed},
		"surplus": {3, strings.NewReader("four"), failure.CodeExchangeMalformed},
		"stalled": {5, io.MultiReader(strings.NewReader("four"), stall), failure.CodeExchangeStalled},
		"failed":  {99, io.MultiReader(strings.NewReader("four"), iotest.ErrReader(errors.New("disk"))), failure.CodeExchangeBroken},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, func(w *world) {
				download := w.fetch(test.length, test.body)
				_, err := io.ReadFull(download, make([]byte, test.length))
				require.ErrorIs(w, err, test.want)
				_, err = download.Read(make([]byte, 1))
				require.ErrorIs(w, err, cmp.Or(test.want, io.EOF))
			})
		})
	}
}

func TestStoppedOrDroppedReaderFreesTheProducer(t *testing.T) {
	for _, dropped := range []bool{false, true} {
		simulate(t, func(w *world) {
			var produced atomic.Int64
			download := w.fetch(1<<30, readFunc(func(p []byte) (int, error) { produced.Add(int64(len(p))); return len(p), nil }))
			defer download.Close()
			elapse(4 * time.Second)
			b := w.nodes[1]
			require.InDelta(w, 64<<10, produced.Load(), 16<<10)
			require.Equal(w, 1, b.Stats().Incoming.Admitted[file.Quota])
			if dropped {
				require.NoError(w, download.Close())
				settle()
			} else {
				elapse(time.Second)
			}
			require.Zero(w, b.Stats().Incoming.Admitted)
			require.Zero(w, b.Stats().Memory)
		})
	}
}
