package scenario

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"golang.org/x/sys/unix"
)

// TestDisks shows a server whose disk is full, gone or damaged. Its scripts have two more commands:
//
//	fill NAME         let no file of a running server grow beyond 4 KiB, which its log stays below
//	damage DIR TEXT   change a byte where TEXT first stands in the newest journal of a database
func TestDisks(t *testing.T) {
	scenarios(t, "disk", map[string]action{"fill": fillDisk, "damage": damage})
}

// fillDisk stands in for a full disk, which only a privileged test could mount.
func fillDisk(ts *testscript.TestScript, _ bool, args []string) error {
	return stageOf(ts).servers[args[0]].each(func(p *process) error {
		return unix.Prlimit(p.command.Process.Pid, unix.RLIMIT_FSIZE, &unix.Rlimit{Cur: 4 << 10, Max: 4 << 10}, nil)
	})
}

func damage(ts *testscript.TestScript, _ bool, args []string) error {
	journals, _ := filepath.Glob(filepath.Join(args[0], "*.log"))
	if len(journals) == 0 {
		return fmt.Errorf("%s has no journal", args[0])
	}
	newest := journals[len(journals)-1]
	content := []byte(ts.ReadFile(newest))
	at := bytes.Index(content, []byte(args[1]))
	if at < 0 {
		return fmt.Errorf("%s does not hold %q", newest, args[1])
	}
	content[at] ^= 0xff
	return os.WriteFile(newest, content, 0o600)
}
