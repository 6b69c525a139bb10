package clientlink

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/protocol"
	"nervix/generated/revision"
	wire "nervix/generated/session"
	"nervix/runtime/ack"
	"nervix/runtime/handle"
)

func TestAProducerCannotTellThatItIsForwarded(t *testing.T) {
	simulate(t, func(w *world) {
		local := &peer{}
		_, err := w.table.Open(in, local)
		require.NoError(w, err)
		p := w.attach(in)
		require.Equal(w, local.terms, p.terms)
		require.Equal(w, "Open <Terms Open <Admission", w.words())
		p.submit(1)
		expect(w, &w.entered, 1)
		w.complete(1)
		w.tells(p, "1 Completed")
		require.Equal(w, "Submit <Admitting Clear <Outcome", w.words())

		p.submit(2)
		expect(w, &w.entered, 2)
		for row, err := range []error{nil, ack.ErrStopped, nil} {
			w.root(2).Share(row).Resolve(err)
		}
		w.tells(p, "2 Failed execution_stopped [10]")

		var refusals journal[[]failure.Projection]
		direct, err := w.table.Open(in, local)
		require.NoError(w, err)
		for _, h := range []handle.Handle{direct, p.handle} {
			h.(handle.Producer).Submit(handle.Batch{Stream: streamOf("m\x00", 1)}, func(o handle.Outcome) { refusals.add(failure.Project(o.Err)) })
		}
		both := refusals.news()
		require.Equal(w, failure.CodeFieldsDiffer, both[0][0].Code)
		require.Equal(w, both[0], both[1])

		w.words()
		p.submit(3)
		p.handle.End(wire.HandleEndClosed, nil)
		p.submit(4)
		w.tells(p, "4 NotAdmitted handle_ended")
		w.complete(3)
		w.tells(p, "3 Completed", "Closed")
		require.Equal(w, "Submit Close <Admitting Clear <Outcome <Ended", w.words())
		require.Zero(w, w.links())
	})
}

func TestProducersShareOneLink(t *testing.T) {
	simulate(t, func(w *world) {
		w.prompt.Store(true)
		peers := make([]peer, 8)
		var opens sync.WaitGroup
		for i := range peers {
			opens.Go(func() { assert.NoError(w, w.open(in, &peers[i])) })
		}
		opens.Wait()
		require.Equal(w, []int{1, 1}, []int{w.links(), int(w.dials.Load())})
		for i := range peers {
			peers[i].submit(int64(i))
			peers[i].handle.End(wire.HandleEndClosed, nil)
		}
		for i := range peers {
			w.tells(&peers[i], fmt.Sprint(i, " Completed"), "Closed")
		}
		require.Zero(w, w.links())
	})
}

func TestALateWordReachesNoLaterProducer(t *testing.T) {
	simulate(t, func(w *world) {
		_, first := w.attach(in), w.attach(in)
		first.submit(1)
		expect(w, &w.entered, 1)
		w.complete(1) // its outcome and its end cross the next open
		first.handle.Cut(wire.HandleEndRightLost, nil)
		second := w.attach(in)
		second.submit(2)
		w.tells(first, "1 Unknown batch_unknown", "RightLost")
		w.tells(second)
		w.complete(2)
		w.tells(second, "2 Completed")
	})
}

func TestTheLargestBatchesArriveWholeInMemoryOfTheirOwn(t *testing.T) {
	simulate(t, func(w *world) {
		w.prompt.Store(true)
		p, sent := w.attach(in), [2][]int64{make([]int64, protocol.SubmissionRows), make([]int64, protocol.SubmissionRows)}
		for batch, values := range sent {
			for i := range values {
				values[i] = int64(batch + 2*i)
			}
			p.submitAs(int64(batch), handle.Batch{Stream: streamOf("n", values...)})
		}
		<-time.After(time.Second)
		require.ElementsMatch(w, []string{"0 Completed", "1 Completed"}, p.news())
		for batch, payloads := range w.payloads.now() {
			require.True(w, slices.Equal(sent[batch], payloads.Record.Column(0).(*array.Int64).Int64Values()))
		}
		p.submitAs(2, handle.Batch{Stream: make([]byte, protocol.SubmissionFrameBytes)})
		<-time.After(time.Second)
		w.tells(p, "2 NotAdmitted malformed_payload")
		p.submitAs(3, handle.Batch{Stream: make([]byte, protocol.SubmissionFrameBytes+1)})
		<-time.After(time.Second)
		w.tells(p, "3 NotAdmitted handle_ended", "OwnerLost")
	})
}

