package app

import "testing"

func TestANameBehindATimeIsNoPartOfIt(t *testing.T) {
	trials := map[string]trial{}
	add := func(line, clock string, told ...string) {
		trials[line] = trial{"a.log", line, flags("--year", "2026", "--fields", "time"), 0, `{"time":"2026-03-01T` + clock + `:05+00:00"}`, told}
	}
	for _, host := range []string{"pm-db", "pm1", "pm.example.com", "pm_db", "pm-01", "pmü", "pm", "EST-DB01", "EST1", "IST-01", "GMT-1a", "2001:db8::1", "2019-srv"} {
		add("Mar  1 10:00:05 "+host+" sshd[1]: x", "10:00")
	}
	add("Mar  1 12:00:05 am-web01 sshd[1]: x", "12:00")
	add("Mar  1 10:00:05 pm kernel: x", "10:00")
	add("Mar  1 10:00:05 PM error: x", "22:00")
	add("Mar  1 10:00:05 EST sshd[1]: x", "10:00", "'EST' behind")
	add("2026-03-01 10:00:05 pm[7]: x", "10:00", "'pm' behind")
	add("2026-03-01 10:00:05 PM: x", "22:00", "'PM' is read")
	add("Sun Mar  1 10:00:05 PM CET 2026 x", "21:00")
	for rest, clock := range map[string]string{
		"PM2 log:": "10:00", "pm=4": "10:00", "UTC-5f3e.1a-LOG: x": "10:00",
		"p.m. x": "22:00", "PM. x": "22:00", "PM-01:00 x": "23:00", "CET[7] x": "09:00", "GMT-2 x": "12:00",
		"p. m. x": "22:00", "p.\u00a0m. x": "22:00",
	} {
		add("2026-03-01 10:00:05 "+rest, clock)
	}
	add("2026-03-01 10:00:05:000 PM x", "22:00")
	add("2026-03-01 10:00:05:000 +0100 x", "09:00")
	add("2026-03-01 10:00:05:17 x", "10:00")
	add("2026-03-01 10:00:05\t+0100\tx", "09:00")
	add("2026-03-01 10:00:05\tPM\tx", "22:00")
	add("2026-03-01 10:00:05 Pacific Standard Time x", "10:00", "'Pacific Standard Time'", "--zone")
	add("2026-03-01 10:00:05 EST-DB01 x", "10:00", "'EST'", "--zone")
	try(t, trials)
}

func TestZonesOfLogsInEverySpelling(t *testing.T) {
	trials := map[string]trial{}
	add := func(zone, clock string, told ...string) {
		trials[zone] = trial{"a.log", "2026-03-01 10:00:05 " + zone + " x", flags("--fields", "time"), 0, `{"time":"2026-03-01T` + clock + `:05+00:00"}`, told}
	}
	for zone, clock := range map[string]string{
		"(UTC+01:00)": "09:00", "(GMT+02:00)": "08:00", "[+0200]": "08:00", "(-03:30)": "13:30", "(CET)": "09:00", "[Europe/Berlin]": "09:00",
		"UTC +01:00": "09:00", "UTC\u221205:00": "15:00", "Etc/GMT+2": "12:00", "[INFO]": "10:00", "[POST]": "10:00", "(+1200ms)": "10:00",
	} {
		add(zone, clock)
	}
	for zone, name := range map[string]string{"WIB": "WIB", "WITA": "WITA", "(IST)": "IST", "ChST": "ChST", "UTC +2": "UTC +2", "UTC+5.5": "UTC+5.5", "[+02]": "+02"} {
		add(zone, "10:00", "'"+name+"' behind the time", "--zone")
	}
	const three = `{"time":"2026-03-01T03:00:05+00:00"}`
	trials["corrected"] = trial{"a.log", "2026-03-01 10:00:05 WIB x", flags("--fields", "time", "--zone", "Asia/Jakarta"), 0, three, nil}
	trials["both in brackets"] = trial{"a.log", "[2026-03-01 10:00:05] [+0700] x", flags("--fields", "time"), 0, three, nil}
	try(t, trials)
}

func TestARefusedTimeNamesItsCause(t *testing.T) {
	trials := map[string]trial{}
	for value, cause := range map[string]string{
		"2026-03-01 10:00:00 WIB": "'WIB' behind the times",
		"2026-03-01 24:00:00":     "line 2 has '2026-03-01 24:00:00', which no calendar or clock shows",
		"2026-03-01 23:59:60":     "line 2 has '2026-03-01 23:59:60'",
		"2026-02-30 10:00:00":     "line 2 has '2026-02-30 10:00:00'",
		"01.13.2026 10:00:00":     "do not tell day, month and year apart",
	} {
		trials[value] = trial{"a.csv", "time,n / " + value + ",1", flags("--window", "1m"), 2, "", []string{cause}}
	}
	try(t, trials)
}

