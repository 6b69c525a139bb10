package connector

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

type countedLink struct{ closed int }

func (l *countedLink) Close() { l.closed++ }

func TestLinkIsClosedWhenNobodyClaimsIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		backlog, link := &Backlog{}, &countedLink{}
		backlog.Leave(link)
		require.Same(t, link, backlog.Claim())
		backlog.Leave(link)
		time.Sleep(2 * linkTimeout)
		require.Nil(t, backlog.Claim())
		backlog.Discard()
		require.Equal(t, 1, link.closed)
	})
}

func TestASourceWithoutLinksClosesThatOfItsPredecessor(t *testing.T) {
	link, backlog := &countedLink{}, &Backlog{}
	backlog.Leave(link)
	require.NoError(t, backlog.Admit(t.Context(), nil))
	require.Equal(t, 1, link.closed)
}
