//go:build linux && (amd64 || arm64) && (long || slow)

//seedbed:allow its HTTP code runs on simulated machines

package machinetest

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

// handlerFaults are the faults under which the handler of an API is called, with what the client gets in place of its answer.
var handlerFaults = map[string]string{
	`"then":"slow","by":"2s"`:     "",
	`"then":"unanswered"`:         "error",
	`"then":"502","handled":true`: "502 bad gateway\n",
}

// callAPI makes one request, and returns the status and the first line of the answer.
func callAPI(t *testing.T, fault, scheme, path string, timeout time.Duration, handler http.HandlerFunc) (answer string, _ *runner.Result) {
	t.Helper()
	running := 0
	call := func() string {
		c := &clientProbe{Client: &http.Client{Transport: new(http.Transport), Timeout: timeout}, base: scheme + "://app.example"}
		request := c.request("GET", path, nil)
		switch path {
		case "/duplex":
			// The transport returns no error while it waits for the body, so that ends at last.
			rest, writer := io.Pipe()
			time.AfterFunc(10*time.Second, func() { writer.Close() })
			defer writer.Close()
			request = c.request("POST", path, io.MultiReader(strings.NewReader("ping\n"), rest))
		case "/refuse":
			request = c.request("POST", path, strings.NewReader("unread"))
		}
		began := time.Now()
		response, err := c.Do(request)
		switch {
		case err != nil:
			return "error"
		case time.Since(began) > 5*time.Second:
			return "late"
		}
		defer response.Body.Close()
		if conn, ok := response.Body.(io.Writer); ok {
			io.WriteString(conn, "ping\n")
		}
		line, _ := bufio.NewReader(response.Body).ReadString('\n')
		return fmt.Sprint(response.StatusCode, " ", line)
	}
	s := runner.Unwrap(scenarios.New("handler", func(w *sim.World) scenarios.Setup {
		answer, running = "none", 0
		web.API(w, "app.example", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			running++
			defer func() { running-- }()
			handler(w, r)
		}))
		w.Go("client", func(p *sim.Process) {
			p.Run(func() { answer = call() })
			p.Sleep(10 * time.Second)
			w.Always("the handler has returned", running == 0)
		})
		return scenarios.Setup{Faults: "calm"}
	}))
	var config runner.Config
	if fault != "" {
		config.Plan = readPlan(t, `{"at":"0s","fault":"api","node":1,`+fault+`}`)
	}
	r := mustRun(t, s, config)
	return answer, r
}

func implements[T any](value any) bool {
	_, ok := value.(T)
	return ok
}

func TestHandlerOfAnAPIIsServedAsWithoutFaults(t *testing.T) {
	var got string
	handler := func(w http.ResponseWriter, r *http.Request) {
		controller := http.NewResponseController(w)
		got = fmt.Sprint(implements[http.Flusher](w), implements[http.Hijacker](w), implements[http.Pusher](w),
			implements[io.ReaderFrom](w), implements[io.StringWriter](w), implements[interface{ CloseNotify() <-chan bool }](w),
			controller.SetReadDeadline(time.Time{}), controller.SetWriteDeadline(time.Time{}),
			r.Body == http.NoBody, r.ContentLength, r.Context().Err(), r.Context().Value(http.LocalAddrContextKey))
		serveHTTPFeatures(w, r)
	}
	for _, scheme := range []string{"http", "https"} {
		for _, path := range []string{"/", "/events", "/upgrade", "/duplex", "/flood", "/refuse", "/abort"} {
			healthy, _ := callAPI(t, "", scheme, path, 0, handler)
			want := got
			for fault, instead := range handlerFaults {
				got = ""
				if instead == "" || path == "/abort" {
					instead = healthy
				}
				answer, r := callAPI(t, fault, scheme, path, 0, handler)
				if got != want || answer != instead || r.Verdict != checkers.Holds {
					t.Errorf("%s %s, %s: %v\ngot  %q, %s\nwant %q, %s", scheme, path, fault, r.Violations, answer, got, instead, want)
				}
			}
		}
	}
}

func TestAPIRefusesAStreamAtOnce(t *testing.T) {
	answer, _ := callAPI(t, `"then":"503"`, "http", "/duplex", 0, serveHTTPFeatures)
	contains(t, answer, "503 service unavailable")
}

func TestLateHandlerOfAnAPIEndsWithoutItsClient(t *testing.T) {
	for _, scheme := range []string{"http", "https"} {
		live := false
		_, r := callAPI(t, `"then":"slow","by":"2s"`, scheme, "/", time.Second, func(_ http.ResponseWriter, r *http.Request) {
			live = r.Context().Err() == nil
			<-r.Context().Done()
		})
		if !live || r.Verdict != checkers.Holds {
			t.Errorf("%s: the context was live: %v; %v", scheme, live, r.Violations)
		}
	}
}

func TestFaultsOfAnAPIHideNoPanic(t *testing.T) {
	for fault := range handlerFaults {
		_, r := callAPI(t, fault, "http", "/", 0, func(http.ResponseWriter, *http.Request) { panic("a bug") })
		contains(t, fmt.Sprint(r.Violations), "recovered panic", "a bug")
	}
}
