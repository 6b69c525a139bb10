// Code generated from spec/ by go generate. DO NOT EDIT.

package failure

// Area interconnect: failures of the transport between nodes, and the four ways in which a node declines an operation.

// InvalidNodeCredentials reports: the credentials of this node cannot be used. The failure holds
// no path and no content of a file.
//
// Code invalid_node_credentials, class Configuration. Basis: IC-079, IC-558.
type InvalidNodeCredentials struct {
	// Part: CA certificate, node certificate or node private key.
	Part  string
	Fault string
	cause error
}

// Message gives the text of the failure itself.
func (f *InvalidNodeCredentials) Message() string {
	return "the " + f.Part + " is " + f.Fault
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *InvalidNodeCredentials) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives invalid_node_credentials.
func (f *InvalidNodeCredentials) Code() Code {
	return CodeInvalidNodeCredentials
}

// Class gives Configuration.
func (f *InvalidNodeCredentials) Class() Class {
	return ClassConfiguration
}

// Hint gives an empty text: there is no advice for this failure.
func (f *InvalidNodeCredentials) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *InvalidNodeCredentials) Fields() []Field {
	return []Field{
		{"Part", f.Part},
		{"Fault", f.Fault},
	}
}

// Unwrap gives the cause, or nil.
func (f *InvalidNodeCredentials) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *InvalidNodeCredentials) Is(target error) bool {
	return target == CodeInvalidNodeCredentials || target == ClassConfiguration
}

// WithCause records what led to the failure and gives the failure back.
func (f *InvalidNodeCredentials) WithCause(cause error) *InvalidNodeCredentials {
	f.cause = cause
	return f
}

// InvalidPeerEndpoint reports: an endpoint lacks its host or a port from 1 to 65535.
//
// Code invalid_peer_endpoint, class Configuration.
type InvalidPeerEndpoint struct {
	Endpoint string
	cause    error
}

// Message gives the text of the failure itself.
func (f *InvalidPeerEndpoint) Message() string {
	return "the interconnect endpoint '" + f.Endpoint + "' is not host:port"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *InvalidPeerEndpoint) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives invalid_peer_endpoint.
func (f *InvalidPeerEndpoint) Code() Code {
	return CodeInvalidPeerEndpoint
}

// Class gives Configuration.
func (f *InvalidPeerEndpoint) Class() Class {
	return ClassConfiguration
}

// Hint gives an empty text: there is no advice for this failure.
func (f *InvalidPeerEndpoint) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *InvalidPeerEndpoint) Fields() []Field {
	return []Field{
		{"Endpoint", f.Endpoint},
	}
}

// Unwrap gives the cause, or nil.
func (f *InvalidPeerEndpoint) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *InvalidPeerEndpoint) Is(target error) bool {
	return target == CodeInvalidPeerEndpoint || target == ClassConfiguration
}

// WithCause records what led to the failure and gives the failure back.
func (f *InvalidPeerEndpoint) WithCause(cause error) *InvalidPeerEndpoint {
	f.cause = cause
	return f
}

// OperationRegistered reports: the first handler stays.
//
// Code operation_registered, class Internal. Basis: IC-246.
type OperationRegistered struct {
	Operation string
	cause     error
}

// Message gives the text of the failure itself.
func (f *OperationRegistered) Message() string {
	return "operation '" + f.Operation + "' has a handler already"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *OperationRegistered) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives operation_registered.
func (f *OperationRegistered) Code() Code {
	return CodeOperationRegistered
}

// Class gives Internal.
func (f *OperationRegistered) Class() Class {
	return ClassInternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *OperationRegistered) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *OperationRegistered) Fields() []Field {
	return []Field{
		{"Operation", f.Operation},
	}
}

// Unwrap gives the cause, or nil.
func (f *OperationRegistered) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *OperationRegistered) Is(target error) bool {
	return target == CodeOperationRegistered || target == ClassInternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *OperationRegistered) WithCause(cause error) *OperationRegistered {
	f.cause = cause
	return f
}

