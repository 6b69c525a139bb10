package clientsuite

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/controlplane/client"
	"nervix/generated/failure"
)

// asDriver is the argument that makes the test program the driver of the Go library.
const asDriver = "drive"

func TestMain(m *testing.M) {
	if len(os.Args) != 2 || os.Args[1] != asDriver {
		os.Exit(m.Run())
	}
	d := &driver{}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		words := strings.Fields(lines.Text())
		go func() {
			made, result, err := d.call(context.Background(), words[1], words[2:])
			if err != nil {
				fmt.Println(words[0], "error", strings.Join(wordsOf(err), " "), "--", strconv.Quote(err.Error()))
				return
			}
			d.named.Store(words[0], made)
			fmt.Println(words[0], "ok", result)
		}()
	}
}

type driver struct {
	client *client.Client
	named  sync.Map
}

type producer struct {
	*client.Producer
	repeats chan error
}

func (d *driver) call(ctx context.Context, verb string, words []string) (made any, result string, err error) {
	var object any
	if len(words) > 0 {
		object, _ = d.named.Load(words[0])
	}
	switch verb {
	case "connect":
		config := client.Config{Address: words[0], Domain: words[1], User: "admin", Password: words[2]}
		if config.TLS, err = (client.TLSFiles{CA: os.Getenv("CA_FILE")}).Load(); err != nil {
			return nil, "", err
		}
		fresh, err := client.Dial(ctx, config)
		if err == nil {
			d.client = fresh
		}
		return nil, "", err
	case "disconnect":
		d.client.Close(ctx)
	case "execute":
		err = execute(ctx, d.client, strings.Join(words, " "))
	case "producer":
		made, err = d.producer(ctx, words[0], words[1:])
	case "consumer":
		made, err = d.client.Consumer(ctx, words[0], client.ConsumerOptions{})
	case "close":
		object.(interface{ Close(context.Context) }).Close(ctx)
	case "submit", "send":
		p := object.(producer)
		builder := array.NewRecordBuilder(memory.DefaultAllocator, p.Schema())
		if err := builder.Field(0).UnmarshalJSON([]byte("[" + strings.Join(words[1:], ",") + "]")); err != nil {
			return nil, "", err
		}
		if verb == "send" {
			return nil, "", p.Send(ctx, builder.NewRecordBatch())
		}
		made, err = p.Submit(ctx, builder.NewRecordBatch())
	case "wait":
		err = object.(*client.Pending).Wait(ctx)
	case "offset":
		result = fmt.Sprint(object.(producer).Offset())
	case "repeat":
		result = wordsOf(<-object.(producer).repeats)[0]
	case "receive":
		batch, err := object.(*client.Consumer).Next(ctx)
		if err != nil {
			return nil, "", err
		}
		made, result = batch, strings.Trim(fmt.Sprint(batch.Record.Column(0).(*array.Int64).Int64Values()), "[]")
	case "ack":
		err = object.(*client.Batch).Ack(ctx)
	default:
		err = errors.New("there is no such verb")
	}
	return made, result, err
}

func (d *driver) producer(ctx context.Context, ingestor string, log []string) (p producer, err error) {
	p.repeats = make(chan error, 1)
	options := client.ProducerOptions{OnRepeat: func(cause error) {
		select {
		case p.repeats <- cause:
		default:
		}
	}}
	if len(log) > 0 {
		options.Log = log[0]
		if options.Offset, err = strconv.ParseUint(log[1], 10, 64); err != nil {
			return p, err
		}
	}
	p.Producer, err = d.client.Producer(ctx, ingestor, options)
	return p, err
}

func execute(ctx context.Context, c *client.Client, text string) error {
	result, err := c.Execute(ctx, text)
	if err != nil {
		return err
	}
	return result.Err()
}

// wordsOf returns the outcome of an error, and its codes.
func wordsOf(err error) (words []string) {
	for ; err != nil; err = errors.Unwrap(err) {
		switch err := err.(type) {
		case *client.BatchError:
			words = append(words, err.Outcome.String())
		case *client.RemoteError:
			words = append(words, err.Failure.Code)
			for causes := err.Failure.Causes; len(causes) > 0; causes = causes[0].Causes {
				words = append(words, causes[0].Code)
			}
		case failure.Failure:
			words = append(words, string(err.Code()))
		}
	}
	return words
}
