//go:build linux && (amd64 || arm64) && (long || slow)

//seedbed:allow its HTTP code runs on simulated machines

package machinetest

import (
	"errors"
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

// An upload is a request whose client sends the first half of its body, and then does something else.
type upload struct {
	scheme      string // which selects HTTP/1 or HTTP/2
	contentType string
	half        string
	sized       bool   // it has a Content-Length
	expects     bool   // it waits for the status 100
	then        string // "finishes" after two seconds, "fails" at once, "times out" or "dies" after a second
}

func (u upload) send() {
	body, writer := io.Pipe()
	go func() {
		io.WriteString(writer, u.half)
		switch u.then {
		case "finishes":
			time.Sleep(2 * time.Second)
			io.WriteString(writer, u.half)
			writer.Close()
		case "fails":
			time.Sleep(10 * time.Millisecond)
			writer.CloseWithError(errors.New("the source of the body has failed"))
		}
	}()
	request, _ := http.NewRequest("POST", u.scheme+"://app.example/", body)
	request.Header.Set("Content-Type", u.contentType)
	if u.sized {
		request.ContentLength = int64(2 * len(u.half))
	}
	if u.expects {
		request.Header.Set("Expect", "100-continue")
	}
	client := new(http.Client)
	if u.then == "times out" {
		client.Timeout = time.Second
	}
	client.Do(request)
}

// handled returns what the handler of an API has done with an upload, under a fault of the API or none.
func (u upload) handled(t *testing.T, fault string) string {
	t.Helper()
	var steps []string
	s := runner.Unwrap(scenarios.New("upload", func(w *sim.World) scenarios.Setup {
		steps = nil
		web.API(w, "app.example", http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			steps = append(steps, "called")
			content, _ := io.ReadAll(r.Body)
			steps = append(steps, fmt.Sprint("read ", len(content)/len(u.half), " halves"))
		}))
		sent := false
		sender := w.Machine("sender", func() {
			if !sent {
				sent = true
				u.send()
			}
			idle()
		})
		if u.then == "dies" {
			w.KillAt(time.Second, sender)
		}
		return scenarios.Setup{Faults: "calm", Span: 6 * time.Second}
	}))
	var config runner.Config
	if fault != "" {
		config.Plan = readPlan(t, `{"at":"0s","fault":"api","node":1,`+fault+`}`)
	}
	r := mustRun(t, s, config)
	if r.Verdict != checkers.Holds {
		t.Errorf("%+v, %s: %v", u, fault, r.Violations)
	}
	return strings.Join(steps, ", ")
}

func TestAPIGetsNoHalfOfARequest(t *testing.T) {
	long := strings.Repeat("x", 6000) // more than a transport buffers
	for _, u := range []upload{
		{half: long, sized: true},
		{half: long, sized: true, expects: true},
		{half: "order=" + long, contentType: "application/x-www-form-urlencoded"},
		{half: `{"order":"` + long, expects: true},
	} {
		for _, u.scheme = range []string{"http", "https"} {
			for _, u.then = range []string{"finishes", "fails", "times out", "dies"} {
				want := ""
				if u.then == "finishes" {
					want = "called, read 2 halves"
				}
				for _, fault := range []string{"", `"then":"slow","by":"2s"`, `"then":"unanswered"`, `"then":"502","handled":true`} {
					got := u.handled(t, fault)
					if got != want {
						t.Errorf("%.12v, %s: got %q, want %q", u, fault, got, want)
					}
				}
			}
		}
	}
}

func TestAPIGetsNoEndOfAStreamThatIsCutOff(t *testing.T) {
	for _, scheme := range []string{"http", "https"} {
		for then, want := range map[string]string{
			"finishes": "called, read 2 halves", "fails": "", "times out": "called", "dies": "called",
		} {
			u := upload{scheme: scheme, half: "a line\n", then: then}
			got := u.handled(t, "")
			if got != want {
				t.Errorf("%+v: got %q, want %q", u, got, want)
			}
		}

		u := upload{scheme: scheme, contentType: "application/grpc", half: "a frame", then: "fails"}
		equal(t, []string{u.handled(t, "")}, "called, read 1 halves")
	}
}
