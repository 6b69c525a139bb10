// Code generated from spec/ by go generate. DO NOT EDIT.

package failure

// Area declaration: faults of declarations, of sources and sinks, of placements and of resource bindings.

// FaultyProgram reports: a jaq program of a codec or signaling protocol is faulty.
//
// Code faulty_program, class Validation.
type FaultyProgram struct {
	Reason string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *FaultyProgram) Message() string {
	return "the jaq program does not compile: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *FaultyProgram) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives faulty_program.
func (f *FaultyProgram) Code() Code {
	return CodeFaultyProgram
}

// Class gives Validation.
func (f *FaultyProgram) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *FaultyProgram) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *FaultyProgram) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *FaultyProgram) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *FaultyProgram) Is(target error) bool {
	return target == CodeFaultyProgram || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *FaultyProgram) WithCause(cause error) *FaultyProgram {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *FaultyProgram) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *FaultyProgram) Locate(place Place) {
	f.Place = place
}

// CodecDirection reports: a codec is used in a direction for which it has no jaq program.
//
// Code codec_direction, class Validation.
type CodecDirection struct {
	Codec string
	// Use: decode or encode.
	Use string
	// Clause: ON INGESTION or ON EMITTING.
	Clause string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *CodecDirection) Message() string {
	return "codec '" + f.Codec + "' cannot " + f.Use + ": it has no " + f.Clause + " program"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *CodecDirection) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives codec_direction.
func (f *CodecDirection) Code() Code {
	return CodeCodecDirection
}

// Class gives Validation.
func (f *CodecDirection) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *CodecDirection) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *CodecDirection) Fields() []Field {
	return []Field{
		{"Codec", f.Codec},
		{"Use", f.Use},
		{"Clause", f.Clause},
	}
}

// Unwrap gives the cause, or nil.
func (f *CodecDirection) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *CodecDirection) Is(target error) bool {
	return target == CodeCodecDirection || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *CodecDirection) WithCause(cause error) *CodecDirection {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *CodecDirection) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *CodecDirection) Locate(place Place) {
	f.Place = place
}

// SyslogField reports: the schema of a SYSLOG codec declares something that syslog records do not
// have.
//
// Code syslog_field, class Validation.
type SyslogField struct {
	Name   string
	Reason string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *SyslogField) Message() string {
	return "field '" + f.Name + "' does not fit a syslog record: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *SyslogField) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives syslog_field.
func (f *SyslogField) Code() Code {
	return CodeSyslogField
}

// Class gives Validation.
func (f *SyslogField) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *SyslogField) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *SyslogField) Fields() []Field {
	return []Field{
		{"Name", f.Name},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *SyslogField) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *SyslogField) Is(target error) bool {
	return target == CodeSyslogField || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *SyslogField) WithCause(cause error) *SyslogField {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *SyslogField) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *SyslogField) Locate(place Place) {
	f.Place = place
}

// InvalidWireName reports: NAMED gives a key that the wire format does not allow or that another
// field has.
//
// Code invalid_wire_name, class Validation.
type InvalidWireName struct {
	Name   string
	Key    string
	Reason string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *InvalidWireName) Message() string {
	return "'" + f.Key + "' cannot be the payload key of field '" + f.Name + "': " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *InvalidWireName) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives invalid_wire_name.
func (f *InvalidWireName) Code() Code {
	return CodeInvalidWireName
}

// Class gives Validation.
func (f *InvalidWireName) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *InvalidWireName) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *InvalidWireName) Fields() []Field {
	return []Field{
		{"Name", f.Name},
		{"Key", f.Key},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *InvalidWireName) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *InvalidWireName) Is(target error) bool {
	return target == CodeInvalidWireName || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *InvalidWireName) WithCause(cause error) *InvalidWireName {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *InvalidWireName) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *InvalidWireName) Locate(place Place) {
	f.Place = place
}

