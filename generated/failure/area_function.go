// Code generated from spec/ by go generate. DO NOT EDIT.

package failure

import "strconv"

// Area function: failures of user-defined functions.

// FaultyScript reports: the code of a function has a mistake, or uses what is outside of the
// subset of Roto.
//
// Code faulty_script, class Validation.
type FaultyScript struct {
	Reason string
	Advice string
	// Line: in the code, from 1.
	Line int
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *FaultyScript) Message() string {
	return "the Roto code does not compile: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *FaultyScript) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives faulty_script.
func (f *FaultyScript) Code() Code {
	return CodeFaultyScript
}

// Class gives Validation.
func (f *FaultyScript) Class() Class {
	return ClassValidation
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *FaultyScript) Hint() string {
	if f.Advice == "" {
		return ""
	}
	return f.Advice
}

// Fields lists the non-sensitive subject fields.
func (f *FaultyScript) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
		{"Advice", f.Advice},
		{"Line", strconv.Itoa(f.Line)},
	}
}

// Unwrap gives the cause, or nil.
func (f *FaultyScript) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *FaultyScript) Is(target error) bool {
	return target == CodeFaultyScript || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *FaultyScript) WithCause(cause error) *FaultyScript {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *FaultyScript) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *FaultyScript) Locate(place Place) {
	f.Place = place
}

// NeedsVolatile reports: a function that is not VOLATILE reads the clock or makes random values.
//
// Code needs_volatile, class Validation.
type NeedsVolatile struct {
	Function string
	// Line: in Roto code, from 1; 0 in an expression.
	Line int
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *NeedsVolatile) Message() string {
	return f.Function + "() requires VOLATILE"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *NeedsVolatile) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives needs_volatile.
func (f *NeedsVolatile) Code() Code {
	return CodeNeedsVolatile
}

// Class gives Validation.
func (f *NeedsVolatile) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *NeedsVolatile) Hint() string {
	return "write VOLATILE behind the type of RETURNS"
}

// Fields lists the non-sensitive subject fields.
func (f *NeedsVolatile) Fields() []Field {
	return []Field{
		{"Function", f.Function},
		{"Line", strconv.Itoa(f.Line)},
	}
}

// Unwrap gives the cause, or nil.
func (f *NeedsVolatile) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *NeedsVolatile) Is(target error) bool {
	return target == CodeNeedsVolatile || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *NeedsVolatile) WithCause(cause error) *NeedsVolatile {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *NeedsVolatile) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *NeedsVolatile) Locate(place Place) {
	f.Place = place
}

// ScriptTestFailed reports: a test in the code of a function does not accept.
//
// Code script_test_failed, class Validation.
type ScriptTestFailed struct {
	Test string
	// Outcome: what it did, as a predicate.
	Outcome string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *ScriptTestFailed) Message() string {
	return "Roto test block failed: '" + f.Test + "' " + f.Outcome
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ScriptTestFailed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives script_test_failed.
func (f *ScriptTestFailed) Code() Code {
	return CodeScriptTestFailed
}

// Class gives Validation.
func (f *ScriptTestFailed) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *ScriptTestFailed) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *ScriptTestFailed) Fields() []Field {
	return []Field{
		{"Test", f.Test},
		{"Outcome", f.Outcome},
	}
}

// Unwrap gives the cause, or nil.
func (f *ScriptTestFailed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ScriptTestFailed) Is(target error) bool {
	return target == CodeScriptTestFailed || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *ScriptTestFailed) WithCause(cause error) *ScriptTestFailed {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *ScriptTestFailed) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *ScriptTestFailed) Locate(place Place) {
	f.Place = place
}

// FunctionUnusable reports: a function is called whose code an earlier release has stored
// unchecked.
//
// Code function_unusable, class Validation.
type FunctionUnusable struct {
	Function string
	Line     int
	Reason   string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *FunctionUnusable) Message() string {
	return "the stored code of udf '" + f.Function + "' cannot run: line " + strconv.Itoa(f.Line) + ": " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *FunctionUnusable) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives function_unusable.
func (f *FunctionUnusable) Code() Code {
	return CodeFunctionUnusable
}

// Class gives Validation.
func (f *FunctionUnusable) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *FunctionUnusable) Hint() string {
	return "mend it with CREATE OR REPLACE UDF"
}

// Fields lists the non-sensitive subject fields.
func (f *FunctionUnusable) Fields() []Field {
	return []Field{
		{"Function", f.Function},
		{"Line", strconv.Itoa(f.Line)},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *FunctionUnusable) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *FunctionUnusable) Is(target error) bool {
	return target == CodeFunctionUnusable || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *FunctionUnusable) WithCause(cause error) *FunctionUnusable {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *FunctionUnusable) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *FunctionUnusable) Locate(place Place) {
	f.Place = place
}

// RecursiveFunction reports: an expression function reaches itself, directly or through others.
//
// Code recursive_function, class Validation.
type RecursiveFunction struct {
	Function string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *RecursiveFunction) Message() string {
	return "udf '" + f.Function + "' calls itself"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *RecursiveFunction) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives recursive_function.
