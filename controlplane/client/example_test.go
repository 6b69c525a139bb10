package client_test

import (
	"context"
	"fmt"
	"log"
	"os"

	"nervix/controlplane/client"
	"nervix/generated/session"
)

// The program prints the rows that pass a relay of the graph in tools/demo/orders.nspl.
func Example() {
	ctx := context.Background()
	c, err := client.Dial(ctx, client.Config{
		Address: "127.0.0.1:47391", User: "admin", Password: os.Getenv("NERVIX_PASSWORD"), Domain: "shop",
	})
	if err != nil {
		log.Fatal(err)
	}
	defer c.Close(ctx)
	result, err := c.Execute(ctx, "CREATE SUBSCRIPTION large TO large_orders;")
	if err == nil {
		err = result.Err()
	}
	if err != nil {
		log.Fatal(err)
	}
	resumed := func(notice session.Notice) { log.Print(notice.Text) }
	for rows, err := range c.Watch(ctx, result.Subscriptions[0], resumed) {
		if err != nil {
			log.Fatal(err)
		}
		renderer := client.NewRenderer(rows.Record.Schema())
		for row := range int(rows.Record.NumRows()) {
			fmt.Printf("%s\n", renderer.Append(nil, rows.Record, row))
		}
	}
}
