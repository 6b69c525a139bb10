// Code generated from spec/ by go generate. DO NOT EDIT.

package failure

import "strconv"

// Area handle: failures of producers and consumers.

// NoClientStep reports: a producer needs an ingestor FROM CLIENT, and a consumer an emitter TO
// CLIENT.
//
// Code no_client_step, class Validation.
type NoClientStep struct {
	Subject string
	Clause  string
	cause   error
}

// Message gives the text of the failure itself.
func (f *NoClientStep) Message() string {
	return f.Subject + " is not declared " + f.Clause
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *NoClientStep) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives no_client_step.
func (f *NoClientStep) Code() Code {
	return CodeNoClientStep
}

// Class gives Validation.
func (f *NoClientStep) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *NoClientStep) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *NoClientStep) Fields() []Field {
	return []Field{
		{"Subject", f.Subject},
		{"Clause", f.Clause},
	}
}

// Unwrap gives the cause, or nil.
func (f *NoClientStep) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *NoClientStep) Is(target error) bool {
	return target == CodeNoClientStep || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *NoClientStep) WithCause(cause error) *NoClientStep {
	f.cause = cause
	return f
}

// DomainNotRunning reports: a producer or consumer needs a running domain.
//
// Code domain_not_running, class State.
type DomainNotRunning struct {
	Domain string
	cause  error
}

// Message gives the text of the failure itself.
func (f *DomainNotRunning) Message() string {
	return "domain '" + f.Domain + "' is not running"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DomainNotRunning) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives domain_not_running.
func (f *DomainNotRunning) Code() Code {
	return CodeDomainNotRunning
}

// Class gives State.
func (f *DomainNotRunning) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *DomainNotRunning) Hint() string {
	return "START it first"
}

// Fields lists the non-sensitive subject fields.
func (f *DomainNotRunning) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
	}
}

// Unwrap gives the cause, or nil.
func (f *DomainNotRunning) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DomainNotRunning) Is(target error) bool {
	return target == CodeDomainNotRunning || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *DomainNotRunning) WithCause(cause error) *DomainNotRunning {
	f.cause = cause
	return f
}

// OwnerElsewhere reports: a producer or consumer is opened on the node that runs its step.
//
// Code owner_elsewhere, class Redirect.
type OwnerElsewhere struct {
	Node string
	// Address: its session address.
	Address string
	Subject string
	cause   error
}

// Message gives the text of the failure itself.
func (f *OwnerElsewhere) Message() string {
	return "node '" + f.Node + "' at " + f.Address + " owns " + f.Subject
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *OwnerElsewhere) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives owner_elsewhere.
func (f *OwnerElsewhere) Code() Code {
	return CodeOwnerElsewhere
}

// Class gives Redirect.
func (f *OwnerElsewhere) Class() Class {
	return ClassRedirect
}

// Hint gives an empty text: there is no advice for this failure.
func (f *OwnerElsewhere) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *OwnerElsewhere) Fields() []Field {
	return []Field{
		{"Node", f.Node},
		{"Address", f.Address},
		{"Subject", f.Subject},
	}
}

// Unwrap gives the cause, or nil.
func (f *OwnerElsewhere) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *OwnerElsewhere) Is(target error) bool {
	return target == CodeOwnerElsewhere || target == ClassRedirect
}

// WithCause records what led to the failure and gives the failure back.
func (f *OwnerElsewhere) WithCause(cause error) *OwnerElsewhere {
	f.cause = cause
	return f
}

// StepUnavailable reports: the owner has not installed the step yet, or its address is not known.
//
// Code step_unavailable, class Unavailable.
type StepUnavailable struct {
	Subject string
	cause   error
}

// Message gives the text of the failure itself.
func (f *StepUnavailable) Message() string {
	return f.Subject + " is not ready for clients"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *StepUnavailable) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives step_unavailable.
func (f *StepUnavailable) Code() Code {
	return CodeStepUnavailable
}

// Class gives Unavailable.
func (f *StepUnavailable) Class() Class {
	return ClassUnavailable
}

// Hint advises what to do.
func (f *StepUnavailable) Hint() string {
	return "try again"
}