// InvalidJSONPath reports: the path into a JSON value is faulty, or does not fit its place.
//
// Code invalid_json_path, class Validation.
type InvalidJSONPath struct {
	Path   string
	Reason string
	Advice string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *InvalidJSONPath) Message() string {
	return "'" + f.Path + "' is no path that can stand here: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *InvalidJSONPath) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives invalid_json_path.
func (f *InvalidJSONPath) Code() Code {
	return CodeInvalidJSONPath
}

// Class gives Validation.
func (f *InvalidJSONPath) Class() Class {
	return ClassValidation
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *InvalidJSONPath) Hint() string {
	if f.Advice == "" {
		return ""
	}
	return f.Advice
}

// Fields lists the non-sensitive subject fields.
func (f *InvalidJSONPath) Fields() []Field {
	return []Field{
		{"Path", f.Path},
		{"Reason", f.Reason},
		{"Advice", f.Advice},
	}
}

// Unwrap gives the cause, or nil.
func (f *InvalidJSONPath) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *InvalidJSONPath) Is(target error) bool {
	return target == CodeInvalidJSONPath || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *InvalidJSONPath) WithCause(cause error) *InvalidJSONPath {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *InvalidJSONPath) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *InvalidJSONPath) Locate(place Place) {
	f.Place = place
}

// CoversSensitive reports: a codec reads a sensitive value into a second field, or as a part of a
// document.
//
// Code covers_sensitive, class Validation.
type CoversSensitive struct {
	Name      string
	Sensitive string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *CoversSensitive) Message() string {
	return "field '" + f.Name + "' would hold the value of the SENSITIVE field '" + f.Sensitive + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *CoversSensitive) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives covers_sensitive.
func (f *CoversSensitive) Code() Code {
	return CodeCoversSensitive
}

// Class gives Validation.
func (f *CoversSensitive) Class() Class {
	return ClassValidation
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *CoversSensitive) Hint() string {
	if f.Name == "" {
		return ""
	}
	return "declare '" + f.Name + "' SENSITIVE too"
}

// Fields lists the non-sensitive subject fields.
func (f *CoversSensitive) Fields() []Field {
	return []Field{
		{"Name", f.Name},
		{"Sensitive", f.Sensitive},
	}
}

// Unwrap gives the cause, or nil.
func (f *CoversSensitive) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *CoversSensitive) Is(target error) bool {
	return target == CodeCoversSensitive || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *CoversSensitive) WithCause(cause error) *CoversSensitive {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *CoversSensitive) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *CoversSensitive) Locate(place Place) {
	f.Place = place
}

// OnlyDecodes reports: an emitter names a codec that only reads.
//
// Code only_decodes, class Validation.
type OnlyDecodes struct {
	Codec  string
	Reason string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *OnlyDecodes) Message() string {
	return "codec '" + f.Codec + "' cannot encode: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *OnlyDecodes) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives only_decodes.
func (f *OnlyDecodes) Code() Code {
	return CodeOnlyDecodes
}

// Class gives Validation.
func (f *OnlyDecodes) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *OnlyDecodes) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *OnlyDecodes) Fields() []Field {
	return []Field{
		{"Codec", f.Codec},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *OnlyDecodes) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *OnlyDecodes) Is(target error) bool {
	return target == CodeOnlyDecodes || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *OnlyDecodes) WithCause(cause error) *OnlyDecodes {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *OnlyDecodes) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *OnlyDecodes) Locate(place Place) {
	f.Place = place
}

// SettingWithoutEffect reports: a warning: the client runs as if the setting were absent.
//
// Code setting_without_effect, class Validation.
type SettingWithoutEffect struct {
	Client     string
	Setting    string
	Reason     string
	Suggestion string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *SettingWithoutEffect) Message() string {
	return "setting '" + f.Setting + "' of client '" + f.Client + "' has no effect: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *SettingWithoutEffect) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives setting_without_effect.
func (f *SettingWithoutEffect) Code() Code {
	return CodeSettingWithoutEffect
}

// Class gives Validation.
func (f *SettingWithoutEffect) Class() Class {
	return ClassValidation
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *SettingWithoutEffect) Hint() string {
	if f.Suggestion == "" {
		return ""
	}
	return "did you mean '" + f.Suggestion + "'?"
}

// Fields lists the non-sensitive subject fields.
func (f *SettingWithoutEffect) Fields() []Field {
	return []Field{
		{"Client", f.Client},
		{"Setting", f.Setting},
		{"Reason", f.Reason},
		{"Suggestion", f.Suggestion},
	}
}

// Unwrap gives the cause, or nil.
func (f *SettingWithoutEffect) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *SettingWithoutEffect) Is(target error) bool {
	return target == CodeSettingWithoutEffect || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *SettingWithoutEffect) WithCause(cause error) *SettingWithoutEffect {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *SettingWithoutEffect) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *SettingWithoutEffect) Locate(place Place) {
	f.Place = place
}

