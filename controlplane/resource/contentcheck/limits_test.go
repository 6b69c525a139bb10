package contentcheck_test

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/resource/contentcheck"
	"nervix/generated/connector"
	"nervix/generated/failure"
	"nervix/generated/model"
)

const protoCodec = `CREATE CODEC p FROM PROTOBUF USING RESOURCE m VERSION 1 CONFIG {'file' = 'a.proto'} MESSAGE 'M' TO SCHEMA s
	WITH JAQ TRANSFORMATIONS ON INGESTION '.';`

const table = `CREATE HASH MAP k KEY a FROM RESOURCE m VERSION 1 PATH 'f' DECODE USING c;`

// refused requires a failure, and that less than 256 MiB were allocated on the way.
func refused(t *testing.T, files map[string]string, text string, code failure.Code) {
	checks := &contentcheck.Checks{Library: newShelf(t, files), Memory: 64 << 20}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, err := apply(t, registrytest.Graph(t, declared), checks, false, text)
	runtime.ReadMemStats(&after)
	require.ErrorIs(t, err, code)
	require.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(256<<20))
}

func nested(depth int) string {
	return strings.Repeat("message M{", depth) + strings.Repeat("}", depth)
}

func TestProtoFilesAreBounded(t *testing.T) {
	refused(t, map[string]string{"a.proto": nested(1_000_000)}, protoCodec, failure.CodeResourceFileTooLarge)
	refused(t, map[string]string{"a.proto": `import "b";`, "b": nested(1_000_000)}, protoCodec, failure.CodeResourceFileTooLarge)
	refused(t, map[string]string{"a.proto": nested(90_000), "f": ""}, protoCodec+strings.Replace(table, "USING c", "USING p", 1), failure.CodeContentTooCostly)
	imports := func(count int, text string) map[string]string {
		files := map[string]string{}
		for i := range count {
			files["a.proto"] += fmt.Sprintf("import '%d';\n", i)
			files[fmt.Sprint(i)] = text
		}
		return files
	}
	for name, files := range map[string]map[string]string{
		"nesting":     {"a.proto": nested(90_000)},
		"hidden ends": {"a.proto": strings.Repeat("message M{ /* } */ reserved '}\\'}'; // }\n", 100)},
		"option":      {"a.proto": "option (a) = " + strings.Repeat("{a:", 100_000)},
		"option name": {"a.proto": "option (a)" + strings.Repeat(" . a", 100_000)},
		"long name":   {"a.proto": "message " + strings.Repeat("M", 500_000) + "{" + strings.Repeat("message N{}", 40_000) + "}"},
		"tokens":      {"a.proto": strings.Repeat(";", 600_000)},
		"files":       imports(1000, ""),
		"bytes":       imports(17, "//"+strings.Repeat("x", 1_000_000)),
	} {
		t.Run(name, func(t *testing.T) { refused(t, files, protoCodec, failure.CodeContentTooCostly) })
	}
}

func TestHashMapsAreBounded(t *testing.T) {
	small := map[string]string{"f": strings.Repeat("{\"a\":1}\n", 100_000)}
	refused(t, small, `ALTER SCHEMA s ADD FIELD wide ARRAY<U8, 500000> OPTIONAL;`+table, failure.CodeContentTooCostly)
	refused(t, small, `DROP CODEC c; CREATE CODEC c FROM JSON TO SCHEMA s WITH JAQ TRANSFORMATIONS ON INGESTION '.b = "x" * 100000';`+table,
		failure.CodeContentTooCostly)
	refused(t, map[string]string{"f": strings.Repeat("\n", 17<<20)}, table, failure.CodeResourceFileTooLarge)
}

func TestStoredDefinitionsKeepWhatTheyBind(t *testing.T) {
	const client = `CREATE CLIENT n TYPE NATS CONFIG {'addr' = 'a', 'tls_ca_file' = '/any/path'};`
	checks := &contentcheck.Checks{Library: newShelf(t, map[string]string{"a.proto": nested(1) + strings.Repeat("\n", 1<<20)})}
	base := registrytest.Graph(t, declared)
	_, err := apply(t, base, checks, false, protoCodec+client)
	require.ErrorIs(t, err, failure.CodeResourceFileTooLarge)
	require.ErrorIs(t, err, failure.CodeClientFileOutside)
	stored, err := base.Apply(registrytest.Statements(t, protoCodec+client), registry.Options{Resources: registry.Resources{"m": 1}})
	require.NoError(t, err)
	_, err = apply(t, stored.Graph, checks, false, `ALTER SCHEMA s ADD FIELD d STRING OPTIONAL; DROP CLIENT n;`+strings.Replace(client, "'a'", "'b'", 1))
	require.NoError(t, err)
	_, err = apply(t, stored.Graph, checks, false, `DROP CLIENT n;`+strings.Replace(client, "any", "other", 1))
	require.ErrorIs(t, err, failure.CodeClientFileOutside)
}

func TestClientsNameOnlyOfferedFiles(t *testing.T) {
	top := t.TempDir()
	folder := filepath.Join(top, "offered")
	require.NoError(t, os.MkdirAll(folder+"/clean", 0o700))
	for _, file := range []string{folder + "/clean/ca", top + "/private"} {
		require.NoError(t, os.WriteFile(file, nil, 0o600))
	}
	for link, target := range map[string]string{"in": "clean/ca", "out": "../private", "dangling": "../none", "up": top} {
		require.NoError(t, os.Symlink(target, filepath.Join(folder, link)))
	}
	require.True(t, connector.Files[connector.Setting{Client: model.ClientTypeKafka, Name: "schema.directory"}])
	for setting := range connector.Files {
		outside := func(path string) []*failure.ClientFileOutside {
			config := []model.ConfigEntry{{Key: strings.ToUpper(setting.Name), Value: path}}
			return contentcheck.Folders{folder}.Outside(&model.Client{Type: setting.Client, Config: config}, nil)
		}
		for _, path := range []string{"", "{{m}}", " {{ m }}/a/b.pem", folder + "/clean", folder + "/in", folder + "/later"} {
			require.Empty(t, outside(path), path)
		}
		refusal := outside("/any/path")
		require.Len(t, refusal, 1)
		for _, path := range []string{
			top + "/private", top + "/none", "relative", folder + "-not/ca", folder + "/../private", folder + "/up/../clean", folder,
			folder + "/out", folder + "/dangling", folder + "/up/private", folder + "/up/none", folder + "/{{ secret s }}",
			"{{ m }}/../x", "{{ m }}x", "/x/{{ m }}", "{{ secret s }}", "{{ m }}/{{ secret s }}",
		} {
			require.Equal(t, refusal, outside(path), path)
		}
	}
}

func TestASocketFileLiesInAFolderOfTheOperator(t *testing.T) {
	folder := t.TempDir()
	for address, allowed := range map[string]bool{
		"tcp://h:1": true, "ipc://" + folder + "/s": true, "ipc:///any/path": false, " ipc:///any/path": false, "ipc://" + folder + "/../s": false, "ipc://{{ m }}/s": false,
	} {
		client := &model.Client{Type: model.ClientTypeZeromq, Config: []model.ConfigEntry{{Key: "ADDR", Value: address}}}
		require.Equal(t, allowed, len(contentcheck.Folders{folder}.Outside(client, nil)) == 0, address)
	}
}