// Fields lists the non-sensitive subject fields.
func (f *StepUnavailable) Fields() []Field {
	return []Field{
		{"Subject", f.Subject},
	}
}

// Unwrap gives the cause, or nil.
func (f *StepUnavailable) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *StepUnavailable) Is(target error) bool {
	return target == CodeStepUnavailable || target == ClassUnavailable
}

// WithCause records what led to the failure and gives the failure back.
func (f *StepUnavailable) WithCause(cause error) *StepUnavailable {
	f.cause = cause
	return f
}

// HandleLimit reports: no room for another producer or consumer, or for its credit.
//
// Code handle_limit, class Limit.
type HandleLimit struct {
	Holder string
	Limit  uint64
	Unit   string
	cause  error
}

// Message gives the text of the failure itself.
func (f *HandleLimit) Message() string {
	return f.Holder + " holds at most " + strconv.FormatUint(f.Limit, 10) + " " + f.Unit
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *HandleLimit) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives handle_limit.
func (f *HandleLimit) Code() Code {
	return CodeHandleLimit
}

// Class gives Limit.
func (f *HandleLimit) Class() Class {
	return ClassLimit
}

// Hint advises what to do.
func (f *HandleLimit) Hint() string {
	return "close another one, or ask for less credit"
}

// Fields lists the non-sensitive subject fields.
func (f *HandleLimit) Fields() []Field {
	return []Field{
		{"Holder", f.Holder},
		{"Limit", strconv.FormatUint(f.Limit, 10)},
		{"Unit", f.Unit},
	}
}

// Unwrap gives the cause, or nil.
func (f *HandleLimit) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *HandleLimit) Is(target error) bool {
	return target == CodeHandleLimit || target == ClassLimit
}

// WithCause records what led to the failure and gives the failure back.
func (f *HandleLimit) WithCause(cause error) *HandleLimit {
	f.cause = cause
	return f
}

// ContractChanged reports: a producer or consumer was opened again with a contract that its step
// no longer has.
//
// Code contract_changed, class State.
type ContractChanged struct {
	Subject string
	cause   error
}

// Message gives the text of the failure itself.
func (f *ContractChanged) Message() string {
	return "the fields, the mode or the routes of " + f.Subject + " have changed"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ContractChanged) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives contract_changed.
func (f *ContractChanged) Code() Code {
	return CodeContractChanged
}

// Class gives State.
func (f *ContractChanged) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *ContractChanged) Hint() string {
	return "open it anew, and look at its fields"
}

// Fields lists the non-sensitive subject fields.
func (f *ContractChanged) Fields() []Field {
	return []Field{
		{"Subject", f.Subject},
	}
}

// Unwrap gives the cause, or nil.
func (f *ContractChanged) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ContractChanged) Is(target error) bool {
	return target == CodeContractChanged || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *ContractChanged) WithCause(cause error) *ContractChanged {
	f.cause = cause
	return f
}

// FieldsDiffer reports: the columns of a batch, or the fields that a client expects, are not
// those of the schema. Names, order and types must be equal.
//
// Code fields_differ, class Validation.
type FieldsDiffer struct {
	// Position: counted from 1.
	Position int
	Declared string
	Given    string
	cause    error
}

// Message gives the text of the failure itself.
func (f *FieldsDiffer) Message() string {
	return "field " + strconv.Itoa(f.Position) + " is declared as " + f.Declared + ", but given as " + f.Given
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *FieldsDiffer) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives fields_differ.
func (f *FieldsDiffer) Code() Code {
	return CodeFieldsDiffer
}

// Class gives Validation.
func (f *FieldsDiffer) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *FieldsDiffer) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *FieldsDiffer) Fields() []Field {
	return []Field{
		{"Position", strconv.Itoa(f.Position)},
		{"Declared", f.Declared},
		{"Given", f.Given},
	}
}

// Unwrap gives the cause, or nil.
func (f *FieldsDiffer) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *FieldsDiffer) Is(target error) bool {
	return target == CodeFieldsDiffer || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *FieldsDiffer) WithCause(cause error) *FieldsDiffer {
	f.cause = cause
	return f
}