// PeerUnresolved reports: the lookup for one connection attempt failed.
//
// Code peer_unresolved, class Unavailable.
type PeerUnresolved struct {
	Endpoint string
	cause    error
}

// Message gives the text of the failure itself.
func (f *PeerUnresolved) Message() string {
	return "the host of '" + f.Endpoint + "' does not resolve"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *PeerUnresolved) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives peer_unresolved.
func (f *PeerUnresolved) Code() Code {
	return CodePeerUnresolved
}

// Class gives Unavailable.
func (f *PeerUnresolved) Class() Class {
	return ClassUnavailable
}

// Hint gives an empty text: there is no advice for this failure.
func (f *PeerUnresolved) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *PeerUnresolved) Fields() []Field {
	return []Field{
		{"Endpoint", f.Endpoint},
	}
}

// Unwrap gives the cause, or nil.
func (f *PeerUnresolved) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *PeerUnresolved) Is(target error) bool {
	return target == CodePeerUnresolved || target == ClassUnavailable
}

// WithCause records what led to the failure and gives the failure back.
func (f *PeerUnresolved) WithCause(cause error) *PeerUnresolved {
	f.cause = cause
	return f
}

// PeerUnreachable reports: the endpoint refused the connection, or the setup deadline passed.
//
// Code peer_unreachable, class Unavailable. Basis: IC-250.
type PeerUnreachable struct {
	Endpoint string
	cause    error
}

// Message gives the text of the failure itself.
func (f *PeerUnreachable) Message() string {
	return "no connection to '" + f.Endpoint + "' was set up"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *PeerUnreachable) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives peer_unreachable.
func (f *PeerUnreachable) Code() Code {
	return CodePeerUnreachable
}

// Class gives Unavailable.
func (f *PeerUnreachable) Class() Class {
	return ClassUnavailable
}

// Hint gives an empty text: there is no advice for this failure.
func (f *PeerUnreachable) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *PeerUnreachable) Fields() []Field {
	return []Field{
		{"Endpoint", f.Endpoint},
	}
}

// Unwrap gives the cause, or nil.
func (f *PeerUnreachable) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *PeerUnreachable) Is(target error) bool {
	return target == CodePeerUnreachable || target == ClassUnavailable
}

// WithCause records what led to the failure and gives the failure back.
func (f *PeerUnreachable) WithCause(cause error) *PeerUnreachable {
	f.cause = cause
	return f
}

// PeerHandshakeFailed reports: one end did not accept the certificate or the hello of the other.
//
// Code peer_handshake_failed, class Unavailable. Basis: IC-080, IC-088.
type PeerHandshakeFailed struct {
	Endpoint string
	cause    error
}

// Message gives the text of the failure itself.
func (f *PeerHandshakeFailed) Message() string {
	return "the handshake with '" + f.Endpoint + "' failed"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *PeerHandshakeFailed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives peer_handshake_failed.
func (f *PeerHandshakeFailed) Code() Code {
	return CodePeerHandshakeFailed
}

// Class gives Unavailable.
func (f *PeerHandshakeFailed) Class() Class {
	return ClassUnavailable
}

// Hint advises what to do.
func (f *PeerHandshakeFailed) Hint() string {
	return "check that both nodes have valid certificates of the same cluster"
}

// Fields lists the non-sensitive subject fields.
func (f *PeerHandshakeFailed) Fields() []Field {
	return []Field{
		{"Endpoint", f.Endpoint},
	}
}

// Unwrap gives the cause, or nil.
func (f *PeerHandshakeFailed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *PeerHandshakeFailed) Is(target error) bool {
	return target == CodePeerHandshakeFailed || target == ClassUnavailable
}

// WithCause records what led to the failure and gives the failure back.
func (f *PeerHandshakeFailed) WithCause(cause error) *PeerHandshakeFailed {
	f.cause = cause
	return f
}

// WireContractMismatch reports: two nodes speak no common contract.
//
// Code wire_contract_mismatch, class Protocol. Basis: IC-146.
type WireContractMismatch struct {
	Endpoint string
	cause    error
}

// Message gives the text of the failure itself.
func (f *WireContractMismatch) Message() string {
	return "the node at '" + f.Endpoint + "' uses another wire contract"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *WireContractMismatch) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives wire_contract_mismatch.
func (f *WireContractMismatch) Code() Code {
	return CodeWireContractMismatch
}

// Class gives Protocol.
func (f *WireContractMismatch) Class() Class {
	return ClassProtocol
}

// Hint advises what to do.
func (f *WireContractMismatch) Hint() string {
	return "only neighbouring releases run together, and once every member is upgraded the former one cannot join; run the release of the cluster on that node"
}

// Fields lists the non-sensitive subject fields.
func (f *WireContractMismatch) Fields() []Field {
	return []Field{
		{"Endpoint", f.Endpoint},
	}
}

// Unwrap gives the cause, or nil.
func (f *WireContractMismatch) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *WireContractMismatch) Is(target error) bool {
	return target == CodeWireContractMismatch || target == ClassProtocol
}