// EmptyAggregate reports: a warning: an aggregate of optional values is assigned to a required
// field.
//
// Code empty_aggregate, class Validation.
type EmptyAggregate struct {
	Name string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *EmptyAggregate) Message() string {
	return "a window in which all values are null fails, because '" + f.Name + "' is not OPTIONAL"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *EmptyAggregate) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives empty_aggregate.
func (f *EmptyAggregate) Code() Code {
	return CodeEmptyAggregate
}

// Class gives Validation.
func (f *EmptyAggregate) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *EmptyAggregate) Hint() string {
	return "make the field OPTIONAL, or give it a value with coalesce"
}

// Fields lists the non-sensitive subject fields.
func (f *EmptyAggregate) Fields() []Field {
	return []Field{
		{"Name", f.Name},
	}
}

// Unwrap gives the cause, or nil.
func (f *EmptyAggregate) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *EmptyAggregate) Is(target error) bool {
	return target == CodeEmptyAggregate || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *EmptyAggregate) WithCause(cause error) *EmptyAggregate {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *EmptyAggregate) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *EmptyAggregate) Locate(place Place) {
	f.Place = place
}

// EmptyRows reports: a warning: a route TO a relay of optional fields has neither INHERIT nor
// SET.
//
// Code empty_rows, class Validation.
type EmptyRows struct {
	Relay string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *EmptyRows) Message() string {
	return "every field of the rows for relay '" + f.Relay + "' is null"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *EmptyRows) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives empty_rows.
func (f *EmptyRows) Code() Code {
	return CodeEmptyRows
}

// Class gives Validation.
func (f *EmptyRows) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *EmptyRows) Hint() string {
	return "write INHERIT ALL or SET; only INTO inherits by itself"
}

// Fields lists the non-sensitive subject fields.
func (f *EmptyRows) Fields() []Field {
	return []Field{
		{"Relay", f.Relay},
	}
}

// Unwrap gives the cause, or nil.
func (f *EmptyRows) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *EmptyRows) Is(target error) bool {
	return target == CodeEmptyRows || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *EmptyRows) WithCause(cause error) *EmptyRows {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *EmptyRows) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *EmptyRows) Locate(place Place) {
	f.Place = place
}

// EmptyKey reports: a warning: a route of an ingestor names a branch of optional fields without
// SET.
//
// Code empty_key, class Validation.
type EmptyKey struct {
	Branch string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *EmptyKey) Message() string {
	return "all rows get the same key of branch '" + f.Branch + "', whose fields are null"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *EmptyKey) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives empty_key.
func (f *EmptyKey) Code() Code {
	return CodeEmptyKey
}

// Class gives Validation.
func (f *EmptyKey) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *EmptyKey) Hint() string {
	return "write SET behind the branch; a key of optional fields has no default"
}

// Fields lists the non-sensitive subject fields.
func (f *EmptyKey) Fields() []Field {
	return []Field{
		{"Branch", f.Branch},
	}
}

// Unwrap gives the cause, or nil.
func (f *EmptyKey) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *EmptyKey) Is(target error) bool {
	return target == CodeEmptyKey || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *EmptyKey) WithCause(cause error) *EmptyKey {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *EmptyKey) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *EmptyKey) Locate(place Place) {
	f.Place = place
}

// OptionalKey reports: a warning: the whole key of a deduplicator is optional.
//
// Code optional_key, class Validation.
type OptionalKey struct {
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *OptionalKey) Message() string {
	return "this key may be null, and all rows without it are duplicates of the first"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *OptionalKey) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives optional_key.
func (f *OptionalKey) Code() Code {
	return CodeOptionalKey
}

// Class gives Validation.
func (f *OptionalKey) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *OptionalKey) Hint() string {
	return "keep such rows out with WHERE, or give them a key with coalesce"
}

// Fields lists the non-sensitive subject fields.
func (f *OptionalKey) Fields() []Field {
	return nil
}

// Unwrap gives the cause, or nil.
func (f *OptionalKey) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *OptionalKey) Is(target error) bool {
	return target == CodeOptionalKey || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *OptionalKey) WithCause(cause error) *OptionalKey {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *OptionalKey) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *OptionalKey) Locate(place Place) {
	f.Place = place
}

// ChangingResults reports: a warning: the results of EMIT EACH reach a step or a table that does
// not replace a version by a newer one.
//
// Code changing_results, class Validation.
type ChangingResults struct {
	Window string
	Effect string
	Advice string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *ChangingResults) Message() string {
	return "window processor '" + f.Window + "' emits several versions of each result, and " + f.Effect
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ChangingResults) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives changing_results.
func (f *ChangingResults) Code() Code {
	return CodeChangingResults
}