func TestAPauseKeepsTheOrderAcrossALink(t *testing.T) {
	simulate(t, func(w *world) {
		w.prompt.Store(true)
		p, release := w.attach(in), w.hold()
		p.submit(1, 2, 3)
		w.tells(p, "suspended", "1 NotAdmitted admission_suspended", "2 NotAdmitted admission_suspended", "3 NotAdmitted admission_suspended")

		// The admission opens between the two halves of an open.
		late := &peer{agree: func() error { release(); return nil }}
		require.NoError(w, w.open(in, late))
		require.False(w, late.terms.Admitting)
		w.tells(late, "open")

		p.submit(4) // it was on its way
		w.tells(p, "open", "4 NotAdmitted admission_suspended")
		p.submitAs(1, handle.Batch{Resumes: true})
		p.submit(2, 3, 4)
		expect(w, &w.entered, 1, 2, 3, 4)
	})
}

func TestOnlyAClearedBatchEnters(t *testing.T) {
	simulate(t, func(w *world) {
		w.prompt.Store(true)
		var deaf atomic.Bool
		w.intercept(func(_ dialled, frame passage) bool {
			if word, is := frame.Word.(*message.HandleAdmitting); is && !deaf.Load() {
				word.Batch += 100
			}
			return !deaf.Load()
		})
		p, local := w.attach(in), &peer{}
		w.words()
		p.submit(1)
		require.Equal(w, "Submit <Admitting", w.words(), "a batch that was not forwarded is not cleared")

		var err error
		local.handle, err = w.table.Open(in, local)
		require.NoError(w, err)
		local.submit(7)
		expect(w, &w.entered, 7)
		p.submit(2, 3)
		<-time.After(moment / 10)
		deaf.Store(true)
		local.submit(8) // the window is full of batches that wait for their clearance
		<-time.After(silenceLimit - moment)
		require.Empty(w, w.entered.now())
		expect(w, &w.entered, 8)
		w.tells(p, "1 NotAdmitted handle_ended", "2 NotAdmitted handle_ended", "3 NotAdmitted handle_ended", "OwnerLost")
	})
}

// cuts are the ways in which a link may fail at a frame. Each reports whether that one or a later one passes.
var cuts = map[string]func(dialled, passage) bool{
	"reset":   func(s dialled, _ passage) bool { s.Close(); return false },
	"silence": func(dialled, passage) bool { return false },
	"mute":    func(_ dialled, frame passage) bool { return !frame.up },
	"deaf":    func(_ dialled, frame passage) bool { return frame.up },
}

// cutAtEachFrame runs an exchange again and again, until it has fewer frames than the place of the cut.
func (w *world) cutAtEachFrame(least int32, exchange func(place string)) {
	for how, cut := range cuts {
		for at := int32(1); ; at++ {
			var count atomic.Int32
			w.intercept(func(s dialled, frame passage) bool {
				if frame.Word != nil || len(frame.Bytes) > 0 {
					count.Add(1)
				}
				return count.Load() < at || cut(s, frame)
			})
			w.frames.now()
			exchange(fmt.Sprint(how, " at frame ", at))
			require.Zero(w, w.links()+int(w.reserved(in)+w.reserved(out)))
			if count.Load() < at {
				require.Greater(w, at, least)
				break
			}
		}
	}
}

func TestACutAtAnyFrameLeavesOnlyClearedBatchesUnknown(t *testing.T) {
	simulate(t, func(w *world) {
		w.prompt.Store(true)
		seen := map[string]bool{}
		w.cutAtEachFrame(18, func(place string) {
			p := &peer{}
			err := w.open(in, p)
			if err == nil {
				p.submit(1, 2, 3)
				p.handle.End(wire.HandleEndClosed, nil)
			}
			<-time.After(2*silenceLimit + heartbeat)
			events, entered := p.now(), w.entered.now()
			if err != nil {
				require.ErrorIs(w, err, failure.CodeStepUnavailable, place)
				require.False(w, Unlinkable(err), place)
				require.Empty(w, events, place)
				return
			}
			slices.Sort(events) // the cut may come between two submissions
			require.Contains(w, []string{"Closed", "OwnerLost"}, strings.Join(events[3:], " "), place)
			require.True(w, slices.Equal([]int64{1, 2, 3}[:len(entered)], entered), "%s: %v", place, entered)
			asked := strings.Count(w.words(), "Admitting")
			for i, event := range events[:3] {
				outcome := strings.TrimPrefix(event, fmt.Sprint(i+1, " "))
				seen[fmt.Sprint(outcome, " ", i < len(entered))] = true
				require.Equal(w, i >= asked, strings.HasPrefix(outcome, "NotAdmitted"), "%s: %v", place, events)
			}
		})
		require.Equal(w, map[string]bool{
			"Completed true": true, "Unknown batch_unknown true": true, "Unknown batch_unknown false": true, "NotAdmitted handle_ended false": true,
		}, seen)
	})
}