// WithCause records what led to the failure and gives the failure back.
func (f *WireContractMismatch) WithCause(cause error) *WireContractMismatch {
	f.cause = cause
	return f
}

// PeerDeparted reports: the node is unknown, left, or has a new incarnation or endpoint. An
// operation in flight may have run.
//
// Code peer_departed, class Unavailable. Basis: IC-553.
type PeerDeparted struct {
	Node  string
	cause error
}

// Message gives the text of the failure itself.
func (f *PeerDeparted) Message() string {
	return "node '" + f.Node + "' is not a current target"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *PeerDeparted) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives peer_departed.
func (f *PeerDeparted) Code() Code {
	return CodePeerDeparted
}

// Class gives Unavailable.
func (f *PeerDeparted) Class() Class {
	return ClassUnavailable
}

// Hint gives an empty text: there is no advice for this failure.
func (f *PeerDeparted) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *PeerDeparted) Fields() []Field {
	return []Field{
		{"Node", f.Node},
	}
}

// Unwrap gives the cause, or nil.
func (f *PeerDeparted) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *PeerDeparted) Is(target error) bool {
	return target == CodePeerDeparted || target == ClassUnavailable
}

// WithCause records what led to the failure and gives the failure back.
func (f *PeerDeparted) WithCause(cause error) *PeerDeparted {
	f.cause = cause
	return f
}

// InterconnectClosed reports: this node starts no more operations; nothing was sent.
//
// Code interconnect_closed, class Unavailable. Basis: IC-568.
type InterconnectClosed struct {
	cause error
}

// Message gives the text of the failure itself.
func (f *InterconnectClosed) Message() string {
	return "the interconnect is shut down"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *InterconnectClosed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives interconnect_closed.
func (f *InterconnectClosed) Code() Code {
	return CodeInterconnectClosed
}

// Class gives Unavailable.
func (f *InterconnectClosed) Class() Class {
	return ClassUnavailable
}

// Hint gives an empty text: there is no advice for this failure.
func (f *InterconnectClosed) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *InterconnectClosed) Fields() []Field {
	return nil
}

// Unwrap gives the cause, or nil.
func (f *InterconnectClosed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *InterconnectClosed) Is(target error) bool {
	return target == CodeInterconnectClosed || target == ClassUnavailable
}

// WithCause records what led to the failure and gives the failure back.
func (f *InterconnectClosed) WithCause(cause error) *InterconnectClosed {
	f.cause = cause
	return f
}

// InterconnectFull reports: a quota, memory budget, worker queue or connection limit is reached.
// If that hit the answer, the operation has run.
//
// Code interconnect_full, class Limit. Basis: IC-181, IC-216.
type InterconnectFull struct {
	Node     string
	Resource string
	cause    error
}

