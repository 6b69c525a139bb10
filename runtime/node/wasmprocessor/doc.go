// Package wasmprocessor is the operation of a WASM PROCESSOR: it calls the guests, and lets their output take effect.
//
// Package guest runs the module, and package wasm keeps the saves, the timers and the rows that guests hold.
package wasmprocessor
