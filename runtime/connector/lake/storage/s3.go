package storage

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"sync/atomic"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	v4 "github.com/aws/aws-sdk-go-v2/aws/signer/v4"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/net/location"
)

type s3 struct {
	*Service
	bucketInPath bool
	// unconditional tells that the store does not know If-None-Match. A repetition then writes the same bytes again.
	unconditional atomic.Bool
}

var regionName = regexp.MustCompile(`^[A-Za-z0-9_-]+$`)

func regionOf(settings connector.Settings) string {
	return cmp.Or(Text(settings, "region"), "us-east-1")
}

func openS3(settings connector.Settings) (Remote, error) {
	region, endpoint := regionOf(settings), Text(settings, "endpoint")
	if !regionName.MatchString(region) {
		return nil, settings.Invalid("region", "must be a name such as us-east-1")
	}
	service, err := NewService("S3", settings, "endpoint", cmp.Or(endpoint, "https://s3."+region+".amazonaws.com"))
	if err != nil {
		return nil, err
	}
	s := &s3{Service: service}
	if s.bucketInPath, err = Flag(settings, "path_style_access", endpoint != ""); err != nil {
		return nil, err
	}
	if anonymous, err := Flag(settings, "allow_anonymous", false); err != nil || anonymous && Text(settings, "access_key_id") == "" {
		return s, err
	}
	return s, service.sign(settings, "s3", region)
}

// UseKeys makes the service sign its requests with the keys of an S3 client. An empty region is that of the client.
func (s *Service) UseKeys(client *revision.Client, name, region string) error {
	settings := spelled(client, "s3.")
	return s.sign(settings, name, cmp.Or(region, regionOf(settings)))
}

func (s *Service) sign(settings connector.Settings, name, region string) (err error) {
	keys := aws.Credentials{SessionToken: Text(settings, "session_token")}
	if keys.AccessKeyID, err = settings.Require("access_key_id"); err != nil {
		return err
	}
	if keys.SecretAccessKey, err = settings.Require("secret_access_key"); err != nil {
		return err
	}
	signer := v4.NewSigner(func(o *v4.SignerOptions) { o.DisableURIPathEscaping = name == "s3" })
	s.login = func(request *http.Request, body []byte) error {
		sum := sha256.Sum256(body)
		digest := hex.EncodeToString(sum[:])
		request.Header.Set("X-Amz-Content-Sha256", digest)
		return signer.SignHTTP(request.Context(), keys, request, digest, name, region, time.Now())
	}
	return nil
}

func (s *s3) target(at location.Location) *url.URL {
	levels := strings.Split(at.Key, "/")
	// No certificate covers a host name with a bucket that has dots.
	if s.bucketInPath || s.Address.Scheme == "https" && strings.Contains(at.Bucket, ".") {
		return Below(Below(s.Address, at.Bucket), levels...)
	}
	target := Below(s.Address, levels...)
	target.Host = at.Bucket + "." + target.Host
	return target
}

func (s *s3) Put(ctx context.Context, at location.Location, content []byte) error {
	header, conditional := http.Header{"Content-Type": {"application/octet-stream"}}, !s.unconditional.Load()
	if conditional {
		header.Set("If-None-Match", "*")
	}
	answered, _, err := s.Call(ctx, http.MethodPut, s.target(at), header, content)
	switch {
	case conditional && Refused(err, http.StatusPreconditionFailed):
		return nil
	case conditional && Refused(err, http.StatusNotImplemented):
		s.unconditional.Store(true)
		return s.Put(ctx, at, content)
	case err == nil && answered.Get("ETag") == "":
		return s.Foreign("a stored object has no ETag")
	}
	return err
}

func (s *s3) Get(ctx context.Context, at location.Location) ([]byte, error) {
	_, content, err := s.Call(ctx, http.MethodGet, s.target(at), nil, nil)
	return content, err
}
