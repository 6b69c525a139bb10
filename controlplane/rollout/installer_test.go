package rollout

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/consensus"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

var (
	errBroken  = errors.New("broken")
	errMissing = new(failure.ActivationFailed{Domain: "d"}).WithCause(&failure.ResourceMissing{Resource: "files", Version: 1})
)

// site is a running installer whose installations end when the test says so.
type site struct {
	*Installer
	t       *testing.T
	machine *state.Machine
	held    atomic.Bool
	stop    func()

	mu      sync.Mutex
	running map[string]chan Installation
}

// withSite runs a test in fake time. The domain d has the resource files and is installed.
func withSite(t *testing.T, test func(*testing.T, *site)) {
	synctest.Test(t, func(t *testing.T) {
		machine, err := state.Open(vfs.NewMem(), "state")
		require.NoError(t, err)
		defer func() { require.NoError(t, machine.Close()) }()
		s := &site{t: t, machine: machine, running: map[string]chan Installation{}}
		s.Installer = NewInstaller(machine, s.install, func(string) bool { return s.held.Load() })
		s.apply(&record.Configure{Settings: record.Settings{RetryValidity: 900_000, HistoryCapacity: 100}})
		s.commit(&record.DomainCreation{Name: "d"})
		s.commit(&record.ResourceCreation{Domain: "d", Base: s.domain().Revision, Name: "files"})
		ctx, cancel := context.WithCancel(t.Context())
		var loop sync.WaitGroup
		loop.Go(func() { s.Run(ctx) })
		s.stop = func() { cancel(); loop.Wait() }
		defer s.stop()
		s.ends("d", Installation{})
		require.Equal(t, Installation{}, s.Await(ctx, "d"))
		test(t, s)
	})
}

func (s *site) install(ctx context.Context, domain string) Installation {
	end := make(chan Installation)
	s.mu.Lock()
	if s.running[domain] != nil {
		s.t.Errorf("two installations of %s overlap", domain)
	}
	s.running[domain] = end
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.running, domain)
	}()
	select {
	case result := <-end:
		return result
	case <-ctx.Done():
		return Installation{Err: ctx.Err()}
	}
}

// installing returns what ends the installation of a domain once everything rests; nil when none runs.
func (s *site) installing(domain string) chan Installation {
	synctest.Wait()
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.running[domain]
}

// ends requires that a domain is being installed, and ends that.
func (s *site) ends(domain string, result Installation) {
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
func (s *site) awaited() <-chan Installation {
	heard := make(chan Installation, 1)
	go func() { heard <- s.Await(s.t.Context(), "d") }()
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
		s.ends("d", Installation{Widened: true, Err: errBroken})
		s.rests()
		require.Equal(t, Installation{Widened: true, Err: errBroken}, <-s.awaited())

		// A command that changes nothing tries the domain again.
		heard := s.awaited()
		s.ends("d", Installation{})
		require.Equal(t, Installation{}, <-heard)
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
		s.ends("other", Installation{})
		s.ends("d", Installation{Err: errBroken})
		require.Empty(t, heard)
		s.ends("d", Installation{Widened: true})
		require.Equal(t, Installation{Widened: true}, <-heard)
		s.rests()
	})
}

func TestHeldDomainIsLeftToItsHolder(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		s.held.Store(true)
		s.change()
		s.rests()
		require.ErrorIs(t, s.Outside("d", func() error { return errBroken }), errBroken)
		s.held.Store(false)
		s.Review()
		s.rests()

		// What is committed after the holder has begun is still to be installed.
		s.held.Store(true)
		require.NoError(t, s.Outside("d", func() error { s.change(); return nil }))
		s.rests()
		s.held.Store(false)
		s.Review()
		s.ends("d", Installation{})
	})
}

func TestUploadInstallsOnlyWhatLackedContent(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		for _, before := range []error{nil, errBroken} {
			s.change()
			s.ends("d", Installation{Err: before})
			s.upload()
			s.rests()
		}
		s.change()
		s.ends("d", Installation{Err: errMissing})
		s.rests()
		s.upload()
		require.NotNil(t, s.installing("d"))
		s.upload() // The installation may have looked for this content already.
		s.ends("d", Installation{Err: errMissing})
		s.ends("d", Installation{})
		s.upload()
		s.rests()
	})
}

func TestUploadBringsUpADomainThatBeganWithoutContent(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		require.Error(t, s.Outside("d", func() error { return errMissing }))
		s.rests()
		s.upload()
		s.ends("d", Installation{})
		s.rests()
	})
}

func TestFetchedContentInstallsOnlyWhatLackedContent(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		require.Error(t, s.Outside("d", func() error { s.ContentArrived(); return errMissing }))
		require.NotNil(t, s.installing("d"))
		s.ContentArrived() // The installation may have looked for this content already.
		s.ends("d", Installation{Err: errMissing})
		s.ends("d", Installation{Err: errMissing})
		s.rests()
		s.ContentArrived()
		s.ends("d", Installation{Err: errBroken})
		s.ContentArrived()
		s.rests()
	})
}

// The cause of the failure may be gone long before the command comes.
func TestCommandDoesNotHearWhatAnUploadLedTo(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		require.Error(t, s.Outside("d", func() error { return errMissing }))
		s.upload()
		s.ends("d", Installation{Err: errBroken})
		heard := s.awaited()
		require.Empty(t, heard)
		s.ends("d", Installation{})
		require.Equal(t, Installation{}, <-heard)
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
		require.ErrorIs(t, s.Await(ended, "d").Err, context.Canceled)
		s.rests()
	})
}

func TestInstallerRemovesADroppedDomainAndInstallsItsNamesake(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		s.commit(&record.DomainRemoval{Domain: "d", Base: s.domain().Revision})
		require.NotNil(t, s.installing("d"))
		s.ends("d", Installation{})
		require.Equal(t, Installation{}, s.Await(t.Context(), "d"))
		require.Empty(t, s.domains)

		s.commit(&record.DomainCreation{Name: "d"})
		s.ends("d", Installation{})
		// The namesake has an equal schedule, and the loop never sees the gap between the two.
		s.held.Store(true)
		s.commit(&record.DomainRemoval{Domain: "d", Base: s.domain().Revision})
		s.commit(&record.DomainCreation{Name: "d"})
		s.held.Store(false)
		s.Review()
		require.NotNil(t, s.installing("d"))
		s.ends("d", Installation{})
		s.rests()
	})
}
