package main

import (
	"os"
	"path/filepath"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

const (
	byRabbitMQ    way = "RabbitMQ"
	rabbitAddress     = "127.0.0.1:15673"
	rabbitURL         = "amqp://" + rabbitAddress
	mapperPort        = "14369"
)

// rabbitHome is where make installs the broker.
func (b *bench) rabbitHome() string { return filepath.Join(b.bin, "rabbitmq") }

// startRabbitMQ starts a broker with two durable queues, of which the first holds the records. A database ends with it.
func (b *bench) startRabbitMQ(d *dataset, in, out string, database *child) *child {
	home, folder := b.rabbitHome(), filepath.Join(b.dir, "rabbitmq")
	check(os.RemoveAll(folder))
	check(os.Mkdir(folder, 0o700))
	check(os.WriteFile(folder+"/plugins", []byte("[]."), 0o600))
	check(os.WriteFile(folder+"/rabbitmq.conf", []byte("listeners.tcp.default = "+rabbitAddress+"\ndistribution.listener.interface = 127.0.0.1\n"), 0o600))
	mapper := b.start("epmd", nil, home+"/bin/epmd", "-address", "127.0.0.1", "-port", mapperPort)
	awaitPort(mapper, "127.0.0.1:"+mapperPort)
	broker := b.start("broker", []string{
		"PATH=" + home + "/bin:/usr/bin:/bin", "HOME=" + folder, "LANG=C.UTF-8", "ERL_EPMD_PORT=" + mapperPort, "ERL_EPMD_ADDRESS=127.0.0.1",
		"RABBITMQ_NODENAME=bench@localhost", "RABBITMQ_DIST_PORT=25673", "RABBITMQ_MNESIA_BASE=" + folder, "RABBITMQ_LOG_BASE=" + folder,
		"RABBITMQ_CONFIG_FILE=" + folder + "/rabbitmq.conf", "RABBITMQ_ENABLED_PLUGINS_FILE=" + folder + "/plugins",
		"RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=-start_epmd false +sbwt none", "RUNNING_UNDER_SYSTEMD=true", // the script then becomes the broker
	}, home+"/lib/rabbitmq/sbin/rabbitmq-server")
	broker.beside, mapper.beside = mapper, database
	awaitPort(broker, rabbitAddress)

	conn, channel := rabbitChannel()
	defer conn.Close()
	waiting(channel, in)
	waiting(channel, out)
	for i := range d.facts.records {
		check(channel.Publish("", in, false, false, amqp.Publishing{DeliveryMode: amqp.Persistent, Body: d.record(i)}))
	}
	eventually(broker, "the queue does not fill", func() bool { return waiting(channel, in) == d.facts.records })
	return broker
}

func rabbitChannel() (*amqp.Connection, *amqp.Channel) {
	conn, err := amqp.Dial(rabbitURL)
	check(err)
	channel, err := conn.Channel()
	check(err)
	return conn, channel
}

// waiting declares a queue, and returns the number of its messages.
func waiting(channel *amqp.Channel, queue string) int {
	state, err := channel.QueueDeclare(queue, true, false, false, false, nil)
	check(err)
	return state.Messages
}

// watchQueue counts the messages of a queue. At the end it compares each with the record that it was made of.
func watchQueue(d *dataset, queue string) *sink {
	conn, channel := rabbitChannel()
	s, quit, done := &sink{}, make(chan struct{}), make(chan struct{})
	go func() {
		defer close(done)
		for {
			select {
			case <-quit:
				return
			case <-time.After(pollKafka):
				s.count.Store(int64(waiting(channel, queue)))
			}
		}
	}()
	s.stop = func() {
		defer conn.Close()
		close(quit)
		<-done
		results := make([][]byte, waiting(channel, queue))
		messages, err := channel.Consume(queue, "", true, false, false, false, nil)
		check(err)
		for i := range results {
			results[i] = (<-messages).Body
		}
		checkMessages(d, results)
	}
	return s
}
