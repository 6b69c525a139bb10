package connectortest

import (
	"bytes"
	"context"
	"strings"
	"sync/atomic"
	"testing"

	"nervix/generated/checkpoint"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/postgres"
	"nervix/runtime/connector/postgres/postgrestest"
	"nervix/runtime/connector/table/tabletest"
)

// The cases of PostgresSource share a server. Each has a table, a publication and a slot of one name.
func (f fixtures) PostgresSource() SourceFixture {
	var database *tabletest.Database
	return func(t *testing.T, _ string) SourcePeer {
		if database == nil {
			database = postgrestest.StartLogical(lasting{t, f.suite})
		}
		name, gate, offsets := database.Create(t, "payload text"), tabletest.NewGate(t, database.Address), &keptOffsets{}
		database.Must(t, "CREATE PUBLICATION "+name+" FOR TABLE "+name)
		database.Must(t, "SELECT pg_create_logical_replication_slot('"+name+"', 'pgoutput')")
		return SourcePeer{
			Server: gate, Keeps: true, Ordered: true,
			Send: func(list []connector.Message) error {
				var rows []string
				for _, message := range list {
					rows = append(rows, "('"+string(message.Payload)+"')")
				}
				_, err := database.Query("INSERT INTO " + name + " VALUES " + strings.Join(rows, ", "))
				return err
			},
			Open: func(config connector.SourceConfig, _ uint64) (connector.Source, error) {
				config.Client = &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "addr", Value: database.URL(gate.Address)}}}
				config.Source, config.Offsets = &revision.PostgresSource{Publication: name, Slot: name, WithoutSnapshot: true}, offsets
				source, err := postgres.OpenSource(t.Context(), config)
				return captured{source}, err
			},
		}
	}
}

type keptOffsets struct {
	atomic.Pointer[checkpoint.Offsets]
}

func (k *keptOffsets) Load(context.Context) (*checkpoint.Offsets, error) {
	return k.Pointer.Load(), nil
}

func (k *keptOffsets) Save(_ context.Context, offsets *checkpoint.Offsets) error {
	k.Store(offsets)
	return nil
}

// captured makes the only column of each row its record.
type captured struct{ connector.Source }

func (s captured) Run(ctx context.Context, admission connector.Admission) error {
	return s.Source.Run(ctx, onlyColumn{admission})
}

type onlyColumn struct{ connector.Admission }

func (a onlyColumn) Admit(ctx context.Context, payloads connector.Payloads) (connector.Attempt, error) {
	rows := payloads.Records
	payloads.Records = nil
	for _, row := range rows {
		payloads.Records = append(payloads.Records, bytes.TrimSuffix(bytes.TrimPrefix(row, []byte(`{"payload":"`)), []byte(`"}`)))
	}
	return a.Admission.Admit(ctx, payloads)
}
