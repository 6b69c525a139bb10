package lake

import (
	"bytes"
	"compress/gzip"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/lake/files"
	"nervix/runtime/connector/lake/laketest"
	"nervix/runtime/watermark"
	"nervix/tools/harness/effort"
)

var stores = []string{"FOLDER", "S3", "GCS", "AZURE_BLOB"}

// inFolder runs a test in simulated time.
func inFolder(t *testing.T, test func(t *testing.T, r *reading)) {
	synctest.Test(t, func(t *testing.T) { test(t, newReading(t, "FOLDER")) })
}

func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func TestEachStoreGivesEachVersionOnceInOrderOfNames(t *testing.T) {
	for _, system := range stores {
		t.Run(system, func(t *testing.T) {
			r := newReading(t, system)
			require.Empty(t, r.once())
			require.Len(t, r.heard.Warnings(), 1)
			names := []string{"a b+c%2F&<ü>.txt", "a/z", "b\x01", "day=1%3A/x"}
			for _, name := range slices.Backward(names) {
				r.put(name, name)
			}
			for _, hidden := range []string{".a", ".unfinished/a", "a/.b/c", "../inner/a", "_temporary/0/a"} {
				r.put(hidden, "hidden")
			}
			r.put("_SUCCESS")
			require.Equal(t, names, r.once())
			require.Equal(t, names[0], r.graph.Positions()[0].Topic)
			require.Empty(t, r.once())

			r.put("0", "early")
			r.put("a/z", "a/z", "longer")
			require.Equal(t, []string{"early", "a/z", "longer"}, r.once())
			r.config.Rewound.Number = 1
			require.Len(t, r.once(), 6)
			require.Empty(t, r.once(), "a rewind is carried out once")
			require.Equal(t, r.graph.Records(), r.graph.Counted())
			require.Empty(t, r.heard.Gaps())
		})
	}
}

func TestMatch(t *testing.T) {
	names := []string{"a.csv", "a.csv.gz", "ab.csv", "axcsv", "d/a.csv", "d/e/b.csv", "da.csv"}
	for pattern, want := range map[string][]string{
		"*.csv":      {"a.csv", "ab.csv", "da.csv"},
		"**.csv":     {"a.csv", "ab.csv", "d/a.csv", "d/e/b.csv", "da.csv"},
		"**/a.csv":   {"a.csv", "d/a.csv"},
		"d/**/*.csv": {"d/a.csv", "d/e/b.csv"},
		"d?a.csv":    {},
		"?.csv*":     {"a.csv", "a.csv.gz"},
	} {
		r := newReading(t, "FOLDER")
		for _, name := range names {
			r.put(name, name)
		}
		r.plan.Match = pattern
		require.ElementsMatch(t, want, r.once(), pattern)
	}
}

func TestMarkersAndStagingFilesAreSkippedUnlessTheyAreNamed(t *testing.T) {
	data := []string{"_a", "_committed_orders", "_day=1/a", "_metadata.json", "a.part/b", "a.part1"}
	skipped := []string{"_SUCCESS", "_committed_1", "_spark_metadata/0", "_temporary/b.part", "_tmp.out/a", "a._COPYING_", "b.part", "d/_started_7"}
	r := newReading(t, "FOLDER")
	for _, name := range slices.Concat(data, skipped) {
		r.put(name, name)
	}
	require.Equal(t, data, r.once())
	require.Equal(t, "6 read, finished; 8 skipped as markers or staging files", r.standing("files"))
	for pattern, want := range map[string]string{
		"_SUCCESS": "_SUCCESS", "**.part": "b.part", "_spark_metadata/*": "_spark_metadata/0", "_temporary/b.part": "_temporary/b.part", "_*/*": "_day=1/a",
	} {
		r.plan.Match, r.disk.saved = pattern, nil
		require.Equal(t, []string{want}, r.once(), pattern)
	}
	r.plan.Location, r.plan.Match = "in/_tmp.out", ""
	require.Equal(t, []string{"_tmp.out/a"}, r.once())
}

