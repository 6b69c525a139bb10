// Code generated from spec/ by go generate. DO NOT EDIT.

package failure

import (
	"strconv"
	"time"
)

// Area connector: failures of connectors to external systems. Texts name settings, never their values.

// ConnectorSettingMissing reports: a setting that the system requires is absent.
//
// Code connector_setting_missing, class External.
type ConnectorSettingMissing struct {
	Client  string
	Setting string
	cause   error
}

// Message gives the text of the failure itself.
func (f *ConnectorSettingMissing) Message() string {
	return "client '" + f.Client + "' needs the setting '" + f.Setting + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ConnectorSettingMissing) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives connector_setting_missing.
func (f *ConnectorSettingMissing) Code() Code {
	return CodeConnectorSettingMissing
}

// Class gives External.
func (f *ConnectorSettingMissing) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *ConnectorSettingMissing) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *ConnectorSettingMissing) Fields() []Field {
	return []Field{
		{"Client", f.Client},
		{"Setting", f.Setting},
	}
}

// Unwrap gives the cause, or nil.
func (f *ConnectorSettingMissing) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ConnectorSettingMissing) Is(target error) bool {
	return target == CodeConnectorSettingMissing || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *ConnectorSettingMissing) WithCause(cause error) *ConnectorSettingMissing {
	f.cause = cause
	return f
}

// ConnectorSetting reports: a setting has a value that the connector cannot use.
//
// Code connector_setting, class External.
type ConnectorSetting struct {
	Client  string
	Setting string
	// Reason: the rule it breaks, as a predicate, without the value.
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *ConnectorSetting) Message() string {
	return "client '" + f.Client + "': setting '" + f.Setting + "' " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ConnectorSetting) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives connector_setting.
func (f *ConnectorSetting) Code() Code {
	return CodeConnectorSetting
}

// Class gives External.
func (f *ConnectorSetting) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *ConnectorSetting) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *ConnectorSetting) Fields() []Field {
	return []Field{
		{"Client", f.Client},
		{"Setting", f.Setting},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *ConnectorSetting) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ConnectorSetting) Is(target error) bool {
	return target == CodeConnectorSetting || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *ConnectorSetting) WithCause(cause error) *ConnectorSetting {
	f.cause = cause
	return f
}

// ClientTemplate reports: a template of a client cannot be expanded where the client is used.
//
// Code client_template, class External.
type ClientTemplate struct {
	Client  string
	Setting string
	// Reason: what is wrong, as a predicate, without the value.
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *ClientTemplate) Message() string {
	return "client '" + f.Client + "': the template in setting '" + f.Setting + "' " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ClientTemplate) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives client_template.
func (f *ClientTemplate) Code() Code {
	return CodeClientTemplate
}

// Class gives External.
func (f *ClientTemplate) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *ClientTemplate) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *ClientTemplate) Fields() []Field {
	return []Field{
		{"Client", f.Client},
		{"Setting", f.Setting},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *ClientTemplate) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ClientTemplate) Is(target error) bool {
	return target == CodeClientTemplate || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *ClientTemplate) WithCause(cause error) *ClientTemplate {
	f.cause = cause
	return f
}

// SourceNotStarted reports: the client of a source cannot be used as it is; it is tried again
// with backoff.
//
// Code source_not_started, class External.
type SourceNotStarted struct {
	Ingestor string
	cause    error
}

// Message gives the text of the failure itself.
func (f *SourceNotStarted) Message() string {
	return "failed to initialize ingestor '" + f.Ingestor + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *SourceNotStarted) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives source_not_started.
func (f *SourceNotStarted) Code() Code {
	return CodeSourceNotStarted
}

// Class gives External.
func (f *SourceNotStarted) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *SourceNotStarted) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *SourceNotStarted) Fields() []Field {
	return []Field{
		{"Ingestor", f.Ingestor},
	}
}

// Unwrap gives the cause, or nil.
func (f *SourceNotStarted) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *SourceNotStarted) Is(target error) bool {
	return target == CodeSourceNotStarted || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *SourceNotStarted) WithCause(cause error) *SourceNotStarted {
	f.cause = cause
	return f
}

// SinkNotStarted reports: the client of a sink cannot be used as it is; it is tried again with
// every delivery.
//
// Code sink_not_started, class External.
type SinkNotStarted struct {
	Emitter string
	cause   error
}

// Message gives the text of the failure itself.
func (f *SinkNotStarted) Message() string {
	return "failed to initialize emitter '" + f.Emitter + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *SinkNotStarted) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives sink_not_started.
func (f *SinkNotStarted) Code() Code {
	return CodeSinkNotStarted
}

// Class gives External.
func (f *SinkNotStarted) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *SinkNotStarted) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *SinkNotStarted) Fields() []Field {
	return []Field{
		{"Emitter", f.Emitter},
	}
}

// Unwrap gives the cause, or nil.
func (f *SinkNotStarted) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *SinkNotStarted) Is(target error) bool {
	return target == CodeSinkNotStarted || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *SinkNotStarted) WithCause(cause error) *SinkNotStarted {
	f.cause = cause
	return f
}

// SlowConsumer reports: a source without flow control overran its bounded buffer.
//
// Code slow_consumer, class Limit.
type SlowConsumer struct {
	Ingestor string
	// Dropped: messages lost since the start of the source.
	Dropped uint64
	cause   error
}

