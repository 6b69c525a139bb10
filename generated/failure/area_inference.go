// Code generated from spec/ by go generate. DO NOT EDIT.

package failure

// Area inference: failures of the ONNX models of inferencers.

// OnnxInvalid reports: a file is no valid ONNX model, is too large, or fails a trial with the
// declared tensors.
//
// Code onnx_invalid, class Validation.
type OnnxInvalid struct {
	// File: its path, resource and version.
	File   string
	Reason string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *OnnxInvalid) Message() string {
	return "the model " + f.File + " cannot run: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *OnnxInvalid) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives onnx_invalid.
func (f *OnnxInvalid) Code() Code {
	return CodeOnnxInvalid
}

// Class gives Validation.
func (f *OnnxInvalid) Class() Class {
	return ClassValidation
}

// Hint gives an empty text: there is no advice for this failure.
func (f *OnnxInvalid) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *OnnxInvalid) Fields() []Field {
	return []Field{
		{"File", f.File},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *OnnxInvalid) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *OnnxInvalid) Is(target error) bool {
	return target == CodeOnnxInvalid || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *OnnxInvalid) WithCause(cause error) *OnnxInvalid {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *OnnxInvalid) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *OnnxInvalid) Locate(place Place) {
	f.Place = place
}

// OnnxUnsupported reports: a model uses operators, attributes or elements that do not run here.
//
// Code onnx_unsupported, class Validation.
type OnnxUnsupported struct {
	// File: its path, resource and version.
	File string
	// Lacks: all of them.
	Lacks string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *OnnxUnsupported) Message() string {
	return "the model " + f.File + " needs what inferencers lack: " + f.Lacks
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *OnnxUnsupported) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives onnx_unsupported.
func (f *OnnxUnsupported) Code() Code {
	return CodeOnnxUnsupported
}

// Class gives Validation.
func (f *OnnxUnsupported) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *OnnxUnsupported) Hint() string {
	return "leave out the outputs that need it, or serve the model behind an HTTP emitter"
}

// Fields lists the non-sensitive subject fields.
func (f *OnnxUnsupported) Fields() []Field {
	return []Field{
		{"File", f.File},
		{"Lacks", f.Lacks},
	}
}

// Unwrap gives the cause, or nil.
func (f *OnnxUnsupported) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *OnnxUnsupported) Is(target error) bool {
	return target == CodeOnnxUnsupported || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *OnnxUnsupported) WithCause(cause error) *OnnxUnsupported {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *OnnxUnsupported) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *OnnxUnsupported) Locate(place Place) {
	f.Place = place
}

// UnknownTensor reports: an inferencer names a tensor that its model does not have.
//
// Code unknown_tensor, class Validation.
type UnknownTensor struct {
	// Side: input or output.
	Side string
	Name string
	// Known: the names on that side.
	Known string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *UnknownTensor) Message() string {
	return "missing ONNX " + f.Side + " tensor '" + f.Name + "'; the model has " + f.Known
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnknownTensor) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unknown_tensor.
func (f *UnknownTensor) Code() Code {
	return CodeUnknownTensor
}

// Class gives Validation.
func (f *UnknownTensor) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *UnknownTensor) Hint() string {
	return "nervix-cli new inferencer FILE prints the tensors of a model"
}

// Fields lists the non-sensitive subject fields.
func (f *UnknownTensor) Fields() []Field {
	return []Field{
		{"Side", f.Side},
		{"Name", f.Name},
		{"Known", f.Known},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnknownTensor) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnknownTensor) Is(target error) bool {
	return target == CodeUnknownTensor || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnknownTensor) WithCause(cause error) *UnknownTensor {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *UnknownTensor) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *UnknownTensor) Locate(place Place) {
	f.Place = place
}

// UnboundTensor reports: an inferencer gives no value to an input of its model.
//
// Code unbound_tensor, class Validation.
type UnboundTensor struct {
	Name string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *UnboundTensor) Message() string {
	return "missing INPUTS binding for ONNX input tensor '" + f.Name + "'"
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *UnboundTensor) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives unbound_tensor.
func (f *UnboundTensor) Code() Code {
	return CodeUnboundTensor
}

