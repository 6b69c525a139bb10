package rollout

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/agent"
	"nervix/controlplane/agent/crashloop"
	"nervix/controlplane/consensus"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/record"
	"nervix/generated/statement"
)

var (
	errBroken  = errors.New("broken")
	errMissing = &failure.ResourceMissing{Resource: "files", Version: 1}
)

// ending is how an installation ends.
type ending struct {
	Widened bool
	Err     error
}

// site is a running rollout with one node, whose installations end when the test says so.
type site struct {
	*Rollout
	One
	t       *testing.T
	machine *state.Machine
	stop    func()
	arrived atomic.Uint64
	// unready keeps sources from starting.
	unready atomic.Bool
	// other is a second node; nil for none.
	other atomic.Pointer[flaky]

	mu      sync.Mutex
	running map[string]chan ending
}

// withSite runs a test in fake time. The domain d has the resource files and is installed.
func withSite(t *testing.T, test func(*testing.T, *site)) {
	synctest.Test(t, func(t *testing.T) {
		machine, err := state.Open(vfs.NewMem(), "state")
		require.NoError(t, err)
		defer func() { require.NoError(t, machine.Close()) }()
		s := &site{One: One{Node: "n"}, t: t, machine: machine, running: map[string]chan ending{}, stop: func() {}}
		s.apply(&record.Configure{Settings: record.Settings{RetryValidity: 900_000, HistoryCapacity: 100}})
		s.commit(&record.DomainCreation{Name: "d"})
		s.commit(&record.ResourceCreation{Domain: "d", Base: s.domain().Revision, Name: "files"})
		s.lead()
		defer func() { s.stop() }()
		s.ends("d", ending{})
		test(t, s)
	})
}

// lead begins a new tenure.
func (s *site) lead() {
	s.stop()
	s.Rollout = New(Config{
		Self: "n", Term: 1, State: s.machine, Nodes: s, Crashes: new(crashloop.Guard), ComingUpTimeout: 5 * time.Second, Logger: slog.New(slog.DiscardHandler),
	})
	ctx, cancel := context.WithCancel(s.t.Context())
	var loop sync.WaitGroup
	loop.Go(func() { s.Run(ctx) })
	s.stop = func() { cancel(); loop.Wait() }
}

func (s *site) Silent() bool { return false }

func (s *site) Members() scheduler.Members {
	members := s.One.Members()
	if other := s.other.Load(); other != nil && !other.lost.Load() {
		members.Live = append(members.Live, "other")
	}
	return members
}

func (s *site) Agent(node string) Agent {
	if node == "other" {
		return s.other.Load()
	}
	return s
}

// flaky is a node that is lost when it is first asked to start its sources.
type flaky struct{ asked, lost, active atomic.Bool }

func (*flaky) Heartbeat(context.Context, *agent.Heartbeat) (*agent.Presence, error) {
	return &agent.Presence{Run: 2}, nil
}

func (f *flaky) Handle(_ context.Context, _ string, request agent.Request) (agent.Status, error) {
	if request.Duty == message.DutyActivate {
		if !f.asked.Swap(true) {
			f.lost.Store(true)
			return agent.Status{}, errBroken
		}
		f.active.Store(true)
	}
	return agent.Status{Compliance: message.Compliance{Run: 2, Stage: message.StageDone}}, nil
}

func (s *site) Heartbeat(context.Context, *agent.Heartbeat) (*agent.Presence, error) {
	return &agent.Presence{Run: 1, Arrivals: s.arrived.Load()}, nil
}

// contentArrives returns when a heartbeat has told the leader.
func (s *site) contentArrives() {
	s.arrived.Add(1)
	time.Sleep(heartbeatInterval)
	synctest.Wait()
}

func (s *site) Handle(ctx context.Context, _ string, request agent.Request) (agent.Status, error) {
	status := agent.Status{Compliance: message.Compliance{Run: 1, Stage: message.StageDone}}
	if request.Duty == message.DutyActivate && s.unready.Load() {
		<-ctx.Done()
		return agent.Status{}, ctx.Err()
	}
	if request.Duty != message.DutyPrepare {
		return status, nil
	}
	end := make(chan ending)
	s.mu.Lock()
	if s.running[request.Domain] != nil {
		s.t.Errorf("two installations of %s overlap", request.Domain)
	}
	s.running[request.Domain] = end
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.running, request.Domain)
	}()
	select {
	case result := <-end:
		status.Widened, status.Fault = result.Widened, result.Err
		return status, nil
	case <-ctx.Done():
		return agent.Status{}, ctx.Err()
	}
}