// Message gives the text of the failure itself.
func (f *SlowConsumer) Message() string {
	return "ingestor '" + f.Ingestor + "' did not keep up: " + strconv.FormatUint(f.Dropped, 10) + " messages were dropped"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *SlowConsumer) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives slow_consumer.
func (f *SlowConsumer) Code() Code {
	return CodeSlowConsumer
}

// Class gives Limit.
func (f *SlowConsumer) Class() Class {
	return ClassLimit
}

// Hint gives an empty text: there is no advice for this failure.
func (f *SlowConsumer) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *SlowConsumer) Fields() []Field {
	return []Field{
		{"Ingestor", f.Ingestor},
		{"Dropped", strconv.FormatUint(f.Dropped, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *SlowConsumer) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *SlowConsumer) Is(target error) bool {
	return target == CodeSlowConsumer || target == ClassLimit
}

// WithCause records what led to the failure and gives the failure back.
func (f *SlowConsumer) WithCause(cause error) *SlowConsumer {
	f.cause = cause
	return f
}

// HoldOverflow reports: messages arrived during a hold and the quiesce mode dropped them.
//
// Code hold_overflow, class Limit. Basis: CP-224.
type HoldOverflow struct {
	Ingestor string
	Dropped  uint64
	cause    error
}

// Message gives the text of the failure itself.
func (f *HoldOverflow) Message() string {
	return "a hold of ingestor '" + f.Ingestor + "' dropped " + strconv.FormatUint(f.Dropped, 10) + " messages"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *HoldOverflow) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives hold_overflow.
func (f *HoldOverflow) Code() Code {
	return CodeHoldOverflow
}

// Class gives Limit.
func (f *HoldOverflow) Class() Class {
	return ClassLimit
}

// Hint gives an empty text: there is no advice for this failure.
func (f *HoldOverflow) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *HoldOverflow) Fields() []Field {
	return []Field{
		{"Ingestor", f.Ingestor},
		{"Dropped", strconv.FormatUint(f.Dropped, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *HoldOverflow) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *HoldOverflow) Is(target error) bool {
	return target == CodeHoldOverflow || target == ClassLimit
}

// WithCause records what led to the failure and gives the failure back.
func (f *HoldOverflow) WithCause(cause error) *HoldOverflow {
	f.cause = cause
	return f
}

// SourceGap reports: a source has learnt that its system had records for it which it will never
// get. It goes on behind them.
//
// Code source_gap, class External.
type SourceGap struct {
	// Reason: what is missing, and why.
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *SourceGap) Message() string {
	return "the source has a gap: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *SourceGap) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives source_gap.
func (f *SourceGap) Code() Code {
	return CodeSourceGap
}

// Class gives External.
func (f *SourceGap) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *SourceGap) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *SourceGap) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *SourceGap) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *SourceGap) Is(target error) bool {
	return target == CodeSourceGap || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *SourceGap) WithCause(cause error) *SourceGap {
	f.cause = cause
	return f
}

// NoOffset reports: nobody says where a Kafka partition is to be read from.
//
// Code no_offset, class External.
type NoOffset struct {
	Topic string
	cause error
}

// Message gives the text of the failure itself.
func (f *NoOffset) Message() string {
	return "topic '" + f.Topic + "' has a partition without a usable committed offset, and auto.offset.reset is error"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *NoOffset) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives no_offset.
func (f *NoOffset) Code() Code {
	return CodeNoOffset
}

// Class gives External.
func (f *NoOffset) Class() Class {
	return ClassExternal
}

// Hint advises what to do.
func (f *NoOffset) Hint() string {
	return "commit an offset, or set auto.offset.reset to earliest or latest"
}

// Fields lists the non-sensitive subject fields.
func (f *NoOffset) Fields() []Field {
	return []Field{
		{"Topic", f.Topic},
	}
}

// Unwrap gives the cause, or nil.
func (f *NoOffset) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *NoOffset) Is(target error) bool {
	return target == CodeNoOffset || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *NoOffset) WithCause(cause error) *NoOffset {
	f.cause = cause
	return f
}

// BrokerRefusal reports: a broker turned down a login, a subscription or a publication; it is
// asked again with backoff.
//
// Code broker_refusal, class External.
type BrokerRefusal struct {
	Request string
	Reason  string
	cause   error
}

// Message gives the text of the failure itself.
func (f *BrokerRefusal) Message() string {
	return "the broker refused " + f.Request + ": " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *BrokerRefusal) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives broker_refusal.
func (f *BrokerRefusal) Code() Code {
	return CodeBrokerRefusal
}

// Class gives External.
func (f *BrokerRefusal) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *BrokerRefusal) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *BrokerRefusal) Fields() []Field {
	return []Field{
		{"Request", f.Request},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *BrokerRefusal) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *BrokerRefusal) Is(target error) bool {
	return target == CodeBrokerRefusal || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *BrokerRefusal) WithCause(cause error) *BrokerRefusal {
	f.cause = cause
	return f
}

// BrokerProtocol reports: what arrives on a connection to a broker is not of its protocol.
//
// Code broker_protocol, class External.
type BrokerProtocol struct {
	Protocol string
	Reason   string
	cause    error
}

// Message gives the text of the failure itself.
func (f *BrokerProtocol) Message() string {
	return "the other side does not keep to " + f.Protocol + ": " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *BrokerProtocol) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives broker_protocol.
func (f *BrokerProtocol) Code() Code {
	return CodeBrokerProtocol
}

