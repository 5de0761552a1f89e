// Package client reads and writes the keys of the service.
package client

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/url"
	"strings"
	"time"

	"example.com/service/certs"
)

var errNotFound = errors.New("not found")

// A Client sends each request to a random server. It is safe for concurrent use.
type Client struct {
	servers []string
	http    *http.Client
}

// New returns a client for servers, each given as host:port, that have a certificate from [certs.New].
func New(servers []string, certificate []byte) (*Client, error) {
	if len(servers) == 0 {
		return nil, errors.New("no servers")
	}
	config, err := certs.Config(certificate)
	if err != nil {
		return nil, err
	}
	transport := &http.Transport{TLSClientConfig: config}
	return &Client{servers, &http.Client{Transport: transport, Timeout: time.Second}}, nil
}

// Get returns the last value that was written to a key, and whether there is one.
func (c *Client) Get(ctx context.Context, key string) (value string, found bool, err error) {
	body, err := c.send(ctx, http.MethodGet, "/keys/"+url.PathEscape(key), "")
	if errors.Is(err, errNotFound) {
		return "", false, nil
	}
	return string(body), err == nil, err
}

// Put writes a value. After an error it may still take effect, so Put does not try another server.
func (c *Client) Put(ctx context.Context, key, value string) error {
	_, err := c.send(ctx, http.MethodPut, "/keys/"+url.PathEscape(key), value)
	return err
}

// Keys returns the keys that one of the servers has. It may lack some.
func (c *Client) Keys(ctx context.Context) (keys []string, err error) {
	body, err := c.send(ctx, http.MethodGet, "/keys", "")
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(body, &keys)
	return keys, err
}

func (c *Client) send(ctx context.Context, method, path, body string) ([]byte, error) {
	server := c.servers[rand.IntN(len(c.servers))]
	request, err := http.NewRequestWithContext(ctx, method, "https://"+server+path, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	response, err := c.http.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	switch {
	case err != nil:
		return nil, err
	case response.StatusCode == http.StatusNotFound:
		return nil, errNotFound
	case response.StatusCode != http.StatusOK:
		return nil, fmt.Errorf("%s: %s: %s", server, response.Status, strings.TrimSpace(string(answer)))
	}
	return answer, nil
}
