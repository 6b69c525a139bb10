package watermark

// Listing is a backlog check by a source of files, which then reads all that it has found as partition 0.
type Listing struct {
	of           *Source
	asked, bound int64
}

// List begins a listing. A source of files calls it before it asks its store for the files. From the first call on, the
// watermark moves only by Listing.Read and SettleTo.
func (s *Source) List() Listing {
	l := Listing{of: s}
	s.update(func() { s.checksBacklog, s.listed, s.finished, l.asked, l.bound = true, true, false, s.at, s.idle() })
	return l
}

// Lists reports whether the source has ever begun a listing, and so reads files.
func (s *Source) Lists() (listed bool) {
	s.update(func() { listed = s.listed })
	return listed
}

// Found holds the watermark at the settled rows. The connector calls it when the listing has found records to read.
func (l Listing) Found() {
	s := l.of
	s.update(func() { s.bound, s.behind = s.at, []int32{0} })
}

// Read notes that the source has caught up with the time of the listing. The connector calls it when all files of the
// listing are settled. quiet tells that the listing found nothing new, and only then does silence move the watermark. more
// tells that a later listing has records to read.
func (l Listing) Read(quiet, more bool) {
	s := l.of
	s.update(func() {
		switch s.arrears.asked = l.asked; {
		case more:
		case s.latest == None:
			s.bound, s.behind = Any, nil
		case quiet && l.bound != Any:
			s.bound, s.behind = max(l.bound, s.latest), nil
		default:
			s.bound, s.behind = s.latest, nil
		}
	})
}

// Finish lets the watermark follow the domain time until the next listing. A connector calls it when it has settled all
// records that it will ever read.
func (s *Source) Finish() { s.update(func() { s.finished, s.behind = true, nil }) }