// Class gives External.
func (f *BrokerProtocol) Class() Class {
	return ClassExternal
}

// Hint advises what to do.
func (f *BrokerProtocol) Hint() string {
	return "check the port, and whether it expects TLS"
}

// Fields lists the non-sensitive subject fields.
func (f *BrokerProtocol) Fields() []Field {
	return []Field{
		{"Protocol", f.Protocol},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *BrokerProtocol) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *BrokerProtocol) Is(target error) bool {
	return target == CodeBrokerProtocol || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *BrokerProtocol) WithCause(cause error) *BrokerProtocol {
	f.cause = cause
	return f
}

// InvalidTopic reports: a broker does not allow a topic or a topic filter, or refuses a topic
// that a row has computed.
//
// Code invalid_topic, class External.
type InvalidTopic struct {
	Topic string
	// Reason: the rule it breaks, as a predicate.
	Reason string
	// Kind: such as MQTT topic or NATS subject.
	Kind  string
	cause error
}

// Message gives the text of the failure itself.
func (f *InvalidTopic) Message() string {
	return "the " + f.Kind + " '" + f.Topic + "' " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *InvalidTopic) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives invalid_topic.
func (f *InvalidTopic) Code() Code {
	return CodeInvalidTopic
}

// Class gives External.
func (f *InvalidTopic) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *InvalidTopic) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *InvalidTopic) Fields() []Field {
	return []Field{
		{"Topic", f.Topic},
		{"Reason", f.Reason},
		{"Kind", f.Kind},
	}
}

// Unwrap gives the cause, or nil.
func (f *InvalidTopic) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *InvalidTopic) Is(target error) bool {
	return target == CodeInvalidTopic || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *InvalidTopic) WithCause(cause error) *InvalidTopic {
	f.cause = cause
	return f
}

// MessageDeclined reports: a broker refused one record definitively.
//
// Code message_declined, class Row.
type MessageDeclined struct {
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *MessageDeclined) Message() string {
	return "the broker does not take the message: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *MessageDeclined) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives message_declined.
func (f *MessageDeclined) Code() Code {
	return CodeMessageDeclined
}

// Class gives Row.
func (f *MessageDeclined) Class() Class {
	return ClassRow
}

// Hint gives an empty text: there is no advice for this failure.
func (f *MessageDeclined) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *MessageDeclined) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *MessageDeclined) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *MessageDeclined) Is(target error) bool {
	return target == CodeMessageDeclined || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *MessageDeclined) WithCause(cause error) *MessageDeclined {
	f.cause = cause
	return f
}

// NoStream reports: a confirming NATS emitter needs a JetStream stream on its subject.
//
// Code no_stream, class External.
type NoStream struct {
	Subject string
	cause   error
}

// Message gives the text of the failure itself.
func (f *NoStream) Message() string {
	return "no stream found for given subject '" + f.Subject + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *NoStream) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives no_stream.
func (f *NoStream) Code() Code {
	return CodeNoStream
}

// Class gives External.
func (f *NoStream) Class() Class {
	return ClassExternal
}

// Hint advises what to do.
func (f *NoStream) Hint() string {
	return "create the stream; publishing continues then"
}

// Fields lists the non-sensitive subject fields.
func (f *NoStream) Fields() []Field {
	return []Field{
		{"Subject", f.Subject},
	}
}

// Unwrap gives the cause, or nil.
func (f *NoStream) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *NoStream) Is(target error) bool {
	return target == CodeNoStream || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *NoStream) WithCause(cause error) *NoStream {
	f.cause = cause
	return f
}

// InvalidHeader reports: a header cannot be written to the sink.
//
// Code invalid_header, class Row.
type InvalidHeader struct {
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *InvalidHeader) Message() string {
	return "a message header is not valid: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *InvalidHeader) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives invalid_header.
func (f *InvalidHeader) Code() Code {
	return CodeInvalidHeader
}

// Class gives Row.
func (f *InvalidHeader) Class() Class {
	return ClassRow
}

// Hint gives an empty text: there is no advice for this failure.
func (f *InvalidHeader) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *InvalidHeader) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *InvalidHeader) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *InvalidHeader) Is(target error) bool {
	return target == CodeInvalidHeader || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *InvalidHeader) WithCause(cause error) *InvalidHeader {
	f.cause = cause
	return f
}

// InvalidRequest reports: a record gives a method or a path that HTTP cannot carry.
//
// Code invalid_request, class Row.
type InvalidRequest struct {
	// Part: method or path.
	Part string
	// Requirement: the rule as a predicate, without the value.
	Requirement string
	cause       error
}

// Message gives the text of the failure itself.
func (f *InvalidRequest) Message() string {
	return "the " + f.Part + " of the request " + f.Requirement
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *InvalidRequest) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives invalid_request.
func (f *InvalidRequest) Code() Code {
	return CodeInvalidRequest
}

// Class gives Row.
func (f *InvalidRequest) Class() Class {
	return ClassRow
}

// Hint gives an empty text: there is no advice for this failure.
func (f *InvalidRequest) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *InvalidRequest) Fields() []Field {
	return []Field{
		{"Part", f.Part},
		{"Requirement", f.Requirement},
	}
}

// Unwrap gives the cause, or nil.
func (f *InvalidRequest) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *InvalidRequest) Is(target error) bool {
	return target == CodeInvalidRequest || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *InvalidRequest) WithCause(cause error) *InvalidRequest {
	f.cause = cause
	return f
}

