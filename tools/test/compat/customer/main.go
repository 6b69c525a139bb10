package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"nervix/controlplane/client"
	"nervix/generated/failure"
	"nervix/generated/session"
	"nervix/grammar"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: customer ADDRESS")
		os.Exit(2)
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	for _, use := range []func(context.Context, string) error{talk, refusals, text, frames} {
		if err := use(ctx, os.Args[1]); err != nil {
			fmt.Println("failed:", err)
		}
	}
}

func config(address string) client.Config {
	return client.Config{
		Address: address, User: "admin", Name: "customer", FrameBytes: 8 << 20, ConnectTimeout: 10 * time.Second,
		Retry: client.Retry{Attempts: 3, Initial: 10 * time.Millisecond, Longest: time.Second}, OnNotice: func(session.Notice) {},
	}
}

// talk runs statements, follows a relay and uploads a folder.
func talk(ctx context.Context, address string) error {
	c, err := client.Dial(ctx, config(address))
	if err != nil {
		return err
	}
	defer c.Close(ctx)
	if c.Welcome().Limits.Window == 0 {
		return errors.New("the welcome has no limits")
	}
	domains, err := c.ListDomains(ctx)
	if err != nil {
		return err
	}
	for _, domain := range domains {
		fmt.Println("domain", domain.Name, domain.Status, domain.Pace)
	}
	selected, err := c.SelectDomain(ctx, "shop")
	if err != nil {
		return err
	}
	fmt.Println("selected", c.Domain(), selected.Disposition, selected.Err())
	for _, command := range []client.Command{
		{Text: "BEGIN;", Wait: 10 * time.Second},
		{Text: "CREATE SCHEMA customer (id I64);"},
		{Text: "REVERT;"},
		{Text: "SHOW CREATE RELAY orders;"},
	} {
		result, err := c.Run(ctx, command)
		if err != nil {
			return err
		}
		fmt.Println(result.Disposition, result.Quiesce, result.Lines, result.Err(), "in a transaction:", c.Transaction() != "")
	}
	completions, err := c.Complete(ctx, "SHOW CREATE RELAY or", 20)
	if err != nil {
		return err
	}
	for _, offer := range completions.Items {
		fmt.Println("offer", offer.Text, offer.Kind, offer.Detail)
	}
	uploaded, err := c.Upload(ctx, "cities", "cities")
	if err != nil {
		return err
	}
	fmt.Println("upload", uploaded.Disposition, uploaded.Lines)
	return follow(ctx, c)
}

// follow shows rows of a relay.
func follow(ctx context.Context, c *client.Client) error {
	result, err := c.Execute(ctx, "CREATE SUBSCRIPTION customer TO beats;")
	if err != nil {
		return err
	}
	for _, subscription := range result.Subscriptions {
		fmt.Println("subscription", subscription.Name, subscription.Domain, subscription.Relay, subscription.Delivery)
		for rows, err := range subscription.All(ctx) {
			if err != nil {
				return err
			}
			renderer := client.NewRenderer(rows.Record.Schema())
			fmt.Print(string(renderer.AppendAll(nil, rows)))
			break
		}
	}
	return result.Err()
}

// refusals decides on typed failures.
func refusals(ctx context.Context, address string) error {
	stranger := config(address)
	stranger.User, stranger.Password = "nobody", "wrong"
	_, err := client.Dial(ctx, stranger)
	var remote *client.RemoteError
	fmt.Println("stranger:", errors.As(err, &remote), errors.Is(err, failure.CodeAuthenticationFailed), err)
	c, err := client.Dial(ctx, config(address))
	if err != nil {
		return err
	}
	defer c.Close(ctx)
	result, err := c.SelectDomain(ctx, "nowhere")
	if err != nil {
		return err
	}
	fmt.Println("nowhere:", errors.Is(result.Err(), failure.CodeUnknownDomain), errors.Is(result.Err(), failure.ClassNotFound), result.Failures[0].Message)
	return nil
}

// text reads and writes NSPL.
func text(context.Context, string) error {
	request, err := grammar.Parse("create relay Orders schema order unbranched; use shop;")
	if err != nil {
		return err
	}
	for _, parsed := range request.Statements {
		fmt.Println(parsed.Start, parsed.End, grammar.RenderStatement(parsed.Statement))
	}
	expression, _, err := grammar.ParseExpr("a+1 > 2 and not b")
	if err != nil {
		return err
	}
	fmt.Println(grammar.RenderExpr(expression), grammar.Ended("BEGIN"), grammar.Ended("BEGIN;"))
	for piece := range grammar.Each("USE shop; CREATE SCHEMA (x I65);") {
		fmt.Println(piece.Statement != nil, piece.Faults)
	}
	return nil
}

// frames encodes a frame and reads it back.
func frames(context.Context, string) error {
	frame := &session.Frame{Body: &session.Request{ID: 7, Action: &session.Execute{Reference: "r", Text: "USE shop;"}}}
	encoded, err := session.Encode(frame, session.DefaultLimits)
	if err != nil {
		return err
	}
	if err := session.Verify(encoded, session.DefaultLimits); err != nil {
		return err
	}
	decoded, err := session.Decode(encoded, session.DefaultLimits)
	if err != nil {
		return err
	}
	request, ok := decoded.Body.(*session.Request)
	if !ok {
		return errors.New("the frame is no request")
	}
	execute, ok := request.Action.(*session.Execute)
	fmt.Println("frame", session.Identifier, len(encoded), request.ID, ok && execute.Text == "USE shop;")
	return nil
}
