package document

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

func TestAliasesOfLongTextAreBounded(t *testing.T) {
	read := func(aliases int) error {
		_, err := Read(revision.DocumentFormatYaml, []byte(`[&a "`+strings.Repeat("x", 100_000)+`"`+strings.Repeat(", *a", aliases)+"]"))
		return err
	}
	require.NoError(t, read(100))
	require.ErrorContains(t, read(10_000), "aliases make the document too large")
}