// Class gives Validation.
func (f *ChangingResults) Class() Class {
	return ClassValidation
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *ChangingResults) Hint() string {
	if f.Advice == "" {
		return ""
	}
	return f.Advice
}

// Fields lists the non-sensitive subject fields.
func (f *ChangingResults) Fields() []Field {
	return []Field{
		{"Window", f.Window},
		{"Effect", f.Effect},
		{"Advice", f.Advice},
	}
}

// Unwrap gives the cause, or nil.
func (f *ChangingResults) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ChangingResults) Is(target error) bool {
	return target == CodeChangingResults || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *ChangingResults) WithCause(cause error) *ChangingResults {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *ChangingResults) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *ChangingResults) Locate(place Place) {
	f.Place = place
}

// EarlyTimestamp reports: a warning: the results of a window without TIMESTAMP AT END reach a
// join by time, or windows that do not contain that window whole.
//
// Code early_timestamp, class Validation.
type EarlyTimestamp struct {
	Window string
	Effect string
	Advice string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *EarlyTimestamp) Message() string {
	return "window processor '" + f.Window + "' dates each result at the earliest row of its group, so " + f.Effect
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *EarlyTimestamp) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives early_timestamp.
func (f *EarlyTimestamp) Code() Code {
	return CodeEarlyTimestamp
}

// Class gives Validation.
func (f *EarlyTimestamp) Class() Class {
	return ClassValidation
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *EarlyTimestamp) Hint() string {
	if f.Advice == "" {
		return ""
	}
	return f.Advice
}

// Fields lists the non-sensitive subject fields.
func (f *EarlyTimestamp) Fields() []Field {
	return []Field{
		{"Window", f.Window},
		{"Effect", f.Effect},
		{"Advice", f.Advice},
	}
}

// Unwrap gives the cause, or nil.
func (f *EarlyTimestamp) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *EarlyTimestamp) Is(target error) bool {
	return target == CodeEarlyTimestamp || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *EarlyTimestamp) WithCause(cause error) *EarlyTimestamp {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *EarlyTimestamp) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *EarlyTimestamp) Locate(place Place) {
	f.Place = place
}

// FixedMonth reports: a warning: an ALIGNED window counts in months or years of average length.
//
// Code fixed_month, class Validation.
type FixedMonth struct {
	Width string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *FixedMonth) Message() string {
	return "WIDTH " + f.Width + " is a fixed span, so its windows do not begin on the first day of a month"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *FixedMonth) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives fixed_month.
func (f *FixedMonth) Code() Code {
	return CodeFixedMonth
}

// Class gives Validation.
func (f *FixedMonth) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *FixedMonth) Hint() string {
	return "write WIDTH MONTH or WIDTH YEAR, without a number and without ALIGNED"
}

// Fields lists the non-sensitive subject fields.
func (f *FixedMonth) Fields() []Field {
	return []Field{
		{"Width", f.Width},
	}
}

// Unwrap gives the cause, or nil.
func (f *FixedMonth) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *FixedMonth) Is(target error) bool {
	return target == CodeFixedMonth || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *FixedMonth) WithCause(cause error) *FixedMonth {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *FixedMonth) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *FixedMonth) Locate(place Place) {
	f.Place = place
}

// RacingState reports: a warning: a step reads materialized state although its rows and that
// state both carry their times.
//
// Code racing_state, class Validation.
type RacingState struct {
	Relay string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *RacingState) Message() string {
	return "a row gets the state that relay '" + f.Relay + "' has when the row is processed, not that of its own time, so a backlog gives wrong results"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *RacingState) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives racing_state.
func (f *RacingState) Code() Code {
	return CodeRacingState
}

// Class gives Validation.
func (f *RacingState) Class() Class {
	return ClassValidation
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *RacingState) Hint() string {
	if f.Relay == "" {
		return ""
	}
	return "both sides have TIMESTAMP AT; write CREATE JOIN … WITH " + f.Relay + " ON … MATCH ASOF, or MATCH WITHIN for two streams"
}

// Fields lists the non-sensitive subject fields.
func (f *RacingState) Fields() []Field {
	return []Field{
		{"Relay", f.Relay},
	}
}

// Unwrap gives the cause, or nil.
func (f *RacingState) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *RacingState) Is(target error) bool {
	return target == CodeRacingState || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *RacingState) WithCause(cause error) *RacingState {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *RacingState) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *RacingState) Locate(place Place) {
	f.Place = place
}

