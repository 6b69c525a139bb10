// Code generated from spec/ by go generate. DO NOT EDIT.

package failure

import "strconv"

// Area guest: failures of the guests of WASM processors.

// GuestInvalid reports: a file cannot be the guest of a WASM processor.
//
// Code guest_invalid, class Validation.
type GuestInvalid struct {
	// Module: its file, resource and version.
	Module string
	// Reason: what it lacks, as a predicate.
	Reason string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *GuestInvalid) Message() string {
	return "the module " + f.Module + " " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *GuestInvalid) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives guest_invalid.
func (f *GuestInvalid) Code() Code {
	return CodeGuestInvalid
}

// Class gives Validation.
func (f *GuestInvalid) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *GuestInvalid) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *GuestInvalid) Fields() []Field {
	return []Field{
		{"Module", f.Module},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *GuestInvalid) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *GuestInvalid) Is(target error) bool {
	return target == CodeGuestInvalid || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *GuestInvalid) WithCause(cause error) *GuestInvalid {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *GuestInvalid) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *GuestInvalid) Locate(place Place) {
	f.Place = place
}

// GuestFuelExhausted reports: one operation of a guest needs more instructions than its processor
// allows.
//
// Code guest_fuel_exhausted, class Limit.
type GuestFuelExhausted struct {
	// Module: its file, resource and version.
	Module string
	// Export: the function that was called.
	Export string
	Fuel   uint64
	cause  error
}

// Message gives the text of the failure itself.
func (f *GuestFuelExhausted) Message() string {
	return "the guest " + f.Module + " has used up MAX FUEL " + strconv.FormatUint(f.Fuel, 10) + " in " + f.Export
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *GuestFuelExhausted) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives guest_fuel_exhausted.
func (f *GuestFuelExhausted) Code() Code {
	return CodeGuestFuelExhausted
}

// Class gives Limit.
func (f *GuestFuelExhausted) Class() Class {
	return ClassLimit
}

// Hint advises what to do.
func (f *GuestFuelExhausted) Hint() string {
	return "raise MAX FUEL, or make the batches smaller"
}

