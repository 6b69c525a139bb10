package location

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLocations(t *testing.T) {
	for given, want := range map[[2]string]Location{
		{"S3", "s3://lake/a b/c%20/"}:                              {Bucket: "lake", Key: "a b/c%20"},
		{"GCS", "gs://lake"}:                                       {Bucket: "lake"},
		{"AZURE_BLOB", "abfss://c@a.dfs.core.usgovcloudapi.net"}:   {Bucket: "c", Account: "a", Host: "a.blob.core.usgovcloudapi.net"},
		{"AZURE_BLOB", "abfss://lake@acme.dfs.core.windows.net/a"}: {Bucket: "lake", Account: "acme", Key: "a"},
		{"FOLDER", "a/b"}:                                          {Key: "a/b"},
		{"FOLDER", ""}:                                             {},
	} {
		got, fault := Parse(given[0], given[1])
		require.Empty(t, fault)
		require.Equal(t, want, got)
	}
	for given, want := range map[[2]string]string{
		{"S3", "gs://lake/a"}:   "must start with s3:// or s3a:// for ON S3",
		{"S3", "s3:///a"}:       "must name a bucket",
		{"S3", "s3://a@b/c"}:    "must name a bucket",
		{"S3", "s3://lake/a\n"}: "no control characters",
		{"FOLDER", "/a"}:        "relative",
		{"FOLDER", "a/../../b"}: "no level",
	} {
		_, fault := Parse(given[0], given[1])
		require.Contains(t, fault, want)
	}
}

func FuzzLocationsStayBelowTheirFolder(f *testing.F) {
	f.Add("a/../b")
	f.Fuzz(func(t *testing.T, text string) {
		if l, fault := Parse("FOLDER", text); fault == "" {
			require.True(t, filepath.IsLocal(l.Below("x").Key))
		}
	})
}