// UndatedSide reports: a warning: only one side of MATCH ASOF or WITHIN declares its time.
//
// Code undated_side, class Validation.
type UndatedSide struct {
	Ingestor string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *UndatedSide) Message() string {
	return "the rows of ingestor '" + f.Ingestor + "' have the time of their arrival, but the join compares it with the timestamps of its other side"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UndatedSide) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives undated_side.
func (f *UndatedSide) Code() Code {
	return CodeUndatedSide
}

// Class gives Validation.
func (f *UndatedSide) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *UndatedSide) Hint() string {
	return "give the ingestor TIMESTAMP AT, or TIMESTAMP NOW if that is intended"
}

// Fields lists the non-sensitive subject fields.
func (f *UndatedSide) Fields() []Field {
	return []Field{
		{"Ingestor", f.Ingestor},
	}
}

// Unwrap gives the cause, or nil.
func (f *UndatedSide) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UndatedSide) Is(target error) bool {
	return target == CodeUndatedSide || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *UndatedSide) WithCause(cause error) *UndatedSide {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *UndatedSide) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *UndatedSide) Locate(place Place) {
	f.Place = place
}

// IncompleteTable reports: a warning: the right side of MATCH LATEST or ASOF, or the input of
// LATEST BY, does not get every change in time.
//
// Code incomplete_table, class Validation.
type IncompleteTable struct {
	Reason string
	Advice string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *IncompleteTable) Message() string {
	return "this table may differ from its source, because " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *IncompleteTable) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives incomplete_table.
func (f *IncompleteTable) Code() Code {
	return CodeIncompleteTable
}

// Class gives Validation.
func (f *IncompleteTable) Class() Class {
	return ClassValidation
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *IncompleteTable) Hint() string {
	if f.Advice == "" {
		return ""
	}
	return f.Advice
}

// Fields lists the non-sensitive subject fields.
func (f *IncompleteTable) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
		{"Advice", f.Advice},
	}
}

// Unwrap gives the cause, or nil.
func (f *IncompleteTable) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *IncompleteTable) Is(target error) bool {
	return target == CodeIncompleteTable || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *IncompleteTable) WithCause(cause error) *IncompleteTable {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *IncompleteTable) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *IncompleteTable) Locate(place Place) {
	f.Place = place
}

// UnpausedSource reports: a warning: a left source of MATCH LATEST cannot be slowed down.
//
// Code unpaused_source, class Validation.
type UnpausedSource struct {
	Ingestor string
	Join     string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *UnpausedSource) Message() string {
	return "ingestor '" + f.Ingestor + "' also feeds the table of join '" + f.Join + "', so it is never paused, and this join may store its whole backlog"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnpausedSource) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unpaused_source.
func (f *UnpausedSource) Code() Code {
	return CodeUnpausedSource
}

// Class gives Validation.
func (f *UnpausedSource) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *UnpausedSource) Hint() string {
	return "read the source with a second ingestor, one for each side"
}

// Fields lists the non-sensitive subject fields.
func (f *UnpausedSource) Fields() []Field {
	return []Field{
		{"Ingestor", f.Ingestor},
		{"Join", f.Join},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnpausedSource) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnpausedSource) Is(target error) bool {
	return target == CodeUnpausedSource || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnpausedSource) WithCause(cause error) *UnpausedSource {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *UnpausedSource) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *UnpausedSource) Locate(place Place) {
	f.Place = place
}

// UnpositionedRows reports: a warning: rows without a position can reach an emitter with row_id()
// or EXACTLY ONCE, and may then be written twice.
//
// Code unpositioned_rows, class Validation.
type UnpositionedRows struct {
	Feature string
	Reason  string
	Advice  string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *UnpositionedRows) Message() string {
	return f.Feature + " cannot tell when a row comes again, because " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnpositionedRows) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unpositioned_rows.
func (f *UnpositionedRows) Code() Code {
	return CodeUnpositionedRows
}

// Class gives Validation.
func (f *UnpositionedRows) Class() Class {
	return ClassValidation
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *UnpositionedRows) Hint() string {
	if f.Advice == "" {
		return ""
	}
	return f.Advice
}

