package mysql

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/mysql/mysqltest"
	"nervix/runtime/connector/table/tabletest"
)

func (s subject) unlistedRefusals(t *testing.T) {
	name := s.Create(t, "k bigint PRIMARY KEY, v text NOT NULL")
	s.Must(t, "CREATE TRIGGER "+name+" BEFORE INSERT ON "+name+" FOR EACH ROW IF NEW.v = 'private' THEN "+
		"SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 6000; END IF")
	s.FailsAlone(t, name, "fine", "private")
	name = s.Create(t, "k bigint PRIMARY KEY, v text NOT NULL")
	s.Must(t, "CREATE TRIGGER "+name+" BEFORE INSERT ON "+name+" FOR EACH ROW SET @found = 'a' REGEXP NEW.v")
	s.FailsAlone(t, name, "a", "(open")
	if mysqltest.IsMySQL() {
		s.FailsAlone(t, s.Create(t, "k bigint PRIMARY KEY, v json, KEY ((CAST(v->>'$.n' AS UNSIGNED)))"), `{"n":1}`, `{"n":"abc"}`)
		s.FailsAlone(t, s.Create(t, "k bigint PRIMARY KEY, v json, KEY ((CAST(v->'$.t' AS UNSIGNED ARRAY)))"), `{"t":[1]}`, `{"t":`+tabletest.List(counting(20000)...)+`}`)
	}
}

func counting(count int) (numbers []int) {
	for i := range count {
		numbers = append(numbers, i)
	}
	return numbers
}

func (s subject) faultsOfTheTable(t *testing.T) {
	name := s.Create(t, "id tinyint AUTO_INCREMENT PRIMARY KEY, k bigint UNIQUE, v bigint")
	require.Contains(t, s.Waits(t, name, "INSERT INTO %s VALUES (127, 0, 0)", "ALTER TABLE %s MODIFY id int AUTO_INCREMENT"), "column 'id'")

	parent := s.Create(t, "k int PRIMARY KEY")
	for _, c := range [][2]string{
		{"ALTER TABLE %s ADD x int DEFAULT 0 UNIQUE", "ALTER TABLE %s DROP x"},
		{"ALTER TABLE %s ADD x int DEFAULT 0, ADD UNIQUE `k` (x)", "ALTER TABLE %s DROP x"},
		{"ALTER TABLE %s ALTER tenant SET DEFAULT 7", "ALTER TABLE %s ALTER tenant SET DEFAULT NULL"},
		{"ALTER TABLE %s ALTER size SET DEFAULT 0", "ALTER TABLE %s ALTER size SET DEFAULT 1"},
		{"ALTER TABLE %s ALTER weight SET DEFAULT 0", "ALTER TABLE %s ALTER weight SET DEFAULT 1"},
	} {
		name = s.Create(t, "k bigint PRIMARY KEY, v bigint, tenant int, size int CHECK (size > 0), weight int, CHECK (weight > 0), "+
			"FOREIGN KEY (tenant) REFERENCES "+parent+" (k)")
		require.Contains(t, s.Waits(t, name, c[0], c[1]), "which VALUES does not name", c[0])
	}

	// MariaDB takes null for a generated column, which must not make the other values seem at fault.
	name = s.Create(t, "k bigint PRIMARY KEY, v bigint")
	require.Contains(t, s.Waits(t, name, "ALTER TABLE %s MODIFY v bigint AS (1) STORED", "ALTER TABLE %s MODIFY v bigint"), "generated column 'v'")

	name = s.Create(t, "k bigint PRIMARY KEY, v bigint")
	spoil := "CREATE TRIGGER %[1]s BEFORE INSERT ON %[1]s FOR EACH ROW SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 6000"
	require.Contains(t, s.Waits(t, name, spoil, "DROP TRIGGER %s"), "error 6000")
}

func (s subject) conflicts(t *testing.T) {
	s.WaitsBesideConflicts(t, func(event, condition string) string {
		return "CREATE TRIGGER %[1]s " + event + " ON %[1]s FOR EACH ROW IF " + condition + " THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 6000; END IF"
	}, "DROP TRIGGER %s")
}

func (s subject) missingPartition(t *testing.T) {
	name := s.NewName()
	s.Must(t, "CREATE TABLE "+name+" (k bigint, v bigint) PARTITION BY RANGE (k) (PARTITION low VALUES LESS THAN (10))")
	require.Contains(t, s.Open(t, tabletest.Target{Table: name, Columns: tabletest.Pair}).Reasons("[12]", "[1]")[0], "no partition")
	wait := revision.Setting{Key: "missing_partition", Value: "wait"}
	require.Contains(t, s.Waits(t, name, "ANALYZE TABLE %s", "ALTER TABLE %s ADD PARTITION (PARTITION high VALUES LESS THAN (20))", wait), "no partition")
}

// fullCache has a trigger give the answer of a server whose max_binlog_cache_size holds 50 rows, or no large one.
func (s subject) fullCache(t *testing.T) {
	name := s.Create(t, "k bigint, v text")
	s.Must(t, "CREATE TRIGGER "+name+" BEFORE INSERT ON "+name+" FOR EACH ROW BEGIN "+
		"SET @count = IF(@began <=> now(6), @count + 1, 1), @began = now(6); "+
		"IF @count > 50 OR NEW.v = 'large' THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1197; END IF; END")
	s.CatchesUp(t, name, 200, "a")
	require.Contains(t, s.Open(t, tabletest.Target{Table: name, Columns: tabletest.Worded}).Reasons("[1]", `["large"]`)[0], "error 1197")
}

