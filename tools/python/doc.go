// Package python is the Python package nervix. README.md is for its users, and `make python` checks and tests it.
//
// It reads nothing of the repository but generated/session, from which generate.py writes nervix/wire.py.
// tools/pack writes the wheel.
package python

//go:generate python3 -B generate.py