// Message gives the text of the failure itself.
func (f *InterconnectFull) Message() string {
	return "node '" + f.Node + "' has no capacity left: " + f.Resource
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *InterconnectFull) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives interconnect_full.
func (f *InterconnectFull) Code() Code {
	return CodeInterconnectFull
}

// Class gives Limit.
func (f *InterconnectFull) Class() Class {
	return ClassLimit
}

// Hint gives an empty text: there is no advice for this failure.
func (f *InterconnectFull) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *InterconnectFull) Fields() []Field {
	return []Field{
		{"Node", f.Node},
		{"Resource", f.Resource},
	}
}

// Unwrap gives the cause, or nil.
func (f *InterconnectFull) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *InterconnectFull) Is(target error) bool {
	return target == CodeInterconnectFull || target == ClassLimit
}

// WithCause records what led to the failure and gives the failure back.
func (f *InterconnectFull) WithCause(cause error) *InterconnectFull {
	f.cause = cause
	return f
}

// ExchangeTimeout reports: the deadline includes all queueing. The operation may have run.
//
// Code exchange_timeout, class Timeout. Basis: IC-251.
type ExchangeTimeout struct {
	Operation string
	Node      string
	cause     error
}

// Message gives the text of the failure itself.
func (f *ExchangeTimeout) Message() string {
	return "operation '" + f.Operation + "' with node '" + f.Node + "' passed its deadline"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ExchangeTimeout) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives exchange_timeout.
func (f *ExchangeTimeout) Code() Code {
	return CodeExchangeTimeout
}

// Class gives Timeout.
func (f *ExchangeTimeout) Class() Class {
	return ClassTimeout
}

// Hint gives an empty text: there is no advice for this failure.
func (f *ExchangeTimeout) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *ExchangeTimeout) Fields() []Field {
	return []Field{
		{"Operation", f.Operation},
		{"Node", f.Node},
	}
}

// Unwrap gives the cause, or nil.
func (f *ExchangeTimeout) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ExchangeTimeout) Is(target error) bool {
	return target == CodeExchangeTimeout || target == ClassTimeout
}

// WithCause records what led to the failure and gives the failure back.
func (f *ExchangeTimeout) WithCause(cause error) *ExchangeTimeout {
	f.cause = cause
	return f
}

// ExchangeStalled reports: no bytes moved within the progress bound, and the stream was reset.
//
// Code exchange_stalled, class Timeout. Basis: IC-237, IC-254.
type ExchangeStalled struct {
	Operation string
	Node      string
	cause     error
}

// Message gives the text of the failure itself.
func (f *ExchangeStalled) Message() string {
	return "operation '" + f.Operation + "' with node '" + f.Node + "' makes no progress"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ExchangeStalled) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives exchange_stalled.
func (f *ExchangeStalled) Code() Code {
	return CodeExchangeStalled
}

// Class gives Timeout.
func (f *ExchangeStalled) Class() Class {
	return ClassTimeout
}

// Hint gives an empty text: there is no advice for this failure.
func (f *ExchangeStalled) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *ExchangeStalled) Fields() []Field {
	return []Field{
		{"Operation", f.Operation},
		{"Node", f.Node},
	}
}

// Unwrap gives the cause, or nil.
func (f *ExchangeStalled) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ExchangeStalled) Is(target error) bool {
	return target == CodeExchangeStalled || target == ClassTimeout
}

// WithCause records what led to the failure and gives the failure back.
func (f *ExchangeStalled) WithCause(cause error) *ExchangeStalled {
	f.cause = cause
	return f
}

// ExchangeBroken reports: the stream or its connection ended. The operation may have run.
//
// Code exchange_broken, class Unavailable.
type ExchangeBroken struct {
	Operation string
	Node      string
	cause     error
}

// Message gives the text of the failure itself.
func (f *ExchangeBroken) Message() string {
	return "operation '" + f.Operation + "' with node '" + f.Node + "' was interrupted"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ExchangeBroken) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives exchange_broken.
func (f *ExchangeBroken) Code() Code {
	return CodeExchangeBroken
}

