// Code generated from spec/ by go generate. DO NOT EDIT.

package failure

import (
	"strconv"
	"time"
)

// Area client: failures of the terminal client itself.

// UsageError reports: the command line cannot be understood.
//
// Code usage_error, class Configuration.
type UsageError struct {
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *UsageError) Message() string {
	return "invalid command line: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UsageError) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives usage_error.
func (f *UsageError) Code() Code {
	return CodeUsageError
}

// Class gives Configuration.
func (f *UsageError) Class() Class {
	return ClassConfiguration
}

// Hint advises what to do.
func (f *UsageError) Hint() string {
	return "nervix-cli --help lists commands and flags"
}

// Fields lists the non-sensitive subject fields.
func (f *UsageError) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *UsageError) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UsageError) Is(target error) bool {
	return target == CodeUsageError || target == ClassConfiguration
}

// WithCause records what led to the failure and gives the failure back.
func (f *UsageError) WithCause(cause error) *UsageError {
	f.cause = cause
	return f
}

// UnknownCode reports: explain was asked for a code that this client does not know. A later
// server may have more codes.
//
// Code unknown_code, class Configuration.
type UnknownCode struct {
	Given  string
	Advice string
	cause  error
}

// Message gives the text of the failure itself.
func (f *UnknownCode) Message() string {
	return "no failure has the code '" + f.Given + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnknownCode) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unknown_code.
func (f *UnknownCode) Code() Code {
	return CodeUnknownCode
}

// Class gives Configuration.
func (f *UnknownCode) Class() Class {
	return ClassConfiguration
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *UnknownCode) Hint() string {
	if f.Advice == "" {
		return ""
	}
	return f.Advice
}

// Fields lists the non-sensitive subject fields.
func (f *UnknownCode) Fields() []Field {
	return []Field{
		{"Given", f.Given},
		{"Advice", f.Advice},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnknownCode) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnknownCode) Is(target error) bool {
	return target == CodeUnknownCode || target == ClassConfiguration
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnknownCode) WithCause(cause error) *UnknownCode {
	f.cause = cause
	return f
}

// InputEndsInTransaction reports: the last file or standard input ended after BEGIN without
// COMMIT or REVERT. The transaction is reverted.
//
// Code input_ends_in_transaction, class Configuration.
type InputEndsInTransaction struct {
	Input string
	cause error
}

// Message gives the text of the failure itself.
func (f *InputEndsInTransaction) Message() string {
	return f.Input + " ends inside a transaction; nothing since BEGIN was applied"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *InputEndsInTransaction) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives input_ends_in_transaction.
func (f *InputEndsInTransaction) Code() Code {
	return CodeInputEndsInTransaction
}

// Class gives Configuration.
func (f *InputEndsInTransaction) Class() Class {
	return ClassConfiguration
}

// Hint advises what to do.
func (f *InputEndsInTransaction) Hint() string {
	return "end it with COMMIT; to apply the changes, or with REVERT; to drop them"
}

// Fields lists the non-sensitive subject fields.
func (f *InputEndsInTransaction) Fields() []Field {
	return []Field{
		{"Input", f.Input},
	}
}

// Unwrap gives the cause, or nil.
func (f *InputEndsInTransaction) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *InputEndsInTransaction) Is(target error) bool {
	return target == CodeInputEndsInTransaction || target == ClassConfiguration
}

// WithCause records what led to the failure and gives the failure back.
func (f *InputEndsInTransaction) WithCause(cause error) *InputEndsInTransaction {
	f.cause = cause
	return f
}

// SubscribeTimeout reports: the command subscribe or consume did not receive what it waited for;
// its exit code is 124.
//
// Code subscribe_timeout, class Timeout.
type SubscribeTimeout struct {
	Timeout  time.Duration
	Received uint64
	Wanted   string
	cause    error
}

// Message gives the text of the failure itself.
func (f *SubscribeTimeout) Message() string {
	return "timed out after " + f.Timeout.String() + " with " + strconv.FormatUint(f.Received, 10) + " rows; wanted " + f.Wanted
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *SubscribeTimeout) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives subscribe_timeout.
func (f *SubscribeTimeout) Code() Code {
	return CodeSubscribeTimeout
}

