// Package operations has the files for Kubernetes, Prometheus and Grafana that the packages install, and the tests of the
// last two. TestKubernetesFilesRunAsProcesses of tools/test/scenario runs the first.
package operations