// Class gives Unavailable.
func (f *ExchangeBroken) Class() Class {
	return ClassUnavailable
}

// Hint gives an empty text: there is no advice for this failure.
func (f *ExchangeBroken) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *ExchangeBroken) Fields() []Field {
	return []Field{
		{"Operation", f.Operation},
		{"Node", f.Node},
	}
}

// Unwrap gives the cause, or nil.
func (f *ExchangeBroken) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ExchangeBroken) Is(target error) bool {
	return target == CodeExchangeBroken || target == ClassUnavailable
}

// WithCause records what led to the failure and gives the failure back.
func (f *ExchangeBroken) WithCause(cause error) *ExchangeBroken {
	f.cause = cause
	return f
}

// ExchangeUnencodable reports: the message is invalid or too large, or the worker queue is full.
// None of its bytes was sent.
//
// Code exchange_unencodable, class Protocol. Basis: IC-220, IC-240.
type ExchangeUnencodable struct {
	Operation string
	cause     error
}

// Message gives the text of the failure itself.
func (f *ExchangeUnencodable) Message() string {
	return "a message of operation '" + f.Operation + "' was not encoded"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ExchangeUnencodable) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives exchange_unencodable.
func (f *ExchangeUnencodable) Code() Code {
	return CodeExchangeUnencodable
}

// Class gives Protocol.
func (f *ExchangeUnencodable) Class() Class {
	return ClassProtocol
}

// Hint gives an empty text: there is no advice for this failure.
func (f *ExchangeUnencodable) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *ExchangeUnencodable) Fields() []Field {
	return []Field{
		{"Operation", f.Operation},
	}
}

// Unwrap gives the cause, or nil.
func (f *ExchangeUnencodable) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ExchangeUnencodable) Is(target error) bool {
	return target == CodeExchangeUnencodable || target == ClassProtocol
}

// WithCause records what led to the failure and gives the failure back.
func (f *ExchangeUnencodable) WithCause(cause error) *ExchangeUnencodable {
	f.cause = cause
	return f
}

// ExchangeMalformed reports: the transport refused the message, and no handler saw it.
//
// Code exchange_malformed, class Protocol. Basis: IC-152.
type ExchangeMalformed struct {
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *ExchangeMalformed) Message() string {
	return "a message between nodes breaks the wire contract: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ExchangeMalformed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives exchange_malformed.
func (f *ExchangeMalformed) Code() Code {
	return CodeExchangeMalformed
}

// Class gives Protocol.
func (f *ExchangeMalformed) Class() Class {
	return ClassProtocol
}

// Hint gives an empty text: there is no advice for this failure.
func (f *ExchangeMalformed) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *ExchangeMalformed) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *ExchangeMalformed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ExchangeMalformed) Is(target error) bool {
	return target == CodeExchangeMalformed || target == ClassProtocol
}

// WithCause records what led to the failure and gives the failure back.
func (f *ExchangeMalformed) WithCause(cause error) *ExchangeMalformed {
	f.cause = cause
	return f
}

// OperationUnserved reports: the operation has no handler, or belongs to another traffic class.
//
// Code operation_unserved, class Protocol. Basis: IC-042, IC-152.
type OperationUnserved struct {
	Operation string
	Node      string
	cause     error
}

// Message gives the text of the failure itself.
func (f *OperationUnserved) Message() string {
	return "node '" + f.Node + "' does not serve operation '" + f.Operation + "' on this connection"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *OperationUnserved) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives operation_unserved.
func (f *OperationUnserved) Code() Code {
	return CodeOperationUnserved
}

// Class gives Protocol.
func (f *OperationUnserved) Class() Class {
	return ClassProtocol
}

// Hint gives an empty text: there is no advice for this failure.
func (f *OperationUnserved) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *OperationUnserved) Fields() []Field {
	return []Field{
		{"Operation", f.Operation},
		{"Node", f.Node},
	}
}

// Unwrap gives the cause, or nil.
func (f *OperationUnserved) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *OperationUnserved) Is(target error) bool {
	return target == CodeOperationUnserved || target == ClassProtocol
}

