package applier

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"nervix/cmd/nervix-cli/output"
	"nervix/controlplane/apply"
	"nervix/controlplane/archive"
	"nervix/controlplane/client"
	"nervix/generated/document"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/session"
	"nervix/generated/statement"
	"nervix/grammar"
)

// commitTries bounds how often COMMIT is sent. Its preview also grows stale when a node is lost or cordoned.
const commitTries = 5

// Session applies one file. The transaction that it leaves open ends when the client is closed.
type Session struct {
	Client *client.Client
	// Wait bounds the wait for one result; 0 is no bound.
	Wait time.Duration

	staged bool
}

// Plan computes the difference between a file and its domain. It changes nothing.
func (s *Session) Plan(ctx context.Context, f *apply.File) (*apply.Plan, error) {
	present, err := s.read(ctx, f.Domain)
	if err != nil {
		return nil, err
	}
	release, err := s.release(ctx)
	if err != nil {
		return nil, err
	}
	present.Upgrading = release < archive.Release
	present.BeforeRelease4 = release < 4
	return apply.NewPlan(f, present)
}

// release returns the release of the cluster.
func (s *Session) release(ctx context.Context) (uint64, error) {
	var status document.ClusterStatus
	err := s.document(ctx, &statement.ShowClusterStatus{Format: statement.FormatJson}, &status)
	if errors.Is(err, failure.CodeSyntax) { // Releases 1 and 2 have no such document.
		return 2, nil
	}
	return status.Release, err
}

// countRelays adds the rows of the materialized relays that a plan discards, where the server tells them.
func (s *Session) countRelays(ctx context.Context, d *document.Difference) {
	isRelay := func(known document.Discard) bool { return known.Kind == model.KindRelay.Text() }
	var traffic document.Traffic
	if !slices.ContainsFunc(d.Discards, isRelay) || s.use(ctx, d.Domain) != nil ||
		s.document(ctx, &statement.ShowTraffic{Format: statement.FormatJson}, &traffic) != nil {
		return
	}
	for _, part := range traffic.Parts {
		if at := slices.Index(d.Discards, document.Discard{Key: part.Key}); at >= 0 && isRelay(d.Discards[at]) && part.Figures != nil {
			d.Discards[at].Rows = int(part.Figures.RetainedRows)
		}
	}
}

// Preview lets the server judge the transaction, and adds the rows that it would discard. A plan with preparations
// cannot be queued yet, and neither can that of a user who may only read. Only their relays are counted.
func (s *Session) Preview(ctx context.Context, p *apply.Plan) error {
	s.countRelays(ctx, &p.Difference)
	if len(p.Preparations) > 0 || len(p.Transaction) == 0 {
		return nil
	}
	if err := s.stage(ctx, p); err != nil {
		return err
	}
	var previewed document.Transaction
	if err := s.document(ctx, &statement.DescribeTransaction{}, &previewed); err != nil {
		return err
	}
	if previewed.Report.Reason != "" {
		return s.explained(ctx, p, &failure.NotApplicable{Reason: previewed.Report.Reason})
	}
	d := &p.Difference
	for _, counted := range previewed.Report.Discards {
		at := slices.IndexFunc(d.Discards, func(known document.Discard) bool { return known.Key == counted.Node })
		if at < 0 {
			at, d.Discards = len(d.Discards), append(d.Discards, document.Discard{Key: counted.Node})
		}
		d.Discards[at].Rows = counted.Rows
	}
	return nil
}

// Commit makes the preparations and commits the transaction. It fails with failure.DomainChanged unless the domain is
// still the one that was compared.
func (s *Session) Commit(ctx context.Context, p *apply.Plan) error {
	if err := s.prepare(ctx, p); err != nil || len(p.Transaction) == 0 {
		return err
	}
	err := s.stage(ctx, p)
	if err != nil {
		return err
	}
	described, err := s.run(ctx, &statement.DescribeTransaction{})
	if err != nil {
		return s.explained(ctx, p, err)
	}
	if described.Transaction == nil {
		return &failure.NoTransaction{}
	}
	preview := described.Transaction.Preview
	for range commitTries {
		if preview, err = s.commit(ctx, p, preview); !errors.Is(err, failure.CodePreviewMismatch) && !errors.Is(err, failure.CodePreviewStale) {
			break
		}
	}
	return err
}

// commit gets a preview from before it compares. The server refuses that preview after any later change, so that no
// change goes unseen, and then names the current one.
func (s *Session) commit(ctx context.Context, p *apply.Plan, preview *session.PreviewIdentity) (current *session.PreviewIdentity, _ error) {
	if err := s.unchanged(ctx, p.Prepared); err != nil {
		return nil, err
	}
	const text = "COMMIT;"
	result, err := s.Client.Run(ctx, client.Command{Text: text, Wait: s.Wait, ExpectedPreview: preview})
	if err == nil {
		preview = cmp.Or(result.CurrentPreview, preview)
	}
	return preview, problemOf(text, result, err)
}

