// Code generated from spec/ by go generate. DO NOT EDIT.

package failure

import "strconv"

// Area access: users, rights, tokens and secrets.

// PermissionDenied reports: a user lacks the right for a request.
//
// Code permission_denied, class Permission.
type PermissionDenied struct {
	Action string
	Right  string
	Scope  string
	User   string
	cause  error
}

// Message gives the text of the failure itself.
func (f *PermissionDenied) Message() string {
	return f.Action + " needs the right " + f.Right + " ON " + f.Scope + ", which user '" + f.User + "' does not have"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *PermissionDenied) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives permission_denied.
func (f *PermissionDenied) Code() Code {
	return CodePermissionDenied
}

// Class gives Permission.
func (f *PermissionDenied) Class() Class {
	return ClassPermission
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *PermissionDenied) Hint() string {
	if f.Right == "" && f.Scope == "" && f.User == "" {
		return ""
	}
	return "ask an administrator for GRANT " + f.Right + " ON " + f.Scope + " TO " + f.User
}

// Fields lists the non-sensitive subject fields.
func (f *PermissionDenied) Fields() []Field {
	return []Field{
		{"Action", f.Action},
		{"Right", f.Right},
		{"Scope", f.Scope},
		{"User", f.User},
	}
}

// Unwrap gives the cause, or nil.
func (f *PermissionDenied) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *PermissionDenied) Is(target error) bool {
	return target == CodePermissionDenied || target == ClassPermission
}

// WithCause records what led to the failure and gives the failure back.
func (f *PermissionDenied) WithCause(cause error) *PermissionDenied {
	f.cause = cause
	return f
}

// CredentialsEnded reports: the user was dropped or has another password, or the token expired or
// was dropped.
//
// Code credentials_ended, class Authentication.
type CredentialsEnded struct {
	cause error
}

// Message gives the text of the failure itself.
func (f *CredentialsEnded) Message() string {
	return "the credentials of this session are no longer valid"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *CredentialsEnded) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives credentials_ended.
func (f *CredentialsEnded) Code() Code {
	return CodeCredentialsEnded
}

// Class gives Authentication.
func (f *CredentialsEnded) Class() Class {
	return ClassAuthentication
}

// Hint gives an empty text: there is no advice for this failure.
func (f *CredentialsEnded) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *CredentialsEnded) Fields() []Field {
	return nil
}

// Unwrap gives the cause, or nil.
func (f *CredentialsEnded) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *CredentialsEnded) Is(target error) bool {
	return target == CodeCredentialsEnded || target == ClassAuthentication
}

// WithCause records what led to the failure and gives the failure back.
func (f *CredentialsEnded) WithCause(cause error) *CredentialsEnded {
	f.cause = cause
	return f
}

// UnknownUser reports: a statement names no existing user.
//
// Code unknown_user, class NotFound.
type UnknownUser struct {
	User  string
	cause error
}

// Message gives the text of the failure itself.
func (f *UnknownUser) Message() string {
	return "unknown user '" + f.User + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnknownUser) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unknown_user.
func (f *UnknownUser) Code() Code {
	return CodeUnknownUser
}

// Class gives NotFound.
func (f *UnknownUser) Class() Class {
	return ClassNotFound
}

// Hint gives an empty text: there is no advice for this failure.
func (f *UnknownUser) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *UnknownUser) Fields() []Field {
	return []Field{
		{"User", f.User},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnknownUser) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnknownUser) Is(target error) bool {
	return target == CodeUnknownUser || target == ClassNotFound
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnknownUser) WithCause(cause error) *UnknownUser {
	f.cause = cause
	return f
}

// ProtectedUser reports: a statement would lock the superuser or its sender out.
//
// Code protected_user, class State.
type ProtectedUser struct {
	User   string
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *ProtectedUser) Message() string {
	return "user '" + f.User + "' " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ProtectedUser) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives protected_user.
func (f *ProtectedUser) Code() Code {
	return CodeProtectedUser
}

// Class gives State.
func (f *ProtectedUser) Class() Class {
	return ClassState
}