// OutputTooLarge reports: a consumer could not take every batch of its emitter.
//
// Code output_too_large, class Limit.
type OutputTooLarge struct {
	Subject string
	Size    uint64
	Limit   uint64
	cause   error
}

// Message gives the text of the failure itself.
func (f *OutputTooLarge) Message() string {
	return "a batch of " + f.Subject + " may have " + strconv.FormatUint(f.Size, 10) + " bytes, and this session takes " + strconv.FormatUint(f.Limit, 10)
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *OutputTooLarge) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives output_too_large.
func (f *OutputTooLarge) Code() Code {
	return CodeOutputTooLarge
}

// Class gives Limit.
func (f *OutputTooLarge) Class() Class {
	return ClassLimit
}

// Hint advises what to do.
func (f *OutputTooLarge) Hint() string {
	return "lower its BATCH MAX SIZE, or raise --session-frame-limit"
}

// Fields lists the non-sensitive subject fields.
func (f *OutputTooLarge) Fields() []Field {
	return []Field{
		{"Subject", f.Subject},
		{"Size", strconv.FormatUint(f.Size, 10)},
		{"Limit", strconv.FormatUint(f.Limit, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *OutputTooLarge) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *OutputTooLarge) Is(target error) bool {
	return target == CodeOutputTooLarge || target == ClassLimit
}

// WithCause records what led to the failure and gives the failure back.
func (f *OutputTooLarge) WithCause(cause error) *OutputTooLarge {
	f.cause = cause
	return f
}

// BatchTooLarge reports: a batch of a producer is above its bound. No row of it has entered the
// graph.
//
// Code batch_too_large, class Limit.
type BatchTooLarge struct {
	Size  uint64
	Limit uint64
	Unit  string
	cause error
}

// Message gives the text of the failure itself.
func (f *BatchTooLarge) Message() string {
	return "the batch has " + strconv.FormatUint(f.Size, 10) + " " + f.Unit + ", at most " + strconv.FormatUint(f.Limit, 10) + " are accepted"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *BatchTooLarge) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives batch_too_large.
func (f *BatchTooLarge) Code() Code {
	return CodeBatchTooLarge
}

// Class gives Limit.
func (f *BatchTooLarge) Class() Class {
	return ClassLimit
}

// Hint advises what to do.
func (f *BatchTooLarge) Hint() string {
	return "send it in parts"
}

// Fields lists the non-sensitive subject fields.
func (f *BatchTooLarge) Fields() []Field {
	return []Field{
		{"Size", strconv.FormatUint(f.Size, 10)},
		{"Limit", strconv.FormatUint(f.Limit, 10)},
		{"Unit", f.Unit},
	}
}

// Unwrap gives the cause, or nil.
func (f *BatchTooLarge) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *BatchTooLarge) Is(target error) bool {
	return target == CodeBatchTooLarge || target == ClassLimit
}

// WithCause records what led to the failure and gives the failure back.
func (f *BatchTooLarge) WithCause(cause error) *BatchTooLarge {
	f.cause = cause
	return f
}

// AdmissionSuspended reports: a batch met a pause, or follows one that did. No row of it has
// entered the graph.
//
// Code admission_suspended, class Unavailable.
type AdmissionSuspended struct {
	Ingestor string
	cause    error
}

// Message gives the text of the failure itself.
func (f *AdmissionSuspended) Message() string {
	return "ingestor '" + f.Ingestor + "' has paused"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *AdmissionSuspended) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives admission_suspended.
func (f *AdmissionSuspended) Code() Code {
	return CodeAdmissionSuspended
}

// Class gives Unavailable.
func (f *AdmissionSuspended) Class() Class {
	return ClassUnavailable
}

// Hint advises what to do.
func (f *AdmissionSuspended) Hint() string {
	return "when admission is open, send the refused batches again in their order, the first one with resumes"
}

// Fields lists the non-sensitive subject fields.
func (f *AdmissionSuspended) Fields() []Field {
	return []Field{
		{"Ingestor", f.Ingestor},
	}
}

// Unwrap gives the cause, or nil.
func (f *AdmissionSuspended) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *AdmissionSuspended) Is(target error) bool {
	return target == CodeAdmissionSuspended || target == ClassUnavailable
}

