// Package floor has work that runs under Seedbed and under testing/synctest, which is the least that virtual time can cost.
// docs/measurements/speed.md has the commands.
package floor

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"
)

// Requests is how many [Ask] makes.
const Requests = 1000

// Serve answers each request with its body.
func Serve(listener net.Listener) error {
	return http.Serve(listener, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		_, _ = w.Write(body)
	}))
}

// Main is the server on a machine of its own.
func Main() {
	listener, err := net.Listen("tcp", ":80")
	if err == nil {
		err = Serve(listener)
	}
	panic(err)
}

// Ask makes a request every millisecond, and checks the answers.
func Ask(transport *http.Transport) error {
	defer transport.CloseIdleConnections()
	client := &http.Client{Transport: transport, Timeout: time.Second}
	for i := range Requests {
		time.Sleep(time.Millisecond)
		text := fmt.Sprint("request ", i)
		response, err := client.Post("http://server/", "text/plain", strings.NewReader(text))
		if err != nil {
			return err
		}
		answer, err := io.ReadAll(response.Body)
		response.Body.Close()
		if err != nil || string(answer) != text {
			return fmt.Errorf("%q has the answer %q, %v", text, answer, err)
		}
	}
	return nil
}