// WithCause records what led to the failure and gives the failure back.
func (f *OperationUnserved) WithCause(cause error) *OperationUnserved {
	f.cause = cause
	return f
}

// RemoteRejected reports: the caller must find the owner again.
//
// Code remote_rejected, class State. Basis: IC-242.
type RemoteRejected struct {
	Subject string
	cause   error
}

// Message gives the text of the failure itself.
func (f *RemoteRejected) Message() string {
	return "the node does not serve " + f.Subject
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *RemoteRejected) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives remote_rejected.
func (f *RemoteRejected) Code() Code {
	return CodeRemoteRejected
}

// Class gives State.
func (f *RemoteRejected) Class() Class {
	return ClassState
}

// Hint gives an empty text: there is no advice for this failure.
func (f *RemoteRejected) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *RemoteRejected) Fields() []Field {
	return []Field{
		{"Subject", f.Subject},
	}
}

// Unwrap gives the cause, or nil.
func (f *RemoteRejected) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *RemoteRejected) Is(target error) bool {
	return target == CodeRemoteRejected || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *RemoteRejected) WithCause(cause error) *RemoteRejected {
	f.cause = cause
	return f
}

// RemoteUnavailable reports: the answering node has no such subject.
//
// Code remote_unavailable, class NotFound. Basis: IC-242.
type RemoteUnavailable struct {
	Subject string
	cause   error
}

// Message gives the text of the failure itself.
func (f *RemoteUnavailable) Message() string {
	return f.Subject + " does not exist on the node"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *RemoteUnavailable) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives remote_unavailable.
func (f *RemoteUnavailable) Code() Code {
	return CodeRemoteUnavailable
}

// Class gives NotFound.
func (f *RemoteUnavailable) Class() Class {
	return ClassNotFound
}

// Hint gives an empty text: there is no advice for this failure.
func (f *RemoteUnavailable) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *RemoteUnavailable) Fields() []Field {
	return []Field{
		{"Subject", f.Subject},
	}
}

// Unwrap gives the cause, or nil.
func (f *RemoteUnavailable) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *RemoteUnavailable) Is(target error) bool {
	return target == CodeRemoteUnavailable || target == ClassNotFound
}

// WithCause records what led to the failure and gives the failure back.
func (f *RemoteUnavailable) WithCause(cause error) *RemoteUnavailable {
	f.cause = cause
	return f
}

// RemoteNotReady reports: the same request can succeed later.
//
// Code remote_not_ready, class Unavailable. Basis: IC-242.
type RemoteNotReady struct {
	Subject string
	cause   error
}

// Message gives the text of the failure itself.
func (f *RemoteNotReady) Message() string {
	return f.Subject + " is not ready on the node"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *RemoteNotReady) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives remote_not_ready.
func (f *RemoteNotReady) Code() Code {
	return CodeRemoteNotReady
}

// Class gives Unavailable.
func (f *RemoteNotReady) Class() Class {
	return ClassUnavailable
}

// Hint gives an empty text: there is no advice for this failure.
func (f *RemoteNotReady) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *RemoteNotReady) Fields() []Field {
	return []Field{
		{"Subject", f.Subject},
	}
}

// Unwrap gives the cause, or nil.
func (f *RemoteNotReady) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *RemoteNotReady) Is(target error) bool {
	return target == CodeRemoteNotReady || target == ClassUnavailable
}

// WithCause records what led to the failure and gives the failure back.
func (f *RemoteNotReady) WithCause(cause error) *RemoteNotReady {
	f.cause = cause
	return f
}

// RemoteFailed reports: the operation ran and failed. The reason is for operators.
//
// Code remote_failed, class State. Basis: IC-156, IC-242.
type RemoteFailed struct {
	Subject string
	Reason  string
	cause   error
}

