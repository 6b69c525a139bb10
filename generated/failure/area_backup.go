// Code generated from spec/ by go generate. DO NOT EDIT.

package failure

import "strconv"

// Area backup: failures of backups, of restores and of their archives. None quotes the content of an archive.

// ArchiveDamaged reports: a file is no archive, is cut, or differs from what was written.
//
// Code archive_damaged, class Validation.
type ArchiveDamaged struct {
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *ArchiveDamaged) Message() string {
	return "the archive is damaged: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ArchiveDamaged) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives archive_damaged.
func (f *ArchiveDamaged) Code() Code {
	return CodeArchiveDamaged
}

// Class gives Validation.
func (f *ArchiveDamaged) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *ArchiveDamaged) Hint() string {
	return "use another copy of the file, or an earlier backup"
}

// Fields lists the non-sensitive subject fields.
func (f *ArchiveDamaged) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *ArchiveDamaged) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ArchiveDamaged) Is(target error) bool {
	return target == CodeArchiveDamaged || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *ArchiveDamaged) WithCause(cause error) *ArchiveDamaged {
	f.cause = cause
	return f
}

// ArchiveTooNew reports: an archive has a later format or release.
//
// Code archive_too_new, class Unsupported.
type ArchiveTooNew struct {
	Kind  string
	Found uint64
	Known uint64
	cause error
}

// Message gives the text of the failure itself.
func (f *ArchiveTooNew) Message() string {
	return "the archive is of " + f.Kind + " " + strconv.FormatUint(f.Found, 10) + ", and this program reads up to " + strconv.FormatUint(f.Known, 10)
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ArchiveTooNew) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives archive_too_new.
func (f *ArchiveTooNew) Code() Code {
	return CodeArchiveTooNew
}

// Class gives Unsupported.
func (f *ArchiveTooNew) Class() Class {
	return ClassUnsupported
}

// Hint advises what to do.
func (f *ArchiveTooNew) Hint() string {
	return "use the release that wrote it, or a later one"
}

// Fields lists the non-sensitive subject fields.
func (f *ArchiveTooNew) Fields() []Field {
	return []Field{
		{"Kind", f.Kind},
		{"Found", strconv.FormatUint(f.Found, 10)},
		{"Known", strconv.FormatUint(f.Known, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *ArchiveTooNew) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ArchiveTooNew) Is(target error) bool {
	return target == CodeArchiveTooNew || target == ClassUnsupported
}

// WithCause records what led to the failure and gives the failure back.
func (f *ArchiveTooNew) WithCause(cause error) *ArchiveTooNew {
	f.cause = cause
	return f
}

// ArchiveTooLarge reports: the definitions in an archive are above their bound, or the disk of
// the leader has no room for it.
//
// Code archive_too_large, class Limit.
type ArchiveTooLarge struct {
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *ArchiveTooLarge) Message() string {
	return "the archive is too large: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ArchiveTooLarge) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives archive_too_large.
func (f *ArchiveTooLarge) Code() Code {
	return CodeArchiveTooLarge
}

// Class gives Limit.
func (f *ArchiveTooLarge) Class() Class {
	return ClassLimit
}

// Hint gives an empty text: there is no advice for this failure.
func (f *ArchiveTooLarge) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *ArchiveTooLarge) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *ArchiveTooLarge) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ArchiveTooLarge) Is(target error) bool {
	return target == CodeArchiveTooLarge || target == ClassLimit
}

// WithCause records what led to the failure and gives the failure back.
func (f *ArchiveTooLarge) WithCause(cause error) *ArchiveTooLarge {
	f.cause = cause
	return f
}

// ArchiveGone reports: the archive was downloaded or has expired, or the node that had it has
// restarted or is lost.
//
// Code archive_gone, class NotFound.
type ArchiveGone struct {
	Reference string
	cause     error
}

// Message gives the text of the failure itself.
func (f *ArchiveGone) Message() string {
	return "the archive of execution " + f.Reference + " is gone"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ArchiveGone) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives archive_gone.
func (f *ArchiveGone) Code() Code {
	return CodeArchiveGone
}

// Class gives NotFound.
func (f *ArchiveGone) Class() Class {
	return ClassNotFound
}

// Hint advises what to do.
func (f *ArchiveGone) Hint() string {
	return "run the statement again"
}

// Fields lists the non-sensitive subject fields.
func (f *ArchiveGone) Fields() []Field {
	return []Field{
		{"Reference", f.Reference},
	}
}