// Fields lists the non-sensitive subject fields.
func (f *UnpositionedRows) Fields() []Field {
	return []Field{
		{"Feature", f.Feature},
		{"Reason", f.Reason},
		{"Advice", f.Advice},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnpositionedRows) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnpositionedRows) Is(target error) bool {
	return target == CodeUnpositionedRows || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnpositionedRows) WithCause(cause error) *UnpositionedRows {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *UnpositionedRows) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *UnpositionedRows) Locate(place Place) {
	f.Place = place
}

// NarrowSource reports: a warning: a source waits for each small commit or transaction before it
// reads on.
//
// Code narrow_source, class Validation.
type NarrowSource struct {
	Mode    string
	Unit    string
	Emitter string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *NarrowSource) Message() string {
	return f.Mode + " makes the graph crawl, because it lets only few records into each " + f.Unit + " of emitter '" + f.Emitter + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *NarrowSource) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives narrow_source.
func (f *NarrowSource) Code() Code {
	return CodeNarrowSource
}

// Class gives Validation.
func (f *NarrowSource) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *NarrowSource) Hint() string {
	return "write MODE ACK PARALLEL, without a MAX"
}

// Fields lists the non-sensitive subject fields.
func (f *NarrowSource) Fields() []Field {
	return []Field{
		{"Mode", f.Mode},
		{"Unit", f.Unit},
		{"Emitter", f.Emitter},
	}
}

// Unwrap gives the cause, or nil.
func (f *NarrowSource) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *NarrowSource) Is(target error) bool {
	return target == CodeNarrowSource || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *NarrowSource) WithCause(cause error) *NarrowSource {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *NarrowSource) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *NarrowSource) Locate(place Place) {
	f.Place = place
}

// LateCommit reports: a warning: an endpoint must answer before the commit of its rows is due.
//
// Code late_commit, class Validation.
type LateCommit struct {
	Interval string
	Emitter  string
	Timeout  string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *LateCommit) Message() string {
	return "COMMIT EACH " + f.Interval + " of emitter '" + f.Emitter + "' comes later than ACK TIMEOUT " + f.Timeout + ", so commits begin early, and a post gets 503 if one takes half of that time"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *LateCommit) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives late_commit.
func (f *LateCommit) Code() Code {
	return CodeLateCommit
}

// Class gives Validation.
func (f *LateCommit) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *LateCommit) Hint() string {
	return "raise ACK TIMEOUT to twice the interval, or commit more often"
}

// Fields lists the non-sensitive subject fields.
func (f *LateCommit) Fields() []Field {
	return []Field{
		{"Interval", f.Interval},
		{"Emitter", f.Emitter},
		{"Timeout", f.Timeout},
	}
}

// Unwrap gives the cause, or nil.
func (f *LateCommit) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *LateCommit) Is(target error) bool {
	return target == CodeLateCommit || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *LateCommit) WithCause(cause error) *LateCommit {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *LateCommit) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *LateCommit) Locate(place Place) {
	f.Place = place
}

// UnfitClient reports: a source or sink needs something of the settings of its client.
//
// Code unfit_client, class Validation.
type UnfitClient struct {
	Client  string
	Setting string
	// Requirement: the rule as a predicate.
	Requirement string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *UnfitClient) Message() string {
	return "setting '" + f.Setting + "' of client '" + f.Client + "' " + f.Requirement
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnfitClient) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unfit_client.
func (f *UnfitClient) Code() Code {
	return CodeUnfitClient
}

// Class gives Validation.
func (f *UnfitClient) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *UnfitClient) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *UnfitClient) Fields() []Field {
	return []Field{
		{"Client", f.Client},
		{"Setting", f.Setting},
		{"Requirement", f.Requirement},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnfitClient) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnfitClient) Is(target error) bool {
	return target == CodeUnfitClient || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnfitClient) WithCause(cause error) *UnfitClient {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *UnfitClient) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *UnfitClient) Locate(place Place) {
	f.Place = place
}

// UnfitEntity reports: the entity prefix of a statement does not fit the source of the ingestor.
//
// Code unfit_entity, class Validation.
type UnfitEntity struct {
	Ingestor string
	// Entity: the prefix as written.
	Entity string
	// Fitting: the prefix that fits.
	Fitting string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *UnfitEntity) Message() string {
	return "ingestor '" + f.Ingestor + "' is no " + f.Entity + " INGESTOR"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnfitEntity) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unfit_entity.
func (f *UnfitEntity) Code() Code {
	return CodeUnfitEntity
}

// Class gives Validation.
func (f *UnfitEntity) Class() Class {
	return ClassValidation
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *UnfitEntity) Hint() string {
	if f.Fitting == "" {
		return ""
	}
	return "its source makes it " + f.Fitting
}