// await returns what a command hears, without the failure that only names the domain.
func (s *site) await(ctx context.Context) ending {
	widened, err := s.Await(ctx, "d")
	if errors.Is(err, failure.CodeActivationFailed) {
		err = errors.Unwrap(err)
	}
	return ending{widened, err}
}

// installing returns what ends the installation of a domain once everything rests; nil when none runs.
func (s *site) installing(domain string) chan ending {
	synctest.Wait()
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.running[domain]
}

// ends requires that a domain is being installed, and ends that.
func (s *site) ends(domain string, result ending) {
	s.t.Helper()
	end := s.installing(domain)
	require.NotNil(s.t, end, "nothing installs %s", domain)
	end <- result
	synctest.Wait()
}

func (s *site) rests() {
	s.t.Helper()
	require.Nil(s.t, s.installing("d"))
}

// awaited begins to wait for d.
func (s *site) awaited() <-chan ending {
	heard := make(chan ending, 1)
	go func() { heard <- s.await(s.t.Context()) }()
	synctest.Wait()
	return heard
}

func (s *site) apply(command record.Command) {
	proposal, err := state.Encode(1_800_000_000_000, command)
	require.NoError(s.t, err)
	results, err := s.machine.Apply(s.t.Context(), []consensus.Entry{{
		Position: consensus.Position{Index: s.machine.View().Position.Index + 1, Term: 1}, Kind: consensus.EntryCommand, Command: proposal,
	}})
	require.NoError(s.t, err)
	answer := results[0].(state.Answer)
	require.NoError(s.t, answer.Refusal)
	require.False(s.t, answer.Stale)
}

func (s *site) commit(effect record.Effect) {
	reference := fmt.Sprintf("01a3185c-5000-7000-8000-%012d", s.machine.View().Position.Index)
	s.apply(&record.Admit{Execution: record.Execution{Reference: reference, Owner: "u", Statement: &statement.StartDomain{}}})
	s.apply(&record.Record{Reference: reference, Effect: effect, Final: true})
}

func (s *site) domain() *record.Domain {
	d, err := s.machine.View().Domain("d")
	require.NoError(s.t, err)
	return d.Record
}

// change starts or stops d.
func (s *site) change() {
	to := record.LifecycleStart
	if s.domain().Status == record.DomainStatusRunning {
		to = record.LifecycleStop
	}
	s.commit(&record.LifecycleChange{Domain: "d", Base: s.domain().Revision, To: to})
}

func (s *site) upload() {
	files, err := s.machine.View().Resource("d", "files")
	require.NoError(s.t, err)
	s.commit(&record.ResourceImport{Domain: "d", Name: "files", Number: uint64(len(files.Versions)) + 1})
}

func TestResultWaitsForItsCommand(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		s.change()
		s.ends("d", ending{Widened: true, Err: errBroken})
		s.rests()
		require.Equal(t, ending{Widened: true, Err: errBroken}, <-s.awaited())

		// A command that changes nothing tries the domain again.
		heard := s.awaited()
		s.ends("d", ending{})
		require.Equal(t, ending{}, <-heard)
		s.rests()
	})
}

func TestChangeDuringAnInstallationGetsItsOwn(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		s.change()
		require.NotNil(t, s.installing("d"))
		s.change()
		heard := s.awaited()
		s.commit(&record.DomainCreation{Name: "other"})
		s.ends("other", ending{})
		s.ends("d", ending{Err: errBroken})
		require.Empty(t, heard)
		s.ends("d", ending{Widened: true})
		require.Equal(t, ending{Widened: true}, <-heard)
		s.rests()
	})
}

func TestChangeMakesAFirstInstallationBeginAgain(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		s.lead()
		first := s.installing("d")
		s.change()
		require.NotEqual(t, first, s.installing("d"))
		require.True(t, s.ComingUp("d"))
		require.ErrorIs(t, s.await(t.Context()).Err, failure.CodeDomainComingUp)
		heard := s.awaited()
		s.ends("d", ending{})
		require.Equal(t, ending{}, <-heard)
		require.False(t, s.ComingUp("d"))
		s.rests()
	})
}