// Hint gives an empty text: there is no advice for this failure.
func (f *ProtectedUser) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *ProtectedUser) Fields() []Field {
	return []Field{
		{"User", f.User},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *ProtectedUser) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ProtectedUser) Is(target error) bool {
	return target == CodeProtectedUser || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *ProtectedUser) WithCause(cause error) *ProtectedUser {
	f.cause = cause
	return f
}

// EmptyPassword reports: an empty password would let anybody in.
//
// Code empty_password, class Validation.
type EmptyPassword struct {
	cause error
}

// Message gives the text of the failure itself.
func (f *EmptyPassword) Message() string {
	return "a password must not be empty"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *EmptyPassword) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives empty_password.
func (f *EmptyPassword) Code() Code {
	return CodeEmptyPassword
}

// Class gives Validation.
func (f *EmptyPassword) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *EmptyPassword) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *EmptyPassword) Fields() []Field {
	return nil
}

// Unwrap gives the cause, or nil.
func (f *EmptyPassword) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *EmptyPassword) Is(target error) bool {
	return target == CodeEmptyPassword || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *EmptyPassword) WithCause(cause error) *EmptyPassword {
	f.cause = cause
	return f
}

// DuplicateToken reports: CREATE TOKEN names one that has not expired.
//
// Code duplicate_token, class Exists.
type DuplicateToken struct {
	User  string
	Token string
	cause error
}

// Message gives the text of the failure itself.
func (f *DuplicateToken) Message() string {
	return "user '" + f.User + "' already has a token '" + f.Token + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *DuplicateToken) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives duplicate_token.
func (f *DuplicateToken) Code() Code {
	return CodeDuplicateToken
}

// Class gives Exists.
func (f *DuplicateToken) Class() Class {
	return ClassExists
}

// Hint gives an empty text: there is no advice for this failure.
func (f *DuplicateToken) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *DuplicateToken) Fields() []Field {
	return []Field{
		{"User", f.User},
		{"Token", f.Token},
	}
}

// Unwrap gives the cause, or nil.
func (f *DuplicateToken) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *DuplicateToken) Is(target error) bool {
	return target == CodeDuplicateToken || target == ClassExists
}

// WithCause records what led to the failure and gives the failure back.
func (f *DuplicateToken) WithCause(cause error) *DuplicateToken {
	f.cause = cause
	return f
}

// UnknownToken reports: DROP TOKEN names none of the user.
//
// Code unknown_token, class NotFound.
type UnknownToken struct {
	User  string
	cause error
}

// Message gives the text of the failure itself.
func (f *UnknownToken) Message() string {
	return "user '" + f.User + "' has no token of that name"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnknownToken) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unknown_token.
func (f *UnknownToken) Code() Code {
	return CodeUnknownToken
}

// Class gives NotFound.
func (f *UnknownToken) Class() Class {
	return ClassNotFound
}

// Hint advises what to do.
func (f *UnknownToken) Hint() string {
	return "SHOW TOKENS lists the names"
}

// Fields lists the non-sensitive subject fields.
func (f *UnknownToken) Fields() []Field {
	return []Field{
		{"User", f.User},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnknownToken) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnknownToken) Is(target error) bool {
	return target == CodeUnknownToken || target == ClassNotFound
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnknownToken) WithCause(cause error) *UnknownToken {
	f.cause = cause
	return f
}

// TokenLimit reports: no room for another token of the user.
//
// Code token_limit, class Limit.
type TokenLimit struct {
	Limit uint64
	cause error
}

// Message gives the text of the failure itself.
func (f *TokenLimit) Message() string {
	return "a user has at most " + strconv.FormatUint(f.Limit, 10) + " tokens"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *TokenLimit) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives token_limit.
func (f *TokenLimit) Code() Code {
	return CodeTokenLimit
}

// Class gives Limit.
func (f *TokenLimit) Class() Class {
	return ClassLimit
}

// Hint advises what to do.
func (f *TokenLimit) Hint() string {
	return "drop one first"
}

