package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
)

// A peer is the replica of another server.
type peer struct {
	address string
	http    *http.Client
}

func (p peer) get(key string) (record, error) {
	body, err := p.send(http.MethodGet, key, nil)
	if err != nil {
		return record{}, err
	}
	var m message
	err = json.Unmarshal(body, &m)
	return decode(m), err
}

func (p peer) put(key string, r record) error {
	body, err := json.Marshal(encode(r))
	if err == nil {
		_, err = p.send(http.MethodPut, key, body)
	}
	return err
}

func (p peer) send(method, key string, body []byte) ([]byte, error) {
	request, err := http.NewRequest(method, "https://"+p.address+"/records/"+url.PathEscape(key), bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	response, err := p.http.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %s", p.address, response.Status)
	}
	return io.ReadAll(response.Body)
}
