// Code generated from spec/ by go generate. DO NOT EDIT.

package failure

import "strconv"

// Area domain: failures of the lifecycle of domains and of changes to a running one.

// DomainRunning reports: START on a running domain.
//
// Code domain_running, class State.
type DomainRunning struct {
	Domain string
	cause  error
}

// Message gives the text of the failure itself.
func (f *DomainRunning) Message() string {
	return "domain '" + f.Domain + "' is already running"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DomainRunning) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives domain_running.
func (f *DomainRunning) Code() Code {
	return CodeDomainRunning
}

// Class gives State.
func (f *DomainRunning) Class() Class {
	return ClassState
}

// Hint gives an empty text: there is no advice for this failure.
func (f *DomainRunning) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *DomainRunning) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
	}
}

// Unwrap gives the cause, or nil.
func (f *DomainRunning) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DomainRunning) Is(target error) bool {
	return target == CodeDomainRunning || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *DomainRunning) WithCause(cause error) *DomainRunning {
	f.cause = cause
	return f
}

// DomainStopped reports: STOP on a stopped domain.
//
// Code domain_stopped, class State.
type DomainStopped struct {
	Domain string
	cause  error
}

// Message gives the text of the failure itself.
func (f *DomainStopped) Message() string {
	return "domain '" + f.Domain + "' is already stopped"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DomainStopped) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives domain_stopped.
func (f *DomainStopped) Code() Code {
	return CodeDomainStopped
}

// Class gives State.
func (f *DomainStopped) Class() Class {
	return ClassState
}

// Hint gives an empty text: there is no advice for this failure.
func (f *DomainStopped) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *DomainStopped) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
	}
}

// Unwrap gives the cause, or nil.
func (f *DomainStopped) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DomainStopped) Is(target error) bool {
	return target == CodeDomainStopped || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *DomainStopped) WithCause(cause error) *DomainStopped {
	f.cause = cause
	return f
}

// DomainPaused reports: a lifecycle statement meets an alteration.
//
// Code domain_paused, class State.
type DomainPaused struct {
	Domain string
	cause  error
}

// Message gives the text of the failure itself.
func (f *DomainPaused) Message() string {
	return "domain '" + f.Domain + "' is paused for a model alteration"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DomainPaused) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives domain_paused.
func (f *DomainPaused) Code() Code {
	return CodeDomainPaused
}

// Class gives State.
func (f *DomainPaused) Class() Class {
	return ClassState
}

// Hint gives an empty text: there is no advice for this failure.
func (f *DomainPaused) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *DomainPaused) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
	}
}

// Unwrap gives the cause, or nil.
func (f *DomainPaused) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DomainPaused) Is(target error) bool {
	return target == CodeDomainPaused || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *DomainPaused) WithCause(cause error) *DomainPaused {
	f.cause = cause
	return f
}

// AlterationInProgress reports: another alteration holds the lock of the domain.
//
// Code alteration_in_progress, class Busy. Basis: CP-218.
type AlterationInProgress struct {
	Domain string
	cause  error
}

// Message gives the text of the failure itself.
func (f *AlterationInProgress) Message() string {
	return "domain '" + f.Domain + "' already has a model alteration in progress"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *AlterationInProgress) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives alteration_in_progress.
func (f *AlterationInProgress) Code() Code {
	return CodeAlterationInProgress
}

// Class gives Busy.
func (f *AlterationInProgress) Class() Class {
	return ClassBusy
}

// Hint advises what to do.
func (f *AlterationInProgress) Hint() string {
	return "try again when it has ended; one that cannot drain ends at its timeout"
}

// Fields lists the non-sensitive subject fields.
func (f *AlterationInProgress) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
	}
}

// Unwrap gives the cause, or nil.
func (f *AlterationInProgress) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *AlterationInProgress) Is(target error) bool {
	return target == CodeAlterationInProgress || target == ClassBusy
}

