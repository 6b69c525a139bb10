package contract

import (
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/net/httprule"
)

// request checks the written parts of an HTTP request; computed ones are checked row by row.
func (r *resolver) request(m *model.HTTPSink, resolved *Emitter) {
	r.requestLine("sink", m.Method, m.Path, resolved.Codec != nil)
	if resolved.Model.Batch != nil && MediaType(resolved.Codec) != jsonType {
		r.report.Add("batch", &failure.MisplacedClause{Clause: "BATCH", Requirement: "needs a JSON codec for TO HTTP"})
	}
	r.requestHeaders(resolved.Model.Construction.Invoke)
}

func (r *resolver) requestLine(owner string, method, path model.Expression, body bool) {
	if method, ok := method.(*model.StringLiteral); ok {
		if requirement := httprule.MethodFault(method.Value, body); requirement != "" {
			r.report.Add(owner+".method", &failure.UnfitRequest{Part: "METHOD '" + method.Value + "'", Requirement: requirement})
		}
	}
	if path, ok := path.(*model.StringLiteral); ok {
		if requirement := httprule.PathFault(path.Value); requirement != "" {
			r.report.Add(owner+".path", &failure.UnfitRequest{Part: "PATH", Requirement: requirement})
		}
	}
}

const (
	jsonType = "application/json"
	textType = "text/plain; charset=utf-8"
	csvType  = "text/csv; charset=utf-8"
)

// MediaType returns the media type of the payloads of a codec; empty for nil.
func MediaType(codec *Codec) string {
	if codec == nil {
		return ""
	}
	switch wire := codec.Model.Wire.(type) {
	case *model.WireJSON:
		return jsonType
	case *model.WireCBOR:
		return documentTypes[model.DocumentFormatCbor]
	case *model.WireNative:
		return documentTypes[wire.Format]
	case *model.WireProtobuf:
		return "application/x-protobuf"
	case *model.WireText:
		if wire.Format == model.TextFormatCsv {
			return csvType
		}
		return textType
	case *model.WireSyslog:
		return textType
	case *model.WireAVRO:
	}
	return "application/octet-stream"
}

var documentTypes = map[model.DocumentFormat]string{
	model.DocumentFormatJson: jsonType, model.DocumentFormatYaml: "application/yaml", model.DocumentFormatToml: "application/toml",
	model.DocumentFormatXml: "application/xml", model.DocumentFormatCbor: "application/cbor",
}

// requestHeaders checks the number, the written names and the written size of headers.
func (r *resolver) requestHeaders(invocations []model.Invocation) {
	if len(invocations) > httprule.MaximumHeaders {
		r.report.Add(at("construction", ".invoke", httprule.MaximumHeaders), &failure.UnfitRequest{Part: "INVOKE", Requirement: "must not write more than 128 headers"})
	}
	size := 0
	for i, call := range invocations {
		path := at("construction", ".invoke", i)
		for j, argument := range call.Arguments {
			literal, ok := argument.(*model.StringLiteral)
			if !ok {
				continue
			}
			size += len(literal.Value)
			if j > 0 {
				continue
			}
			if requirement := httprule.NameFault(literal.Value); requirement != "" {
				r.report.Add(at(path, ".arguments", 0), &failure.UnfitRequest{Part: "header '" + literal.Value + "'", Requirement: requirement})
			}
		}
	}
	if size > httprule.MaximumHeaderBytes {
		r.report.Add("construction.invoke[0]", &failure.UnfitRequest{Part: "INVOKE", Requirement: "must not write more than 32 KiB of headers"})
	}
}