// RequestRefused reports: an HTTP server gave an answer that a repetition would not change.
//
// Code request_refused, class Row.
type RequestRefused struct {
	// Status: number and standard name.
	Status string
	cause  error
}

// Message gives the text of the failure itself.
func (f *RequestRefused) Message() string {
	return "the server refused the request with status " + f.Status
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *RequestRefused) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives request_refused.
func (f *RequestRefused) Code() Code {
	return CodeRequestRefused
}

// Class gives Row.
func (f *RequestRefused) Class() Class {
	return ClassRow
}

// Hint gives an empty text: there is no advice for this failure.
func (f *RequestRefused) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *RequestRefused) Fields() []Field {
	return []Field{
		{"Status", f.Status},
	}
}

// Unwrap gives the cause, or nil.
func (f *RequestRefused) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *RequestRefused) Is(target error) bool {
	return target == CodeRequestRefused || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *RequestRefused) WithCause(cause error) *RequestRefused {
	f.cause = cause
	return f
}

// UnwantedStatus reports: an HTTP server gave an answer after which it is asked again.
//
// Code unwanted_status, class External.
type UnwantedStatus struct {
	// Status: number and standard name.
	Status string
	cause  error
}

// Message gives the text of the failure itself.
func (f *UnwantedStatus) Message() string {
	return "the server answered with status " + f.Status
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnwantedStatus) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unwanted_status.
func (f *UnwantedStatus) Code() Code {
	return CodeUnwantedStatus
}

// Class gives External.
func (f *UnwantedStatus) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *UnwantedStatus) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *UnwantedStatus) Fields() []Field {
	return []Field{
		{"Status", f.Status},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnwantedStatus) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnwantedStatus) Is(target error) bool {
	return target == CodeUnwantedStatus || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnwantedStatus) WithCause(cause error) *UnwantedStatus {
	f.cause = cause
	return f
}

// SignalingFailed reports: the handshake of a WebSocket ended before its last step, and the
// socket was closed.
//
// Code signaling_failed, class External.
type SignalingFailed struct {
	Protocol string
	Reason   string
	cause    error
}

// Message gives the text of the failure itself.
func (f *SignalingFailed) Message() string {
	return "signaling protocol '" + f.Protocol + "' failed: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *SignalingFailed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives signaling_failed.
func (f *SignalingFailed) Code() Code {
	return CodeSignalingFailed
}

// Class gives External.
func (f *SignalingFailed) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *SignalingFailed) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *SignalingFailed) Fields() []Field {
	return []Field{
		{"Protocol", f.Protocol},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *SignalingFailed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *SignalingFailed) Is(target error) bool {
	return target == CodeSignalingFailed || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *SignalingFailed) WithCause(cause error) *SignalingFailed {
	f.cause = cause
	return f
}

// MessageTooLarge reports: the size of one record was refused definitively.
//
// Code message_too_large, class Row.
type MessageTooLarge struct {
	cause error
}

// Message gives the text of the failure itself.
func (f *MessageTooLarge) Message() string {
	return "the message is larger than the sink accepts"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *MessageTooLarge) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives message_too_large.
func (f *MessageTooLarge) Code() Code {
	return CodeMessageTooLarge
}

// Class gives Row.
func (f *MessageTooLarge) Class() Class {
	return ClassRow
}

// Hint gives an empty text: there is no advice for this failure.
func (f *MessageTooLarge) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *MessageTooLarge) Fields() []Field {
	return nil
}

// Unwrap gives the cause, or nil.
func (f *MessageTooLarge) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *MessageTooLarge) Is(target error) bool {
	return target == CodeMessageTooLarge || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *MessageTooLarge) WithCause(cause error) *MessageTooLarge {
	f.cause = cause
	return f
}

// RowRefused reports: a database refuses the values of one row.
//
// Code row_refused, class Row.
type RowRefused struct {
	Table string
	// Reason: the rule and the column or constraint, without the values.
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *RowRefused) Message() string {
	return "table '" + f.Table + "' does not take the row: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *RowRefused) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives row_refused.
func (f *RowRefused) Code() Code {
	return CodeRowRefused
}

// Class gives Row.
func (f *RowRefused) Class() Class {
	return ClassRow
}

// Hint gives an empty text: there is no advice for this failure.
func (f *RowRefused) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *RowRefused) Fields() []Field {
	return []Field{
		{"Table", f.Table},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *RowRefused) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *RowRefused) Is(target error) bool {
	return target == CodeRowRefused || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *RowRefused) WithCause(cause error) *RowRefused {
	f.cause = cause
	return f
}

// UnfitLocation reports: files cannot be written or listed at the place that a step names.
//
// Code unfit_location, class External.
type UnfitLocation struct {
	Location string
	// Reason: the rule it breaks, as a predicate.
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *UnfitLocation) Message() string {
	return "LOCATION '" + f.Location + "' " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnfitLocation) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unfit_location.
func (f *UnfitLocation) Code() Code {
	return CodeUnfitLocation
}

// Class gives External.
func (f *UnfitLocation) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *UnfitLocation) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *UnfitLocation) Fields() []Field {
	return []Field{
		{"Location", f.Location},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnfitLocation) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnfitLocation) Is(target error) bool {
	return target == CodeUnfitLocation || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnfitLocation) WithCause(cause error) *UnfitLocation {
	f.cause = cause
	return f
}