// Class gives Timeout.
func (f *SubscribeTimeout) Class() Class {
	return ClassTimeout
}

// Hint gives an empty text: there is no advice for this failure.
func (f *SubscribeTimeout) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *SubscribeTimeout) Fields() []Field {
	return []Field{
		{"Timeout", f.Timeout.String()},
		{"Received", strconv.FormatUint(f.Received, 10)},
		{"Wanted", f.Wanted},
	}
}

// Unwrap gives the cause, or nil.
func (f *SubscribeTimeout) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *SubscribeTimeout) Is(target error) bool {
	return target == CodeSubscribeTimeout || target == ClassTimeout
}

// WithCause records what led to the failure and gives the failure back.
func (f *SubscribeTimeout) WithCause(cause error) *SubscribeTimeout {
	f.cause = cause
	return f
}

// ClusterFolderTaken reports: cluster init and cluster certify never overwrite a cluster or a
// folder that they did not make.
//
// Code cluster_folder_taken, class Exists.
type ClusterFolderTaken struct {
	Path  string
	cause error
}

// Message gives the text of the failure itself.
func (f *ClusterFolderTaken) Message() string {
	return "'" + f.Path + "' exists already, and nothing was written"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ClusterFolderTaken) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives cluster_folder_taken.
func (f *ClusterFolderTaken) Code() Code {
	return CodeClusterFolderTaken
}

// Class gives Exists.
func (f *ClusterFolderTaken) Class() Class {
	return ClassExists
}

// Hint advises what to do.
func (f *ClusterFolderTaken) Hint() string {
	return "choose another folder; nervix-cli cluster certify adds a node to a cluster that exists"
}

// Fields lists the non-sensitive subject fields.
func (f *ClusterFolderTaken) Fields() []Field {
	return []Field{
		{"Path", f.Path},
	}
}

// Unwrap gives the cause, or nil.
func (f *ClusterFolderTaken) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ClusterFolderTaken) Is(target error) bool {
	return target == CodeClusterFolderTaken || target == ClassExists
}

// WithCause records what led to the failure and gives the failure back.
func (f *ClusterFolderTaken) WithCause(cause error) *ClusterFolderTaken {
	f.cause = cause
	return f
}

// NoClusterFolder reports: the folder is not one that cluster init made.
//
// Code no_cluster_folder, class Configuration.
type NoClusterFolder struct {
	Path  string
	cause error
}

// Message gives the text of the failure itself.
func (f *NoClusterFolder) Message() string {
	return "'" + f.Path + "' holds no folder with a server.env"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *NoClusterFolder) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives no_cluster_folder.
func (f *NoClusterFolder) Code() Code {
	return CodeNoClusterFolder
}

// Class gives Configuration.
func (f *NoClusterFolder) Class() Class {
	return ClassConfiguration
}

// Hint advises what to do.
func (f *NoClusterFolder) Hint() string {
	return "name the folder of the whole cluster; nervix-cli cluster init makes one"
}

// Fields lists the non-sensitive subject fields.
func (f *NoClusterFolder) Fields() []Field {
	return []Field{
		{"Path", f.Path},
	}
}

// Unwrap gives the cause, or nil.
func (f *NoClusterFolder) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *NoClusterFolder) Is(target error) bool {
	return target == CodeNoClusterFolder || target == ClassConfiguration
}

// WithCause records what led to the failure and gives the failure back.
func (f *NoClusterFolder) WithCause(cause error) *NoClusterFolder {
	f.cause = cause
	return f
}

// NoNodeFolder reports: cluster run names a node without a folder.
//
// Code no_node_folder, class Configuration.
type NoNodeFolder struct {
	Path  string
	Node  string
	Known string
	cause error
}

// Message gives the text of the failure itself.
func (f *NoNodeFolder) Message() string {
	return "'" + f.Path + "' has no node '" + f.Node + "'; it has " + f.Known
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *NoNodeFolder) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives no_node_folder.
func (f *NoNodeFolder) Code() Code {
	return CodeNoNodeFolder
}

// Class gives Configuration.
func (f *NoNodeFolder) Class() Class {
	return ClassConfiguration
}

// Hint advises what to do.
func (f *NoNodeFolder) Hint() string {
	return "nervix-cli cluster certify makes the files of a further node"
}

