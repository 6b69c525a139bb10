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

// Mosquitto stands for any server.
func TestAServerRunsOnlyWhileItsTestWantsIt(t *testing.T) {
	program := Find(t, "mosquitto")
	address, port := Address(t)
	answers := func() bool {
		conn, err := net.Dial("tcp", address)
		return err == nil && conn.Close() == nil
	}
	t.Run("a test that stops nothing", func(t *testing.T) {
		s := New(t, address, program, "-p", port)
		for range 3 {
			s.Kill()
			require.False(t, answers())
			s.Start()
			require.True(t, answers())
		}
	})
	require.False(t, answers())
}