// Unwrap gives the cause, or nil.
func (f *ArchiveGone) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ArchiveGone) Is(target error) bool {
	return target == CodeArchiveGone || target == ClassNotFound
}

// WithCause records what led to the failure and gives the failure back.
func (f *ArchiveGone) WithCause(cause error) *ArchiveGone {
	f.cause = cause
	return f
}

// ArchiveNotWritten reports: the client cannot store what it downloads. The destination is as it
// was.
//
// Code archive_not_written, class Storage.
type ArchiveNotWritten struct {
	Path  string
	cause error
}

// Message gives the text of the failure itself.
func (f *ArchiveNotWritten) Message() string {
	return "cannot write '" + f.Path + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ArchiveNotWritten) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives archive_not_written.
func (f *ArchiveNotWritten) Code() Code {
	return CodeArchiveNotWritten
}

// Class gives Storage.
func (f *ArchiveNotWritten) Class() Class {
	return ClassStorage
}

// Hint gives an empty text: there is no advice for this failure.
func (f *ArchiveNotWritten) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *ArchiveNotWritten) Fields() []Field {
	return []Field{
		{"Path", f.Path},
	}
}

// Unwrap gives the cause, or nil.
func (f *ArchiveNotWritten) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ArchiveNotWritten) Is(target error) bool {
	return target == CodeArchiveNotWritten || target == ClassStorage
}

// WithCause records what led to the failure and gives the failure back.
func (f *ArchiveNotWritten) WithCause(cause error) *ArchiveNotWritten {
	f.cause = cause
	return f
}

// EmptyBackup reports: an archive with domains is never replaced by one without any. The file is
// as it was.
//
// Code empty_backup, class State.
type EmptyBackup struct {
	Path    string
	Domains uint64
	cause   error
}

// Message gives the text of the failure itself.
func (f *EmptyBackup) Message() string {
	return "the cluster has no domain, so its backup does not replace '" + f.Path + "', which has " + strconv.FormatUint(f.Domains, 10)
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *EmptyBackup) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives empty_backup.
func (f *EmptyBackup) Code() Code {
	return CodeEmptyBackup
}

// Class gives State.
func (f *EmptyBackup) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *EmptyBackup) Hint() string {
	return "check that you have reached the right cluster; if it is meant to be empty, remove the file or name another"
}

// Fields lists the non-sensitive subject fields.
func (f *EmptyBackup) Fields() []Field {
	return []Field{
		{"Path", f.Path},
		{"Domains", strconv.FormatUint(f.Domains, 10)},
	}
}

// Unwrap gives the cause, or nil.
func (f *EmptyBackup) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *EmptyBackup) Is(target error) bool {
	return target == CodeEmptyBackup || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *EmptyBackup) WithCause(cause error) *EmptyBackup {
	f.cause = cause
	return f
}

// BackupFailed reports: no archive was made, and every domain goes on; the cause says why.
//
// Code backup_failed, class State.
type BackupFailed struct {
	cause error
}

// Message gives the text of the failure itself.
func (f *BackupFailed) Message() string {
	return "backup failed"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *BackupFailed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives backup_failed.
func (f *BackupFailed) Code() Code {
	return CodeBackupFailed
}

// Class gives State.
func (f *BackupFailed) Class() Class {
	return ClassState
}

// Hint gives an empty text: there is no advice for this failure.
func (f *BackupFailed) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *BackupFailed) Fields() []Field {
	return nil
}

// Unwrap gives the cause, or nil.
func (f *BackupFailed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *BackupFailed) Is(target error) bool {
	return target == CodeBackupFailed || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *BackupFailed) WithCause(cause error) *BackupFailed {
	f.cause = cause
	return f
}

// CutFailed reports: the state of a domain could not be taken at one moment.
//
// Code cut_failed, class State.
type CutFailed struct {
	Domain string
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *CutFailed) Message() string {
	return "domain '" + f.Domain + "' cannot be cut: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *CutFailed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives cut_failed.
func (f *CutFailed) Code() Code {
	return CodeCutFailed
}

// Class gives State.
func (f *CutFailed) Class() Class {
	return ClassState
}

// Hint gives an empty text: there is no advice for this failure.
func (f *CutFailed) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *CutFailed) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *CutFailed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *CutFailed) Is(target error) bool {
	return target == CodeCutFailed || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *CutFailed) WithCause(cause error) *CutFailed {
	f.cause = cause
	return f
}