// Fields lists the non-sensitive subject fields.
func (f *NoNodeFolder) Fields() []Field {
	return []Field{
		{"Path", f.Path},
		{"Node", f.Node},
		{"Known", f.Known},
	}
}

// Unwrap gives the cause, or nil.
func (f *NoNodeFolder) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *NoNodeFolder) Is(target error) bool {
	return target == CodeNoNodeFolder || target == ClassConfiguration
}

// WithCause records what led to the failure and gives the failure back.
func (f *NoNodeFolder) WithCause(cause error) *NoNodeFolder {
	f.cause = cause
	return f
}

// InvalidServerEnv reports: the settings file of a node cannot be understood. The failure holds
// no value of it.
//
// Code invalid_server_env, class Configuration.
type InvalidServerEnv struct {
	Path   string
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *InvalidServerEnv) Message() string {
	return "'" + f.Path + "' is not usable: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *InvalidServerEnv) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives invalid_server_env.
func (f *InvalidServerEnv) Code() Code {
	return CodeInvalidServerEnv
}

// Class gives Configuration.
func (f *InvalidServerEnv) Class() Class {
	return ClassConfiguration
}

// Hint advises what to do.
func (f *InvalidServerEnv) Hint() string {
	return "each line is NAME=value, a comment or empty; put a value with blanks in quotes"
}

// Fields lists the non-sensitive subject fields.
func (f *InvalidServerEnv) Fields() []Field {
	return []Field{
		{"Path", f.Path},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *InvalidServerEnv) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *InvalidServerEnv) Is(target error) bool {
	return target == CodeInvalidServerEnv || target == ClassConfiguration
}

// WithCause records what led to the failure and gives the failure back.
func (f *InvalidServerEnv) WithCause(cause error) *InvalidServerEnv {
	f.cause = cause
	return f
}

// AuthorityUnusable reports: the certificate or key of the cluster's authority is missing,
// damaged or expired.
//
// Code authority_unusable, class Configuration.
type AuthorityUnusable struct {
	Path   string
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *AuthorityUnusable) Message() string {
	return "the authority in '" + f.Path + "' cannot sign: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *AuthorityUnusable) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives authority_unusable.
func (f *AuthorityUnusable) Code() Code {
	return CodeAuthorityUnusable
}

// Class gives Configuration.
func (f *AuthorityUnusable) Class() Class {
	return ClassConfiguration
}

// Hint advises what to do.
func (f *AuthorityUnusable) Hint() string {
	return "cluster certify needs the files ca.crt and ca.key that cluster init made"
}

// Fields lists the non-sensitive subject fields.
func (f *AuthorityUnusable) Fields() []Field {
	return []Field{
		{"Path", f.Path},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *AuthorityUnusable) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *AuthorityUnusable) Is(target error) bool {
	return target == CodeAuthorityUnusable || target == ClassConfiguration
}

// WithCause records what led to the failure and gives the failure back.
func (f *AuthorityUnusable) WithCause(cause error) *AuthorityUnusable {
	f.cause = cause
	return f
}

// ServerNotStarted reports: cluster run finds no server program, or the system refuses to run it.
//
// Code server_not_started, class Configuration.
type ServerNotStarted struct {
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *ServerNotStarted) Message() string {
	return "nervix-server cannot be started: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ServerNotStarted) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives server_not_started.
func (f *ServerNotStarted) Code() Code {
	return CodeServerNotStarted
}

// Class gives Configuration.
func (f *ServerNotStarted) Class() Class {
	return ClassConfiguration
}

// Hint advises what to do.
func (f *ServerNotStarted) Hint() string {
	return "put nervix-server beside nervix-cli or on PATH; make build builds both"
}

// Fields lists the non-sensitive subject fields.
func (f *ServerNotStarted) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *ServerNotStarted) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ServerNotStarted) Is(target error) bool {
	return target == CodeServerNotStarted || target == ClassConfiguration
}

// WithCause records what led to the failure and gives the failure back.
func (f *ServerNotStarted) WithCause(cause error) *ServerNotStarted {
	f.cause = cause
	return f
}

// NodeProcessFailed reports: a server of cluster run did not stop cleanly, or none is left.
//
// Code node_process_failed, class External.
type NodeProcessFailed struct {
	Node  string
	Exit  uint64
	cause error
}

// Message gives the text of the failure itself.
func (f *NodeProcessFailed) Message() string {
	return "node '" + f.Node + "' ended with exit code " + strconv.FormatUint(f.Exit, 10)
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *NodeProcessFailed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives node_process_failed.
func (f *NodeProcessFailed) Code() Code {
	return CodeNodeProcessFailed
}

// Class gives External.
func (f *NodeProcessFailed) Class() Class {
	return ClassExternal
}

// Hint advises what to do.
func (f *NodeProcessFailed) Hint() string {
	return "its last lines above tell why"
}

// Fields lists the non-sensitive subject fields.
func (f *NodeProcessFailed) Fields() []Field {
	return []Field{
		{"Node", f.Node},
		{"Exit", strconv.FormatUint(f.Exit, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *NodeProcessFailed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *NodeProcessFailed) Is(target error) bool {
	return target == CodeNodeProcessFailed || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *NodeProcessFailed) WithCause(cause error) *NodeProcessFailed {
	f.cause = cause
	return f
}

// UnusableFile reports: a file of run does not have the format that its name or --in-format
// tells, or lacks a column. The failure holds no value of it.
//
// Code unusable_file, class Configuration.
type UnusableFile struct {
	Path   string
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *UnusableFile) Message() string {
	return "'" + f.Path + "' cannot be used: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnusableFile) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unusable_file.
func (f *UnusableFile) Code() Code {
	return CodeUnusableFile
}

// Class gives Configuration.
func (f *UnusableFile) Class() Class {
	return ClassConfiguration
}

// Hint gives an empty text: there is no advice for this failure.
func (f *UnusableFile) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *UnusableFile) Fields() []Field {
	return []Field{
		{"Path", f.Path},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnusableFile) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnusableFile) Is(target error) bool {
	return target == CodeUnusableFile || target == ClassConfiguration
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnusableFile) WithCause(cause error) *UnusableFile {
	f.cause = cause
	return f
}

// RecordsFailed reports: run has met failures that no policy sends to a relay or ignores. The
// lines above name them.
//
// Code records_failed, class Row.
type RecordsFailed struct {
	Count int
	cause error
}

// Message gives the text of the failure itself.
func (f *RecordsFailed) Message() string {
	return strconv.Itoa(f.Count) + " record(s) or row(s) failed; the others are written"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *RecordsFailed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives records_failed.
func (f *RecordsFailed) Code() Code {
	return CodeRecordsFailed
}

// Class gives Row.
func (f *RecordsFailed) Class() Class {
	return ClassRow
}

// Hint gives an empty text: there is no advice for this failure.
func (f *RecordsFailed) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *RecordsFailed) Fields() []Field {
	return []Field{
		{"Count", strconv.Itoa(f.Count)},
	}
}

// Unwrap gives the cause, or nil.
func (f *RecordsFailed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *RecordsFailed) Is(target error) bool {
	return target == CodeRecordsFailed || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *RecordsFailed) WithCause(cause error) *RecordsFailed {
	f.cause = cause
	return f
}

// InvalidTest reports: a test file cannot be understood, or names something that its graph does
// not have.
//
// Code invalid_test, class Configuration.
type InvalidTest struct {
	Path   string
	Line   int
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *InvalidTest) Message() string {
	return f.Path + unlessZero(f.Line, ":"+strconv.Itoa(f.Line)) + ": " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *InvalidTest) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives invalid_test.
func (f *InvalidTest) Code() Code {
	return CodeInvalidTest
}

// Class gives Configuration.
func (f *InvalidTest) Class() Class {
	return ClassConfiguration
}

// Hint gives an empty text: there is no advice for this failure.
func (f *InvalidTest) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *InvalidTest) Fields() []Field {
	return []Field{
		{"Path", f.Path},
		{"Line", strconv.Itoa(f.Line)},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *InvalidTest) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *InvalidTest) Is(target error) bool {
	return target == CodeInvalidTest || target == ClassConfiguration
}

// WithCause records what led to the failure and gives the failure back.
func (f *InvalidTest) WithCause(cause error) *InvalidTest {
	f.cause = cause
	return f
}