func TestAListingHasManyPagesAndASaveOnlyChanges(t *testing.T) {
	for _, system := range stores {
		t.Run(system, func(t *testing.T) {
			r, names := newReading(t, system), numbered("f", effort.Times(250, 5000))
			for _, name := range names {
				r.put(name, name)
			}
			require.Equal(t, names, r.once())
			require.Less(t, r.disk.written, 5*24*len(names))
			require.Empty(t, r.once())
		})
	}
}

func TestSmallFilesThatAwaitACommitShareTheirSaves(t *testing.T) {
	inFolder(t, func(t *testing.T, r *reading) {
		commit, names := make(chan struct{}), numbered("f", 600)
		r.graph.Outcome = func(string, int) (<-chan struct{}, error) { return commit, nil }
		for _, name := range names {
			r.put(name, name)
		}
		r.start()
		synctest.Wait()
		require.Equal(t, names, r.graph.Records())
		require.Less(t, r.disk.opened, 4*len(names))
		close(commit)
		r.until("the end", r.finished)
		require.Equal(t, names, r.graph.Counted())
	})
}

func TestNoFileIsBegunAheadBeforeTheRaise(t *testing.T) {
	for upgrading, begun := range map[bool]int{true: 1, false: 2} {
		inFolder(t, func(t *testing.T, r *reading) {
			r.config.Upgrading = func() bool { return upgrading }
			r.disk.crash, r.disk.landing = 1, true
			r.put("a", "a")
			r.put("b", "b")
			stop := r.start()
			r.until("the crash", r.disk.failed)
			stop()
			require.Len(t, r.disk.saved.Files.Open, begun)
			r.disk.crash = 0
			require.Equal(t, []string{"a", "b"}, r.once())
		})
	}
}

func TestAFileWithMoreRecordsThanBytesSharesNoOffsetWithTheNext(t *testing.T) {
	const records = 17_000
	var packed bytes.Buffer
	packer := gzip.NewWriter(&packed)
	_, err := packer.Write(bytes.Repeat([]byte("a\n"), records))
	require.NoError(t, errors.Join(err, packer.Close()))
	for crash := 4; crash < 7; crash++ { // at the save of the move, and at the next save
		inFolder(t, func(t *testing.T, r *reading) {
			r.disk.crash, r.disk.landing = crash/2, crash%2 == 1
			r.put("a", packed.String())
			r.put("b", "b")
			stop := r.start()
			r.until("the crash", r.disk.failed)
			stop()
			r.disk.crash = 0
			r.once()
			require.Equal(t, []string{"a", "b"}, r.graph.Counted()[records-1:])
		})
	}
}

func TestSmallObjectsAreFetchedSideBySide(t *testing.T) {
	r, names := newReading(t, "S3"), numbered("f", 8)
	for _, name := range names {
		r.put(name, name)
	}
	var requests atomic.Int32
	together := make(chan struct{})
	r.cloud.Play(func(w http.ResponseWriter, request *http.Request, serve http.HandlerFunc) {
		if request.Header.Get("Range") != "" {
			if int(requests.Add(1)) == len(names) {
				close(together)
			}
			select {
			case <-together:
			case <-request.Context().Done():
			}
		}
		serve(w, request)
	})
	require.Equal(t, names, r.once())
	require.EqualValues(t, len(names), requests.Load())
}

func TestFilesArriveOutOfOrderHalfWrittenAndReplaced(t *testing.T) {
	inFolder(t, func(t *testing.T, r *reading) {
		r.plan.Every = int64(time.Minute)
		r.put("m", "m1", "hal")
		r.start()
		pass(time.Second)
		r.put("m", "m1", "half")
		pass(time.Minute)
		require.Empty(t, r.graph.Records())
		r.put("a", "a1")
		pass(time.Minute)
		require.Equal(t, []string{"m1", "half"}, r.graph.Records())
		r.put("m", "m2")
		pass(time.Hour)
		require.Equal(t, []string{"m1", "half", "a1", "m2"}, r.graph.Counted())
		require.Equal(t, r.graph.Counted(), r.graph.Records())
	})
}

