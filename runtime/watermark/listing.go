package watermark

// Listing is a backlog check by a source of files, which then reads all that it has found as partition 0.
type Listing struct {
	of           *Source
	asked, bound int64
}

// List is called before the connector asks its store. From the first call on, the watermark moves only by Read and SettleTo.
func (s *Source) List() Listing {
	l := Listing{of: s}
	s.update(func() { s.checksBacklog, s.listed, s.finished, l.asked, l.bound = true, true, false, s.at, s.idle() })
	return l
}

// Lists reports whether the source has called List.
func (s *Source) Lists() (listed bool) {
	s.update(func() { listed = s.listed })
	return listed
}

// Found tells that there are records to read.
func (l Listing) Found() {
	s := l.of
	s.update(func() { s.bound, s.behind = s.at, []int32{0} })
}

// Read tells that all files of the listing are settled, so that the source has caught up with its time. Only one that was
// quiet, and found nothing new, lets silence move the watermark. more tells that a later listing has records to read.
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

// Finish tells that the source has settled all that it will ever read, unless it lists again.
func (s *Source) Finish() { s.update(func() { s.finished, s.behind = true, nil }) }
