// Code generated from spec/ by go generate. DO NOT EDIT.

package failure

import "strconv"

// Area apply: refusals of nervix-cli apply, and of the editing and planning of a domain in a session.

// NotApplicable reports: the file does not describe one domain, or one that the present domain
// can become.
//
// Code not_applicable, class Validation.
type NotApplicable struct {
	Reason string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *NotApplicable) Message() string {
	return "the file cannot be applied: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *NotApplicable) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives not_applicable.
func (f *NotApplicable) Code() Code {
	return CodeNotApplicable
}

// Class gives Validation.
func (f *NotApplicable) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *NotApplicable) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *NotApplicable) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *NotApplicable) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *NotApplicable) Is(target error) bool {
	return target == CodeNotApplicable || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *NotApplicable) WithCause(cause error) *NotApplicable {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *NotApplicable) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *NotApplicable) Locate(place Place) {
	f.Place = place
}

// WouldDiscard reports: apply --keep-state has changed nothing.
//
// Code would_discard, class State.
type WouldDiscard struct {
	Steps string
	cause error
}

// Message gives the text of the failure itself.
func (f *WouldDiscard) Message() string {
	return "the change discards the state of " + f.Steps
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *WouldDiscard) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives would_discard.
func (f *WouldDiscard) Code() Code {
	return CodeWouldDiscard
}

// Class gives State.
func (f *WouldDiscard) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *WouldDiscard) Hint() string {
	return "leave out --keep-state, or keep the columns, keys and windows that the state is made of"
}

// Fields lists the non-sensitive subject fields.
func (f *WouldDiscard) Fields() []Field {
	return []Field{
		{"Steps", f.Steps},
	}
}

// Unwrap gives the cause, or nil.
func (f *WouldDiscard) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *WouldDiscard) Is(target error) bool {
	return target == CodeWouldDiscard || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *WouldDiscard) WithCause(cause error) *WouldDiscard {
	f.cause = cause
	return f
}

// NotConfirmed reports: nobody agreed to the changes.
//
// Code not_confirmed, class State.
type NotConfirmed struct {
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *NotConfirmed) Message() string {
	return "nothing was changed: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *NotConfirmed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives not_confirmed.
func (f *NotConfirmed) Code() Code {
	return CodeNotConfirmed
}

// Class gives State.
func (f *NotConfirmed) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *NotConfirmed) Hint() string {
	return "--yes applies without a question, --dry-run only shows"
}

// Fields lists the non-sensitive subject fields.
func (f *NotConfirmed) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *NotConfirmed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *NotConfirmed) Is(target error) bool {
	return target == CodeNotConfirmed || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *NotConfirmed) WithCause(cause error) *NotConfirmed {
	f.cause = cause
	return f
}

// DomainChanged reports: somebody else changed the domain between showing and committing.
//
// Code domain_changed, class Preview.
type DomainChanged struct {
	Domain string
	cause  error
}

// Message gives the text of the failure itself.
func (f *DomainChanged) Message() string {
	return "domain '" + f.Domain + "' has changed since the difference was computed, and the difference was not committed"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DomainChanged) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives domain_changed.
func (f *DomainChanged) Code() Code {
	return CodeDomainChanged
}

// Class gives Preview.
func (f *DomainChanged) Class() Class {
	return ClassPreview
}

// Hint advises what to do.
func (f *DomainChanged) Hint() string {
	return "apply the file again to see the present difference"
}

// Fields lists the non-sensitive subject fields.
func (f *DomainChanged) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
	}
}

// Unwrap gives the cause, or nil.
func (f *DomainChanged) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DomainChanged) Is(target error) bool {
	return target == CodeDomainChanged || target == ClassPreview
}

// WithCause records what led to the failure and gives the failure back.
func (f *DomainChanged) WithCause(cause error) *DomainChanged {
	f.cause = cause
	return f
}

// UnfitParameter reports: a parameter of a script has no value, or one of another kind.
//
// Code unfit_parameter, class Configuration.
type UnfitParameter struct {
	Name   string
	Reason string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *UnfitParameter) Message() string {
	return "parameter '" + f.Name + "' " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnfitParameter) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unfit_parameter.
func (f *UnfitParameter) Code() Code {
	return CodeUnfitParameter
}

// Class gives Configuration.
func (f *UnfitParameter) Class() Class {
	return ClassConfiguration
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *UnfitParameter) Hint() string {
	if f.Name == "" {
		return ""
	}
	return "give its value with --param " + f.Name + "=VALUE, or under parameters in a test file"
}

// Fields lists the non-sensitive subject fields.
func (f *UnfitParameter) Fields() []Field {
	return []Field{
		{"Name", f.Name},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnfitParameter) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnfitParameter) Is(target error) bool {
	return target == CodeUnfitParameter || target == ClassConfiguration
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnfitParameter) WithCause(cause error) *UnfitParameter {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *UnfitParameter) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *UnfitParameter) Locate(place Place) {
	f.Place = place
}

// DraftTooLarge reports: the document of an Edit or the text of a Plan is above its bound.
//
// Code draft_too_large, class Limit.
type DraftTooLarge struct {
	Size  uint64
	Limit uint64
	cause error
}

// Message gives the text of the failure itself.
func (f *DraftTooLarge) Message() string {
	return "the text has " + strconv.FormatUint(f.Size, 10) + " bytes, and a session edits or plans at most " + strconv.FormatUint(f.Limit, 10)
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DraftTooLarge) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives draft_too_large.
func (f *DraftTooLarge) Code() Code {
	return CodeDraftTooLarge
}

// Class gives Limit.
func (f *DraftTooLarge) Class() Class {
	return ClassLimit
}

// Hint advises what to do.
func (f *DraftTooLarge) Hint() string {
	return "nervix-cli apply takes a larger file"
}

// Fields lists the non-sensitive subject fields.
func (f *DraftTooLarge) Fields() []Field {
	return []Field{
		{"Size", strconv.FormatUint(f.Size, 10)},
		{"Limit", strconv.FormatUint(f.Limit, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *DraftTooLarge) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DraftTooLarge) Is(target error) bool {
	return target == CodeDraftTooLarge || target == ClassLimit
}

// WithCause records what led to the failure and gives the failure back.
func (f *DraftTooLarge) WithCause(cause error) *DraftTooLarge {
	f.cause = cause
	return f
}

// TextNotKept reports: a text is too large, or does not describe the domain as it is. The models
// stay as they are.
//
// Code text_not_kept, class State.
type TextNotKept struct {
	Domain string
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *TextNotKept) Message() string {
	return "the text is not kept with domain '" + f.Domain + "': " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *TextNotKept) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives text_not_kept.
func (f *TextNotKept) Code() Code {
	return CodeTextNotKept
}

// Class gives State.
func (f *TextNotKept) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *TextNotKept) Hint() string {
	return "SHOW TEXT and the console give the short form of its models instead"
}

// Fields lists the non-sensitive subject fields.
func (f *TextNotKept) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *TextNotKept) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *TextNotKept) Is(target error) bool {
	return target == CodeTextNotKept || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *TextNotKept) WithCause(cause error) *TextNotKept {
	f.cause = cause
	return f
}
