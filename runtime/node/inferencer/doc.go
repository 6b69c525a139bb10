// Package inferencer is the operation of an INFERENCER. It gathers the tensors of rows, and package onnx runs the model over them.
package inferencer