// Class gives Validation.
func (f *UnboundTensor) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *UnboundTensor) Hint() string {
	return "nervix-cli new inferencer FILE prints the tensors of a model"
}

// Fields lists the non-sensitive subject fields.
func (f *UnboundTensor) Fields() []Field {
	return []Field{
		{"Name", f.Name},
	}
}

// Unwrap gives the cause, or nil.
func (f *UnboundTensor) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *UnboundTensor) Is(target error) bool {
	return target == CodeUnboundTensor || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *UnboundTensor) WithCause(cause error) *UnboundTensor {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *UnboundTensor) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *UnboundTensor) Locate(place Place) {
	f.Place = place
}

// IncompatibleTensor reports: an inferencer declares a tensor otherwise than its model does.
//
// Code incompatible_tensor, class Validation.
type IncompatibleTensor struct {
	Name string
	// Aspect: shape or element type.
	Aspect   string
	Declared string
	// Place is where in the submitted text or model the fault lies.
	Place Place
	cause error
}

// Message gives the text of the failure itself.
func (f *IncompatibleTensor) Message() string {
	return "tensor '" + f.Name + "' has an incompatible " + f.Aspect + ": the model declares " + f.Declared
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *IncompatibleTensor) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives incompatible_tensor.
func (f *IncompatibleTensor) Code() Code {
	return CodeIncompatibleTensor
}

// Class gives Validation.
func (f *IncompatibleTensor) Class() Class {
	return ClassValidation
}

// Hint advises what to do.
func (f *IncompatibleTensor) Hint() string {
	return "nervix-cli new inferencer FILE prints the tensors of a model"
}

// Fields lists the non-sensitive subject fields.
func (f *IncompatibleTensor) Fields() []Field {
	return []Field{
		{"Name", f.Name},
		{"Aspect", f.Aspect},
		{"Declared", f.Declared},
	}
}

// Unwrap gives the cause, or nil.
func (f *IncompatibleTensor) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *IncompatibleTensor) Is(target error) bool {
	return target == CodeIncompatibleTensor || target == ClassValidation
}

// WithCause records what led to the failure and gives the failure back.
func (f *IncompatibleTensor) WithCause(cause error) *IncompatibleTensor {
	f.cause = cause
	return f
}

// Where gives the place of the fault.
func (f *IncompatibleTensor) Where() Place {
	return f.Place
}

// Locate sets the place of the fault.
func (f *IncompatibleTensor) Locate(place Place) {
	f.Place = place
}

// InferenceFailed reports: a run of a model has no result. All rows of that run fail.
//
// Code inference_failed, class Row.
type InferenceFailed struct {
	// File: its path, resource and version.
	File string
	// Reason: it holds no value of a row.
	Reason string
	cause  error
}

// Message gives the text of the failure itself.
func (f *InferenceFailed) Message() string {
	return "the model " + f.File + " has failed: " + f.Reason
}

// Error gives the text of the failure and, after a colon, of its cause.
func (f *InferenceFailed) Error() string {
	return withCause(f.Message(), f.cause)
}

// Code gives inference_failed.
func (f *InferenceFailed) Code() Code {
	return CodeInferenceFailed
}

// Class gives Row.
func (f *InferenceFailed) Class() Class {
	return ClassRow
}

// Hint gives an empty text: there is no advice for this failure.
func (f *InferenceFailed) Hint() string {
	return ""
}

// Fields lists the non-sensitive subject fields.
func (f *InferenceFailed) Fields() []Field {
	return []Field{
		{"File", f.File},
		{"Reason", f.Reason},
	}
}

// Unwrap gives the cause, or nil.
func (f *InferenceFailed) Unwrap() error {
	return f.cause
}

// Is matches the code and the class of the failure.
func (f *InferenceFailed) Is(target error) bool {
	return target == CodeInferenceFailed || target == ClassRow
}

// WithCause records what led to the failure and gives the failure back.
func (f *InferenceFailed) WithCause(cause error) *InferenceFailed {
	f.cause = cause
	return f
}