func TestATimeThatIsNotReadIsTold(t *testing.T) {
	const nine = `{"time":"2026-03-01T09:00:00+00:00"}`
	try(t, map[string]trial{
		"another spelling":  {"a.log", "2026/03/01 09:00:00 a / [GIN] 2026/03/01 - 10:00:05 b", flags("--fields", "time"), 0, nine + " / " + nine, []string{"'10:00:05'", "--time-format"}},
		"a message like PM": {"a.log", "2026-03-01 09:00:00 a / 2026-03-01 09:00:00 AM: b", flags("--fields", "time"), 0, nine + " / " + nine, []string{"'AM' is read as a part", "--time-format"}},
		"an amount like an offset": {
			"a.log", "2026-03-01 09:00:00 -1000 a / 2026-03-01 09:00:00 250 b", flags("--fields", "time", "--time-format", "%Y-%m-%d %H:%M:%S"), 0, nine + " / " + nine, nil,
		},
		"a short offset":   {"a.log", "2026-03-01 09:00:00 +5:30 a", flags("--fields", "time"), 0, nine, []string{"'+5:30' behind the time is not read"}},
		"behind a bar":     {"a.log", "2026-03-01 09:00:00|+01:00|a", flags("--fields", "time"), 0, nine, []string{"'+01:00' behind the time is not read"}},
		"another language": {"a.log", "2026-03-01 09:00:00 nachm. a", flags("--fields", "time"), 0, nine, []string{"'nachm.' behind the time is not read"}},
		"a stack trace":    {"a.log", "2026/03/01 09:00:00 a /   at main.go:10:12: b", flags("--fields", "time"), 0, nine + " / " + nine, nil},
	})
}

func TestAMemberThatIsNamedLikeAPathIsTold(t *testing.T) {
	try(t, map[string]trial{"mixed": {
		"a.jsonl", `{"id":1,"http":{"status":200}} / {"id":2,"http.status":503}`, flags("--where", "http.status >= 500", "--fields", "id,http.status"), 0,
		`{"id":2,"http.status":503}`,
		[]string{"whose own name is 'http.status'"},
	}})
}

func TestPatternWithoutAYear(t *testing.T) {
	syslog := func(more ...string) []string {
		return append(flags("--time-format", "%b %e %H:%M:%S", "--fields", "time"), more...)
	}
	try(t, map[string]trial{
		"a log over New Year": {
			"a.log", "Dec 31 23:59:00 h x / Jan  1 00:01:00 h y / Feb 29 10:00:00 h z", syslog("--year", "2023", "--zone", "Europe/Berlin"), 0,
			`{"time":"2023-12-31T22:59:00+00:00"} / {"time":"2023-12-31T23:01:00+00:00"} / {"time":"2024-02-29T09:00:00+00:00"}`, nil,
		},
		"a table":        {"a.csv", "id,time / 1,Mar  1 10:00:05", syslog("--year", "2025", "--type", "time=DATETIME"), 0, `{"time":"2025-03-01T10:00:05+00:00"}`, nil},
		"a guessed log":  {"a.log", "Mar  1 10:00:05 h x", syslog("--where", "time < '2020-01-01'"), 0, "", []string{"--year"}},
		"a guessed cell": {"a.csv", "id,time / 1,Mar  1 10:00:05", syslog("--type", "time=DATETIME", "--where", "time < '2020-01-01'"), 0, "", []string{"--year"}},
	})
}

func TestDoubtsOfOtherCountriesAreTold(t *testing.T) {
	berlin := flags("--type", "time=DATETIME", "--where", "time > '2026-01-01'", "--zone", "Europe/Berlin", "--fields", "v")
	try(t, map[string]trial{
		"a skipped time":     {"a.csv", "time,v / 2026-03-29 02:30,1", berlin, 0, `{"v":1}`, []string{"the clocks of their zone skip"}},
		"with a pattern":     {"a.csv", "time,v / 29/03/2026 02:30,1", append(flags("--time-format", "%d/%m/%Y %H:%M"), berlin...), 0, `{"v":1}`, []string{"zone skip"}},
		"the times around":   {"a.csv", "time,v / 2026-03-29 01:59,1 / 2026-03-29 03:00,2", berlin, 0, `{"v":1} / {"v":2}`, nil},
		"points and PM":      {"a.csv", "time,v / 03.02.2026 1:00 PM,1", berlin, 0, `{"v":1}`, []string{"with the day first"}},
		"points in a number": {"a.tsv", "tag\tv / 01.03.2026\t1.500 / 02.03.2026\t999", flags("--where", "v > 100", "--fields", "v"), 0, `{"v":999.0}`, []string{"between thousands"}},
	})
}
