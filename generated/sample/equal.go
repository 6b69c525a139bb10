// Code generated from spec/ by go generate. DO NOT EDIT.

package sample

import (
	"bytes"
	"math"
)

// Equal compares all fields deeply.
func (a *Leaf) Equal(b *Leaf) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Width == b.Width &&
		a.Name == b.Name
}

// Equal compares all fields deeply.
func (a *Twig) Equal(b *Twig) bool {
	if a == nil || b == nil {
		return a == b
	}
	return (a.Length == nil) == (b.Length == nil) && (a.Length == nil || *a.Length == *b.Length)
}

// Equal compares all fields deeply.
func (a *Tree) Equal(b *Tree) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Young == b.Young &&
		a.Color == b.Color &&
		a.Leaf.Equal(&b.Leaf) &&
		equalSampleLeafLists(a.Leaves, b.Leaves) &&
		EqualPart(a.Part, b.Part) &&
		a.Wet == b.Wet &&
		a.Shade == b.Shade &&
		math.Float64bits(a.Height) == math.Float64bits(b.Height) &&
		(a.Age == nil) == (b.Age == nil) && (a.Age == nil || *a.Age == *b.Age) &&
		a.Note == b.Note &&
		bytes.Equal(a.Mark, b.Mark) &&
		equalTextLists(a.Tags, b.Tags) &&
		a.Sprout.Equal(b.Sprout) &&
		equalSampleTwigLists(a.Twigs, b.Twigs) &&
		EqualPart(a.Other, b.Other)
}

// EqualPart compares two values of the union deeply; nil equals nil alone.
func EqualPart(a, b Part) bool {
	switch x := a.(type) {
	case *Leaf:
		y, same := b.(*Leaf)
		return same && x.Equal(y)
	case *Twig:
		y, same := b.(*Twig)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

//go:noinline
func equalSampleLeafLists(a, b []Leaf) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalTextLists(a, b []string) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i] == b[i]
	}
	return same
}

//go:noinline
func equalSampleTwigLists(a, b []Twig) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}