func TestANewVersionOfAFileGivesAWarning(t *testing.T) {
	inFolder(t, func(t *testing.T, r *reading) {
		r.plan.Every = int64(time.Second)
		r.put("a", "a")
		r.put("old", "old")
		stop := r.start()
		pass(time.Minute)
		stop()
		r.put("b", "b")
		stop = r.start()
		pass(time.Minute)
		require.NoError(t, os.Remove(r.path("old")))
		r.put("c", "c")
		pass(time.Minute)
		require.Empty(t, r.heard.Warnings())

		r.put("a", "a", "more")
		r.put("b", "b", "more")
		pass(time.Minute)
		require.Regexp(t, "^file 'b' has changed.*changed files: 2", r.standing("versions"))
		stop()
		require.NoError(t, os.Chtimes(r.path("c"), time.Now(), time.Now()))
		r.start()
		pass(time.Minute)
		require.Contains(t, r.standing("replaced files"), "have gone (1) and others have come (1)")
	})
}

func TestOnChangeSkipReadsOneVersionOfEachName(t *testing.T) {
	inFolder(t, func(t *testing.T, r *reading) {
		r.plan.Every = int64(time.Hour)
		run := func(skips bool, meanwhile func()) {
			r.plan.SkipsChanged = skips
			stop := r.start()
			pass(3 * time.Hour)
			meanwhile()
			pass(48 * time.Hour)
			stop()
		}
		run(false, func() { r.put("a", "a") })
		run(true, func() {})
		r.put("a", "a", "while stopped")
		r.put("b", "b")
		run(true, func() { r.put("b", "b", "while running") })
		require.Contains(t, r.standing("versions"), "file 'b' has changed, and its new version is skipped (changed files: 2)")
		require.Empty(t, r.standing("replaced files"))
		r.put("b", "b", "a third version")
		run(true, func() {})
		run(false, func() { r.put("a", "without the clause") })
		require.Equal(t, []string{"a", "b", "without the clause"}, r.graph.Records())
	})
}

func TestAnAbsentFileIsForgottenAfterADay(t *testing.T) {
	inFolder(t, func(t *testing.T, r *reading) {
		r.plan.Every = int64(time.Hour)
		r.put("a", "a")
		stop := r.start()
		away := func(d time.Duration) {
			require.NoError(t, os.Rename(r.path(""), r.path("../away")))
			pass(d / 2)
			stop()
			stop = r.start()
			pass(d / 2)
			require.NoError(t, os.Rename(r.path("../away"), r.path("")))
			pass(3 * time.Hour)
		}
		pass(90 * time.Minute)
		away(23 * time.Hour)
		away(23 * time.Hour)
		require.Equal(t, []string{"a"}, r.graph.Records())
		away(26 * time.Hour)
		require.Equal(t, []string{"a", "a"}, r.graph.Counted())
	})
}

func TestStateCountsEachRecordOnceAfterACrashAtEachSave(t *testing.T) {
	var packed bytes.Buffer
	packer := gzip.NewWriter(&packed)
	_, err := packer.Write([]byte(strings.Join(numbered("c", 3), "\n") + "\n"))
	require.NoError(t, errors.Join(err, packer.Close()))
	for _, window := range []uint64{2, 1024} {
		for crash, reached := 2, true; reached; crash++ {
			inFolder(t, func(t *testing.T, r *reading) {
				r.config.Delivery.Window, r.disk.crash, r.disk.landing = window, crash/2, crash%2 == 1
				r.graph.Outcome = func(record string, before int) (<-chan struct{}, error) {
					settled := make(chan struct{})
					time.AfterFunc(150*time.Millisecond, func() { close(settled) })
					return settled, map[bool]error{true: connectortest.ErrFailed}[before == slices.Index([]string{"b0004", "c0000", "c0002", "e"}, record)]
				}
				r.put("a", "a")
				r.put("b", numbered("b", 7)...)
				r.put("c", packed.String())
				r.put("d", packed.String()[:12])
				r.put("e", "e")
				stop := r.start()
				r.until("the crash", func() bool { return r.finished() || r.disk.failed() })
				stop()
				reached, r.disk.crash = r.disk.failed(), 0
				r.put("0", "new")
				r.once()
				damage := "file 'd' cannot be read beyond its first 0 records: it is cut short"
				require.ElementsMatch(t, slices.Concat([]string{"a", "e", "new", damage}, numbered("b", 7), numbered("c", 3)), r.graph.Counted(), "crash %d", crash)
				require.Empty(t, r.once())
				require.Empty(t, r.heard.Gaps())
				require.True(t, reached || crash > 12, "the files take more saves than %d", crash/2)
			})
		}
	}
}

