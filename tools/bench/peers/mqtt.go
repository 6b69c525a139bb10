package main

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"time"

	paho "github.com/eclipse/paho.mqtt.golang"
)

const (
	byMQTT      way = "MQTT"
	mqttPort        = "11883"
	mqttAddress     = "127.0.0.1:" + mqttPort
	mqttURL         = "mqtt://" + mqttAddress
)

// mosquittoProgram returns the path of the broker; empty when it is not installed.
func mosquittoProgram() string {
	for _, name := range []string{"mosquitto", "/usr/sbin/mosquitto"} {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	return ""
}

// startMosquitto starts a broker that drops nothing and logs subscriptions. Started by root, it stays root: another
// user would make it outlive the benchmark.
func (b *bench) startMosquitto() *child {
	config := filepath.Join(b.dir, "mosquitto.conf")
	check(os.WriteFile(config, []byte("listener "+mqttPort+" 127.0.0.1\nallow_anonymous true\nuser root\n"+
		"max_queued_messages 1000000\nlog_type error\nlog_type subscribe\n"), 0o644))
	broker := b.start("broker", nil, mosquittoProgram(), "-c", config)
	awaitPort(broker, mqttAddress)
	return broker
}

func awaitMQTTSubscriber(product, broker *child, topic string) {
	eventually(product, "nobody subscribed to "+topic, func() bool {
		log, err := os.ReadFile(broker.log)
		return err == nil && bytes.Contains(log, []byte(topic))
	})
}

func finish(token paho.Token) {
	<-token.Done()
	check(token.Error())
}

func mqttClient() paho.Client {
	client := paho.NewClient(paho.NewClientOptions().AddBroker(mqttURL).SetAutoReconnect(false))
	finish(client.Connect())
	return client
}

// publishMQTT sends the records with QoS 0 while ahead allows it.
func publishMQTT(d *dataset, topic string, ahead func(sent int) bool) {
	client := mqttClient()
	defer client.Disconnect(uint(stopTime.Milliseconds()))
	for i := range d.facts.records {
		for i&0xff == 0 && !ahead(i) {
			time.Sleep(200 * time.Microsecond)
		}
		client.Publish(topic, 0, false, d.record(i))
	}
}

// watchMQTT counts the messages of a topic. At the end it compares each with the record that it was made of.
func watchMQTT(d *dataset, topic string) *sink {
	var mu sync.Mutex
	var results [][]byte
	s, client := &sink{}, mqttClient()
	finish(client.Subscribe(topic, 0, func(_ paho.Client, message paho.Message) {
		mu.Lock()
		defer mu.Unlock()
		results = append(results, message.Payload())
		s.count.Add(1)
	}))
	s.stop = func() {
		client.Disconnect(0)
		mu.Lock()
		defer mu.Unlock()
		checkMessages(d, results)
	}
	return s
}

func checkMessages(d *dataset, results [][]byte) {
	type item struct {
		ID            int
		Value, Tenant string
		Amount        float64
		TS            time.Time
	}
	seen := make([]bool, d.facts.records)
	for _, result := range results {
		var got, want item
		if err := json.Unmarshal(result, &got); err != nil || got.ID < 0 || got.ID >= len(seen) || seen[got.ID] {
			fatal("a result is no record, or comes twice: %.300s", result)
		}
		seen[got.ID] = true
		check(json.Unmarshal(d.record(got.ID), &want))
		if !strings.Contains(want.Value, "x") || got.Value != strings.ToUpper(want.Value) ||
			got.Tenant != want.Tenant || got.Amount != want.Amount || !got.TS.Equal(want.TS) {
			fatal("a result is wrong: %.300s", result)
		}
	}
}
