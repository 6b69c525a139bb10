// Package typederrors holds the test that keeps the text of errors out of what nodes decide about each other.
package typederrors