// UnfitTable reports: a table is missing, or its columns do not fit. The rows wait.
//
// Code unfit_table, class External.
type UnfitTable struct {
	Table string
	// Reason: what is wrong, as a predicate.
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *UnfitTable) Message() string {
	return "table '" + f.Table + "' " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnfitTable) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unfit_table.
func (f *UnfitTable) Code() Code {
	return CodeUnfitTable
}

// Class gives External.
func (f *UnfitTable) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *UnfitTable) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *UnfitTable) Fields() []Field {
	return []Field{
		{"Table", f.Table},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnfitTable) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnfitTable) Is(target error) bool {
	return target == CodeUnfitTable || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnfitTable) WithCause(cause error) *UnfitTable {
	f.cause = cause
	return f
}

// StorageRefusal reports: an object store, a catalogue or their login turned a request down; it
// is asked again with backoff.
//
// Code storage_refusal, class External.
type StorageRefusal struct {
	Service string
	// Status: number, standard name and the code of the service.
	Status string
	cause  error
}

// Message gives the text of the failure itself.
func (f *StorageRefusal) Message() string {
	return f.Service + " answered with status " + f.Status
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *StorageRefusal) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives storage_refusal.
func (f *StorageRefusal) Code() Code {
	return CodeStorageRefusal
}

// Class gives External.
func (f *StorageRefusal) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *StorageRefusal) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *StorageRefusal) Fields() []Field {
	return []Field{
		{"Service", f.Service},
		{"Status", f.Status},
	}
}

// Unwrap gives the cause, or nil.
func (f *StorageRefusal) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *StorageRefusal) Is(target error) bool {
	return target == CodeStorageRefusal || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *StorageRefusal) WithCause(cause error) *StorageRefusal {
	f.cause = cause
	return f
}

// HostIdentityDenied reports: a client has host_identity, and the node that runs its step does
// not allow that.
//
// Code host_identity_denied, class External.
type HostIdentityDenied struct {
	Domain string
	cause  error
}

// Message gives the text of the failure itself.
func (f *HostIdentityDenied) Message() string {
	return "domain '" + f.Domain + "' may not use the identity of this host; name the domain in --host-identity-domains on every node, or give the client a key"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *HostIdentityDenied) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives host_identity_denied.
func (f *HostIdentityDenied) Code() Code {
	return CodeHostIdentityDenied
}

// Class gives External.
func (f *HostIdentityDenied) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *HostIdentityDenied) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *HostIdentityDenied) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
	}
}

// Unwrap gives the cause, or nil.
func (f *HostIdentityDenied) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *HostIdentityDenied) Is(target error) bool {
	return target == CodeHostIdentityDenied || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *HostIdentityDenied) WithCause(cause error) *HostIdentityDenied {
	f.cause = cause
	return f
}

// HostTokenWithheld reports: whoever receives a bearer token can use it anywhere.
//
// Code host_token_withheld, class External.
type HostTokenWithheld struct {
	Origin string
	Cloud  string
	cause  error
}

// Message gives the text of the failure itself.
func (f *HostTokenWithheld) Message() string {
	return f.Origin + " does not get the token of this host, because it is neither an address of " + f.Cloud + " nor in the server's --host-identity-endpoints"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *HostTokenWithheld) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives host_token_withheld.
func (f *HostTokenWithheld) Code() Code {
	return CodeHostTokenWithheld
}

// Class gives External.
func (f *HostTokenWithheld) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *HostTokenWithheld) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *HostTokenWithheld) Fields() []Field {
	return []Field{
		{"Origin", f.Origin},
		{"Cloud", f.Cloud},
	}
}

// Unwrap gives the cause, or nil.
func (f *HostTokenWithheld) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *HostTokenWithheld) Is(target error) bool {
	return target == CodeHostTokenWithheld || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *HostTokenWithheld) WithCause(cause error) *HostTokenWithheld {
	f.cause = cause
	return f
}

// HostIdentityUnavailable reports: the host or pod has no cloud identity, or its login failed; it
// is tried again with backoff.
//
// Code host_identity_unavailable, class External.
type HostIdentityUnavailable struct {
	Cloud string
	// Reason: statuses and codes, without the text of an answer.
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *HostIdentityUnavailable) Message() string {
	return "this host got no credentials of " + f.Cloud + ": " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *HostIdentityUnavailable) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives host_identity_unavailable.
func (f *HostIdentityUnavailable) Code() Code {
	return CodeHostIdentityUnavailable
}

// Class gives External.
func (f *HostIdentityUnavailable) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *HostIdentityUnavailable) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *HostIdentityUnavailable) Fields() []Field {
	return []Field{
		{"Cloud", f.Cloud},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *HostIdentityUnavailable) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *HostIdentityUnavailable) Is(target error) bool {
	return target == CodeHostIdentityUnavailable || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *HostIdentityUnavailable) WithCause(cause error) *HostIdentityUnavailable {
	f.cause = cause
	return f
}

