// Package mqtttest runs Mosquitto for a test, and talks to it through Eclipse Paho. So no code of the
// connector is on the other side of its tests.
//
// Main type: Broker.
package mqtttest