// Fields lists the non-sensitive subject fields.
func (f *GuestFuelExhausted) Fields() []Field {
	return []Field{
		{"Module", f.Module},
		{"Export", f.Export},
		{"Fuel", strconv.FormatUint(f.Fuel, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *GuestFuelExhausted) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *GuestFuelExhausted) Is(target error) bool {
	return target == CodeGuestFuelExhausted || target == ClassLimit
}

// WithCause records what led to the failure and gives the failure back.
func (f *GuestFuelExhausted) WithCause(cause error) *GuestFuelExhausted {
	f.cause = cause
	return f
}

// GuestMemoryExceeded reports: an instance of a guest asks for more memory than its processor
// allows.
//
// Code guest_memory_exceeded, class Limit.
type GuestMemoryExceeded struct {
	// Module: its file, resource and version.
	Module string
	// Export: the function that was called.
	Export string
	Memory uint64
	cause  error
}

// Message gives the text of the failure itself.
func (f *GuestMemoryExceeded) Message() string {
	return "the guest " + f.Module + " needs more than MAX MEMORY " + strconv.FormatUint(f.Memory, 10) + "B in " + f.Export
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *GuestMemoryExceeded) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives guest_memory_exceeded.
func (f *GuestMemoryExceeded) Code() Code {
	return CodeGuestMemoryExceeded
}

// Class gives Limit.
func (f *GuestMemoryExceeded) Class() Class {
	return ClassLimit
}

// Hint advises what to do.
func (f *GuestMemoryExceeded) Hint() string {
	return "raise MAX MEMORY"
}

// Fields lists the non-sensitive subject fields.
func (f *GuestMemoryExceeded) Fields() []Field {
	return []Field{
		{"Module", f.Module},
		{"Export", f.Export},
		{"Memory", strconv.FormatUint(f.Memory, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *GuestMemoryExceeded) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *GuestMemoryExceeded) Is(target error) bool {
	return target == CodeGuestMemoryExceeded || target == ClassLimit
}

// WithCause records what led to the failure and gives the failure back.
func (f *GuestMemoryExceeded) WithCause(cause error) *GuestMemoryExceeded {
	f.cause = cause
	return f
}

// GuestFailed reports: a guest has trapped or reported a global error. Its branch goes on from
// the last save.
//
// Code guest_failed, class External.
type GuestFailed struct {
	// Module: its file, resource and version.
	Module string
	// Export: the function that was called.
	Export string
	// Reason: masked by a server if the guest reads sensitive fields.
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *GuestFailed) Message() string {
	return "the guest " + f.Module + " has failed in " + f.Export + ": " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *GuestFailed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives guest_failed.
func (f *GuestFailed) Code() Code {
	return CodeGuestFailed
}

// Class gives External.
func (f *GuestFailed) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *GuestFailed) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *GuestFailed) Fields() []Field {
	return []Field{
		{"Module", f.Module},
		{"Export", f.Export},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *GuestFailed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *GuestFailed) Is(target error) bool {
	return target == CodeGuestFailed || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *GuestFailed) WithCause(cause error) *GuestFailed {
	f.cause = cause
	return f
}

// GuestOutputInvalid reports: a guest has broken a rule of its interface. Nothing of that
// callback takes effect.
//
// Code guest_output_invalid, class External.
type GuestOutputInvalid struct {
	// Module: its file, resource and version.
	Module string
	// Export: the function that was called.
	Export string
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *GuestOutputInvalid) Message() string {
	return "the output of " + f.Export + " of the guest " + f.Module + " is not valid: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *GuestOutputInvalid) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives guest_output_invalid.
func (f *GuestOutputInvalid) Code() Code {
	return CodeGuestOutputInvalid
}

// Class gives External.
func (f *GuestOutputInvalid) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *GuestOutputInvalid) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *GuestOutputInvalid) Fields() []Field {
	return []Field{
		{"Module", f.Module},
		{"Export", f.Export},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *GuestOutputInvalid) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *GuestOutputInvalid) Is(target error) bool {
	return target == CodeGuestOutputInvalid || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *GuestOutputInvalid) WithCause(cause error) *GuestOutputInvalid {
	f.cause = cause
	return f
}

// GuestStateRejected reports: a guest cannot read its save, or refuses what it holds. The save
// stays, and the rows of that branch fail.
//
// Code guest_state_rejected, class State.
type GuestStateRejected struct {
	// Module: its file, resource and version.
	Module string
	// Export: the function that was called.
	Export string
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *GuestStateRejected) Message() string {
	return "the guest " + f.Module + " rejects the saved state of a branch in " + f.Export + ": " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *GuestStateRejected) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives guest_state_rejected.
func (f *GuestStateRejected) Code() Code {
	return CodeGuestStateRejected
}

// Class gives State.
func (f *GuestStateRejected) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *GuestStateRejected) Hint() string {
	return "use RESET WASM PROCESSOR, or declare ON REJECTED STATE RESET"
}

// Fields lists the non-sensitive subject fields.
func (f *GuestStateRejected) Fields() []Field {
	return []Field{
		{"Module", f.Module},
		{"Export", f.Export},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *GuestStateRejected) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *GuestStateRejected) Is(target error) bool {
	return target == CodeGuestStateRejected || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *GuestStateRejected) WithCause(cause error) *GuestStateRejected {
	f.cause = cause
	return f
}

// GuestRefusal reports: a guest has reported a message error.
//
// Code guest_refusal, class Row.
type GuestRefusal struct {
	// Reason: masked by a server if the guest reads sensitive fields.
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *GuestRefusal) Message() string {
	return "the guest refuses the row: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *GuestRefusal) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives guest_refusal.
func (f *GuestRefusal) Code() Code {
	return CodeGuestRefusal
}

// Class gives Row.
func (f *GuestRefusal) Class() Class {
	return ClassRow
}

// Hint gives an empty text: there is no advice for this failure.
func (f *GuestRefusal) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *GuestRefusal) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *GuestRefusal) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *GuestRefusal) Is(target error) bool {
	return target == CodeGuestRefusal || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *GuestRefusal) WithCause(cause error) *GuestRefusal {
	f.cause = cause
	return f
}

// GuestRetry reports: a guest has failed a row, so that its source delivers it again.
//
// Code guest_retry, class External.
type GuestRetry struct {
	// Reason: masked by a server if the guest reads sensitive fields.
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *GuestRetry) Message() string {
	return "the guest has failed the row: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *GuestRetry) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives guest_retry.
func (f *GuestRetry) Code() Code {
	return CodeGuestRetry
}

// Class gives External.
func (f *GuestRetry) Class() Class {
	return ClassExternal
}

// Hint gives an empty text: there is no advice for this failure.
func (f *GuestRetry) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *GuestRetry) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *GuestRetry) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *GuestRetry) Is(target error) bool {
	return target == CodeGuestRetry || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *GuestRetry) WithCause(cause error) *GuestRetry {
	f.cause = cause
	return f
}

// GuestReset reports: a guest held a row when its branch was reset or drained; its source
// delivers it again.
//
// Code guest_reset, class Cancelled.
type GuestReset struct {
	cause error
}

// Message gives the text of the failure itself.
func (f *GuestReset) Message() string {
	return "the instance of the guest has ended"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *GuestReset) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives guest_reset.
func (f *GuestReset) Code() Code {
	return CodeGuestReset
}

// Class gives Cancelled.
func (f *GuestReset) Class() Class {
	return ClassCancelled
}

// Hint gives an empty text: there is no advice for this failure.
func (f *GuestReset) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *GuestReset) Fields() []Field {
	return nil
}

// Unwrap gives the cause, or nil.
func (f *GuestReset) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *GuestReset) Is(target error) bool {
	return target == CodeGuestReset || target == ClassCancelled
}

// WithCause records what led to the failure and gives the failure back.
func (f *GuestReset) WithCause(cause error) *GuestReset {
	f.cause = cause
	return f
}