// RestoreRefused reports: nothing has changed; the cause says why.
//
// Code restore_refused, class Validation.
type RestoreRefused struct {
	cause error
}

// Message gives the text of the failure itself.
func (f *RestoreRefused) Message() string {
	return "restore refused"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *RestoreRefused) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives restore_refused.
func (f *RestoreRefused) Code() Code {
	return CodeRestoreRefused
}

// Class gives Validation.
func (f *RestoreRefused) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *RestoreRefused) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *RestoreRefused) Fields() []Field {
	return nil
}

// Unwrap gives the cause, or nil.
func (f *RestoreRefused) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *RestoreRefused) Is(target error) bool {
	return target == CodeRestoreRefused || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *RestoreRefused) WithCause(cause error) *RestoreRefused {
	f.cause = cause
	return f
}

// ArchiveUnfit reports: a sound archive does not fit the statement or the cluster.
//
// Code archive_unfit, class Validation.
type ArchiveUnfit struct {
	Reason string
	Advice string
	cause  error
}

// Message gives the text of the failure itself.
func (f *ArchiveUnfit) Message() string {
	return "the archive does not fit: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *ArchiveUnfit) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives archive_unfit.
func (f *ArchiveUnfit) Code() Code {
	return CodeArchiveUnfit
}

// Class gives Validation.
func (f *ArchiveUnfit) Class() Class {
	return ClassValidation
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *ArchiveUnfit) Hint() string {
	if f.Advice == "" {
		return ""
	}
	return f.Advice
}

// Fields lists the non-sensitive subject fields.
func (f *ArchiveUnfit) Fields() []Field {
	return []Field{
		{"Reason", f.Reason},
		{"Advice", f.Advice},
	}
}

// Unwrap gives the cause, or nil.
func (f *ArchiveUnfit) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *ArchiveUnfit) Is(target error) bool {
	return target == CodeArchiveUnfit || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *ArchiveUnfit) WithCause(cause error) *ArchiveUnfit {
	f.cause = cause
	return f
}

// RestoreFailed reports: an admitted restore has ended before its last step; the cause says why.
//
// Code restore_failed, class State.
type RestoreFailed struct {
	Step  string
	cause error
}

// Message gives the text of the failure itself.
func (f *RestoreFailed) Message() string {
	return "restore failed at step '" + f.Step + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *RestoreFailed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives restore_failed.
func (f *RestoreFailed) Code() Code {
	return CodeRestoreFailed
}

// Class gives State.
func (f *RestoreFailed) Class() Class {
	return ClassState
}

// Hint advises what to do.
func (f *RestoreFailed) Hint() string {
	return "the steps before it stay; drop a domain that is incomplete, and restore it again"
}

// Fields lists the non-sensitive subject fields.
func (f *RestoreFailed) Fields() []Field {
	return []Field{
		{"Step", f.Step},
	}
}

// Unwrap gives the cause, or nil.
func (f *RestoreFailed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *RestoreFailed) Is(target error) bool {
	return target == CodeRestoreFailed || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *RestoreFailed) WithCause(cause error) *RestoreFailed {
	f.cause = cause
	return f
}

// RestoreIncomplete reports: a domain takes no START and no change before its RESTORE has
// completed it.
//
// Code restore_incomplete, class State.
type RestoreIncomplete struct {
	Domain string
	cause  error
}

// Message gives the text of the failure itself.
func (f *RestoreIncomplete) Message() string {
	return "the restore of domain '" + f.Domain + "' is incomplete"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *RestoreIncomplete) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives restore_incomplete.
func (f *RestoreIncomplete) Code() Code {
	return CodeRestoreIncomplete
}

// Class gives State.
func (f *RestoreIncomplete) Class() Class {
	return ClassState
}

// Hint advises what to do; it is empty when its subject fields are.
func (f *RestoreIncomplete) Hint() string {
	if f.Domain == "" {
		return ""
	}
	return "wait for it; if it has failed, DROP DOMAIN " + f.Domain + "; and restore again"
}

// Fields lists the non-sensitive subject fields.
func (f *RestoreIncomplete) Fields() []Field {
	return []Field{
		{"Domain", f.Domain},
	}
}

// Unwrap gives the cause, or nil.
func (f *RestoreIncomplete) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *RestoreIncomplete) Is(target error) bool {
	return target == CodeRestoreIncomplete || target == ClassState
}

// WithCause records what led to the failure and gives the failure back.
func (f *RestoreIncomplete) WithCause(cause error) *RestoreIncomplete {
	f.cause = cause
	return f
}
