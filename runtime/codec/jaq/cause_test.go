package jaq

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/budget"
	"nervix/runtime/codec/document"
)

func outcome(t *testing.T, text string) (string, error) {
	input, err := documents(revision.DocumentFormatJson).Read([]byte(`{"order":{"id":2,"card":"private"},"list":[1,"private"],"street":"Main","city":"Oslo"}`))
	require.NoError(t, err)
	p, err := compile(text, 0)
	require.NoError(t, err, text)
	value, _, err := p.run(new(budget.Work), input, 0)
	if err != nil {
		return "", err
	}
	written, err := document.Append(nil, revision.DocumentFormatJson, value)
	return string(written), err
}

func TestAFailureNamesItsPlaceAndCauseWithoutAValue(t *testing.T) {
	for text, want := range map[string]string{
		`{total: ([.order.items[].price] | add)}`: " at `.order.items[].price`: cannot iterate over null",
		`{a: .order.card.number}`:                 " at `.order.card.number`: cannot take a member of a string",
		`{a: (.order.id + .order.card)}`:          " at `.order.id + .order.card`: cannot add a number and a string",
		`.list | add`:                             " at `add`: cannot add a number and a string",
		`.order.card | tonumber`:                  " at `tonumber`: tonumber does not accept this string",
		`.order.id | split(",")`:                  " at `split(\",\")`: split(a string) cannot be applied to a number",
		`{(.order.id): 1}`:                        " at `{ (.order.id): 1 }`: the name of a member is a number",
		`def f: . / 0; {a: (.order.id | f)}`:      " at `. / 0`: a division by zero",
		`.list | map(. * 2 | floor)`:              " at `floor`: floor cannot be applied to a string",
		`{a: [.list.x?], b: .no[], c: -.list}`:    " at `.no[]`: cannot iterate over null",
		`(try .no[] catch 1) as $x | -.list`:      " at `-.list`: cannot negate an array",
		`.order.card.x = 1`:                       " at `.order.card.x`: setpath does not accept this object, or its arguments",
		`error("no order")`:                       " at `error(\"no order\")`: no order",
		`error(.order.card)`:                      " at `error(.order.card)`: it raised an error",
		`{_failed_in: 99} | error`:                ": it raised an error",
		`.order | halt_error`:                     ": it halted",
	} {
		_, err := outcome(t, text)
		require.ErrorIs(t, err, failure.CodeTransformationFailed, text)
		require.EqualError(t, err, "the jaq program failed"+want, text)
	}
}

// The manual names this limit.
func TestMembersComeInAlphabeticalOrder(t *testing.T) {
	for text, want := range map[string]string{
		`{street, city} | [.[]]`: `["Oslo","Main"]`, `{z: 1, a: 2}`: `{"a":2,"z":1}`, `[.street, .city]`: `["Main","Oslo"]`,
	} {
		got, err := outcome(t, text)
		require.NoError(t, err)
		require.Equal(t, want, got)
	}
}