func TestDomainsComeUpOneAfterTheOther(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		s.stop()
		s.commit(&record.DomainCreation{Name: "e"})
		s.commit(&record.DomainCreation{Name: "f"})
		s.lead()
		require.Nil(t, s.installing("e"))
		s.ends("d", ending{})
		require.NotNil(t, s.installing("e"))
		require.Nil(t, s.installing("f"))
		time.Sleep(headStart)
		require.NotNil(t, s.installing("f"), "a slow domain holds up no other for long")
	})
}

func TestUploadInstallsOnlyWhatLackedContent(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		for _, before := range []error{nil, errBroken} {
			s.change()
			s.ends("d", ending{Err: before})
			s.upload()
			s.rests()
		}
		s.change()
		s.ends("d", ending{Err: errMissing})
		s.rests()
		s.upload()
		require.NotNil(t, s.installing("d"))
		s.upload() // The installation may have looked for this content already.
		s.ends("d", ending{Err: errMissing})
		s.ends("d", ending{})
		s.upload()
		s.rests()
	})
}

func TestUploadBringsUpADomainThatBeganWithoutContent(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		s.lead()
		s.ends("d", ending{Err: errMissing})
		s.rests()
		s.upload()
		s.ends("d", ending{})
		s.rests()
	})
}

func TestFetchedContentInstallsOnlyWhatLackedContent(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		s.lead()
		require.NotNil(t, s.installing("d"))
		s.contentArrives()
		s.ends("d", ending{Err: errMissing})
		require.NotNil(t, s.installing("d"))
		s.contentArrives() // The installation may have looked for this content already.
		s.ends("d", ending{Err: errMissing})
		s.ends("d", ending{Err: errMissing})
		s.rests()
		s.contentArrives()
		s.ends("d", ending{Err: errBroken})
		s.contentArrives()
		s.rests()
	})
}

// The cause of the failure may be gone long before the command comes.
func TestCommandDoesNotHearWhatAnUploadLedTo(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		s.lead()
		s.ends("d", ending{Err: errMissing})
		s.upload()
		s.ends("d", ending{Err: errBroken})
		heard := s.awaited()
		require.Empty(t, heard)
		s.ends("d", ending{})
		require.Equal(t, ending{}, <-heard)
	})
}

func TestCommandDoesNotHearWhatARepairHasStoppedWaitingFor(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		s.lead()
		s.change()
		require.ErrorIs(t, s.await(t.Context()).Err, failure.CodeDomainComingUp)
		s.ends("d", ending{Err: errBroken})
		heard := s.awaited()
		require.Empty(t, heard)
		s.ends("d", ending{})
		require.Equal(t, ending{}, <-heard)
	})
}

func TestCommandDoesNotHearThatAnEarlierChangeWasWidened(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		s.unready.Store(true)
		s.change()
		s.ends("d", ending{Widened: true})
		s.change()
		heard := s.awaited()
		s.ends("d", ending{})
		require.Equal(t, ending{}, <-heard)
	})
}

// The schedule stays, as it does when no other node may take over, so nothing else installs the domain again.
func TestNodeThatMissedTheActivationStartsItsSourcesOnItsReturn(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		other := new(flaky)
		s.other.Store(other)
		s.change()
		s.ends("d", ending{})
		time.Sleep(time.Second)
		s.rests()
		other.lost.Store(false)
		time.Sleep(time.Second)
		s.ends("d", ending{})
		require.True(t, other.active.Load())
		s.rests()
	})
}

func TestInstallerEndsWithItsInstallations(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		s.change()
		require.NotNil(t, s.installing("d"))
		s.stop()
		require.Empty(t, s.running)
		s.change()
		ended, cancel := context.WithCancel(t.Context())
		cancel()
		require.ErrorIs(t, s.await(ended).Err, context.Canceled)
		s.rests()
	})
}

func TestInstallerRemovesADroppedDomainAndInstallsItsNamesake(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		s.commit(&record.DomainRemoval{Domain: "d", Base: s.domain().Revision})
		require.NotNil(t, s.installing("d"))
		s.ends("d", ending{})
		require.Equal(t, ending{}, s.await(t.Context()))
		synctest.Wait()
		require.Empty(t, s.domains)

		s.commit(&record.DomainCreation{Name: "d"})
		s.ends("d", ending{})
		// The namesake has an equal schedule, and the loop never sees the gap between the two.
		s.Rollout.mu.Lock()
		s.commit(&record.DomainRemoval{Domain: "d", Base: s.domain().Revision})
		s.commit(&record.DomainCreation{Name: "d"})
		s.Rollout.mu.Unlock()
		require.NotNil(t, s.installing("d"))
		s.ends("d", ending{})
		s.rests()
	})
}
