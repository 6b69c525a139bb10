package main

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/runtime/hostidentity"
)

// metadataServer makes this process take its tokens of Google and Azure from a server on loopback. They last an hour.
func metadataServer(t *testing.T) (refuses *atomic.Bool) {
	refuses, issued := &atomic.Bool{}, &atomic.Int32{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if refuses.Load() {
			http.Error(w, `{"error":"invalid_request","access_token":"hunter2"}`, http.StatusForbidden)
		} else {
			fmt.Fprintf(w, `{"access_token":"t%d","expires_in":3600}`, issued.Add(1))
		}
	}))
	t.Cleanup(server.Close)
	for name, value := range map[string]string{
		"GCE_METADATA_HOST": server.Listener.Addr().String(), "IDENTITY_ENDPOINT": server.URL, "IDENTITY_HEADER": "h", "IDENTITY_SERVER_THUMBPRINT": "",
		"GOOGLE_APPLICATION_CREDENTIALS": "", "AZURE_FEDERATED_TOKEN_FILE": "", "AZURE_CLIENT_ID": "", "HOME": t.TempDir(),
		"HTTP_PROXY": "http://127.0.0.1:1", "HTTPS_PROXY": "http://127.0.0.1:1", "NO_PROXY": "", "no_proxy": "",
	} {
		t.Setenv(name, value)
	}
	return refuses
}

// The URLs are only judged; no request goes there.
func TestATokenOfTheHostIsOnlyForItsCloud(t *testing.T) {
	metadataServer(t)
	host := hostidentity.New([]string{"a, shop"}, []string{"https://b.example,http://Lake.example:81/"}).For("shop")
	for address, clouds := range map[string]string{
		"https://storage.googleapis.com/a": "google", "https://me.blob.core.windows.net": "azure", "http://lake.example:81/a": "google azure",
		"http://storage.googleapis.com": "", "https://storage.googleapis.com.example": "", "https://notgoogleapis.com": "",
		"https://[::1%25.googleapis.com]": "", "https://me.web.core.windows.net": "", "http://lake.example": "", "http://127.0.0.1": "",
	} {
		to, err := url.Parse(address)
		require.NoError(t, err)
		_, google := host.Google(t.Context(), to)
		_, azure := host.Azure(t.Context(), to, "")
		for cloud, err := range map[string]error{"google": google, "azure": azure} {
			if err == nil {
				require.Contains(t, clouds, cloud, address)
			} else {
				require.ErrorIs(t, err, failure.CodeHostTokenWithheld, address)
				require.NotContains(t, clouds, cloud, address)
			}
		}
	}
}

func TestATokenOfTheHostIsRenewedAndOutlastsAnOutage(t *testing.T) {
	refuses, to := metadataServer(t), &url.URL{Scheme: "http", Host: "lake.example"}
	synctest.Test(t, func(t *testing.T) {
		host := hostidentity.New([]string{"shop"}, []string{to.String()}).For("shop")
		for _, step := range []struct {
			minutes time.Duration
			refuses bool
			want    string
		}{
			{0, false, "t1"},
			{29, false, "t1"},
			{2, false, "t2"},
			{31, true, "t2"},
			{28, true, "t2"},
			{2, true, "this host got no credentials of Google: status 403, invalid_request"},
			{0, false, "t3"},
		} {
			time.Sleep(step.minutes * time.Minute)
			refuses.Store(step.refuses)
			got, err := host.Google(t.Context(), to)
			if err != nil {
				got = err.Error()
			}
			require.Equal(t, step.want, got)
		}
	})
}
