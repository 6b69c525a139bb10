package storage

import (
	"cmp"
	"context"
	"crypto/md5"
	"encoding/base64"
	"encoding/xml"
	"maps"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"

	"nervix/generated/clientconfig"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/amazon"
	"nervix/runtime/net/httprule"
	"nervix/runtime/net/location"
)

type s3 struct {
	*Service
	bucketInPath bool
	// encryption has the headers of a write that ask for it.
	encryption http.Header
	// unconditional tells that the store does not know If-None-Match. A repetition then writes the same bytes again.
	unconditional atomic.Bool
}

func openS3(settings connector.Settings, host connector.HostIdentity) (Remote, error) {
	var c clientconfig.S3
	if err := settings.Read(&c); err != nil {
		return nil, err
	}
	region, err := amazon.Region(settings, c.Region, "")
	if err != nil {
		return nil, err
	}
	s := &s3{bucketInPath: *cmp.Or(c.PathStyleAccess, new(c.Endpoint != "")), encryption: http.Header{}}
	s.Service, err = NewService("S3", settings, "endpoint", cmp.Or(c.Endpoint, "https://s3."+region+".amazonaws.com"), c.Timeout)
	if err == nil {
		err = s.encrypt(settings, c.SseType, c.SseKey)
	}
	if err != nil || c.AllowAnonymous && c.AccessKeyID == "" && !c.HostIdentity {
		return s, err
	}
	return s, s.sign(settings, &c, host, "s3", c.Region)
}

func (s *s3) encrypt(settings connector.Settings, kind, key string) error {
	const header = "X-Amz-Server-Side-Encryption"
	switch plain, err := base64.StdEncoding.DecodeString(key); {
	case kind == "none":
	case kind == "s3":
		s.encryption.Set(header, "AES256")
	case kind == "custom" && (err != nil || len(plain) != 32) && !strings.Contains(key, connector.Unread):
		return settings.Invalid("sse.key", "must be a key of 32 bytes in Base64")
	case kind == "custom": // reads need the key too
		s.Header.Set(header+"-Customer-Algorithm", "AES256")
		s.Header.Set(header+"-Customer-Key", key)
		s.Header.Set(header+"-Customer-Key-Md5", digest(plain))
	case httprule.ValueFault(key) != "":
		return settings.Invalid("sse.key", httprule.ValueFault(key))
	default:
		s.encryption.Set(header, map[string]string{"kms": "aws:kms", "dsse-kms": "aws:kms:dsse"}[kind])
		if key != "" {
			s.encryption.Set(header+"-Aws-Kms-Key-Id", key)
		}
	}
	return nil
}

func digest(content []byte) string {
	sum := md5.Sum(content)
	return base64.StdEncoding.EncodeToString(sum[:])
}

// UseKeys makes the service sign its requests with the login of an S3 client. An empty region is that of the client.
func (s *Service) UseKeys(client *revision.Client, host connector.HostIdentity, name, region string) error {
	var c clientconfig.S3
	settings := connector.SettingsOf(client)
	if err := settings.Read(&c); err != nil {
		return err
	}
	return s.sign(settings, &c, host, name, cmp.Or(region, c.Region))
}

func (s *Service) sign(settings connector.Settings, c *clientconfig.S3, host connector.HostIdentity, name, region string) error {
	keys := clientconfig.KeysGroup{AccessKeyID: c.AccessKeyID, SecretAccessKey: c.SecretAccessKey, SessionToken: c.SessionToken}
	credentials, err := amazon.Credentials(settings, host, keys, c.RoleGroup)
	if credentials == nil {
		return cmp.Or(err, settings.Missing("access_key_id"))
	}
	region, err = amazon.Region(settings, region, s.Address.Hostname())
	s.login = amazon.Signer(credentials, name, region)
	return err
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
	// A bucket with Object Lock demands the digest.
	header, conditional := http.Header{"Content-Type": {"application/octet-stream"}, "Content-Md5": {digest(content)}}, !s.unconditional.Load()
	maps.Copy(header, s.encryption)
	if conditional {
		header.Set("If-None-Match", "*")
	}
	answered, _, err := s.Call(ctx, http.MethodPut, s.target(at), header, content)
	switch {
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

func (s *s3) page(ctx context.Context, bucket, prefix, token string) (objects []Object, next string, _ error) {
	target := s.target(location.Location{Bucket: bucket})
	// XML cannot hold every key as it is.
	target.RawQuery = "list-type=2&encoding-type=url&prefix=" + Escape(prefix)
	if token != "" {
		target.RawQuery += "&continuation-token=" + Escape(token)
	}
	_, answer, err := s.Call(ctx, http.MethodGet, target, nil, nil)
	if err != nil {
		return nil, "", err
	}
	var listing struct {
		XMLName                             xml.Name `xml:"ListBucketResult"`
		EncodingType, NextContinuationToken string
		IsTruncated                         bool
		Contents                            []struct {
			Key, ETag string
			Size      int64
		}
	}
	if xml.Unmarshal(answer, &listing) != nil || listing.IsTruncated && listing.NextContinuationToken == "" {
		return nil, "", s.Foreign("the answer is no listing of ListObjectsV2")
	}
	for _, object := range listing.Contents {
		if listing.EncodingType == "url" {
			if object.Key, err = url.QueryUnescape(object.Key); err != nil {
				return nil, "", s.Foreign("a listed key is not encoded")
			}
		}
		objects = append(objects, Object{object.Key, bare(object.ETag), object.Size})
	}
	if listing.IsTruncated {
		next = listing.NextContinuationToken
	}
	return objects, next, nil
}

func (s *s3) part(ctx context.Context, at location.Location, version, bytes string) ([]byte, string, error) {
	answered, content, err := s.Call(ctx, http.MethodGet, s.target(at), http.Header{"Range": {bytes}, "If-Match": {`"` + version + `"`}}, nil)
	return content, bare(answered.Get("ETag")), err
}