// WithCause records what led to the failure and gives the failure back.
func (f *AlterationInProgress) WithCause(cause error) *AlterationInProgress {
	f.cause = cause
	return f
}

// DrainTimeout reports: work did not leave a paused domain in time; the old graph resumed.
//
// Code drain_timeout, class Timeout. Basis: CP-414.
type DrainTimeout struct {
	Domain      string
	Node        string
	Outstanding uint64
	// Detail: counts by kind of work.
	Detail string
	// Emitters: what each busy emitter does, such as retrying_infrastructure, each behind a comma.
	Emitters string
	// Advice: what to do about a node that does not answer, or else about a sink that is down.
	Advice string
	cause  error
}

// Message gives the text of the failure itself.
func (f *DrainTimeout) Message() string {
	return "timed out draining domain '" + f.Domain + "' on node '" + f.Node + "': " + strconv.FormatUint(f.Outstanding, 10) + " outstanding work item(s) (" + f.Detail + ")" + f.Emitters
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DrainTimeout) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives drain_timeout.
func (f *DrainTimeout) Code() Code {
	return CodeDrainTimeout
}

// Class gives Timeout.
func (f *DrainTimeout) Class() Class {
	return ClassTimeout
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *DrainTimeout) Hint() string {
	if f.Advice == "" {
		return ""
	}
	return f.Advice
}

// Fields lists the non-sensitive subject fields.
func (f *DrainTimeout) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
		{"Node", f.Node},
		{"Outstanding", strconv.FormatUint(f.Outstanding, 10)},
		{"Detail", f.Detail},
		{"Emitters", f.Emitters},
		{"Advice", f.Advice},
	}
}

// Unwrap gives the cause, or nil.
func (f *DrainTimeout) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DrainTimeout) Is(target error) bool {
	return target == CodeDrainTimeout || target == ClassTimeout
}

// WithCause records what led to the failure and gives the failure back.
func (f *DrainTimeout) WithCause(cause error) *DrainTimeout {
	f.cause = cause
	return f
}

// EntityDrainTimeout reports: work did not leave the affected nodes in time; the old tasks
// resumed.
//
// Code entity_drain_timeout, class Timeout. Basis: CP-412.
type EntityDrainTimeout struct {
	Domain string
	// Detail: counts by kind of work, and what each busy emitter does.
	Detail string
	// Advice: what to do about a node that does not answer, or else about a sink that is down.
	Advice string
	cause  error
}

// Message gives the text of the failure itself.
func (f *EntityDrainTimeout) Message() string {
	return "timed out draining domain '" + f.Domain + "' for entity alteration: " + f.Detail
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *EntityDrainTimeout) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives entity_drain_timeout.
func (f *EntityDrainTimeout) Code() Code {
	return CodeEntityDrainTimeout
}

// Class gives Timeout.
func (f *EntityDrainTimeout) Class() Class {
	return ClassTimeout
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *EntityDrainTimeout) Hint() string {
	if f.Advice == "" {
		return ""
	}
	return f.Advice
}

// Fields lists the non-sensitive subject fields.
func (f *EntityDrainTimeout) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
		{"Detail", f.Detail},
		{"Advice", f.Advice},
	}
}

// Unwrap gives the cause, or nil.
func (f *EntityDrainTimeout) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *EntityDrainTimeout) Is(target error) bool {
	return target == CodeEntityDrainTimeout || target == ClassTimeout
}

// WithCause records what led to the failure and gives the failure back.
func (f *EntityDrainTimeout) WithCause(cause error) *EntityDrainTimeout {
	f.cause = cause
	return f
}

// ForceWithDomainPause reports: FORCE hands rows over within a running graph; a domain pause
// rebuilds the graph.
//
// Code force_with_domain_pause, class State.
type ForceWithDomainPause struct {
	Domain  string
	Emitter string
	cause   error
}