func TestAFileThatChangesWhileItIsOpenIsAGap(t *testing.T) {
	for _, system := range stores {
		t.Run(system, func(t *testing.T) {
			r := newReading(t, system)
			r.plan.SkipsChanged = system == stores[0] // which skips only what was finished
			r.graph.Outcome = func(record string, _ int) (<-chan struct{}, error) {
				return map[bool]chan struct{}{true: make(chan struct{})}[record == "old"], nil
			}
			r.put("a", "a", "old")
			stop := r.start()
			r.until("the records", func() bool { return len(r.graph.Records()) == 2 })
			stop()
			r.put("a", "new a", "new")
			require.Equal(t, []string{"new a", "new"}, r.once())
			require.Equal(t, r.graph.Records(), r.graph.Counted())
			require.Len(t, r.heard.Gaps(), 1)
			require.Contains(t, r.heard.Gaps()[0].Text, "file 'a' was changed or removed")
		})
	}
}

func TestAnOpenFileOutlastsAMissingMount(t *testing.T) {
	inFolder(t, func(t *testing.T, r *reading) {
		r.graph.Outcome = func(record string, before int) (<-chan struct{}, error) {
			return map[bool]chan struct{}{true: make(chan struct{})}[record == "2" && before == 0], nil
		}
		r.put("a", "1", "2", "3")
		stop := r.start()
		pass(time.Second)
		stop()
		require.NoError(t, os.Rename(r.path(""), r.path("../away")))
		stop = r.start()
		pass(time.Minute)
		require.ErrorContains(t, r.graph.State(), "mount the folder again")
		stop()
		require.NoError(t, os.Rename(r.path("../away"), r.path("")))
		r.once()
		require.ElementsMatch(t, []string{"1", "2", "3"}, r.graph.Counted())
		require.Empty(t, r.heard.Gaps())
	})
}

func TestAnOlderBackupGivesOtherRecordsOtherOffsets(t *testing.T) {
	r := newReading(t, "FOLDER")
	r.put("a", "a")
	r.once()
	backup := r.disk.saved.Clone()
	r.put("b", "b")
	r.once()
	require.NoError(t, os.Remove(r.path("b")))
	r.put("c", "c")
	r.disk.saved = backup
	require.Equal(t, []string{"c"}, r.once())
	require.Greater(t, r.graph.Positions()[2].Offset, r.graph.Positions()[1].Offset)
}

func TestAFailedRequestIsRepeatedAndAReplacedObjectIsReadAnew(t *testing.T) {
	for system := range buckets {
		t.Run(system, func(t *testing.T) {
			t.Parallel()
			r, long := newReading(t, system), strings.Repeat("x", 3<<20)
			r.put("a", "first version")
			var requests atomic.Int32
			r.cloud.Play(func(w http.ResponseWriter, request *http.Request, serve http.HandlerFunc) {
				switch requests.Add(1) {
				case 2: // behind the listing
					r.put("a", long, long+"y")
				case 5: // the second range
					w.WriteHeader(http.StatusServiceUnavailable)
					return
				}
				serve(w, request)
			})
			require.True(t, slices.Equal([]string{long, long + "y"}, r.once()))
			require.EqualValues(t, 6, requests.Load())
			require.Len(t, r.graph.Backoffs(), 1)
			require.NoError(t, r.graph.State())
			require.Empty(t, r.heard.Gaps())
		})
	}
}

// deny answers each request for a file whose name has an ending with a status.
func (r *reading) deny(ending string, status int) (mend func()) {
	return r.cloud.Play(func(w http.ResponseWriter, request *http.Request, serve http.HandlerFunc) {
		if strings.HasSuffix(request.URL.Path, ending) {
			w.WriteHeader(status)
		} else {
			serve(w, request)
		}
	})
}

