package contract

import (
	"strings"

	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/net/httprule"
	"nervix/runtime/store/content"
)

// VisitClient accepts any settings: templates are expanded and settings are read where the client
// is activated. What a source or sink needs of them by its own clauses is checked there.
func (r *resolver) VisitClient(m *model.Client) Contract {
	if m.Signaling != "" {
		if m.Type != model.ClientTypeWebsockets {
			r.report.Add("signaling", &failure.MisplacedClause{Clause: "WITH SIGNALING PROTOCOL", Requirement: "needs TYPE WEBSOCKETS"})
		}
		lookup[*model.SignalingProtocol](r, model.KindSignalingProtocol, m.Signaling)
	}
	return &Static{}
}

// VisitVhost checks that host names are distinct.
func (r *resolver) VisitVhost(m *model.Vhost) Contract {
	if len(m.Hosts) == 0 {
		r.report.Add("hosts", &failure.MissingPart{Part: "host name"})
	}
	seen := make(map[string]bool, len(m.Hosts))
	for i, host := range m.Hosts {
		if seen[host] {
			r.report.Add(at("", "hosts", i), &failure.DuplicateItem{Item: "host name", Name: host})
		}
		seen[host] = true
	}
	return &Static{}
}

// VisitEndpoint checks the path and the protocol.
func (r *resolver) VisitEndpoint(m *model.Endpoint) Contract {
	if len(m.Path) == 0 || m.Path[0] != '/' {
		r.report.Add("path", &failure.OutOfRange{Subject: "PATH", Requirement: "must start with '/'"})
	}
	if m.Signaling != "" && m.Type != model.EndpointTypeWebsockets {
		r.report.Add("signaling", &failure.MisplacedClause{Clause: "WITH SIGNALING PROTOCOL", Requirement: "needs TYPE WEBSOCKETS"})
	}
	found, _ := r.models.Find(model.Key{Kind: model.KindVhost, Name: m.Vhost})
	if vhost, is := found.(*model.Vhost); is && vhost.TLS == nil && m.Requires == model.CredentialCertificate {
		r.report.Add("requires", &failure.MisplacedClause{Clause: "REQUIRE CLIENT CERTIFICATE", Requirement: "needs a vhost WITH TLS"})
	}
	if m.Requires == model.CredentialSignature {
		r.signature(m)
	}
	return &Static{}
}

func (r *resolver) signature(m *model.Endpoint) {
	if m.Signature == nil {
		r.report.Add("requires", &failure.MissingPart{Part: "HEADER"})
		return
	}
	if m.Type != model.EndpointTypeHTTP {
		r.report.Add("requires", &failure.MisplacedClause{Clause: "REQUIRE SIGNATURE", Requirement: "needs TYPE HTTP, because it signs a body"})
	}
	if fault := httprule.NameFault(m.Signature.Header); fault != "" {
		r.report.Add("signature.header", &failure.OutOfRange{Subject: "HEADER", Requirement: fault})
	}
	if fault := content.SecretNameFault(m.Signature.Secret); fault != "" {
		r.report.Add("signature.secret", &failure.OutOfRange{Subject: "SECRET", Requirement: "must name a file: " + fault})
	}
}

// VisitSignalingProtocol checks the steps of a handshake: it sends and awaits something, and its
// programs compile. Programs of later steps read what CAPTURE kept as $state.
func (r *resolver) VisitSignalingProtocol(m *model.SignalingProtocol) Contract {
	r.programs("fail", m.Fail, "$state")
	sends, waits := false, false
	for i, step := range m.Steps {
		path := at("", "steps", i)
		switch step := step.(type) {
		case *model.SignalingSend:
			sends = sends || len(step.Programs) > 0
			r.programs(path+".programs", step.Programs, "$state")
		case *model.SignalingWait:
			waits = waits || len(step.Matchers) > 0
			r.wait(path, step)
		}
	}
	last := "steps"
	if len(m.Steps) > 0 {
		last = at("", "steps", len(m.Steps)-1)
	}
	if !sends && !waits {
		r.report.Add(last, &failure.MissingPart{Part: "SEND JAQ"})
	}
	if !waits && len(m.Fail) > 0 { // only a stage that waits shows frames to the guards
		r.report.Add(last, &failure.MissingPart{Part: "WAIT JAQ"})
	}
	r.positive("timeout", "TIMEOUT", m.Timeout.Nanoseconds)
	if m.Frames != model.SignalingFormatProtobuf {
		return &Static{}
	}
	if m.Protobuf == nil {
		r.report.Add("protobuf", &failure.MisplacedClause{Clause: "USING RESOURCE", Requirement: "is required for FORMAT PROTOBUF"})
		return &Static{}
	}
	r.external("protobuf.send_message", "SEND MESSAGE", strings.TrimSpace(m.Protobuf.SendMessage))
	r.external("protobuf.wait_message", "WAIT MESSAGE", strings.TrimSpace(m.Protobuf.WaitMessage))
	return &Static{}
}

func (r *resolver) wait(path string, step *model.SignalingWait) {
	r.programs(path+".matchers", step.Matchers, "$state")
	r.programs(path+".fail", step.Fail, "$state")
	if step.Capture == nil {
		return
	}
	if len(step.Matchers) != 1 {
		r.report.Add(path+".capture", &failure.MisplacedClause{Clause: "CAPTURE", Requirement: "needs exactly one matcher"})
	}
	r.program(path+".capture", *step.Capture, "$state")
}