// Message gives the text of the failure itself.
func (f *RemoteFailed) Message() string {
	return f.Subject + " failed on the node: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *RemoteFailed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives remote_failed.
func (f *RemoteFailed) Code() Code {
	return CodeRemoteFailed
}

// Class gives State.
func (f *RemoteFailed) Class() Class {
	return ClassState
}

// Hint gives an empty text: there is no advice for this failure.
func (f *RemoteFailed) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *RemoteFailed) Fields() []Field {
	return []Field{
		{"Subject", f.Subject},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *RemoteFailed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *RemoteFailed) Is(target error) bool {
	return target == CodeRemoteFailed || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *RemoteFailed) WithCause(cause error) *RemoteFailed {
	f.cause = cause
	return f
}

// DeliveryIndeterminate reports: the batch may have been admitted. A source with an ACK mode
// delivers its records again.
//
// Code delivery_indeterminate, class Unavailable. Basis: IC-341.
type DeliveryIndeterminate struct {
	Node  string
	Relay string
	cause error
}

// Message gives the text of the failure itself.
func (f *DeliveryIndeterminate) Message() string {
	return "node '" + f.Node + "' ended its part of relay '" + f.Relay + "' while a batch was on its way"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DeliveryIndeterminate) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives delivery_indeterminate.
func (f *DeliveryIndeterminate) Code() Code {
	return CodeDeliveryIndeterminate
}

// Class gives Unavailable.
func (f *DeliveryIndeterminate) Class() Class {
	return ClassUnavailable
}

// Hint gives an empty text: there is no advice for this failure.
func (f *DeliveryIndeterminate) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *DeliveryIndeterminate) Fields() []Field {
	return []Field{
		{"Node", f.Node},
		{"Relay", f.Relay},
	}
}

// Unwrap gives the cause, or nil.
func (f *DeliveryIndeterminate) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DeliveryIndeterminate) Is(target error) bool {
	return target == CodeDeliveryIndeterminate || target == ClassUnavailable
}

// WithCause records what led to the failure and gives the failure back.
func (f *DeliveryIndeterminate) WithCause(cause error) *DeliveryIndeterminate {
	f.cause = cause
	return f
}

// DeliveryRefused reports: the batch was never admitted. A source with an ACK mode delivers its
// records again.
//
// Code delivery_refused, class Unavailable. Basis: IC-270.
type DeliveryRefused struct {
	Node   string
	Relay  string
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *DeliveryRefused) Message() string {
	return "node '" + f.Node + "' does not take the batch of relay '" + f.Relay + "': " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DeliveryRefused) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives delivery_refused.
func (f *DeliveryRefused) Code() Code {
	return CodeDeliveryRefused
}

// Class gives Unavailable.
func (f *DeliveryRefused) Class() Class {
	return ClassUnavailable
}

// Hint gives an empty text: there is no advice for this failure.
func (f *DeliveryRefused) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *DeliveryRefused) Fields() []Field {
	return []Field{
		{"Node", f.Node},
		{"Relay", f.Relay},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *DeliveryRefused) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DeliveryRefused) Is(target error) bool {
	return target == CodeDeliveryRefused || target == ClassUnavailable
}

// WithCause records what led to the failure and gives the failure back.
func (f *DeliveryRefused) WithCause(cause error) *DeliveryRefused {
	f.cause = cause
	return f
}

// OutcomeLost reports: the node was silent for 15 s, has restarted or is unavailable. A source
// with an ACK mode delivers the records again.
//
// Code outcome_lost, class Unavailable. Basis: IC-291.
type OutcomeLost struct {
	Node  string
	cause error
}

// Message gives the text of the failure itself.
func (f *OutcomeLost) Message() string {
	return "node '" + f.Node + "' has stopped reporting on rows that it took"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *OutcomeLost) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives outcome_lost.
func (f *OutcomeLost) Code() Code {
	return CodeOutcomeLost
}

// Class gives Unavailable.
func (f *OutcomeLost) Class() Class {
	return ClassUnavailable
}

// Hint gives an empty text: there is no advice for this failure.
func (f *OutcomeLost) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *OutcomeLost) Fields() []Field {
	return []Field{
		{"Node", f.Node},
	}
}

