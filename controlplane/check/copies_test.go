package check_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/check"
)

func TestWarningsOfTablesThatLoseDeletesOrGoStale(t *testing.T) {
	const (
		sources = `CREATE CLIENT db TYPE POSTGRES CONFIG {'addr' = 'postgres://h/d'};
CREATE INGESTOR bare FROM POSTGRES db PUBLICATION p SLOT a WITHOUT SNAPSHOT DECODE JSON (id I64, name STRING OPTIONAL) INTO bare;
CREATE INGESTOR orders FROM POSTGRES db PUBLICATION p SLOT b DECODE JSON (id I64, customer I64) INTO orders INHERIT ALL SET gone = metadata.deleted;
CREATE INGESTOR customers FROM ENDPOINT '/c' DECODE JSON (number I64, region STRING) INTO customers;
CREATE INGESTOR products FROM ENDPOINT '/p' DECODE JSON (id I64) INTO products;`
		join   = "CREATE JOIN j FROM orders WITH customers WHERE number > 0 ON customer = right.number MATCH %s INTO joined INHERIT ALL %s;"
		lookup = "CREATE JOIN j FROM orders WITH POSTGRES db TABLE c KEY {'id' = %s} DECODE JSON (n I64) ON MISSING DROP INTO joined INHERIT ALL;"
		total  = "CREATE WINDOW PROCESSOR w FROM joined WIDTH ALL LATEST BY id %s EMIT EACH 1s INTO totals SET n = count(*);"
		sums   = "CREATE WINDOW PROCESSOR w FROM joined WIDTH ALL GROUP BY %s EMIT EACH 1s INTO totals SET n = count(*);"
		sink   = "CREATE EMITTER e FROM %s TO POSTGRES db INSERT TO TABLE t ON CONFLICT ('id') DO UPDATE %s;"

		deletes, swallows = "DELETE WHEN gone", "join 'j' leaves out a delete or an update"
	)
	f := fmt.Sprintf
	for _, c := range [][2]string{
		{f(join, "ASOF ON MISSING DROP", "") + f(total, deletes), swallows},
		{f(join, "ASOF ON MISSING NULL", "") + f(total, deletes), "valid"},
		{f(join, "ASOF ON MISSING NULL", "WHERE customer > 1") + f(total, deletes), "a WHERE of join 'j' reads 'customer'"},
		{f(join, "LATEST ON MISSING NULL", "") + f(total, deletes), "join 'j' does not revise its results"},
		{f(join, "LATEST ON MISSING DROP", "SET region = right.region") + f(sums, "region"), "a row stays in its group when its partner changes"},
		{f(join, "LATEST ON MISSING DROP", "SET region = right.region") + f(sums, "customer"), "valid"},
		{f(lookup, "customer") + f(total, ""), swallows},
		{f(lookup, "id") + f(total, deletes), swallows},
		{f(lookup, "id") + f(total, ""), "valid"},
		{f(lookup, "id") + "CREATE JOIN k FROM products WITH joined ON id = right.id MATCH LATEST DELETE WHEN gone ON MISSING NULL INTO k;", swallows},
		{f(join, "LATEST ON MISSING DROP", "") + f(sink, "joined", "OR "+deletes), swallows},
		{f(join, "LATEST ON MISSING DROP", "WHERE customer > 1") + f(sink, "joined", ""), "valid"},
		{f(sink, "bare", ""), "passes a delete on like any other row, so a deleted key stays (SET gone = metadata.deleted in its route, and write OR DELETE WHEN gone)"},
		{f(sink, "orders", "OR "+deletes), "valid"},
		{f(join, "LATEST ON MISSING NULL", "") + "CREATE JOIN k FROM joined WITH products ON id = right.id MATCH LATEST ON MISSING NULL INTO k;", "valid"},
		{
			"CREATE WINDOW PROCESSOR w FROM products WIDTH ALL GROUP BY id EMIT EACH 1s INTO views SET n = count(*);" +
				"CREATE JOIN k FROM orders WITH views ON id = right.id MATCH LATEST ON MISSING NULL INTO k;",
			"does not wait for the next emission of window processor 'w'",
		},
	} {
		text, checker := sources+c[0], check.New(check.Options{})
		require.Equal(t, "valid\n", describe(text, checker.Script(text, unwatched)), c[0])
		require.Contains(t, describe(text, checker.Warnings()), c[1], c[0])
	}
}