// unknownMode lets the server refuse the mode that only MySQL has, as TiDB does.
func (s subject) unknownMode(t *testing.T) {
	defer func(before string) { truncating = before }(truncating)
	truncating = " ',NO_SUCH_MODE'"
	sink := s.Open(t, tabletest.Target{Table: s.Create(t, "k bigint, v tinyint"), Columns: tabletest.Pair})
	require.Equal(t, []string{"", "a number is out of the range of its column (column 'v', error 1264)"}, sink.Reasons("[1,2]", "[1,300]"))
}

func TestAddressesAsHostsPrintThem(t *testing.T) {
	for query, want := range map[string]string{
		"": "optional", "ssl-mode=PREFERRED": "optional", "ssl-mode=DISABLED": "", "ssl-mode=REQUIRED": "obligatory", "sslMode=required&charset=utf8mb4": "obligatory",
		"ssl-mode=VERIFY_CA": "obligatory checked", "ssl_mode=VERIFY_IDENTITY": "obligatory checked named", "sslaccept=strict": "obligatory checked named",
		"tls=true": "obligatory checked named",
	} {
		config, err := configure(connector.Settings{}, "mysql://u@h/db?"+query)
		require.NoError(t, err, query)
		var got []string
		if tls := config.TLS; tls != nil {
			got = []string{map[bool]string{true: "optional", false: "obligatory"}[config.AllowFallbackToPlaintext]}
			if !tls.InsecureSkipVerify || tls.VerifyConnection != nil || tls.VerifyPeerCertificate != nil {
				got = append(got, "checked")
			}
			if !tls.InsecureSkipVerify {
				got = append(got, "named")
			}
		}
		require.Equal(t, want, strings.Join(got, " "), query)
		require.Equal(t, strings.Contains(want, "checked"), config.AllowCleartextPasswords, query)
	}
}

func (s subject) nullTimestamp(t *testing.T) {
	name := s.Create(t, "k bigint, v timestamp(3) NOT NULL")
	sink := s.Open(t, tabletest.Target{Table: name, Columns: []revision.Field{tabletest.Pair[0], tabletest.Column("v", datatype.KindDatetime)}})
	require.Equal(t, []string{"", "a value is null that must not be (column 'v')"}, sink.Reasons("[1,2]", `["2026-01-02T03:04:05Z",null]`))
	s.Must(t, "ALTER TABLE "+name+" MODIFY v timestamp(3) NULL")
	sink.Store("[3]", "[null]")
	require.Equal(t, []string{"1|1", "3|0"}, s.Must(t, "SELECT k, count(v) FROM "+name+" GROUP BY k ORDER BY k"))
}

func (s subject) collapse(t *testing.T) {
	name := s.Create(t, "k bigint PRIMARY KEY, v bigint")
	sink := s.Open(t, tabletest.Target{Table: name, Columns: tabletest.Pair, Conflict: &revision.Conflict{Columns: []string{"k"}, Update: true}})
	for change, warns := range map[string]bool{
		"x varchar(9) NOT NULL DEFAULT '' UNIQUE":           true,
		"x int DEFAULT 0 UNIQUE":                            true,
		"x datetime(6) DEFAULT now(6) UNIQUE":               true,
		"x int UNIQUE":                                      false,
		"x int AUTO_INCREMENT UNIQUE":                       false,
		"x varchar(36) NOT NULL DEFAULT (concat(k)) UNIQUE": false,
		"x int NOT NULL DEFAULT 0, ADD UNIQUE x (x, v)":     false,
	} {
		s.Must(t, "DELETE FROM "+name)
		s.Must(t, "ALTER TABLE "+name+" ADD "+change)
		sink.Store("[1,2]", "[1,2]")
		if warns {
			require.Equal(t, []string{"1"}, s.Must(t, "SELECT count(*) FROM "+name))
			require.Contains(t, sink.Notices.List()[0].Text, "VALUES names no column of the unique key 'x'")
		} else {
			require.Empty(t, sink.Notices.List(), change)
		}
		s.Must(t, "ALTER TABLE "+name+" DROP KEY x, DROP x")
		sink.Store("[3]", "[3]")
		require.Empty(t, sink.Notices.List(), change)
	}
	if !mysqltest.IsMySQL() {
		s.Must(t, "INSTALL SONAME 'ha_blackhole'")
	}
	s.Must(t, "ALTER TABLE "+name+" ENGINE = BLACKHOLE")
	sink = s.Open(t, tabletest.Target{Table: name, Columns: tabletest.Pair})
	sink.Store("[4]", "[4]")
	require.Contains(t, sink.Notices.List()[0].Text, "stores none")

	name = s.Create(t, "k bigint, v bigint")
	require.Empty(t, s.Durability(t, name))
	s.Must(t, "SET GLOBAL innodb_flush_log_at_trx_commit = 0")
	require.Contains(t, s.Durability(t, name), "innodb_flush_log_at_trx_commit is 0")
	s.Must(t, "SET GLOBAL innodb_flush_log_at_trx_commit = 2; ALTER TABLE "+name+" ENGINE = MEMORY")
	require.Contains(t, s.Durability(t, name), "the engine MEMORY")
	s.NullKey(t, &revision.Conflict{Update: true}, "ADD PRIMARY KEY (v)")
	s.Keyless(t, "k bigint, v bigint", "id int AUTO_INCREMENT PRIMARY KEY, k bigint, v bigint")
}