// Fields lists the non-sensitive subject fields.
func (f *UnfitEntity) Fields() []Field {
	return []Field{
		{"Ingestor", f.Ingestor},
		{"Entity", f.Entity},
		{"Fitting", f.Fitting},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnfitEntity) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnfitEntity) Is(target error) bool {
	return target == CodeUnfitEntity || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnfitEntity) WithCause(cause error) *UnfitEntity {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *UnfitEntity) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *UnfitEntity) Locate(place Place) {
	f.Place = place
}

// UnfitRequest reports: a written part of an HTTP request breaks the rules of HTTP sinks.
//
// Code unfit_request, class Validation.
type UnfitRequest struct {
	// Part: the part, such as `METHOD 'GET'`.
	Part string
	// Requirement: the rule as a predicate.
	Requirement string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *UnfitRequest) Message() string {
	return f.Part + " " + f.Requirement
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnfitRequest) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unfit_request.
func (f *UnfitRequest) Code() Code {
	return CodeUnfitRequest
}

// Class gives Validation.
func (f *UnfitRequest) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *UnfitRequest) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *UnfitRequest) Fields() []Field {
	return []Field{
		{"Part", f.Part},
		{"Requirement", f.Requirement},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnfitRequest) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnfitRequest) Is(target error) bool {
	return target == CodeUnfitRequest || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnfitRequest) WithCause(cause error) *UnfitRequest {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *UnfitRequest) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *UnfitRequest) Locate(place Place) {
	f.Place = place
}

// UnfitTopic reports: no broker takes the topic, filter or subject that a step names.
//
// Code unfit_topic, class Validation.
type UnfitTopic struct {
	// Clause: the keyword before the name.
	Clause string
	// Reason: the rule it breaks, as a predicate.
	Reason string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *UnfitTopic) Message() string {
	return f.Clause + " " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnfitTopic) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unfit_topic.
func (f *UnfitTopic) Code() Code {
	return CodeUnfitTopic
}

// Class gives Validation.
func (f *UnfitTopic) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *UnfitTopic) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *UnfitTopic) Fields() []Field {
	return []Field{
		{"Clause", f.Clause},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnfitTopic) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnfitTopic) Is(target error) bool {
	return target == CodeUnfitTopic || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnfitTopic) WithCause(cause error) *UnfitTopic {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *UnfitTopic) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *UnfitTopic) Locate(place Place) {
	f.Place = place
}

// MissingTimestamp reports: the clock of a paced domain needs the event time of every ingestor.
//
// Code missing_timestamp, class Validation.
type MissingTimestamp struct {
	Domain   string
	Ingestor string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *MissingTimestamp) Message() string {
	return "paced domain '" + f.Domain + "' requires ingestor '" + f.Ingestor + "' to declare TIMESTAMP NOW or TIMESTAMP AT <field>"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *MissingTimestamp) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives missing_timestamp.
func (f *MissingTimestamp) Code() Code {
	return CodeMissingTimestamp
}

// Class gives Validation.
func (f *MissingTimestamp) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *MissingTimestamp) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *MissingTimestamp) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
		{"Ingestor", f.Ingestor},
	}
}

// Unwrap gives the cause, or nil.
func (f *MissingTimestamp) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *MissingTimestamp) Is(target error) bool {
	return target == CodeMissingTimestamp || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *MissingTimestamp) WithCause(cause error) *MissingTimestamp {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *MissingTimestamp) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *MissingTimestamp) Locate(place Place) {
	f.Place = place
}

// MissingColumn reports: the columns of a row sink do not fit its conflict clause.
//
// Code missing_column, class Validation.
type MissingColumn struct {
	Clause      string
	Requirement string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *MissingColumn) Message() string {
	return f.Clause + " needs " + f.Requirement
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *MissingColumn) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives missing_column.
func (f *MissingColumn) Code() Code {
	return CodeMissingColumn
}

// Class gives Validation.
func (f *MissingColumn) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *MissingColumn) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *MissingColumn) Fields() []Field {
	return []Field{
		{"Clause", f.Clause},
		{"Requirement", f.Requirement},
	}
}

// Unwrap gives the cause, or nil.
func (f *MissingColumn) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *MissingColumn) Is(target error) bool {
	return target == CodeMissingColumn || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *MissingColumn) WithCause(cause error) *MissingColumn {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *MissingColumn) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *MissingColumn) Locate(place Place) {
	f.Place = place
}