// UnfitForObject reports: a record has a line break, or its partition makes too long a name.
//
// Code unfit_for_object, class Row.
type UnfitForObject struct {
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *UnfitForObject) Message() string {
	return "no object can hold the record: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnfitForObject) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unfit_for_object.
func (f *UnfitForObject) Code() Code {
	return CodeUnfitForObject
}

// Class gives Row.
func (f *UnfitForObject) Class() Class {
	return ClassRow
}

// Hint gives an empty text: there is no advice for this failure.
func (f *UnfitForObject) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *UnfitForObject) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnfitForObject) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnfitForObject) Is(target error) bool {
	return target == CodeUnfitForObject || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnfitForObject) WithCause(cause error) *UnfitForObject {
	f.cause = cause
	return f
}

// EveryRowRefused reports: a warning: no row gets through, so the fault is probably not that of
// the rows.
//
// Code every_row_refused, class External.
type EveryRowRefused struct {
	cause error
}

// Message gives the text of the failure itself.
func (f *EveryRowRefused) Message() string {
	return "the sink refuses every row, and they go to ON MESSAGE ERROR"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *EveryRowRefused) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives every_row_refused.
func (f *EveryRowRefused) Code() Code {
	return CodeEveryRowRefused
}

// Class gives External.
func (f *EveryRowRefused) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *EveryRowRefused) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *EveryRowRefused) Fields() []Field {
	return nil
}

// Unwrap gives the cause, or nil.
func (f *EveryRowRefused) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *EveryRowRefused) Is(target error) bool {
	return target == CodeEveryRowRefused || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *EveryRowRefused) WithCause(cause error) *EveryRowRefused {
	f.cause = cause
	return f
}

// Unconfirmed reports: a confirmation did not arrive in time; the message is sent again.
//
// Code unconfirmed, class External.
type Unconfirmed struct {
	Waited time.Duration
	cause  error
}

// Message gives the text of the failure itself.
func (f *Unconfirmed) Message() string {
	return "the sink did not confirm the message within " + f.Waited.String()
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *Unconfirmed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unconfirmed.
func (f *Unconfirmed) Code() Code {
	return CodeUnconfirmed
}

// Class gives External.
func (f *Unconfirmed) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *Unconfirmed) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *Unconfirmed) Fields() []Field {
	return []Field{
		{"Waited", f.Waited.String()},
	}
}

// Unwrap gives the cause, or nil.
func (f *Unconfirmed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *Unconfirmed) Is(target error) bool {
	return target == CodeUnconfirmed || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *Unconfirmed) WithCause(cause error) *Unconfirmed {
	f.cause = cause
	return f
}

// ConnectorMissing reports: the build of the server does not hold the connector.
//
// Code connector_missing, class Unsupported.
type ConnectorMissing struct {
	// Side: source, sink or lookup.
	Side   string
	System string
	cause  error
}

// Message gives the text of the failure itself.
func (f *ConnectorMissing) Message() string {
	return "this server has no " + f.Side + " connector for " + f.System
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ConnectorMissing) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives connector_missing.
func (f *ConnectorMissing) Code() Code {
	return CodeConnectorMissing
}

// Class gives Unsupported.
func (f *ConnectorMissing) Class() Class {
	return ClassUnsupported
}

// Hint gives an empty text: there is no advice for this failure.
func (f *ConnectorMissing) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *ConnectorMissing) Fields() []Field {
	return []Field{
		{"Side", f.Side},
		{"System", f.System},
	}
}

// Unwrap gives the cause, or nil.
func (f *ConnectorMissing) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ConnectorMissing) Is(target error) bool {
	return target == CodeConnectorMissing || target == ClassUnsupported
}

// WithCause records what led to the failure and gives the failure back.
func (f *ConnectorMissing) WithCause(cause error) *ConnectorMissing {
	f.cause = cause
	return f
}

// UnknownSchemaID reports: neither the uploaded schemas nor the registry of the client have the
// id of a Confluent header.
//
// Code unknown_schema_id, class Row.
type UnknownSchemaID struct {
	ID    int64
	cause error
}

// Message gives the text of the failure itself.
func (f *UnknownSchemaID) Message() string {
	return "schema id " + strconv.FormatInt(f.ID, 10) + " is unknown"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnknownSchemaID) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unknown_schema_id.
func (f *UnknownSchemaID) Code() Code {
	return CodeUnknownSchemaID
}

// Class gives Row.
func (f *UnknownSchemaID) Class() Class {
	return ClassRow
}

// Hint gives an empty text: there is no advice for this failure.
func (f *UnknownSchemaID) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *UnknownSchemaID) Fields() []Field {
	return []Field{
		{"ID", strconv.FormatInt(f.ID, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnknownSchemaID) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnknownSchemaID) Is(target error) bool {
	return target == CodeUnknownSchemaID || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnknownSchemaID) WithCause(cause error) *UnknownSchemaID {
	f.cause = cause
	return f
}

// UnfitSchema reports: the schema of a Confluent header is faulty, of another format, or cannot
// be resolved against the codec.
//
// Code unfit_schema, class Row.
type UnfitSchema struct {
	ID     int64
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *UnfitSchema) Message() string {
	return "schema " + strconv.FormatInt(f.ID, 10) + " does not fit the codec: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnfitSchema) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unfit_schema.
func (f *UnfitSchema) Code() Code {
	return CodeUnfitSchema
}

// Class gives Row.
func (f *UnfitSchema) Class() Class {
	return ClassRow
}

// Hint gives an empty text: there is no advice for this failure.
func (f *UnfitSchema) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *UnfitSchema) Fields() []Field {
	return []Field{
		{"ID", strconv.FormatInt(f.ID, 10)},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnfitSchema) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnfitSchema) Is(target error) bool {
	return target == CodeUnfitSchema || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnfitSchema) WithCause(cause error) *UnfitSchema {
	f.cause = cause
	return f
}

// SchemaRegistryUnavailable reports: a schema registry gives no usable answer; the records wait
// and it is asked again.
//
// Code schema_registry_unavailable, class External.
type SchemaRegistryUnavailable struct {
	Client string
	cause  error
}

// Message gives the text of the failure itself.
func (f *SchemaRegistryUnavailable) Message() string {
	return "schema registry of client '" + f.Client + "' is not available"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *SchemaRegistryUnavailable) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives schema_registry_unavailable.
func (f *SchemaRegistryUnavailable) Code() Code {
	return CodeSchemaRegistryUnavailable
}

// Class gives External.
func (f *SchemaRegistryUnavailable) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *SchemaRegistryUnavailable) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *SchemaRegistryUnavailable) Fields() []Field {
	return []Field{
		{"Client", f.Client},
	}
}