// Message gives the text of the failure itself.
func (f *ForceWithDomainPause) Message() string {
	return "emitter '" + f.Emitter + "' cannot be forced in a change that pauses all of domain '" + f.Domain + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ForceWithDomainPause) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives force_with_domain_pause.
func (f *ForceWithDomainPause) Code() Code {
	return CodeForceWithDomainPause
}

// Class gives State.
func (f *ForceWithDomainPause) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *ForceWithDomainPause) Hint() string {
	return "create a new client, set the emitter to it with FORCE, and make the other changes afterwards"
}

// Fields lists the non-sensitive subject fields.
func (f *ForceWithDomainPause) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
		{"Emitter", f.Emitter},
	}
}

// Unwrap gives the cause, or nil.
func (f *ForceWithDomainPause) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ForceWithDomainPause) Is(target error) bool {
	return target == CodeForceWithDomainPause || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *ForceWithDomainPause) WithCause(cause error) *ForceWithDomainPause {
	f.cause = cause
	return f
}

// PauseScopeMismatch reports: an identity is bound to the scope of its first engagement.
//
// Code pause_scope_mismatch, class State.
type PauseScopeMismatch struct {
	Pause string
	cause error
}

// Message gives the text of the failure itself.
func (f *PauseScopeMismatch) Message() string {
	return "pause " + f.Pause + " was engaged with another scope"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *PauseScopeMismatch) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives pause_scope_mismatch.
func (f *PauseScopeMismatch) Code() Code {
	return CodePauseScopeMismatch
}

// Class gives State.
func (f *PauseScopeMismatch) Class() Class {
	return ClassState
}

// Hint gives an empty text: there is no advice for this failure.
func (f *PauseScopeMismatch) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *PauseScopeMismatch) Fields() []Field {
	return []Field{
		{"Pause", f.Pause},
	}
}

// Unwrap gives the cause, or nil.
func (f *PauseScopeMismatch) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *PauseScopeMismatch) Is(target error) bool {
	return target == CodePauseScopeMismatch || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *PauseScopeMismatch) WithCause(cause error) *PauseScopeMismatch {
	f.cause = cause
	return f
}

// PauseEnded reports: the pause was released, or its lease ran out.
//
// Code pause_ended, class State.
type PauseEnded struct {
	Pause string
	cause error
}

// Message gives the text of the failure itself.
func (f *PauseEnded) Message() string {
	return "pause " + f.Pause + " has ended"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *PauseEnded) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives pause_ended.
func (f *PauseEnded) Code() Code {
	return CodePauseEnded
}

// Class gives State.
func (f *PauseEnded) Class() Class {
	return ClassState
}

// Hint gives an empty text: there is no advice for this failure.
func (f *PauseEnded) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *PauseEnded) Fields() []Field {
	return []Field{
		{"Pause", f.Pause},
	}
}

// Unwrap gives the cause, or nil.
func (f *PauseEnded) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *PauseEnded) Is(target error) bool {
	return target == CodePauseEnded || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *PauseEnded) WithCause(cause error) *PauseEnded {
	f.cause = cause
	return f
}

// PauseBusy reports: a domain has one pause at a time.
//
// Code pause_busy, class State.
type PauseBusy struct {
	Domain string
	cause  error
}

// Message gives the text of the failure itself.
func (f *PauseBusy) Message() string {
	return "domain '" + f.Domain + "' is paused for another change"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *PauseBusy) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives pause_busy.
func (f *PauseBusy) Code() Code {
	return CodePauseBusy
}

// Class gives State.
func (f *PauseBusy) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *PauseBusy) Hint() string {
	return "try again when that change has ended"
}

// Fields lists the non-sensitive subject fields.
func (f *PauseBusy) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
	}
}

// Unwrap gives the cause, or nil.
func (f *PauseBusy) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *PauseBusy) Is(target error) bool {
	return target == CodePauseBusy || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *PauseBusy) WithCause(cause error) *PauseBusy {
	f.cause = cause
	return f
}

