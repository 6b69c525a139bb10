// Package onnx runs ONNX models over columns.
//
// It owns the reading of a model file (File), the rules by which declared tensors bind to it, the operators of
// spec/function/onnx.yaml, and the limits of a run. A model is a user's file: whatever it holds, the answer is a result
// or a failure, and no failure holds a value of a row. The package knows no relay and no branch.
//
// Main types: File; Model, which never changes; Session, which has the scratch memory of one goroutine.
package onnx