// Unwrap gives the cause, or nil.
func (f *SchemaRegistryUnavailable) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *SchemaRegistryUnavailable) Is(target error) bool {
	return target == CodeSchemaRegistryUnavailable || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *SchemaRegistryUnavailable) WithCause(cause error) *SchemaRegistryUnavailable {
	f.cause = cause
	return f
}

// LookupUnavailable reports: the system of a lookup cannot be asked; the rows wait, and it is
// asked again with backoff.
//
// Code lookup_unavailable, class External.
type LookupUnavailable struct {
	Join   string
	Client string
	cause  error
}

// Message gives the text of the failure itself.
func (f *LookupUnavailable) Message() string {
	return "join '" + f.Join + "' gets no answer from client '" + f.Client + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *LookupUnavailable) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives lookup_unavailable.
func (f *LookupUnavailable) Code() Code {
	return CodeLookupUnavailable
}

// Class gives External.
func (f *LookupUnavailable) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *LookupUnavailable) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *LookupUnavailable) Fields() []Field {
	return []Field{
		{"Join", f.Join},
		{"Client", f.Client},
	}
}

// Unwrap gives the cause, or nil.
func (f *LookupUnavailable) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *LookupUnavailable) Is(target error) bool {
	return target == CodeLookupUnavailable || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *LookupUnavailable) WithCause(cause error) *LookupUnavailable {
	f.cause = cause
	return f
}

// KeyRefused reports: the system of a lookup refuses one key.
//
// Code key_refused, class Row.
type KeyRefused struct {
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *KeyRefused) Message() string {
	return "the key cannot be looked up: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *KeyRefused) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives key_refused.
func (f *KeyRefused) Code() Code {
	return CodeKeyRefused
}

// Class gives Row.
func (f *KeyRefused) Class() Class {
	return ClassRow
}

// Hint gives an empty text: there is no advice for this failure.
func (f *KeyRefused) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *KeyRefused) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *KeyRefused) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *KeyRefused) Is(target error) bool {
	return target == CodeKeyRefused || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *KeyRefused) WithCause(cause error) *KeyRefused {
	f.cause = cause
	return f
}

// UnfitAnswer reports: a lookup has found several rows, or an answer that is too large or does
// not decode as one record.
//
// Code unfit_answer, class Row.
type UnfitAnswer struct {
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *UnfitAnswer) Message() string {
	return "the answer for the key " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnfitAnswer) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unfit_answer.
func (f *UnfitAnswer) Code() Code {
	return CodeUnfitAnswer
}

// Class gives Row.
func (f *UnfitAnswer) Class() Class {
	return ClassRow
}

// Hint gives an empty text: there is no advice for this failure.
func (f *UnfitAnswer) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *UnfitAnswer) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnfitAnswer) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnfitAnswer) Is(target error) bool {
	return target == CodeUnfitAnswer || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnfitAnswer) WithCause(cause error) *UnfitAnswer {
	f.cause = cause
	return f
}

// InvalidAnswers reports: a file that stands in for the system of a lookup cannot be read.
//
// Code invalid_answers, class Validation.
type InvalidAnswers struct {
	Line   uint64
	Join   string
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *InvalidAnswers) Message() string {
	return "line " + strconv.FormatUint(f.Line, 10) + " of the answers for join '" + f.Join + "' " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *InvalidAnswers) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives invalid_answers.
func (f *InvalidAnswers) Code() Code {
	return CodeInvalidAnswers
}

// Class gives Validation.
func (f *InvalidAnswers) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *InvalidAnswers) Hint() string {
	return "each line is a JSON object with key and answer; a key of several values is a list"
}

// Fields lists the non-sensitive subject fields.
func (f *InvalidAnswers) Fields() []Field {
	return []Field{
		{"Line", strconv.FormatUint(f.Line, 10)},
		{"Join", f.Join},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *InvalidAnswers) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *InvalidAnswers) Is(target error) bool {
	return target == CodeInvalidAnswers || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *InvalidAnswers) WithCause(cause error) *InvalidAnswers {
	f.cause = cause
	return f
}

// CaptureUnprepared reports: a precondition of change capture is missing. The source tries again
// with backoff.
//
// Code capture_unprepared, class External.
type CaptureUnprepared struct {
	Reason string
	// Remedy: the SQL or the setting that mends it.
	Remedy string
	cause  error
}