func TestAdmittedBatchesOutliveTheirLink(t *testing.T) {
	simulate(t, func(w *world) {
		p := w.attach(in)
		p.submit(1, 2, 3)
		expect(w, &w.entered, 1, 2)
		w.Reset("serving", "owner")
		w.tells(p, "1 Unknown batch_unknown", "2 Unknown batch_unknown", "3 NotAdmitted handle_ended", "OwnerLost")
		next := w.attach(in)
		next.submit(4)
		expect(w, &w.entered)
		w.complete(1)
		expect(w, &w.entered, 4)
		require.EqualValues(w, 2, w.dials.Load())
	})
}

func TestALogTravels(t *testing.T) {
	simulate(t, func(w *world) {
		claim := handle.Claim{User: "ann", Log: "till"}
		first := &peer{claim: claim}
		require.NoError(w, w.open(in, first))
		first.submitAs(1, handle.Batch{Offset: 30, Lowest: 20})
		located := w.payloads.news()[0]
		require.Equal(w, []int64{30, 20}, []int64{located.Offset, located.Log.Committed.Load()})

		unwilling := &peer{claim: claim, agree: func() error { return &failure.ContractChanged{} }}
		require.ErrorIs(w, w.open(in, unwilling), failure.CodeContractChanged)
		require.NoError(w, w.open(in, &peer{claim: handle.Claim{User: "bob", Log: "till"}}))
		w.tells(first)

		second := &peer{claim: claim}
		require.NoError(w, w.open(in, second))
		w.tells(first, "1 Unknown batch_unknown", "Replaced")
		claim.Epoch = first.terms.Epoch
		require.ErrorContains(w, w.open(in, &peer{claim: claim}), "Replaced")
		claim.Epoch = second.terms.Epoch
		again := &peer{claim: claim}
		require.NoError(w, w.open(in, again))
		require.Equal(w, claim.Epoch, again.terms.Epoch)
		again.submitAs(2, handle.Batch{Offset: 33})
		require.Same(w, located.Log, w.payloads.news()[0].Log)
	})
}

func TestALateOpenDoesNotEndItsOwnProducerForGood(t *testing.T) {
	simulate(t, func(w *world) {
		claim, arrives := handle.Claim{Log: "till", Epoch: 5}, make(chan struct{})
		w.intercept(func(_ dialled, frame passage) bool {
			if open, is := frame.Word.(*message.HandleOpen); is && open.Grant != nil {
				<-arrives
			}
			return true
		})
		go func() { assert.NoError(w, w.open(in, &peer{claim: claim})) }()
		<-time.After(moment)
		again := &peer{claim: claim} // its client has given up, and has come by another way
		_, err := w.table.Open(in, again)
		require.NoError(w, err)
		close(arrives)
		w.tells(again, "OwnerLost")
	})
}

// With equal epochs, the one that was replaced could take the log back.
func TestRacingProducersOfALogGetDifferentEpochs(t *testing.T) {
	simulate(t, func(w *world) {
		peers := make([]peer, 2)
		var opens sync.WaitGroup
		for i := range peers {
			peers[i].claim.Log = "till"
			opens.Go(func() { assert.NoError(w, w.open(in, &peers[i])) })
		}
		opens.Wait()
		require.NotEqual(w, peers[0].terms.Epoch, peers[1].terms.Epoch)
	})
}

func TestTheEndsOfAStepTravel(t *testing.T) {
	simulate(t, func(w *world) {
		p, c := w.attach(in), w.attach(out)
		racing := &peer{agree: func() error { w.follow("b"); return nil }}
		require.ErrorIs(w, w.open(in, racing), failure.CodeStepUnavailable, "it has agreed to the former contract")
		w.tells(p, "ContractChanged")
		w.tells(c, "ContractChanged")

		p, c = w.attach(in), w.attach(out)
		p.submit(1)
		expect(w, &w.entered, 1)
		w.table.Follow(graph("b"), func(revision.Identity) bool { return false })
		w.tells(c, "Moved")
		w.complete(1)
		w.tells(p, "1 Completed", "Moved")
		require.ErrorIs(w, w.open(in, &peer{}), failure.CodeStepUnavailable)
	})
}