// ActivationFailed reports: the committed state could not be applied on a node; the cause says
// why.
//
// Code activation_failed, class State. Basis: CC-121.
type ActivationFailed struct {
	Domain string
	cause  error
}

// Message gives the text of the failure itself.
func (f *ActivationFailed) Message() string {
	return "the change of domain '" + f.Domain + "' is committed, but could not be activated"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ActivationFailed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives activation_failed.
func (f *ActivationFailed) Code() Code {
	return CodeActivationFailed
}

// Class gives State.
func (f *ActivationFailed) Class() Class {
	return ClassState
}

// Hint gives an empty text: there is no advice for this failure.
func (f *ActivationFailed) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *ActivationFailed) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
	}
}

// Unwrap gives the cause, or nil.
func (f *ActivationFailed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ActivationFailed) Is(target error) bool {
	return target == CodeActivationFailed || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *ActivationFailed) WithCause(cause error) *ActivationFailed {
	f.cause = cause
	return f
}

// DomainComingUp reports: the server has started and has not installed the domain yet.
//
// Code domain_coming_up, class State.
type DomainComingUp struct {
	Domain string
	cause  error
}

// Message gives the text of the failure itself.
func (f *DomainComingUp) Message() string {
	return "domain '" + f.Domain + "' is still coming up"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DomainComingUp) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives domain_coming_up.
func (f *DomainComingUp) Code() Code {
	return CodeDomainComingUp
}

// Class gives State.
func (f *DomainComingUp) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *DomainComingUp) Hint() string {
	return "wait until the server is ready; if the domain never comes up, STOP it and repair it"
}

// Fields lists the non-sensitive subject fields.
func (f *DomainComingUp) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
	}
}

// Unwrap gives the cause, or nil.
func (f *DomainComingUp) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DomainComingUp) Is(target error) bool {
	return target == CodeDomainComingUp || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *DomainComingUp) WithCause(cause error) *DomainComingUp {
	f.cause = cause
	return f
}

// DomainDown reports: the domain is not installed, so that it cannot end the process again. Its
// definitions can be read and changed.
//
// Code domain_down, class State.
type DomainDown struct {
	Domain string
	cause  error
}

// Message gives the text of the failure itself.
func (f *DomainDown) Message() string {
	return "domain '" + f.Domain + "' stays down until its next START: the server died twice while bringing it up"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DomainDown) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives domain_down.
func (f *DomainDown) Code() Code {
	return CodeDomainDown
}

// Class gives State.
func (f *DomainDown) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *DomainDown) Hint() string {
	return "STOP the domain, repair its definitions, and START it"
}

// Fields lists the non-sensitive subject fields.
func (f *DomainDown) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
	}
}

// Unwrap gives the cause, or nil.
func (f *DomainDown) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DomainDown) Is(target error) bool {
	return target == CodeDomainDown || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *DomainDown) WithCause(cause error) *DomainDown {
	f.cause = cause
	return f
}

// DomainNotUp reports: START meets a domain that is started already, and could not be installed.
//
// Code domain_not_up, class State.
type DomainNotUp struct {
	Domain string
	cause  error
}

// Message gives the text of the failure itself.
func (f *DomainNotUp) Message() string {
	return "domain '" + f.Domain + "' is started, but not up"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DomainNotUp) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives domain_not_up.
func (f *DomainNotUp) Code() Code {
	return CodeDomainNotUp
}

// Class gives State.
func (f *DomainNotUp) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *DomainNotUp) Hint() string {
	return "repair the cause; STOP and START try again"
}

// Fields lists the non-sensitive subject fields.
func (f *DomainNotUp) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
	}
}

// Unwrap gives the cause, or nil.
func (f *DomainNotUp) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DomainNotUp) Is(target error) bool {
	return target == CodeDomainNotUp || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *DomainNotUp) WithCause(cause error) *DomainNotUp {
	f.cause = cause
	return f
}

