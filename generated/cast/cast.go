// Code generated from spec/ by go generate. DO NOT EDIT.

// Package cast tells how each scalar type is cast to each other. It converts no value.
package cast

import "nervix/generated/datatype"

// Method is the way in which a cast computes.
type Method uint8

// The values of Method.
const (
	// Identity gives the value itself.
	Identity Method = 0
	// Convert converts between numbers.
	Convert Method = 1
	// Copy keeps the bits.
	Copy Method = 2
	// Nonzero compares a number with zero.
	Nonzero Method = 3
	// Truth gives a number for a truth value.
	Truth Method = 4
	// Format writes text.
	Format Method = 5
	// Parse reads text.
	Parse Method = 6
	// Impossible fails for every value.
	Impossible Method = 7
)

// Rule describes a cast. Fails and Loses tell whether some value fails, and whether some is not kept whole.
type Rule struct {
	Method       Method
	Fails, Loses bool
}

// Between returns the rule of two scalar kinds.
func Between(from, to datatype.Kind) Rule {
	return rules[from][to]
}

var rules = [13][13]Rule{
	datatype.KindU8: {
		datatype.KindU8:       {Identity, false, false},
		datatype.KindI8:       {Convert, true, false},
		datatype.KindU16:      {Convert, false, false},
		datatype.KindI16:      {Convert, false, false},
		datatype.KindU32:      {Convert, false, false},
		datatype.KindI32:      {Convert, false, false},
		datatype.KindU64:      {Convert, false, false},
		datatype.KindI64:      {Convert, false, false},
		datatype.KindF32:      {Convert, false, false},
		datatype.KindF64:      {Convert, false, false},
		datatype.KindBool:     {Nonzero, false, true},
		datatype.KindString:   {Format, false, false},
		datatype.KindDatetime: {Convert, false, false},
	},
	datatype.KindI8: {
		datatype.KindU8:       {Convert, true, false},
		datatype.KindI8:       {Identity, false, false},
		datatype.KindU16:      {Convert, true, false},
		datatype.KindI16:      {Convert, false, false},
		datatype.KindU32:      {Convert, true, false},
		datatype.KindI32:      {Convert, false, false},
		datatype.KindU64:      {Convert, true, false},
		datatype.KindI64:      {Convert, false, false},
		datatype.KindF32:      {Convert, false, false},
		datatype.KindF64:      {Convert, false, false},
		datatype.KindBool:     {Nonzero, false, true},
		datatype.KindString:   {Format, false, false},
		datatype.KindDatetime: {Convert, false, false},
	},
	datatype.KindU16: {
		datatype.KindU8:       {Convert, true, false},
		datatype.KindI8:       {Convert, true, false},
		datatype.KindU16:      {Identity, false, false},
		datatype.KindI16:      {Convert, true, false},
		datatype.KindU32:      {Convert, false, false},
		datatype.KindI32:      {Convert, false, false},
		datatype.KindU64:      {Convert, false, false},
		datatype.KindI64:      {Convert, false, false},
		datatype.KindF32:      {Convert, false, false},
		datatype.KindF64:      {Convert, false, false},
		datatype.KindBool:     {Nonzero, false, true},
		datatype.KindString:   {Format, false, false},
		datatype.KindDatetime: {Convert, false, false},
	},
	datatype.KindI16: {
		datatype.KindU8:       {Convert, true, false},
		datatype.KindI8:       {Convert, true, false},
		datatype.KindU16:      {Convert, true, false},
		datatype.KindI16:      {Identity, false, false},
		datatype.KindU32:      {Convert, true, false},
		datatype.KindI32:      {Convert, false, false},
		datatype.KindU64:      {Convert, true, false},
		datatype.KindI64:      {Convert, false, false},
		datatype.KindF32:      {Convert, false, false},
		datatype.KindF64:      {Convert, false, false},
		datatype.KindBool:     {Nonzero, false, true},
		datatype.KindString:   {Format, false, false},
		datatype.KindDatetime: {Convert, false, false},
	},
	datatype.KindU32: {
		datatype.KindU8:       {Convert, true, false},
		datatype.KindI8:       {Convert, true, false},
		datatype.KindU16:      {Convert, true, false},
		datatype.KindI16:      {Convert, true, false},
		datatype.KindU32:      {Identity, false, false},
		datatype.KindI32:      {Convert, true, false},
		datatype.KindU64:      {Convert, false, false},
		datatype.KindI64:      {Convert, false, false},
		datatype.KindF32:      {Convert, false, true},
		datatype.KindF64:      {Convert, false, false},
		datatype.KindBool:     {Nonzero, false, true},
		datatype.KindString:   {Format, false, false},
		datatype.KindDatetime: {Convert, false, false},
	},
	datatype.KindI32: {
		datatype.KindU8:       {Convert, true, false},
		datatype.KindI8:       {Convert, true, false},
		datatype.KindU16:      {Convert, true, false},
		datatype.KindI16:      {Convert, true, false},
		datatype.KindU32:      {Convert, true, false},
		datatype.KindI32:      {Identity, false, false},
		datatype.KindU64:      {Convert, true, false},
		datatype.KindI64:      {Convert, false, false},
		datatype.KindF32:      {Convert, false, true},
		datatype.KindF64:      {Convert, false, false},
		datatype.KindBool:     {Nonzero, false, true},
		datatype.KindString:   {Format, false, false},
		datatype.KindDatetime: {Convert, false, false},
	},
	datatype.KindU64: {
		datatype.KindU8:       {Convert, true, false},
		datatype.KindI8:       {Convert, true, false},
		datatype.KindU16:      {Convert, true, false},
		datatype.KindI16:      {Convert, true, false},
		datatype.KindU32:      {Convert, true, false},
		datatype.KindI32:      {Convert, true, false},
		datatype.KindU64:      {Identity, false, false},
		datatype.KindI64:      {Convert, true, false},
		datatype.KindF32:      {Convert, false, true},
		datatype.KindF64:      {Convert, false, true},
		datatype.KindBool:     {Nonzero, false, true},
		datatype.KindString:   {Format, false, false},
		datatype.KindDatetime: {Convert, true, false},
	},
	datatype.KindI64: {
		datatype.KindU8:       {Convert, true, false},
		datatype.KindI8:       {Convert, true, false},
		datatype.KindU16:      {Convert, true, false},
		datatype.KindI16:      {Convert, true, false},
		datatype.KindU32:      {Convert, true, false},
		datatype.KindI32:      {Convert, true, false},
		datatype.KindU64:      {Convert, true, false},
		datatype.KindI64:      {Identity, false, false},
		datatype.KindF32:      {Convert, false, true},
		datatype.KindF64:      {Convert, false, true},
		datatype.KindBool:     {Nonzero, false, true},
		datatype.KindString:   {Format, false, false},
		datatype.KindDatetime: {Copy, false, false},
	},
	datatype.KindF32: {
		datatype.KindU8:       {Convert, true, true},
		datatype.KindI8:       {Convert, true, true},
		datatype.KindU16:      {Convert, true, true},
		datatype.KindI16:      {Convert, true, true},
		datatype.KindU32:      {Convert, true, true},
		datatype.KindI32:      {Convert, true, true},
		datatype.KindU64:      {Convert, true, true},
		datatype.KindI64:      {Convert, true, true},
		datatype.KindF32:      {Identity, false, false},
		datatype.KindF64:      {Convert, false, false},
		datatype.KindBool:     {Nonzero, false, true},
		datatype.KindString:   {Format, false, false},
		datatype.KindDatetime: {Convert, true, true},
	},
	datatype.KindF64: {
		datatype.KindU8:       {Convert, true, true},
		datatype.KindI8:       {Convert, true, true},
		datatype.KindU16:      {Convert, true, true},
		datatype.KindI16:      {Convert, true, true},
		datatype.KindU32:      {Convert, true, true},
		datatype.KindI32:      {Convert, true, true},
		datatype.KindU64:      {Convert, true, true},
		datatype.KindI64:      {Convert, true, true},
		datatype.KindF32:      {Convert, false, true},
		datatype.KindF64:      {Identity, false, false},
		datatype.KindBool:     {Nonzero, false, true},
		datatype.KindString:   {Format, false, false},
		datatype.KindDatetime: {Convert, true, true},
	},
	datatype.KindBool: {
		datatype.KindU8:       {Truth, false, false},
		datatype.KindI8:       {Truth, false, false},
		datatype.KindU16:      {Truth, false, false},
		datatype.KindI16:      {Truth, false, false},
		datatype.KindU32:      {Truth, false, false},
		datatype.KindI32:      {Truth, false, false},
		datatype.KindU64:      {Truth, false, false},
		datatype.KindI64:      {Truth, false, false},
		datatype.KindF32:      {Truth, false, false},
		datatype.KindF64:      {Truth, false, false},
		datatype.KindBool:     {Identity, false, false},
		datatype.KindString:   {Format, false, false},
		datatype.KindDatetime: {Impossible, true, false},
	},
	datatype.KindString: {
		datatype.KindU8:       {Parse, true, false},
		datatype.KindI8:       {Parse, true, false},
		datatype.KindU16:      {Parse, true, false},
		datatype.KindI16:      {Parse, true, false},
		datatype.KindU32:      {Parse, true, false},
		datatype.KindI32:      {Parse, true, false},
		datatype.KindU64:      {Parse, true, false},
		datatype.KindI64:      {Parse, true, false},
		datatype.KindF32:      {Parse, true, true},
		datatype.KindF64:      {Parse, true, true},
		datatype.KindBool:     {Parse, true, false},
		datatype.KindString:   {Identity, false, false},
		datatype.KindDatetime: {Parse, true, true},
	},
	datatype.KindDatetime: {
		datatype.KindU8:       {Convert, true, false},
		datatype.KindI8:       {Convert, true, false},
		datatype.KindU16:      {Convert, true, false},
		datatype.KindI16:      {Convert, true, false},
		datatype.KindU32:      {Convert, true, false},
		datatype.KindI32:      {Convert, true, false},
		datatype.KindU64:      {Convert, true, false},
		datatype.KindI64:      {Copy, false, false},
		datatype.KindF32:      {Convert, false, true},
		datatype.KindF64:      {Convert, false, true},
		datatype.KindBool:     {Impossible, true, false},
		datatype.KindString:   {Format, false, false},
		datatype.KindDatetime: {Identity, false, false},
	},
}