// TooManyResets reports: a stopped domain keeps a bounded number of resets of single branches.
//
// Code too_many_resets, class Limit.
type TooManyResets struct {
	Processor string
	Count     uint64
	cause     error
}

// Message gives the text of the failure itself.
func (f *TooManyResets) Message() string {
	return strconv.FormatUint(f.Count, 10) + " resets of wasm processor '" + f.Processor + "' wait for the START of its domain"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *TooManyResets) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives too_many_resets.
func (f *TooManyResets) Code() Code {
	return CodeTooManyResets
}

// Class gives Limit.
func (f *TooManyResets) Class() Class {
	return ClassLimit
}

// Hint advises what to do.
func (f *TooManyResets) Hint() string {
	return "start the domain, or reset ALL BRANCHES"
}

// Fields lists the non-sensitive subject fields.
func (f *TooManyResets) Fields() []Field {
	return []Field{
		{"Processor", f.Processor},
		{"Count", strconv.FormatUint(f.Count, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *TooManyResets) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *TooManyResets) Is(target error) bool {
	return target == CodeTooManyResets || target == ClassLimit
}

// WithCause records what led to the failure and gives the failure back.
func (f *TooManyResets) WithCause(cause error) *TooManyResets {
	f.cause = cause
	return f
}

// GuestCompilationTimeout reports: the compilation of a guest has passed its deadline. If it ends
// later, its result is kept.
//
// Code guest_compilation_timeout, class Limit.
type GuestCompilationTimeout struct {
	// Module: its file, resource and version.
	Module string
	Limit  string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *GuestCompilationTimeout) Message() string {
	return "the module " + f.Module + " is not compiled within " + f.Limit
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *GuestCompilationTimeout) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives guest_compilation_timeout.
func (f *GuestCompilationTimeout) Code() Code {
	return CodeGuestCompilationTimeout
}

// Class gives Limit.
func (f *GuestCompilationTimeout) Class() Class {
	return ClassLimit
}

// Hint advises what to do.
func (f *GuestCompilationTimeout) Hint() string {
	return "split its largest functions; if the node was only busy, try again later"
}

// Fields lists the non-sensitive subject fields.
func (f *GuestCompilationTimeout) Fields() []Field {
	return []Field{
		{"Module", f.Module},
		{"Limit", f.Limit},
	}
}

// Unwrap gives the cause, or nil.
func (f *GuestCompilationTimeout) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *GuestCompilationTimeout) Is(target error) bool {
	return target == CodeGuestCompilationTimeout || target == ClassLimit
}

// WithCause records what led to the failure and gives the failure back.
func (f *GuestCompilationTimeout) WithCause(cause error) *GuestCompilationTimeout {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *GuestCompilationTimeout) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *GuestCompilationTimeout) Locate(place Place) {
	f.Place = place
}

// ResetRefused reports: a reset starts fresh guests before it discards anything; the cause tells
// why that has failed.
//
// Code reset_refused, class State.
type ResetRefused struct {
	Processor string
	cause     error
}

// Message gives the text of the failure itself.
func (f *ResetRefused) Message() string {
	return "wasm processor '" + f.Processor + "' keeps its state, because no fresh guest has started"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ResetRefused) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives reset_refused.
func (f *ResetRefused) Code() Code {
	return CodeResetRefused
}

// Class gives State.
func (f *ResetRefused) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *ResetRefused) Hint() string {
	return "mend the cause, and reset again"
}

// Fields lists the non-sensitive subject fields.
func (f *ResetRefused) Fields() []Field {
	return []Field{
		{"Processor", f.Processor},
	}
}

// Unwrap gives the cause, or nil.
func (f *ResetRefused) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ResetRefused) Is(target error) bool {
	return target == CodeResetRefused || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *ResetRefused) WithCause(cause error) *ResetRefused {
	f.cause = cause
	return f
}

// ResetUnusable reports: after a reset was recorded, its guest did not start, or its state was
// not written in time.
//
// Code reset_unusable, class State.
type ResetUnusable struct {
	Processor string
	cause     error
}

// Message gives the text of the failure itself.
func (f *ResetUnusable) Message() string {
	return "the reset of wasm processor '" + f.Processor + "' is committed, but its new state is not usable yet"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ResetUnusable) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives reset_unusable.
func (f *ResetUnusable) Code() Code {
	return CodeResetUnusable
}

// Class gives State.
func (f *ResetUnusable) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *ResetUnusable) Hint() string {
	return "the reset is not taken back; DESCRIBE WASM PROCESSOR shows when it has taken effect"
}

// Fields lists the non-sensitive subject fields.
func (f *ResetUnusable) Fields() []Field {
	return []Field{
		{"Processor", f.Processor},
	}
}

// Unwrap gives the cause, or nil.
func (f *ResetUnusable) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ResetUnusable) Is(target error) bool {
	return target == CodeResetUnusable || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *ResetUnusable) WithCause(cause error) *ResetUnusable {
	f.cause = cause
	return f
}