// Message gives the text of the failure itself.
func (f *CaptureUnprepared) Message() string {
	return "the database is not ready for change capture: " + f.Reason + "; " + f.Remedy
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *CaptureUnprepared) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives capture_unprepared.
func (f *CaptureUnprepared) Code() Code {
	return CodeCaptureUnprepared
}

// Class gives External.
func (f *CaptureUnprepared) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *CaptureUnprepared) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *CaptureUnprepared) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
		{"Remedy", f.Remedy},
	}
}

// Unwrap gives the cause, or nil.
func (f *CaptureUnprepared) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *CaptureUnprepared) Is(target error) bool {
	return target == CodeCaptureUnprepared || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *CaptureUnprepared) WithCause(cause error) *CaptureUnprepared {
	f.cause = cause
	return f
}

// CaptureInterrupted reports: changes are missing that PostgreSQL would skip silently. The source
// waits.
//
// Code capture_interrupted, class External.
type CaptureInterrupted struct {
	Slot     string
	Reason   string
	Ingestor string
	cause    error
}

// Message gives the text of the failure itself.
func (f *CaptureInterrupted) Message() string {
	return "slot '" + f.Slot + "' cannot go on where the ingestor stands: " + f.Reason + "; REWIND INGESTOR " + f.Ingestor + " goes on behind the gap"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *CaptureInterrupted) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives capture_interrupted.
func (f *CaptureInterrupted) Code() Code {
	return CodeCaptureInterrupted
}

// Class gives External.
func (f *CaptureInterrupted) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *CaptureInterrupted) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *CaptureInterrupted) Fields() []Field {
	return []Field{
		{"Slot", f.Slot},
		{"Reason", f.Reason},
		{"Ingestor", f.Ingestor},
	}
}

// Unwrap gives the cause, or nil.
func (f *CaptureInterrupted) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *CaptureInterrupted) Is(target error) bool {
	return target == CodeCaptureInterrupted || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *CaptureInterrupted) WithCause(cause error) *CaptureInterrupted {
	f.cause = cause
	return f
}

// DamagedFile reports: a file of FROM FILES is damaged, or is not what the codec reads. It counts
// as finished.
//
// Code damaged_file, class Row.
type DamagedFile struct {
	Path    string
	Records uint64
	cause   error
}

// Message gives the text of the failure itself.
func (f *DamagedFile) Message() string {
	return "file '" + f.Path + "' cannot be read beyond its first " + strconv.FormatUint(f.Records, 10) + " records"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DamagedFile) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives damaged_file.
func (f *DamagedFile) Code() Code {
	return CodeDamagedFile
}

// Class gives Row.
func (f *DamagedFile) Class() Class {
	return ClassRow
}

// Hint advises what to do.
func (f *DamagedFile) Hint() string {
	return "mend or replace it, and the new version is read from its beginning; after a change of the codec, REWIND INGESTOR reads all files again"
}

// Fields lists the non-sensitive subject fields.
func (f *DamagedFile) Fields() []Field {
	return []Field{
		{"Path", f.Path},
		{"Records", strconv.FormatUint(f.Records, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *DamagedFile) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DamagedFile) Is(target error) bool {
	return target == CodeDamagedFile || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *DamagedFile) WithCause(cause error) *DamagedFile {
	f.cause = cause
	return f
}

// TooManyFiles reports: FROM FILES keeps a digest of each file that it has read and still finds.
//
// Code too_many_files, class Limit.
type TooManyFiles struct {
	Limit uint64
	cause error
}

// Message gives the text of the failure itself.
func (f *TooManyFiles) Message() string {
	return "the ingestor cannot remember more than " + strconv.FormatUint(f.Limit, 10) + " files, and waits"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *TooManyFiles) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives too_many_files.
func (f *TooManyFiles) Code() Code {
	return CodeTooManyFiles
}

// Class gives Limit.
func (f *TooManyFiles) Class() Class {
	return ClassLimit
}

// Hint advises what to do.
func (f *TooManyFiles) Hint() string {
	return "move files that were read out of LOCATION, or narrow MATCH; they are forgotten a day later"
}

// Fields lists the non-sensitive subject fields.
func (f *TooManyFiles) Fields() []Field {
	return []Field{
		{"Limit", strconv.FormatUint(f.Limit, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *TooManyFiles) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *TooManyFiles) Is(target error) bool {
	return target == CodeTooManyFiles || target == ClassLimit
}

// WithCause records what led to the failure and gives the failure back.
func (f *TooManyFiles) WithCause(cause error) *TooManyFiles {
	f.cause = cause
	return f
}

// EmitterFenced reports: an emitter with EXACTLY ONCE goes on as soon as the cluster confirms
// that it is the owner.
//
// Code emitter_fenced, class External.
type EmitterFenced struct {
	cause error
}

// Message gives the text of the failure itself.
func (f *EmitterFenced) Message() string {
	return "Kafka has ended the transactions of this emitter, because they took too long or another node writes for it"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *EmitterFenced) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives emitter_fenced.
func (f *EmitterFenced) Code() Code {
	return CodeEmitterFenced
}

// Class gives External.
func (f *EmitterFenced) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *EmitterFenced) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *EmitterFenced) Fields() []Field {
	return nil
}

// Unwrap gives the cause, or nil.
func (f *EmitterFenced) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *EmitterFenced) Is(target error) bool {
	return target == CodeEmitterFenced || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *EmitterFenced) WithCause(cause error) *EmitterFenced {
	f.cause = cause
	return f
}
