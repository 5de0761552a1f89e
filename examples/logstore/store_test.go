package logstore

import (
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

// The store answers with the last value written, whatever happens to its machine.
func TestStore(t *testing.T) {
	simtest.Run(t, 1000, func(w *sim.World) scenarios.Setup {
		w.Machine("store", Main)
		return scenarios.Setup{
			Workload: scenarios.Workload{Store: func(p *sim.Process) scenarios.Store { return client{p} }},
			Faults:   "crash",
			Check:    scenarios.Linearizable(w, "register"),
		}
	})
}

type client struct{ *sim.Process }

// Do writes or reads the value.
func (c client) Do(in history.Input) (out history.Output, err error) {
	method, body := http.MethodGet, ""
	if in.F == history.Write {
		method, body = http.MethodPut, in.Value
	}
	c.Run(func() { out.Value, err = send(method, body) })
	out.Found = out.Value != ""
	return out, err
}

func send(method, body string) (string, error) {
	request, _ := http.NewRequest(method, "http://store:8080/value", strings.NewReader(body))
	response, err := (&http.Client{Timeout: time.Second}).Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = errors.New(response.Status)
	}
	return string(answer), err
}
