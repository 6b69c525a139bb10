// Package casts finds the casts of constants that can never succeed.
//
// It computes them with the programs of the runtime, so that it has no rules of its own. Such a cast is valid, because
// releases have stored it and a CASE may never reach it: this package only warns, and never shows a value.
package casts
