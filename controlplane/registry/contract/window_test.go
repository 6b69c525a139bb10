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

func TestRulesOfWindows(t *testing.T) {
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
		{"WIDTH ALL GROUP BY k EMIT EACH 1s TTL 1h", "n = window_version() + approx_count_distinct(k), x = approx_percentile(n, 99)", nil},
		{"WIDTH WEEK IN 'Asia/Kolkata' LATENESS 1h GROUP BY k EMIT EACH 1s", count + ", k = window_closed() AS STRING, x = corr(n, 1.5) + covar_samp(n, n)", nil},
		{"WIDTH 1m STEP 60s ALIGNED EMIT EACH 1s", "n = count_distinct(k), x = percentile_linear_histogram(n, 50, 10, 0, 10, '0s')", nil},
		{"WIDTH YEAR", count + ", x = median(n) + approx_percentile(n, 50)", nil},
		{"WIDTH DAY IN 'Berlin'", count, failure.CodeOutOfRange},
		{"WIDTH DAY IN ''", count, failure.CodeOutOfRange},
		{"WIDTH ALL EMIT EACH 0s", count, failure.CodeOutOfRange},
		{"WIDTH ALL EMIT EACH 1s TTL 0s", count, failure.CodeOutOfRange},
		{"WIDTH DAY EMIT EACH 1s TTL 1h", count, failure.CodeMisplacedClause},
		{"WIDTH 1m EMIT EACH 1s", count, failure.CodeMisplacedClause},
		{"WIDTH 2m STEP 1m ALIGNED EMIT EACH 1s", count, failure.CodeMisplacedClause},
		{"WIDTH 5 MESSAGES EMIT EACH 1s", count, failure.CodeMisplacedClause},
		{"GAP 1m EMIT EACH 1s", count, failure.CodeMisplacedClause},
		{"WIDTH ALL EMIT EACH 1s", count + ", x = median(n)", failure.CodeUnboundedAggregate},
		{"WIDTH DAY EMIT EACH 1s", count + ", x = percentile(n, 5)", failure.CodeUnboundedAggregate},
		{"WIDTH ALL EMIT EACH 1s", count + ", list = collect(n)", failure.CodeUnboundedAggregate},
		{"WIDTH ALL EMIT EACH 1s", count + ", x = percentile_linear_histogram(n, 50, 10, 0, 10, '1s')", failure.CodeConstantArgument},
		{byK, "n = window_version()", failure.CodeUnsupportedFunctionContext},
		{byK, count + ", x = approx_percentile(n, 101)", failure.CodeConstantArgument},
		{byK, count + ", x = corr(n, length(secret))", failure.CodeSensitiveLeak},
		{byK, "n = corr(n, n) AS I64", failure.CodeNullForRequiredField},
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