func (f *RecursiveFunction) Code() Code {
	return CodeRecursiveFunction
}

// Class gives Validation.
func (f *RecursiveFunction) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *RecursiveFunction) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *RecursiveFunction) Fields() []Field {
	return []Field{
		{"Function", f.Function},
	}
}

// Unwrap gives the cause, or nil.
func (f *RecursiveFunction) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *RecursiveFunction) Is(target error) bool {
	return target == CodeRecursiveFunction || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *RecursiveFunction) WithCause(cause error) *RecursiveFunction {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *RecursiveFunction) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *RecursiveFunction) Locate(place Place) {
	f.Place = place
}

// CallsTooLarge reports: every call counts with its whole function, and those of one definition
// are bounded together.
//
// Code calls_too_large, class Validation.
type CallsTooLarge struct {
	Limit int
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *CallsTooLarge) Message() string {
	return "the calls of functions add more than " + strconv.Itoa(f.Limit) + " operations"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *CallsTooLarge) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives calls_too_large.
func (f *CallsTooLarge) Code() Code {
	return CodeCallsTooLarge
}

// Class gives Validation.
func (f *CallsTooLarge) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *CallsTooLarge) Hint() string {
	return "compute a repeated value once, or spread the work over several steps"
}

// Fields lists the non-sensitive subject fields.
func (f *CallsTooLarge) Fields() []Field {
	return []Field{
		{"Limit", strconv.Itoa(f.Limit)},
	}
}

// Unwrap gives the cause, or nil.
func (f *CallsTooLarge) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *CallsTooLarge) Is(target error) bool {
	return target == CodeCallsTooLarge || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *CallsTooLarge) WithCause(cause error) *CallsTooLarge {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *CallsTooLarge) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *CallsTooLarge) Locate(place Place) {
	f.Place = place
}

// DependsOnBatch reports: a warning: a function looks at all rows that happen to be computed
// together.
//
// Code depends_on_batch, class Validation.
type DependsOnBatch struct {
	Method string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *DependsOnBatch) Message() string {
	return f.Method + "() makes the result of a row depend on the other rows of its batch"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DependsOnBatch) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives depends_on_batch.
func (f *DependsOnBatch) Code() Code {
	return CodeDependsOnBatch
}

// Class gives Validation.
func (f *DependsOnBatch) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *DependsOnBatch) Hint() string {
	return "batches differ from run to run; use a window for a result over several rows"
}

// Fields lists the non-sensitive subject fields.
func (f *DependsOnBatch) Fields() []Field {
	return []Field{
		{"Method", f.Method},
	}
}

// Unwrap gives the cause, or nil.
func (f *DependsOnBatch) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DependsOnBatch) Is(target error) bool {
	return target == CodeDependsOnBatch || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *DependsOnBatch) WithCause(cause error) *DependsOnBatch {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *DependsOnBatch) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *DependsOnBatch) Locate(place Place) {
	f.Place = place
}

// ScriptTrap reports: a Roto function over values divides by zero or exceeds a limit for one row.
//
// Code script_trap, class Row.
type ScriptTrap struct {
	Function string
	Line     int
	Reason   string
	cause    error
}

// Message gives the text of the failure itself.
func (f *ScriptTrap) Message() string {
	return "UDF '" + f.Function + "' has failed in line " + strconv.Itoa(f.Line) + ": " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ScriptTrap) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives script_trap.
func (f *ScriptTrap) Code() Code {
	return CodeScriptTrap
}

// Class gives Row.
func (f *ScriptTrap) Class() Class {
	return ClassRow
}

// Hint gives an empty text: there is no advice for this failure.
func (f *ScriptTrap) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *ScriptTrap) Fields() []Field {
	return []Field{
		{"Function", f.Function},
		{"Line", strconv.Itoa(f.Line)},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *ScriptTrap) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ScriptTrap) Is(target error) bool {
	return target == CodeScriptTrap || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *ScriptTrap) WithCause(cause error) *ScriptTrap {
	f.cause = cause
	return f
}

// ScriptFailed reports: a Roto function over columns divides by zero, exceeds a limit or returns
// a column that does not fit.
//
// Code script_failed, class State.
type ScriptFailed struct {
	Function string
	Line     int
	Reason   string
	cause    error
}

// Message gives the text of the failure itself.
func (f *ScriptFailed) Message() string {
	return "UDF '" + f.Function + "' has failed its batch in line " + strconv.Itoa(f.Line) + ": " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ScriptFailed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives script_failed.
func (f *ScriptFailed) Code() Code {
	return CodeScriptFailed
}

// Class gives State.
func (f *ScriptFailed) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *ScriptFailed) Hint() string {
	return "mend it with CREATE OR REPLACE UDF; a source with an ACK mode delivers the rows again"
}

// Fields lists the non-sensitive subject fields.
func (f *ScriptFailed) Fields() []Field {
	return []Field{
		{"Function", f.Function},
		{"Line", strconv.Itoa(f.Line)},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *ScriptFailed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ScriptFailed) Is(target error) bool {
	return target == CodeScriptFailed || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *ScriptFailed) WithCause(cause error) *ScriptFailed {
	f.cause = cause
	return f
}
