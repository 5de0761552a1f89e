//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// paged returns a handler that lists five names at a time, after two that the test has not created.
func paged(write func(out io.Writer, names []string, next int)) shelfHandler {
	return func(s *shelf, out http.ResponseWriter, r *http.Request) {
		if r.Method == "PUT" {
			s.add(r)
			return
		}
		var body struct{ From int }
		json.NewDecoder(r.Body).Decode(&body)
		from, _ := strconv.Atoi(r.FormValue("from"))
		all := append([]string{"welcome", "help"}, s.names...)
		from = min(from+body.From, len(all))
		end := min(from+5, len(all))
		write(out, all[from:end], end)
	}
}

func TestListIsPagedByOffset(t *testing.T) {
	inJSON := func(out io.Writer, names []string, _ int) {
		json.NewEncoder(out).Encode(map[string]any{"items": names, "columns": []int{1, 2, 3, 4, 5, 6, 7}})
	}
	inObject := func(out io.Writer, names []string, _ int) {
		entries := make(map[string]any)
		for _, name := range names {
			entries[name] = map[string]any{"tags": []int{1, 2, 3, 4, 5, 6, 7}}
		}
		json.NewEncoder(out).Encode(entries)
	}
	inText := func(out io.Writer, names []string, _ int) { fmt.Fprintln(out, "NAME\n"+strings.Join(names, "\n")) }
	for _, list := range []web.Call{
		web.Request("GET", "http://api/?from={offset}", ""),
		web.Request("POST", "http://api/", `{"from": {offset}}`),
	} {
		for _, write := range []func(io.Writer, []string, int){inJSON, inObject, inText} {
			calls := web.Service{Create: putAndList.Create, List: list}
			mustKeep(t, runWithCrash(t, shelfService(calls, paged(write))), 15)
		}
	}
}

func TestBugWithoutAFaultGetsItsRequestsAndAnswers(t *testing.T) {
	skipsOne := func(out io.Writer, names []string, next int) {
		json.NewEncoder(out).Encode(map[string]any{"items": names, "next": next + 1})
	}
	calls := web.Service{Create: putAndList.Create, List: web.Request("GET", "http://api/?from={page.next}", "")}
	mustEnd(t, runWithCrash(t, shelfService(calls, paged(skipsOne))), "unknown",
		"  PUT /c", "  GET /?from= -> 200 OK `{\"items\":[\"welcome\"", "  GET /?from=6 -> 200 OK", "a bug that needs no fault")
}

func TestReadThatEchoesItsIDIsAMistake(t *testing.T) {
	echoes := func(s *shelf, out http.ResponseWriter, r *http.Request) {
		out.Header().Set("Location", r.URL.Path)
		fmt.Fprintf(out, `{"id": "%s-7"}`, r.URL.Path[1:])
	}
	for _, url := range []string{"http://api/{created.id}", "{location}"} {
		calls := web.Service{Create: putAndList.Create, Read: web.Request("GET", url, "")}
		contains(t, fmt.Sprint(runWithCrash(t, shelfService(calls, echoes)).Violations), "neveritem was never created")
	}
}

func TestWrongArgumentIsAnErrorOfTheSetup(t *testing.T) {
	for want, build := range map[string]func(w *sim.World){
		`web.Request: the URL is "api/notes"`: func(*sim.World) { web.Request("GET", "api/notes", "") },
		"web.Service.Create is nil":           func(w *sim.World) { web.Service{}.Setup(w) },
		"web.Client: the timeout is 0s":       func(w *sim.World) { w.Go("client", func(p *sim.Process) { web.Client(p, 0) }) },
		"web.Request: a header is": func(w *sim.World) {
			w.Go("client", func(p *sim.Process) { p.Run(func() { web.Request("GET", "http://api/", "", "token") }) })
		},
	} {
		_, err := runner.Unwrap(scenarios.New("wrong", func(w *sim.World) scenarios.Setup {
			w.Machine("api", func() {})
			build(w)
			return scenarios.Setup{}
		})).Run(t.Context(), runner.Config{})
		contains(t, fmt.Sprint(err), "the set-up is wrong: "+want, "lists_test.go:")
	}
}

func TestNoFaultHitsTheCertificateOfAnAPI(t *testing.T) {
	unreadable := faults.Plan{
		{Fault: faults.ReadError{Node: 1, Rate: choice.Always}},
		{Fault: faults.BitRot{Node: 1, Rate: choice.Always}},
	}
	var err error
	r := runWorld(t, unreadable, func(w *sim.World) scenarios.Setup {
		w.Machine("relay", func() {
			time.Sleep(time.Second)
			_, err = http.Get("https://crm.example/")
		})
		web.API(w, "crm.example", http.NotFoundHandler())
		return scenarios.Setup{}
	})
	if err != nil || r.Verdict != checkers.Holds {
		t.Errorf("got %v, %v", err, r.Violations)
	}
}
