// This module stands in for Athenz, which Pulsar's client imports for a login that Nervix does not offer.
// The real module would bring Kubernetes' client and a dozen other modules into both programs.
module github.com/AthenZ/athenz

go 1.26.7