// DomainNotStopped reports: DROP DOMAIN names a running domain.
//
// Code domain_not_stopped, class State.
type DomainNotStopped struct {
	Domain string
	cause  error
}

// Message gives the text of the failure itself.
func (f *DomainNotStopped) Message() string {
	return "domain '" + f.Domain + "' is running and cannot be dropped"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DomainNotStopped) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives domain_not_stopped.
func (f *DomainNotStopped) Code() Code {
	return CodeDomainNotStopped
}

// Class gives State.
func (f *DomainNotStopped) Class() Class {
	return ClassState
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *DomainNotStopped) Hint() string {
	if f.Domain == "" {
		return ""
	}
	return "stop it first: USE " + f.Domain + "; STOP;"
}

// Fields lists the non-sensitive subject fields.
func (f *DomainNotStopped) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
	}
}

// Unwrap gives the cause, or nil.
func (f *DomainNotStopped) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DomainNotStopped) Is(target error) bool {
	return target == CodeDomainNotStopped || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *DomainNotStopped) WithCause(cause error) *DomainNotStopped {
	f.cause = cause
	return f
}

// PartitionsNotMultiple reports: partitions with state can be split, and not merged.
//
// Code partitions_not_multiple, class State.
type PartitionsNotMultiple struct {
	// Owner: kind and name of the model.
	Owner   string
	Present int
	Wanted  int
	cause   error
}

// Message gives the text of the failure itself.
func (f *PartitionsNotMultiple) Message() string {
	return "the state of " + f.Owner + " lies in " + strconv.Itoa(f.Present) + " partitions, which cannot become " + strconv.Itoa(f.Wanted)
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *PartitionsNotMultiple) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives partitions_not_multiple.
func (f *PartitionsNotMultiple) Code() Code {
	return CodePartitionsNotMultiple
}

// Class gives State.
func (f *PartitionsNotMultiple) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *PartitionsNotMultiple) Hint() string {
	return "choose a multiple of " + strconv.Itoa(f.Present) + ", or drop the steps with state first"
}

// Fields lists the non-sensitive subject fields.
func (f *PartitionsNotMultiple) Fields() []Field {
	return []Field{
		{"Owner", f.Owner},
		{"Present", strconv.Itoa(f.Present)},
		{"Wanted", strconv.Itoa(f.Wanted)},
	}
}

// Unwrap gives the cause, or nil.
func (f *PartitionsNotMultiple) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *PartitionsNotMultiple) Is(target error) bool {
	return target == CodePartitionsNotMultiple || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *PartitionsNotMultiple) WithCause(cause error) *PartitionsNotMultiple {
	f.cause = cause
	return f
}

// SplitWithVhost reports: a change of a virtual host is taken back if a listener refuses it, and
// a split cannot be.
//
// Code split_with_vhost, class State.
type SplitWithVhost struct {
	// Owner: kind and name of the model.
	Owner string
	Vhost string
	cause error
}

// Message gives the text of the failure itself.
func (f *SplitWithVhost) Message() string {
	return "the state of " + f.Owner + " cannot be split while vhost '" + f.Vhost + "' changes"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *SplitWithVhost) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives split_with_vhost.
func (f *SplitWithVhost) Code() Code {
	return CodeSplitWithVhost
}

// Class gives State.
func (f *SplitWithVhost) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *SplitWithVhost) Hint() string {
	return "make two changes"
}

// Fields lists the non-sensitive subject fields.
func (f *SplitWithVhost) Fields() []Field {
	return []Field{
		{"Owner", f.Owner},
		{"Vhost", f.Vhost},
	}
}

// Unwrap gives the cause, or nil.
func (f *SplitWithVhost) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *SplitWithVhost) Is(target error) bool {
	return target == CodeSplitWithVhost || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *SplitWithVhost) WithCause(cause error) *SplitWithVhost {
	f.cause = cause
	return f
}