// Fields lists the non-sensitive subject fields.
func (f *TokenLimit) Fields() []Field {
	return []Field{
		{"Limit", strconv.FormatUint(f.Limit, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *TokenLimit) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *TokenLimit) Is(target error) bool {
	return target == CodeTokenLimit || target == ClassLimit
}

// WithCause records what led to the failure and gives the failure back.
func (f *TokenLimit) WithCause(cause error) *TokenLimit {
	f.cause = cause
	return f
}

// TokenNotShown reports: the answer to CREATE TOKEN was lost; only the hash of a token is stored.
//
// Code token_not_shown, class State.
type TokenNotShown struct {
	Token string
	cause error
}

// Message gives the text of the failure itself.
func (f *TokenNotShown) Message() string {
	return "token '" + f.Token + "' was created by an earlier try of this request, and its text cannot be shown again"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *TokenNotShown) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives token_not_shown.
func (f *TokenNotShown) Code() Code {
	return CodeTokenNotShown
}

// Class gives State.
func (f *TokenNotShown) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *TokenNotShown) Hint() string {
	return "drop it and create it again"
}

// Fields lists the non-sensitive subject fields.
func (f *TokenNotShown) Fields() []Field {
	return []Field{
		{"Token", f.Token},
	}
}

// Unwrap gives the cause, or nil.
func (f *TokenNotShown) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *TokenNotShown) Is(target error) bool {
	return target == CodeTokenNotShown || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *TokenNotShown) WithCause(cause error) *TokenNotShown {
	f.cause = cause
	return f
}

// MisplacedSecret reports: a client names a secret outside of its credentials.
//
// Code misplaced_secret, class Validation.
type MisplacedSecret struct {
	Client  string
	Setting string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *MisplacedSecret) Message() string {
	return "setting '" + f.Setting + "' of client '" + f.Client + "' cannot hold a secret there, because errors may repeat it"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *MisplacedSecret) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives misplaced_secret.
func (f *MisplacedSecret) Code() Code {
	return CodeMisplacedSecret
}

// Class gives Validation.
func (f *MisplacedSecret) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *MisplacedSecret) Hint() string {
	return "a secret is a user, password, token or key; in a URL it stands between :// and @, or behind the = of a parameter of an endpoint"
}

// Fields lists the non-sensitive subject fields.
func (f *MisplacedSecret) Fields() []Field {
	return []Field{
		{"Client", f.Client},
		{"Setting", f.Setting},
	}
}

// Unwrap gives the cause, or nil.
func (f *MisplacedSecret) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *MisplacedSecret) Is(target error) bool {
	return target == CodeMisplacedSecret || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *MisplacedSecret) WithCause(cause error) *MisplacedSecret {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *MisplacedSecret) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *MisplacedSecret) Locate(place Place) {
	f.Place = place
}

// SecretUnavailable reports: a node cannot read a secret; its connector tries again.
//
// Code secret_unavailable, class External.
type SecretUnavailable struct {
	Secret string
	Domain string
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *SecretUnavailable) Message() string {
	return "secret '" + f.Secret + "' is not available: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *SecretUnavailable) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives secret_unavailable.
func (f *SecretUnavailable) Code() Code {
	return CodeSecretUnavailable
}

// Class gives External.
func (f *SecretUnavailable) Class() Class {
	return ClassExternal
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *SecretUnavailable) Hint() string {
	if f.Domain == "" && f.Secret == "" {
		return ""
	}
	return "put it in the file " + f.Domain + "/" + f.Secret + " below --secrets-dir"
}

// Fields lists the non-sensitive subject fields.
func (f *SecretUnavailable) Fields() []Field {
	return []Field{
		{"Secret", f.Secret},
		{"Domain", f.Domain},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *SecretUnavailable) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *SecretUnavailable) Is(target error) bool {
	return target == CodeSecretUnavailable || target == ClassExternal
}

// WithCause records what led to the failure and gives the failure back.
func (f *SecretUnavailable) WithCause(cause error) *SecretUnavailable {
	f.cause = cause
	return f
}