// Keep stores the text of a plan whose changes are made. It does nothing where the text is there already, where the
// user may not see it, and before every node knows texts.
func (s *Session) Keep(ctx context.Context, p *apply.Plan) error {
	if p.Present.BeforeRelease4 {
		return nil
	}
	domain, text := p.Difference.Domain, p.Text()
	if err := cmp.Or(apply.Keepable(domain, text), s.use(ctx, domain)); err != nil {
		return err
	}
	if len(p.Difference.Changes) == 0 {
		var shown document.DomainText
		err := s.document(ctx, &statement.ShowText{Format: statement.FormatJson}, &shown)
		if err != nil || shown.Withheld || shown.Applied && shown.Text == text {
			return err
		}
	}
	_, err := s.run(ctx, &statement.SetDomainText{Text: text})
	return err
}

// Warnings returns what holds a domain up now, such as a broker that refuses connections. A domain that cannot be
// described has none: what was applied stays applied.
func (s *Session) Warnings(ctx context.Context, domain string) (warnings []string) {
	if s.use(ctx, domain) != nil {
		return nil
	}
	described, err := s.run(ctx, &statement.DescribeDomain{})
	if err != nil {
		return nil
	}
	for _, line := range described.Lines {
		if name, text, _ := strings.Cut(line, ": "); strings.HasPrefix(name, "warning ") {
			warnings = append(warnings, text)
		} else if strings.HasPrefix(name, "not up") {
			warnings = append(warnings, "domain '"+domain+"' is "+line)
		}
	}
	return warnings
}

func (s *Session) prepare(ctx context.Context, p *apply.Plan) error {
	if len(p.Preparations) == 0 {
		return nil
	}
	if err := s.unchanged(ctx, p.Present); err != nil {
		return err
	}
	for _, each := range p.Preparations {
		if _, creates := each.(*statement.CreateDomain); !creates {
			if err := s.use(ctx, p.Difference.Domain); err != nil {
				return err
			}
		}
		if _, err := s.run(ctx, each); err != nil {
			return err
		}
	}
	return nil
}

// stage opens the transaction and queues its statements, once.
func (s *Session) stage(ctx context.Context, p *apply.Plan) error {
	if s.staged {
		return nil
	}
	if err := s.use(ctx, p.Difference.Domain); err != nil {
		return err
	}
	for _, each := range append([]statement.Statement{&statement.Begin{}}, p.Transaction...) {
		if _, err := s.run(ctx, each); err != nil {
			return s.explained(ctx, p, err)
		}
	}
	s.staged = true
	return nil
}

// explained returns failure.DomainChanged in place of a refusal that somebody else may have caused.
func (s *Session) explained(ctx context.Context, p *apply.Plan, refusal error) error {
	if err := s.unchanged(ctx, p.Prepared); errors.Is(err, failure.CodeDomainChanged) {
		return err
	}
	return refusal
}

func (s *Session) unchanged(ctx context.Context, expected *apply.Domain) error {
	name := expected.Name()
	present, err := s.read(ctx, name)
	if err == nil && !present.Equal(expected) {
		return &failure.DomainChanged{Domain: name}
	}
	return err
}

func (s *Session) read(ctx context.Context, name string) (*apply.Domain, error) {
	result, err := s.run(ctx, &statement.ShowCreateDomain{Name: name})
	switch {
	case errors.Is(err, failure.CodeUnknownDomain):
		return apply.DomainOf(name, "")
	case err != nil:
		return nil, err
	}
	return apply.DomainOf(name, strings.Join(result.Lines, "\n"))
}

func (s *Session) use(ctx context.Context, name string) error {
	if s.Client.Domain() == name {
		return nil
	}
	result, err := s.Client.SelectDomain(ctx, name)
	return problemOf("", result, err)
}

// document decodes the answer to a read.
func (s *Session) document(ctx context.Context, read statement.Statement, into any) error {
	result, err := s.run(ctx, read)
	if err != nil {
		return err
	}
	return json.Unmarshal([]byte(result.Document), into)
}

func (s *Session) run(ctx context.Context, one statement.Statement) (*client.Result, error) {
	if upload, is := one.(*statement.UploadResource); is {
		result, err := s.Client.Upload(ctx, upload.Name, upload.Directory)
		return result, problemOf("", result, err)
	}
	text := grammar.RenderStatement(one)
	result, err := s.Client.Run(ctx, client.Command{Text: text, Wait: s.Wait})
	_, keeps := one.(*statement.SetDomainText)
	if create, is := one.(*statement.CreateModel); keeps || is && create.Model.ModelKind() == model.KindClient {
		text = "" // No excerpt shows CONFIG values.
	}
	return result, problemOf(text, result, err)
}

// problemOf returns why a request has not completed, as an *output.Problem; nil when it has.
func problemOf(text string, result *client.Result, err error) error {
	switch {
	case err != nil:
		return output.Because(text, err)
	case result.Err() != nil:
		return output.Refused(text, 0, result)
	}
	return nil
}
