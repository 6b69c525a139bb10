package scenario

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"nervix/cmd/nervix-cli/cluster"
	"nervix/tools/harness/localcluster"
)

// kubernetesObject is what this test takes of a ConfigMap or a StatefulSet.
type kubernetesObject struct {
	Kind     string
	Metadata struct{ Name string }
	Data     map[string]string
	Spec     struct {
		Template struct {
			Spec struct {
				Seconds    int `yaml:"terminationGracePeriodSeconds"`
				Containers []struct {
					Env   []struct{ Name, Value string }
					Ports []struct {
						Name string
						Port int `yaml:"containerPort"`
					}
					Startup   kubernetesProbe `yaml:"startupProbe"`
					Liveness  kubernetesProbe `yaml:"livenessProbe"`
					Readiness kubernetesProbe `yaml:"readinessProbe"`
				}
			}
		}
	}
}

type kubernetesProbe struct {
	Get struct{ Path, Port string } `yaml:"httpGet"`
}

// TestKubernetesFilesRunAsProcesses gives three servers the environments of the pods, with loopback ports for the names and
// ports, and folders for the volumes. It asks their probes, and stops one as the kubelet would.
func TestKubernetesFilesRunAsProcesses(t *testing.T) {
	config := steady
	config.RealHosts = true
	c := startCluster(t, config)
	c.killAll()
	var shared map[string]string
	probes, grace := map[*localcluster.Node][]string{}, time.Duration(0)
	for objects := yaml.NewDecoder(strings.NewReader(textOf(t, "tools/operations/kubernetes.yaml"))); ; {
		var object kubernetesObject
		if err := objects.Decode(&object); errors.Is(err, io.EOF) {
			break
		} else if c.must(err); object.Kind == "ConfigMap" {
			shared = object.Data
		}
		if object.Kind != "StatefulSet" {
			continue
		}
		n, pod := c.Node(object.Metadata.Name), object.Spec.Template.Spec
		var moves []string
		for _, each := range c.Nodes {
			moves = append(moves, each.Name+"-0.nodes.nervix.svc:47393", each.Endpoint)
		}
		here := strings.NewReplacer(append(moves, ":47391", n.Session, ":47392", n.Observability, ":47393", n.Endpoint, ":8080", n.HTTP, ":8443", n.HTTPS,
			"/etc/nervix/node", n.Folder, "/var/lib/nervix", t.TempDir())...)
		container, settings := pod.Containers[0], "NERVIX_CONSOLE_LISTEN="+n.Console+"\n"
		for name, value := range shared {
			settings += name + "=" + here.Replace(value) + "\n"
		}
		for _, variable := range container.Env {
			settings += variable.Name + "=" + here.Replace(variable.Value) + "\n"
		}
		c.must(os.WriteFile(filepath.Join(n.Folder, cluster.SettingsFile), []byte(settings), 0o600))
		c.must(os.Chmod(filepath.Join(n.Folder, cluster.KeyFile), 0o440))
		for _, probe := range []kubernetesProbe{container.Startup, container.Liveness, container.Readiness} {
			for _, port := range container.Ports {
				if port.Name == probe.Get.Port {
					probes[n] = append(probes[n], "http://"+here.Replace(fmt.Sprint(":", port.Port))+probe.Get.Path)
				}
			}
		}
		grace = time.Duration(pod.Seconds) * time.Second
		shutdown, err := time.ParseDuration(shared["NERVIX_SHUTDOWN_TIMEOUT"])
		c.must(err)
		require.Greater(t, grace, shutdown)
	}
	c.startAll()
	c.run("CREATE DOMAIN served;", servedGraph, "START;")
	for _, n := range c.Nodes {
		require.Len(t, probes[n], 3)
		for _, url := range probes[n] {
			status, _, err := fetch(c.ctx, url)
			c.must(err)
			require.Equal(t, http.StatusOK, status, url)
		}
	}
	began := time.Now()
	c.must(c.Nodes[0].Stop())
	require.Less(t, time.Since(began), grace)
	c.takes(c.Running()...)
}
