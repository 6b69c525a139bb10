package servertest

import (
	"context"
	"net"
	"os/exec"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNobodyListensAtANewAddress(t *testing.T) {
	var forking sync.WaitGroup
	defer forking.Wait()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	for range 4 {
		forking.Go(func() {
			for ctx.Err() == nil {
				_ = exec.Command("true").Run() // only the fork matters
			}
		})
	}
	for range 500 {
		t.Run("", func(t *testing.T) {
			address, _ := Address(t)
			conn, err := net.Dial("tcp", address)
			if err == nil {
				_ = conn.Close()
			}
			require.Error(t, err)
		})
	}
}
