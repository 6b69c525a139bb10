package main

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/redpanda-data/benthos/v4/public/service"
)

// The core has no output for SQL, and the module that has one is not open source. This one does the least that such
// an output can do: it knows the columns of the benchmark, runs no mapping, and copies each batch in binary form.
func init() {
	spec := service.NewConfigSpec().Fields(service.NewStringField("url"), service.NewBatchPolicyField("batching"))
	service.MustRegisterBatchOutput("postgres_copy", spec,
		func(config *service.ParsedConfig, _ *service.Resources) (service.BatchOutput, service.BatchPolicy, int, error) {
			url, urlErr := config.FieldString("url")
			policy, policyErr := config.FieldBatchPolicy("batching")
			return &postgresCopy{url: url}, policy, 1, errors.Join(urlErr, policyErr)
		})
}

type postgresCopy struct {
	url  string
	conn *pgx.Conn
}

func (p *postgresCopy) Connect(ctx context.Context) (err error) {
	p.conn, err = pgx.Connect(ctx, p.url)
	return err
}

func (p *postgresCopy) WriteBatch(ctx context.Context, batch service.MessageBatch) error {
	row := make([]any, 5)
	_, err := p.conn.CopyFrom(ctx, pgx.Identifier{"items"}, []string{"id", "value", "tenant", "amount", "ts"},
		pgx.CopyFromSlice(len(batch), func(i int) ([]any, error) {
			value, err := batch[i].AsStructured()
			if err != nil {
				return nil, err
			}
			record := value.(map[string]any)
			var errs [3]error
			row[0], errs[0] = record["id"].(json.Number).Int64()
			row[1], row[2] = record["value"], record["tenant"]
			row[3], errs[1] = record["amount"].(json.Number).Float64()
			row[4], errs[2] = time.Parse(time.RFC3339Nano, record["ts"].(string))
			return row, errors.Join(errs[:]...)
		}))
	return err
}

func (p *postgresCopy) Close(ctx context.Context) error {
	if p.conn == nil {
		return nil
	}
	return p.conn.Close(ctx)
}