func TestAnUnreadableFileHoldsTheWatermarkButNoOtherFile(t *testing.T) {
	for system, status := range map[string]int{"S3": http.StatusForbidden, "AZURE_BLOB": http.StatusConflict, "GCS": http.StatusNotFound} {
		t.Run(system, func(t *testing.T) {
			t.Parallel()
			r := newReading(t, system)
			if system != "S3" {
				r.plan.Every = int64(10 * time.Millisecond)
			}
			for _, name := range []string{"a.cold", "b", "c.cold", "d"} {
				r.put(name, name)
			}
			mend := r.deny(".cold", status)
			stop := func() {}
			for range 2 {
				stop()
				stop = r.start()
				r.until("the warning", func() bool {
					return r.standing("files") == "2 read, 0 to read, 2 unreadable" && strings.Contains(r.standing("unreadable"), "file 'a.cold'")
				})
				require.Equal(t, watermark.None, r.config.Progress.Watermark())
			}
			mend()
			r.until("the rest", func() bool { return strings.HasPrefix(r.standing("files"), "4 read") })
			require.ElementsMatch(t, []string{"b", "d", "a.cold", "c.cold"}, r.graph.Records())
			require.Equal(t, r.graph.Records(), r.graph.Counted())
			require.Empty(t, r.standing("unreadable"))
			require.Empty(t, r.heard.Gaps())
		})
	}
}

func TestFilesKeepTheirOrderIfAllAreDeniedOrTheyAreInTimeOrder(t *testing.T) {
	for ending, ordered := range map[string]bool{".txt": false, "a.txt": true} {
		r := newReading(t, "S3")
		r.plan.InTimeOrder = ordered
		r.put("a.txt", "a")
		r.put("b.txt", "b")
		mend := r.deny(ending, http.StatusForbidden)
		r.start()
		r.until("the outage", func() bool { return r.graph.State() != nil })
		require.ErrorContains(t, r.graph.State(), "file 'a.txt'")
		mend()
		r.until("the end", r.finished)
		require.Equal(t, []string{"a", "b"}, r.graph.Records())
		require.NoError(t, r.graph.State())
	}
}

func TestMatchGetsPastADeniedFileThatIsOpen(t *testing.T) {
	r := newReading(t, "S3")
	r.graph.Outcome = func(record string, _ int) (<-chan struct{}, error) {
		return map[bool]chan struct{}{true: make(chan struct{})}[record == "a"], nil
	}
	r.put("a.cold", "a")
	stop := r.start()
	r.until("the record", func() bool { return len(r.graph.Records()) == 1 })
	stop()
	r.put("b", "b")
	r.deny(".cold", http.StatusForbidden)
	stop = r.start()
	r.until("the outage", func() bool { return r.graph.State() != nil })
	stop()
	r.plan.Match = "b"
	require.Equal(t, []string{"b"}, r.once())
	require.Contains(t, r.heard.Gaps()[0].Text, "file 'a.cold' cannot be read to its end")
}

func TestNoOtherAnswerPassesForAnEmptyListing(t *testing.T) {
	for system := range buckets {
		for _, fault := range []laketest.Fault{laketest.Refuse(http.StatusOK, "{}"), laketest.Refuse(http.StatusOK, "<html/>"), laketest.Refuse(http.StatusNotFound, "")} {
			r := newReading(t, system)
			r.cloud.Play(fault)
			stop := r.start()
			require.Error(t, r.graph.State())
			require.Equal(t, watermark.None, r.config.Progress.Watermark())
			stop()
		}
	}
}

func TestASourceStaysWithinItsFolder(t *testing.T) {
	r, outside := newReading(t, "FOLDER"), t.TempDir()
	_, err := files.Folders{Shared: []string{outside}}.Open(t.Context(), r.config)
	require.ErrorContains(t, err, "--source-folders")
	require.NoError(t, os.WriteFile(filepath.Join(outside, "private"), []byte("private"), 0o600))
	r.put("../kept/a", "linked")
	r.put("own", "own")
	upward, err := filepath.Rel(r.path(""), outside)
	require.NoError(t, err)
	for name, target := range map[string]string{
		"inside": "../kept/a", "circle": ".", "dangling": "nothing", "absolute": outside + "/private", "relative": upward + "/private", "out": upward,
	} {
		require.NoError(t, os.Symlink(target, r.path(name)))
	}
	require.Equal(t, []string{"linked", "own"}, r.once())
	r.plan.Location = "in/out"
	r.start()
	require.ErrorContains(t, r.graph.State(), "escapes")
}

