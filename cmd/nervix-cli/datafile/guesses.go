package datafile

import "fmt"

// guess is what is told of a sign that a file could mean something else. Both texts are formats of the same arguments.
type guess struct {
	// notice says how the file is read, and remedy names the flag that corrects or confirms that, or what else follows.
	notice, remedy string
}

func (g guess) with(arguments ...any) string {
	if g.remedy == "" {
		return fmt.Sprintf(g.notice, arguments...)
	}
	return fmt.Sprintf(g.notice+"; "+g.remedy, arguments...)
}

// All guesses, by their signs.
var (
	// The layout of a table
	signTabularLines   = guess{"it is read as lines, and could be a table without a header", "--no-header reads it as one, and --in-format text confirms the lines"}
	signRivalSeparator = guess{"its separator is taken to be %s, and could be %s", "--separator names it"}
	signOneColumn      = guess{"it was read as one column, although its rows have a %s", "--skip 1 takes its first line for a title, and splits the others there"}
	signLoneFirstLine  = guess{"its first line is read as a row of one column, and could be a title", "--skip 1 passes it, and --skip 0 confirms it"}
	signTitle          = guess{"its first %d line(s) were taken for a title or comments", "--skip N names the lines before the table, and --skip 0 keeps all"}
	signAllSkipped     = guess{"--skip %d leaves nothing of its %d line(s)", ""}
	signTypedFirstRow  = guess{"its first row has the types of the others, and is read as a record with the columns column_1, column_2 and so on", "--header takes it for their names"}
	signUnprovenHeader = guess{"its first row is taken for the header, and could be a record", "--no-header reads it as one, and --header confirms it"}
	signNotUTF8        = guess{"it is not UTF-8, and is read as Windows-1252", "--encoding names another encoding"}

	// Rows
	signQuoteAcrossLines = guess{"the quote that begins a cell in line %d is read up to the next one, across separators and lines, so that its row has %d line(s)", "--no-quotes reads quotes as text"}
	signNULBytes         = guess{"line %d begins with NUL bytes, which a crash or a rotation leaves where lines were", "they are passed over"}
	signEmptyRow         = guess{"line %d is the first row without any value, and such rows are left out", "--null '' reads them as rows of nulls"}
	signRepeatedHeader   = guess{"%d row(s) from line %d on repeat the header, and are left out", ""}
	signShuffledHeader   = guess{"line %d has the names of the header in another order", "if tables were joined, the rows behind it are in the wrong columns, so give each file by its name"}
	signSurplusCells     = guess{"line %d has more cells than line %d, and the last ones are empty", "if a separator stands within one of its values, those behind it are in the wrong columns, and quotes around the value mend that"}
	signLabelOfSums      = guess{"the row in line %d begins with '%s' and counts like any other", "if it holds sums, --where can leave it out"}
	signBareLastRow      = guess{"the last row, in line %d, is the only one without '%s' and counts like any other", "if it holds sums, --where can leave it out"}
	signBareFirstRow     = guess{"the first row, in line %d, is the only one without '%s' and counts like any other", "if it holds sums or belongs to the header, --where can leave it out"}
	signValueWithoutList = guess{"its value %d is the first without a list at %s, which --each names", "such values are left out"}

	// The names of columns
	signRespelledColumn    = guess{"its column '%s' is read as '%s' of another file", ""}
	signFlagWithoutColumn  = guess{"it has no column '%s', so the flags see null in all its rows", ""}
	signFieldWithoutColumn = guess{"it has no column '%s', so that field is null%s", ""}
	signFlagWithoutMember  = guess{"its first records have no member '%s', so the flags see null there%s", ""}
	signFieldWithoutMember = guess{"records at its start have no member '%s', so that field is null there%s", ""}
	signRespelledMember    = guess{"later records have a member %s, which is not read as '%s'", ""}
	signSameHeading        = guess{"column %d is headed %s too", "that name reads column %d, and %s the other"}
	signAlikeHeading       = guess{"column %d is headed %s too, and is left out", "'%s' reads column %d"}
	signOnlyInFolder       = guess{"only its folder has '%s', which a graph does not read", "a run without a graph adds the column"}
	signRareColumn         = guess{"line %d is the first with a '%[2]s', which is left out", "a flag that names '%[2]s' keeps it"}
	signDottedMember       = guess{"a record has a member whose own name is '%s'", "it is read as that path, and written only if --fields names it"}
	signBlockedPath        = guess{"'%s' is null in a record that has a list or a plain value where the path needs an object", ""}

	// Numbers
	signDecimalPoints     = guess{"'%s' is read with decimal points, which could stand between thousands", "--decimal '%[1]s=,' reads them so, and --decimal . confirms it"}
	signDecimalCommas     = guess{"'%s' is read with decimal commas and points between thousands%s", "--decimal '%[1]s=.' reads decimal points, and --decimal , confirms it"}
	signPointsAmongCommas = guess{"'%s' is read as text, because it has decimal points in a file with decimal commas", "--decimal '%[1]s=.' reads numbers"}
	signMarkedNumbers     = guess{"not all values of '%s' are read as numbers: %s", "--decimal , reads decimal commas, and --decimal . commas between thousands"}
	signCodes             = guess{"not all values of '%s' are read as numbers: %s, which one would not give back", "--type '%[1]s=F64' reads numbers all the same, and may make two values one"}
	signVersions          = guess{"'%s' is read as F64, which keeps no spelling, such as zeros at the end: %s", "--type '%[1]s=STRING' keeps versions and codes apart, and --type '%[1]s=F64' confirms the numbers"}
	signRounded           = guess{"'%s' is read as F64, which rounds %d number(s) from line %d on", "--type '%[1]s=STRING' keeps their digits, and --sample N looks at more records"}

	// The types of columns
	signNullAsText      = guess{"expressions read '%s' as text, but it is written as %s: %s, which is null there", "--type '%[1]s=STRING' writes all as text"}
	signUnheldValue     = guess{"'%s' is read as %s, which does not hold all its values: %s", ""}
	signOddValueInUse   = guess{"'%s' is read as %s, but %s", "%s"}
	signOddValue        = guess{"'%s' is read as %s, but %s", "%s, and --type '%[1]s=STRING' reads all as text"}
	signStrayValue      = guess{"the values of '%s' have no single type: %s", "%s, and --type '%[1]s=STRING' writes all as text"}
	signMixedValues     = guess{"the values of '%s' have no single type, and are read as text: %s", "--type '%[1]s=%[3]s"}
	signTextAmongValues = guess{"'%s' is read as text, because %s", "%s, and --type '%[1]s=%[4]s"}
	signOddList         = guess{"the lists of '%s' are written as their JSON text, because %s", ""}
	signOpaqueType      = guess{"'%s' has the type %s of Parquet, which is read as the base64 of its bytes", ""}
	signPandasIndex     = guess{"pandas has left its index '%s' out of the columns, because it counts evenly", "reset_index() before saving keeps it"}
	signPandasPeriod    = guess{"'%s' has the type %s of pandas, which is read as the number of such periods since 1970", ""}

	// Times
	signTimesAsText       = guess{"the times of '%s' are written as text", "--type '%[1]s=DATETIME' writes timestamps, and --type '%[1]s=STRING' confirms the text"}
	signWideInstants      = guess{"'%s' is written in microseconds, because %s", ""}
	signWideInstantsInUse = guess{"'%s' is read as DATETIME, which holds the years 1678 to 2261, but %s", "--type '%[1]s=STRING' compares the texts"}
	signTimesTwice        = guess{"it has times that the clocks of their zone show twice, and all are read as the earlier ones", "only an offset, or an abbreviation such as CET, tells them apart"}
	signSkippedTimes      = guess{"it has times that the clocks of their zone skip, and they are moved forward by that gap", "perhaps the zone is another"}
	signUnclearZone       = guess{"a time ends in a word such as 'IST', which names no zone for certain", "--zone names one, such as Europe/London"}
	signNoYear            = guess{"its times have no year, and each gets the latest in which it is not ahead", "--year names one for all"}
	signPointsAndHalves   = guess{"its dates with points are read with the day first, although AM and PM often go with the month first", "--time-format names the order"}
	signDoubtfulCounts    = guess{"the numbers of '%s' are read %s", "--time-format names their unit (s, ms, us, ns) or their spelling, such as '%%Y%%m%%d%%H'"}
	signSpans             = guess{"it has times such as 08:00-09:00, whose second part is read as an offset from UTC", "if they are spans of time, their ends must be cut off"}

	// The times of a log
	signInnerInstant     = guess{"the time of a line is the first instant in it", "--time-format names the spelling of another"}
	signLogWithoutYear   = guess{"its dates have no year, and begin in %d", "--year names another"}
	signUnclearZoneInLog = guess{"'%s' behind the time names no zone for certain, and the time is read as UTC", "--zone names one, such as Europe/London"}
	signUnreadTime       = guess{"the line with '%s' has no instant in a known spelling and place, so it takes the time of the line before, as all such lines do", "--time-format names a spelling"}
	signDoubtfulSuffix   = guess{"'%s' is read as a part of the time before it, and could begin the message", "--time-format names the spelling of the times"}
	signUnreadSuffix     = guess{"'%s' behind the time is not read as a part of it", "--zone names a zone, and --time-format a spelling"}
)
