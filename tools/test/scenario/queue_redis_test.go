package scenario

import (
	"testing"

	"nervix/runtime/connector/redis/redistest"
	"nervix/runtime/connector/servertest"
)

func TestRedisRunsTheGraphOfItsPage(t *testing.T) {
	p := begun(t)
	certs, mount := secured(t)
	address, port := servertest.Address(t)
	s := redistest.New(t, "--tls-port", port, "--tls-ca-cert-file", certs+"/ca.crt", "--tls-cert-file", certs+"/tls.crt", "--tls-key-file", certs+"/tls.key")
	s.Record("plant:alarms")
	startPlant(t, p, "redis.md", append(mount, "redis://localhost:6379", "rediss://"+address)...).passesAndSurvives(s, "plant:readings")
}

func TestRedisCarriesWhatProgramsReshape(t *testing.T) {
	p := begun(t)
	s := redistest.New(t)
	s.Record("plant:alarms")
	reshapes(t, p, s, "plant:readings", "redis.nspl", "redis://localhost:6379", s.URL())
}