// PlacementMember reports: a placement names something that is not placed, or is not one thing.
//
// Code placement_member, class Validation.
type PlacementMember struct {
	Placement string
	Member    string
	Reason    string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *PlacementMember) Message() string {
	return "'" + f.Member + "' cannot be a member of placement '" + f.Placement + "': " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *PlacementMember) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives placement_member.
func (f *PlacementMember) Code() Code {
	return CodePlacementMember
}

// Class gives Validation.
func (f *PlacementMember) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *PlacementMember) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *PlacementMember) Fields() []Field {
	return []Field{
		{"Placement", f.Placement},
		{"Member", f.Member},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *PlacementMember) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *PlacementMember) Is(target error) bool {
	return target == CodePlacementMember || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *PlacementMember) WithCause(cause error) *PlacementMember {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *PlacementMember) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *PlacementMember) Locate(place Place) {
	f.Place = place
}

// PlacementConflict reports: two placements of one rank decide about the same pair of nodes.
//
// Code placement_conflict, class Validation. Basis: CP-206.
type PlacementConflict struct {
	Placement string
	Other     string
	// First: kind and name of a node.
	First string
	// Second: kind and name of a node.
	Second string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *PlacementConflict) Message() string {
	return "placements '" + f.Placement + "' and '" + f.Other + "' have the same rank and ask different things of " + f.First + " and " + f.Second
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *PlacementConflict) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives placement_conflict.
func (f *PlacementConflict) Code() Code {
	return CodePlacementConflict
}

// Class gives Validation.
func (f *PlacementConflict) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *PlacementConflict) Hint() string {
	return "give one of them another RANK"
}

// Fields lists the non-sensitive subject fields.
func (f *PlacementConflict) Fields() []Field {
	return []Field{
		{"Placement", f.Placement},
		{"Other", f.Other},
		{"First", f.First},
		{"Second", f.Second},
	}
}

// Unwrap gives the cause, or nil.
func (f *PlacementConflict) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *PlacementConflict) Is(target error) bool {
	return target == CodePlacementConflict || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *PlacementConflict) WithCause(cause error) *PlacementConflict {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *PlacementConflict) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *PlacementConflict) Locate(place Place) {
	f.Place = place
}

// UnboundResource reports: REBIND RESOURCE names a model that does not use the resource.
//
// Code unbound_resource, class Validation.
type UnboundResource struct {
	// Owner: kind and name of the model.
	Owner    string
	Resource string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *UnboundResource) Message() string {
	return f.Owner + " does not bind resource '" + f.Resource + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnboundResource) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unbound_resource.
func (f *UnboundResource) Code() Code {
	return CodeUnboundResource
}

// Class gives Validation.
func (f *UnboundResource) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *UnboundResource) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *UnboundResource) Fields() []Field {
	return []Field{
		{"Owner", f.Owner},
		{"Resource", f.Resource},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnboundResource) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnboundResource) Is(target error) bool {
	return target == CodeUnboundResource || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnboundResource) WithCause(cause error) *UnboundResource {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *UnboundResource) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *UnboundResource) Locate(place Place) {
	f.Place = place
}

// ResourceWithoutVersion reports: LATEST has nothing to lead to.
//
// Code resource_without_version, class Validation.
type ResourceWithoutVersion struct {
	Resource string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *ResourceWithoutVersion) Message() string {
	return "resource '" + f.Resource + "' has no version yet"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ResourceWithoutVersion) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives resource_without_version.
func (f *ResourceWithoutVersion) Code() Code {
	return CodeResourceWithoutVersion
}

// Class gives Validation.
func (f *ResourceWithoutVersion) Class() Class {
	return ClassValidation
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *ResourceWithoutVersion) Hint() string {
	if f.Resource == "" {
		return ""
	}
	return "UPLOAD RESOURCE " + f.Resource + " VERSION '<directory>';"
}

// Fields lists the non-sensitive subject fields.
func (f *ResourceWithoutVersion) Fields() []Field {
	return []Field{
		{"Resource", f.Resource},
	}
}

// Unwrap gives the cause, or nil.
func (f *ResourceWithoutVersion) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ResourceWithoutVersion) Is(target error) bool {
	return target == CodeResourceWithoutVersion || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *ResourceWithoutVersion) WithCause(cause error) *ResourceWithoutVersion {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *ResourceWithoutVersion) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *ResourceWithoutVersion) Locate(place Place) {
	f.Place = place
}
