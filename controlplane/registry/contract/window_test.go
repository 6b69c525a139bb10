package contract_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/registrytest"
	"nervix/generated/failure"
	"nervix/generated/statement"
	"nervix/grammar"
)

func TestRulesOfGroupsRankingsAndSessions(t *testing.T) {
	base := registrytest.Graph(t, `
		CREATE SCHEMA row (k STRING, maybe STRING OPTIONAL, secret STRING SENSITIVE, list VEC<I64>, n I64); CREATE RELAY rows SCHEMA row UNBRANCHED;
		CREATE SCHEMA total (k STRING OPTIONAL, secret STRING OPTIONAL, list VEC<I64> OPTIONAL, n I64, place I64 OPTIONAL, x F64 OPTIONAL); CREATE RELAY totals SCHEMA total UNBRANCHED;`)
	const byK, count = "WIDTH 1m ALIGNED GROUP BY k", "n = count(*)"
	for _, test := range []struct {
		extent, route string
		want          error
	}{
		{byK, count + ", k = upper(k), secret = input.k ORDER BY n DESC, k ASC LIMIT 1 RANK AS place", nil},
		{"WIDTH ALL GROUP BY maybe, k", "n = length(input.k)", nil},
		{"GAP 1h WIDTH 1m", count, nil},
		{"WIDTH 1m GROUP BY k", count, failure.CodeMisplacedGroups},
		{"GAP 1m GROUP BY k", count, failure.CodeMisplacedGroups},
		{"GAP 0s", count, failure.CodeOutOfRange},
		{byK + ", k", count, failure.CodeDuplicateField},
		{byK + ", other", count, failure.CodeUnknownIdentifier},
		{byK + ", list", count, failure.CodeUnsupportedType},
		{byK + ", secret", count, failure.CodeSensitiveLeak},
		{byK, "n = input.n + count(*)", failure.CodeUngroupedField},
		{byK, "n = n + count(*)", failure.CodeUngroupedField},
		{byK, "n = arg_max(n, secret)", failure.CodeSensitiveLeak},
		{byK, count + ", x = percentile(n, 101)", failure.CodeConstantArgument},
		{byK, count + ", x = percentile_linear_histogram(n, 50, 10, 0, 10, '1s')", failure.CodeConstantArgument},
		{byK, count + " ORDER BY count(*)", failure.CodeUnsupportedFunctionContext},
		{byK, count + " ORDER BY list", failure.CodeUnsupportedType},
		{byK, count + " ORDER BY n RANK AS x", failure.CodeTypeMismatch},
		{byK, count + " ORDER BY n RANK AS n", failure.CodeDuplicateField},
		{byK, count + " ORDER BY n RANK AS other", failure.CodeUnknownSet},
		{byK, count + " ORDER BY place RANK AS place", failure.CodeUninitializedRead},
		{byK, count + " WHERE place < 3 ORDER BY n RANK AS place", failure.CodeUninitializedRead},
		{byK, count + ", x = place AS F64 ORDER BY n RANK AS place", failure.CodeUninitializedRead},
	} {
		text := "CREATE WINDOW PROCESSOR w FROM rows " + test.extent + " UNBRANCHED TO totals SET " + test.route + " ON MESSAGE ERROR LOG;"
		request, err := grammar.Parse(text)
		require.NoError(t, err, text)
		_, err = base.Apply([]statement.Statement{request.Statements[0].Statement}, registry.Options{})
		require.ErrorIs(t, err, test.want, text)
	}
}
