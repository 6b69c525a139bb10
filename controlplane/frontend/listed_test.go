package frontend_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/generated/failure"
	wire "nervix/generated/session"
)

func TestAStepTakesTheUsersThatItNames(t *testing.T) {
	listing := func(users string) string {
		return "BEGIN; ALTER INGESTOR entry SET FROM CLIENT SCHEMA s REQUIRE USER " + users +
			"; ALTER EMITTER taken SET TO CLIENT SCHEMA s REQUIRE USER " + users + "; COMMIT;"
	}
	server, admin := withPrograms(t, listing("Ann, bob"),
		"CREATE USER ann WITH PASSWORD 'p';", "CREATE USER bob WITH PASSWORD 'p';", "CREATE USER eve WITH PASSWORD 'p';")
	require.Contains(t, strings.Join(must(t, admin, "SHOW CREATE INGESTOR entry;").Lines, " "), "REQUIRE USER ann, bob")
	_, err := admin.Producer(t.Context(), "entry", client.ProducerOptions{})
	require.ErrorIs(t, err, failure.CodeUserNotListed)
	_, err = login(t, server, "eve", "p").Consumer(t.Context(), "taken", client.ConsumerOptions{})
	require.ErrorIs(t, err, failure.CodePermissionDenied)
	ann, bob := login(t, server, "ann", "p"), login(t, server, "bob", "p")
	_, err = ann.Consumer(t.Context(), "letters", client.ConsumerOptions{})
	require.ErrorIs(t, err, failure.CodePermissionDenied)
	passes := func(p *client.Producer, consumer *client.Consumer) {
		pending := submit(t, p, `[{"n":1}]`)
		require.NoError(t, takes(t, consumer, "[1]").Ack(t.Context()))
		require.NoError(t, pending.Wait(t.Context()))
	}
	removed, stays, consumer := producerOf(t, ann, "entry"), producerOf(t, bob, "entry"), consumerOf(t, bob, "taken")
	passes(removed, consumer)

	must(t, admin, listing("bob"))
	requireOutcome(t, wire.BatchOutcomeNotAdmitted, failure.CodePermissionDenied, removed.Send(t.Context(), recordOf(t, removed, `[{"n":2}]`)))
	passes(stays, consumer)

	// The name counts for a new user, and the sessions of the former one end all the same.
	must(t, admin, "DROP USER bob;")
	must(t, admin, "CREATE USER bob WITH PASSWORD 'q';")
	require.Error(t, stays.Send(t.Context(), recordOf(t, stays, `[{"n":3}]`)))
	consumer.Close(t.Context())
	bob = login(t, server, "bob", "q")
	passes(producerOf(t, bob, "entry"), consumerOf(t, bob, "taken"))
}