func TestAHoldSavesWhatIsSettled(t *testing.T) {
	inFolder(t, func(t *testing.T, r *reading) {
		r.config.Delivery.Mode = revision.AckModeSequential
		r.graph.Outcome = func(string, int) (<-chan struct{}, error) {
			settled := make(chan struct{})
			time.AfterFunc(10*time.Millisecond, func() { close(settled) })
			return settled, nil
		}
		r.put("a", "1", "2", "3")
		r.start()
		pass(5 * time.Millisecond)
		release := r.graph.Hold()
		pass(time.Second)
		require.EqualValues(t, 1, r.disk.saved.Files.Open[0].Settled)
		release()
		r.until("the end", r.finished)
		require.Equal(t, []int{1, 1, 1}, r.graph.Groups())
	})
}

func TestWatermarksOfFiles(t *testing.T) {
	day := func(n int) time.Time { return time.Date(1999, 1, n, 0, 0, 0, 0, time.UTC) }
	for _, ordered := range []bool{false, true} {
		for _, every := range []time.Duration{0, time.Minute} {
			inFolder(t, func(t *testing.T, r *reading) {
				last := make(chan struct{})
				r.plan.InTimeOrder, r.plan.Every, r.config.Delivery.Mode = ordered, int64(every), revision.AckModeSequential
				r.graph.Outcome = func(record string, _ int) (<-chan struct{}, error) {
					return map[bool]chan struct{}{true: last}[record == day(2).Format(time.RFC3339)], nil
				}
				r.put("a", day(1).Format(time.RFC3339))
				r.put("b", day(2).Format(time.RFC3339))
				r.start()
				progress := r.config.Progress
				lag := func() int64 { return progress.Tell("i", "n").Lag }
				if pass(every / 2); every > 0 {
					require.Equal(t, watermark.None, progress.Watermark(), "the files wait for their second listing")
					require.EqualValues(t, watermark.NoLag, lag())
				}
				pass(every/2 + time.Second)
				require.Equal(t, map[bool]int64{false: watermark.None, true: day(1).UnixNano()}[ordered], progress.Watermark())
				require.EqualValues(t, watermark.NoLag, lag())
				close(last)
				if pass(time.Second); every == 0 {
					require.Equal(t, time.Now().UnixNano(), progress.Watermark())
					require.Zero(t, lag())
					return
				}
				require.Equal(t, day(2).UnixNano(), progress.Watermark())
				require.EqualValues(t, 2*time.Second, lag())
				pass(10 * every)
				require.InDelta(t, day(2).Add(10*every).UnixNano(), progress.Watermark(), float64(2*time.Second), "silence moves it")
			})
		}
	}
}

func TestASourceWaitsAtAMillionFiles(t *testing.T) {
	inFolder(t, func(t *testing.T, r *reading) {
		digests := make([]byte, 24*999_999)
		for i := range len(digests) / 24 {
			digests[24*i], digests[24*i+1], digests[24*i+2] = byte(i), byte(i>>8), byte(i>>16)
		}
		r.disk.saved = &checkpoint.Offsets{Files: &checkpoint.Files{Digests: digests}}
		r.put("a", "a")
		r.put("b", "b")
		r.start()
		synctest.Wait()
		require.ErrorIs(t, r.graph.State(), failure.CodeTooManyFiles)
		require.Equal(t, []string{"a"}, r.graph.Records())
	})
}

func TestWhatTheSinksWriteReadsBack(t *testing.T) {
	for _, system := range stores {
		t.Run(system, func(t *testing.T) {
			r := newReading(t, system)
			sink := open(t, Folders{r.folder}.OpenParquet, connector.SinkConfig{
				Client: r.config.Client, Columns: ids, Sink: &revision.ParquetSink{Objects: revision.Objects{Location: r.plan.Location}},
			})
			require.NoError(t, sink.commit(sink.rows("[1, 2]")))
			require.NoError(t, sink.commit(sink.rows("[3]")))
			r.config.Codec, r.config.Schema = &revision.Codec{Wire: &revision.ParquetWire{}}, &revision.Schema{Fields: ids}
			require.Equal(t, []string{"1", "2", "3"}, r.once())
		})
	}
}
