package apply

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/document"
	"nervix/generated/failure"
	"nervix/generated/statement"
	"nervix/grammar"
)

const commented = `-- The shop.
CREATE DOMAIN shop;  USE Shop;
create relay rows (id I64); /* it's $nspl$ kept */
START;
`

func planOf(t *testing.T, text string, locate Locate) *Plan {
	t.Helper()
	f, err := Read(text, "", locate)
	require.NoError(t, err)
	absent, err := DomainOf(f.Domain, "")
	require.NoError(t, err)
	p, err := NewPlan(f, absent)
	require.NoError(t, err)
	return p
}

func TestTheKeptTextLacksWhatApplyDoesNotRun(t *testing.T) {
	const more = "CREATE USER ann WITH PASSWORD 'hers';\nBEGIN; CREATE CLIENT c TYPE HTTP CONFIG {'token' = 'old'}; REVERT;\n"
	require.Equal(t, commented+"BEGIN;  REVERT;\n", planOf(t, commented+more, nil).Text())
}

func TestTheKeptTextNamesUploadsByTheirContent(t *testing.T) {
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "f"), []byte("x"), 0o600))
	p := planOf(t, "CREATE DOMAIN shop; CREATE RESOURCE r;\nUPLOAD RESOURCE r VERSION 'here'; -- the files\n", func(string, int) string { return folder })
	require.Regexp(t, "^CREATE DOMAIN shop; CREATE RESOURCE r;\nUPLOAD RESOURCE r VERSION 'resources/r/[0-9a-f]{64}'; -- the files\n$", p.Text())
	require.True(t, p.Prepared.DescribedBy(p.Text()))
}

func TestWhichTextsDescribeADomain(t *testing.T) {
	d, err := applied(commented)
	require.NoError(t, err)
	for text, describes := range map[string]bool{
		commented: true, "CREATE SCHEMA rows (id I64); CREATE RELAY rows SCHEMA rows; STOP;": true,
		"": false, "CREATE RELAY rows (id I32);": false, commented + "CREATE RESOURCE r;": false, commented + "ALTER DOMAIN SET PLACEMENT PREFER COLOCATION;": false,
		commented + "CREATE USER ann WITH PASSWORD 'hers';": false, Renamed(commented, "other"): false,
	} {
		require.Equal(t, describes, d.DescribedBy(text), text)
	}
	require.Equal(t, strings.NewReplacer("DOMAIN shop", "DOMAIN other", "USE Shop", "USE other").Replace(commented), Renamed(commented, "other"))
	require.Equal(t, commented, Renamed(commented, "shop"))
}

func TestAShownTextUndoesNoStop(t *testing.T) {
	stopped, err := applied(commented)
	require.NoError(t, err)
	shown, _ := stopped.Shown(commented)
	require.Equal(t, strings.TrimSuffix(commented, "START;\n"), shown)
	require.False(t, stopped.DescribedBy(commented+"BEGIN; CREATE USER ann WITH PASSWORD 'hers'; REVERT;"))
}

func TestAPlanKeepsOnlyATextThatIsNewAndSmallEnough(t *testing.T) {
	var fresh, same, large document.Plan
	planOf(t, commented, nil).AddKeep(&fresh, "")
	request, err := grammar.Parse(fresh.Keep)
	require.NoError(t, err)
	require.Equal(t, &statement.SetDomainText{Text: commented}, request.Statements[0].Statement)

	planOf(t, commented, nil).AddKeep(&same, commented)
	require.Equal(t, document.Plan{}, same)

	planOf(t, commented+"-- "+strings.Repeat("x", mostKept), nil).AddKeep(&large, "")
	require.Empty(t, large.Keep)
	require.Equal(t, string(failure.CodeTextNotKept), large.Warnings[0].Code)
}