// WithCause records what led to the failure and gives the failure back.
func (f *AdmissionSuspended) WithCause(cause error) *AdmissionSuspended {
	f.cause = cause
	return f
}

// CreditExceeded reports: a producer sent a batch without waiting for earlier outcomes. That ends
// it.
//
// Code credit_exceeded, class Protocol.
type CreditExceeded struct {
	Batches uint64
	Bytes   uint64
	cause   error
}

// Message gives the text of the failure itself.
func (f *CreditExceeded) Message() string {
	return "the producer has exceeded its credit of " + strconv.FormatUint(f.Batches, 10) + " batches and " + strconv.FormatUint(f.Bytes, 10) + " bytes"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *CreditExceeded) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives credit_exceeded.
func (f *CreditExceeded) Code() Code {
	return CodeCreditExceeded
}

// Class gives Protocol.
func (f *CreditExceeded) Class() Class {
	return ClassProtocol
}

// Hint gives an empty text: there is no advice for this failure.
func (f *CreditExceeded) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *CreditExceeded) Fields() []Field {
	return []Field{
		{"Batches", strconv.FormatUint(f.Batches, 10)},
		{"Bytes", strconv.FormatUint(f.Bytes, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *CreditExceeded) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *CreditExceeded) Is(target error) bool {
	return target == CodeCreditExceeded || target == ClassProtocol
}

// WithCause records what led to the failure and gives the failure back.
func (f *CreditExceeded) WithCause(cause error) *CreditExceeded {
	f.cause = cause
	return f
}

// HandleEnded reports: it was closed, its step was dropped or has changed its contract, its user
// has lost the right, or a later producer has its log. A request that names no open handle gets
// this too.
//
// Code handle_ended, class State.
type HandleEnded struct {
	// Reason: a value of HandleEnd; empty where it is not known.
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *HandleEnded) Message() string {
	return "the producer or consumer has ended" + unlessZero(f.Reason, ": "+f.Reason)
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *HandleEnded) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives handle_ended.
func (f *HandleEnded) Code() Code {
	return CodeHandleEnded
}

// Class gives State.
func (f *HandleEnded) Class() Class {
	return ClassState
}

// Hint gives an empty text: there is no advice for this failure.
func (f *HandleEnded) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *HandleEnded) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *HandleEnded) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *HandleEnded) Is(target error) bool {
	return target == CodeHandleEnded || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *HandleEnded) WithCause(cause error) *HandleEnded {
	f.cause = cause
	return f
}

// BatchUnknown reports: a producer ended before the outcome of a batch was known.
//
// Code batch_unknown, class OutcomeUnknown.
type BatchUnknown struct {
	cause error
}

// Message gives the text of the failure itself.
func (f *BatchUnknown) Message() string {
	return "rows of the batch may have entered the graph"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *BatchUnknown) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives batch_unknown.
func (f *BatchUnknown) Code() Code {
	return CodeBatchUnknown
}

// Class gives OutcomeUnknown.
func (f *BatchUnknown) Class() Class {
	return ClassOutcomeUnknown
}

// Hint advises what to do.
func (f *BatchUnknown) Hint() string {
	return "sending it again may repeat them"
}

// Fields lists the non-sensitive subject fields.
func (f *BatchUnknown) Fields() []Field {
	return nil
}

// Unwrap gives the cause, or nil.
func (f *BatchUnknown) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *BatchUnknown) Is(target error) bool {
	return target == CodeBatchUnknown || target == ClassOutcomeUnknown
}

// WithCause records what led to the failure and gives the failure back.
func (f *BatchUnknown) WithCause(cause error) *BatchUnknown {
	f.cause = cause
	return f
}

// StaleAttempt reports: a consumer settled a batch after its ACK TIMEOUT, or after the end of its
// session.
//
// Code stale_attempt, class State.
type StaleAttempt struct {
	cause error
}

// Message gives the text of the failure itself.
func (f *StaleAttempt) Message() string {
	return "the batch no longer belongs to this attempt, and may come again"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *StaleAttempt) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives stale_attempt.
func (f *StaleAttempt) Code() Code {
	return CodeStaleAttempt
}

