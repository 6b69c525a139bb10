package session

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"sync"
	"time"

	"nervix/runtime/text/charset"
)

// alpn names HTTP/2 in a handshake; gRPC clients insist on it.
const alpn = "h2"

// speaking returns a configuration that offers one protocol in its handshakes; nil for nil.
func speaking(config *tls.Config, protocol string) *tls.Config {
	if config == nil {
		return nil
	}
	own := config.Clone()
	own.NextProtos = []string{protocol}
	if config.GetConfigForClient != nil {
		own.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
			present, err := config.GetConfigForClient(hello)
			return speaking(present, protocol), err
		}
	}
	return own
}

// TLSFiles name the PEM files of the session listeners. With ClientCA, every client must present a
// certificate that one of its authorities signed.
type TLSFiles struct{ Certificate, Key, ClientCA string }

// Load returns a configuration that follows the files. While they are unusable, as in the middle of a
// renewal, it keeps the last good ones and warns once.
func (f TLSFiles) Load(log *slog.Logger) (*tls.Config, error) {
	r := &renewing{files: f}
	if err := r.refresh(); err != nil {
		return nil, err
	}
	return &tls.Config{GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) {
		r.mu.Lock()
		defer r.mu.Unlock()
		if err := r.refresh(); err != nil {
			log.Warn("the changed TLS files of the session listener are not usable; the earlier ones stay", "error", err)
		}
		return r.config, nil
	}}, nil
}

type renewing struct {
	files TLSFiles

	mu     sync.Mutex
	seen   [][]byte
	config *tls.Config
}

// refresh takes the files over if their content has changed. Reading them costs less than a handshake.
func (r *renewing) refresh() (err error) {
	texts := make([][]byte, 3)
	for i, path := range []string{r.files.Certificate, r.files.Key, r.files.ClientCA} {
		if path != "" && err == nil {
			texts[i], err = os.ReadFile(path)
			texts[i] = charset.Joined(texts[i])
		}
	}
	if slices.EqualFunc(texts, r.seen, bytes.Equal) {
		return nil
	}
	if r.seen = texts; err != nil {
		return err
	}
	pair, err := tls.X509KeyPair(texts[0], texts[1])
	if err != nil {
		return err
	}
	if r.config != nil && time.Now().After(pair.Leaf.NotAfter) {
		return fmt.Errorf("'%s' has expired", r.files.Certificate)
	}
	// Without tickets every connection is judged by the present authorities.
	config := &tls.Config{Certificates: []tls.Certificate{pair}, SessionTicketsDisabled: true}
	if r.files.ClientCA != "" {
		config.ClientAuth, config.ClientCAs = tls.RequireAndVerifyClientCert, x509.NewCertPool()
		if !config.ClientCAs.AppendCertsFromPEM(texts[2]) {
			return fmt.Errorf("'%s' holds no PEM certificate", r.files.ClientCA)
		}
	}
	r.config = config
	return nil
}