// Unwrap gives the cause, or nil.
func (f *OutcomeLost) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *OutcomeLost) Is(target error) bool {
	return target == CodeOutcomeLost || target == ClassUnavailable
}

// WithCause records what led to the failure and gives the failure back.
func (f *OutcomeLost) WithCause(cause error) *OutcomeLost {
	f.cause = cause
	return f
}

// OwnerUnreachable reports: a statement reads what only another node knows.
//
// Code owner_unreachable, class State.
type OwnerUnreachable struct {
	Node    string
	Subject string
	cause   error
}

// Message gives the text of the failure itself.
func (f *OwnerUnreachable) Message() string {
	return "node '" + f.Node + "' owns " + f.Subject + " and does not answer"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *OwnerUnreachable) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives owner_unreachable.
func (f *OwnerUnreachable) Code() Code {
	return CodeOwnerUnreachable
}

// Class gives State.
func (f *OwnerUnreachable) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *OwnerUnreachable) Hint() string {
	return "SHOW CLUSTER STATUS tells whether it is available; a running domain gets another owner when it is not"
}

// Fields lists the non-sensitive subject fields.
func (f *OwnerUnreachable) Fields() []Field {
	return []Field{
		{"Node", f.Node},
		{"Subject", f.Subject},
	}
}

// Unwrap gives the cause, or nil.
func (f *OwnerUnreachable) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *OwnerUnreachable) Is(target error) bool {
	return target == CodeOwnerUnreachable || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *OwnerUnreachable) WithCause(cause error) *OwnerUnreachable {
	f.cause = cause
	return f
}

// DrainPhaseMismatch reports: the node makes another change than the others, as when it has
// missed one. It finishes its drain without them.
//
// Code drain_phase_mismatch, class State.
type DrainPhaseMismatch struct {
	Node     string
	Phase    string
	Expected string
	cause    error
}

// Message gives the text of the failure itself.
func (f *DrainPhaseMismatch) Message() string {
	return "node '" + f.Node + "' is in phase " + f.Phase + " of a drain while others are in " + f.Expected
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DrainPhaseMismatch) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives drain_phase_mismatch.
func (f *DrainPhaseMismatch) Code() Code {
	return CodeDrainPhaseMismatch
}

// Class gives State.
func (f *DrainPhaseMismatch) Class() Class {
	return ClassState
}

// Hint gives an empty text: there is no advice for this failure.
func (f *DrainPhaseMismatch) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *DrainPhaseMismatch) Fields() []Field {
	return []Field{
		{"Node", f.Node},
		{"Phase", f.Phase},
		{"Expected", f.Expected},
	}
}

// Unwrap gives the cause, or nil.
func (f *DrainPhaseMismatch) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DrainPhaseMismatch) Is(target error) bool {
	return target == CodeDrainPhaseMismatch || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *DrainPhaseMismatch) WithCause(cause error) *DrainPhaseMismatch {
	f.cause = cause
	return f
}

// NodeFailed reports: names the node on which a change could not be applied; the cause says why.
//
// Code node_failed, class State.
type NodeFailed struct {
	Node  string
	cause error
}

// Message gives the text of the failure itself.
func (f *NodeFailed) Message() string {
	return "on node '" + f.Node + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *NodeFailed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives node_failed.
func (f *NodeFailed) Code() Code {
	return CodeNodeFailed
}

// Class gives State.
func (f *NodeFailed) Class() Class {
	return ClassState
}

// Hint gives an empty text: there is no advice for this failure.
func (f *NodeFailed) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *NodeFailed) Fields() []Field {
	return []Field{
		{"Node", f.Node},
	}
}

// Unwrap gives the cause, or nil.
func (f *NodeFailed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *NodeFailed) Is(target error) bool {
	return target == CodeNodeFailed || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *NodeFailed) WithCause(cause error) *NodeFailed {
	f.cause = cause
	return f
}
