package main

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyPagesThatEqualTheProgramAreReleased(t *testing.T) {
	mapping := func(span, rights, file string, anonymous, swapped int) string {
		return fmt.Sprintf("%s %s 00000000 fe:00 12   %s\nRss:   64 kB\nAnonymous:   %d kB\nSwap:   %d kB\nVmFlags: rd mr\n", span, rights, file, anonymous, swapped)
	}
	const program = "/opt/my bin/server"
	mappings := mapping("1000-2000", "r-xp", program, 0, 0) + mapping("2000-3000", "r--p", program, 4, 0) + mapping("3000-4000", "r--p", program, 0, 4) +
		mapping("4000-5000", "rw-p", program, 0, 0) + mapping("5000-6000", "r--p", "", 0, 0) + mapping("6000-7000", "r--s", "/store", 0, 0) +
		mapping("a000-b000", "r--p", program, 0, 0)
	require.Equal(t, [][2]uintptr{{0x1000, 0x2000}, {0xa000, 0xb000}}, untouched(mappings, program))
	require.Empty(t, untouched(mappings, ""))
}
