// Package script checks the code of Roto functions, and makes the typed tree that the data plane runs.
//
// It owns names, types and their inference, volatility, and the match of the entry function with ARGS and RETURNS.
// grammar/roto reads the text, generated/method lists what can be called, and runtime/program runs the tree, also for
// the tests in the code. It never looks at another model. Main functions: Compile, Check, Warnings.
package script
