package content

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"nervix/generated/failure"
	"nervix/runtime/text/charset"
)

// maximumSecret bounds the file of a secret in bytes.
const maximumSecret = 64 << 10

// secretName leads out of no folder.
var secretName = regexp.MustCompile(`^\w[\w.-]*$`)

// SecretNameFault tells why no secret can have a name; empty when one can.
func SecretNameFault(name string) string {
	if secretName.MatchString(name) {
		return ""
	}
	return "a name has only letters, digits, '_', '.' and '-'"
}

// Secrets is a directory with a folder for each domain and a file for each of its secrets; empty for none.
type Secrets string

// Read returns a secret without its byte order mark and its last line breaks. Links are followed, because the
// operator makes them. It fails with failure.SecretUnavailable.
func (s Secrets) Read(domain, name string) (string, error) {
	unavailable := func(reason string) (string, error) {
		return "", &failure.SecretUnavailable{Secret: name, Domain: domain, Reason: reason}
	}
	if s == "" {
		return unavailable("the server has no --secrets-dir")
	}
	if fault := SecretNameFault(name); fault != "" {
		return unavailable(fault)
	}
	path := filepath.Join(string(s), domain, name)
	switch info, err := os.Stat(path); {
	case errors.Is(err, fs.ErrNotExist):
		return unavailable("its file does not exist")
	case err == nil && (!info.Mode().IsRegular() || info.Size() > maximumSecret):
		return unavailable("it is no regular file of at most 64 KiB")
	}
	file, err := os.Open(path)
	if err != nil {
		return unavailable("its file cannot be opened")
	}
	defer file.Close()
	data, err := io.ReadAll(charset.Reader(io.LimitReader(file, maximumSecret)))
	value := strings.TrimRight(string(data), "\r\n")
	if err != nil || value == "" {
		return unavailable("its file is empty or holds no text")
	}
	return value, nil
}