// Class gives State.
func (f *StaleAttempt) Class() Class {
	return ClassState
}

// Hint gives an empty text: there is no advice for this failure.
func (f *StaleAttempt) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *StaleAttempt) Fields() []Field {
	return nil
}

// Unwrap gives the cause, or nil.
func (f *StaleAttempt) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *StaleAttempt) Is(target error) bool {
	return target == CodeStaleAttempt || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *StaleAttempt) WithCause(cause error) *StaleAttempt {
	f.cause = cause
	return f
}

// TooManyLogs reports: a producer named a new log, and its ingestor has no room for one.
//
// Code too_many_logs, class Limit.
type TooManyLogs struct {
	Ingestor string
	Limit    uint64
	cause    error
}

// Message gives the text of the failure itself.
func (f *TooManyLogs) Message() string {
	return "ingestor '" + f.Ingestor + "' has " + strconv.FormatUint(f.Limit, 10) + " logs"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *TooManyLogs) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives too_many_logs.
func (f *TooManyLogs) Code() Code {
	return CodeTooManyLogs
}

// Class gives Limit.
func (f *TooManyLogs) Class() Class {
	return ClassLimit
}

// Hint advises what to do.
func (f *TooManyLogs) Hint() string {
	return "go on in one of them; a log gives up its place after a day without a producer"
}

// Fields lists the non-sensitive subject fields.
func (f *TooManyLogs) Fields() []Field {
	return []Field{
		{"Ingestor", f.Ingestor},
		{"Limit", strconv.FormatUint(f.Limit, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *TooManyLogs) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *TooManyLogs) Is(target error) bool {
	return target == CodeTooManyLogs || target == ClassLimit
}

// WithCause records what led to the failure and gives the failure back.
func (f *TooManyLogs) WithCause(cause error) *TooManyLogs {
	f.cause = cause
	return f
}

// InvalidOffset reports: a batch lies before what its producer has called completed, or beyond
// the end of any log. No row of it has entered the graph.
//
// Code invalid_offset, class Validation.
type InvalidOffset struct {
	Offset uint64
	Lowest uint64
	cause  error
}

// Message gives the text of the failure itself.
func (f *InvalidOffset) Message() string {
	return "the batch has the offset " + strconv.FormatUint(f.Offset, 10) + ", which must be between " + strconv.FormatUint(f.Lowest, 10) + " and 2^62"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *InvalidOffset) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives invalid_offset.
func (f *InvalidOffset) Code() Code {
	return CodeInvalidOffset
}

// Class gives Validation.
func (f *InvalidOffset) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *InvalidOffset) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *InvalidOffset) Fields() []Field {
	return []Field{
		{"Offset", strconv.FormatUint(f.Offset, 10)},
		{"Lowest", strconv.FormatUint(f.Lowest, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *InvalidOffset) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *InvalidOffset) Is(target error) bool {
	return target == CodeInvalidOffset || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *InvalidOffset) WithCause(cause error) *InvalidOffset {
	f.cause = cause
	return f
}

// UserNotListed reports: a step with REQUIRE USER takes producers or consumers of those users
// only, whatever rights another one has.
//
// Code user_not_listed, class Permission.
type UserNotListed struct {
	Subject string
	User    string
	cause   error
}

// Message gives the text of the failure itself.
func (f *UserNotListed) Message() string {
	return f.Subject + " does not name user '" + f.User + "' in its REQUIRE USER"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UserNotListed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives user_not_listed.
func (f *UserNotListed) Code() Code {
	return CodeUserNotListed
}

// Class gives Permission.
func (f *UserNotListed) Class() Class {
	return ClassPermission
}

// Hint gives an empty text: there is no advice for this failure.
func (f *UserNotListed) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *UserNotListed) Fields() []Field {
	return []Field{
		{"Subject", f.Subject},
		{"User", f.User},
	}
}

// Unwrap gives the cause, or nil.
func (f *UserNotListed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UserNotListed) Is(target error) bool {
	return target == CodeUserNotListed || target == ClassPermission
}

// WithCause records what led to the failure and gives the failure back.
func (f *UserNotListed) WithCause(cause error) *UserNotListed {
	f.cause = cause
	return f
}
