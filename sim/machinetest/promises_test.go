//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios/web"
)

// ledger returns a service that keeps all promises, unless it has a bug. The path of a request has its names.
func ledger(bug string) shelfHandler {
	return func(s *shelf, out http.ResponseWriter, r *http.Request) {
		names := strings.Split(r.URL.Path[1:], ",")
		index := slices.Index(s.names, names[0])
		known := index >= 0 && (bug != "forgets keys" || index >= s.old)
		id, _ := strconv.Atoi(r.FormValue("id"))
		switch {
		case r.Method == "GET" && s.starts > 1 && s.world.Now() < s.began+time.Second && s.asked%2 == 0:
			io.WriteString(out, `{"error": "warming up"}`)
		case r.Method == "GET" && id > 0:
			json.NewEncoder(out).Encode(s.names[id-1 : id])
		case r.Method == "GET":
			json.NewEncoder(out).Encode(s.names)
		case r.Method == "PATCH" && bug == "stops validating" && s.starts > 1:
			s.add(r)
		case r.Method == "PATCH":
			if bug == "validates late" && !known {
				s.add(r)
			}
			if bug == "undoes too much" && known {
				s.names[index] = "-"
			}
			out.WriteHeader(http.StatusUnprocessableEntity)
		case known && bug == "reverses a repetition":
			s.names[index] = "-"
			out.WriteHeader(http.StatusConflict)
		case known:
			fmt.Fprintf(out, `{"id": %d, "request": %d}`, index+1, s.asked)
		case s.starts > 1 && s.asked%3 == 0 && s.world.Now() < 6*time.Second:
			if bug == "fails after its write" {
				s.names = append(s.names, names...)
			}
			out.WriteHeader(http.StatusServiceUnavailable)
		default:
			s.book(bug, names)
			fmt.Fprintf(out, `{"id": %d, "request": %d}`, len(s.names), s.asked)
		}
	}
}

func (s *shelf) book(bug string, names []string) {
	switch bug {
	case "has no transaction":
		for _, name := range names {
			time.Sleep(100 * time.Millisecond)
			s.names = append(s.names, name)
		}
	case "answers first":
		time.AfterFunc(20*time.Millisecond, func() { s.names = append(s.names, names...) })
	case "has no lock":
		time.Sleep(5 * time.Millisecond)
		s.names = append(s.names, names...)
	default:
		s.names = append(s.names, names...)
	}
}

var (
	readByID     = web.Request("GET", "http://api/?id={created.id}", "")
	invalidEntry = web.Request("PATCH", "http://api/{name}", "")
	threeEntries = web.Request("PUT", "http://api/{name.0},{name.1},{name.2}", "")
)

func ledgerService(bug string, promise web.Service) *runner.Scenario {
	// With this header net/http repeats a request by itself, so a refusal may not be the answer to the first one.
	promise.Create = web.Request("PUT", "http://api/{name}", "", "Idempotency-Key: {name}")
	if promise.Read == nil {
		promise.List = putAndList.List
	}
	return shelfService(promise, ledger(bug))
}

func TestBrokenPromisesAreFound(t *testing.T) {
	for _, test := range []struct {
		bug        string
		promise    web.Service
		kind, says string
	}{
		{"has no lock", web.Service{Idempotent: true}, "duplicate", "where one creation gives 1"},
		{"has no lock", web.Service{Idempotent: true, Read: readByID}, "duplicate", "it exists both as"},
		{"forgets keys", web.Service{Idempotent: true}, "duplicate", "sent 2 times"},
		{"reverses a repetition", web.Service{Idempotent: true}, "lost creation", "times in all"},
		{"fails after its write", web.Service{Refusals: []int{503}}, "effect of a refused request", "refused with 503"},
		{"validates late", web.Service{Invalid: invalidEntry}, "effect of a refused request", "refused with 422"},
		{"stops validating", web.Service{Invalid: invalidEntry}, "effect of a refused request", "although it is invalid"},
		{"undoes too much", web.Service{Invalid: invalidEntry}, "lost creation", "refused with 422"},
		{"has no transaction", web.Service{Batch: threeEntries}, "partial batch", "and lacks"},
		{"answers first", web.Service{ReadAfterWrite: true}, "stale read", "right after that"},
	} {
		t.Run(test.bug, func(t *testing.T) {
			s := ledgerService(test.bug, test.promise)
			config := runner.Config{Plan: crashOf(1, 2500*time.Millisecond)}
			r := mustRun(t, s, config)
			for config.Seed = 1; config.Seed < 30 && r.Verdict == checkers.Holds; config.Seed++ {
				r = mustRun(t, s, config)
			}
			mustEnd(t, r, test.kind, test.says)
			mustReplay(t, s, r)
		})
	}
}

func TestKeptPromisesHold(t *testing.T) {
	all := web.Service{Idempotent: true, Refusals: []int{503}, Invalid: invalidEntry, ReadAfterWrite: true}
	listed, byID := all, all
	listed.Batch, byID.Read = threeEntries, readByID
	for _, promise := range []web.Service{listed, byID} {
		var examined evidence.Evidence
		for _, seed := range slow.Seeds(10, 1000) {
			r := mustRun(t, ledgerService("", promise), runner.Config{Seed: seed, Mixed: true})
			if r.Verdict != checkers.Holds {
				t.Errorf("seed %d: %v %s", seed, r.Violations, r.Reason)
			}
			examined.Add(new(r.Evidence()))
		}
		if len(examined.Lacking()) > 0 {
			t.Errorf("not examined: %v", examined.Lacking())
		}
	}
}

func TestRefusalOfARequestThatWasSentTwiceProvesNothing(t *testing.T) {
	calls := web.Service{Create: web.Request("PUT", "http://api/{name}", "", "Idempotency-Key: {name}"), List: putAndList.List}
	calls.Refusals = []int{http.StatusConflict}
	conflicts := 0
	handler := func(s *shelf, out http.ResponseWriter, r *http.Request) {
		if slices.Contains(s.names, r.URL.Path[1:]) {
			conflicts++
			out.WriteHeader(http.StatusConflict)
			return
		}
		listing(allNames)(s, out, r)
		if r.URL.Path == "/c1n2item" {
			panic(http.ErrAbortHandler)
		}
	}
	mustEnd(t, mustRun(t, shelfService(calls, handler), runner.Config{Seed: 1, Plan: faults.Plan{}}), "holds")
	if conflicts == 0 {
		t.Error("net/http has not repeated the request")
	}
}

func TestPromisesAllowForDisguisedErrors(t *testing.T) {
	calls := web.Service{
		Login: web.Request("POST", "http://api/", ""), Create: putAndList.Create,
		Read:       web.Request("GET", "{created}", "", "Session: {login}"),
		Idempotent: true, ReadAfterWrite: true,
	}
	disguising := func(s *shelf, out http.ResponseWriter, r *http.Request) {
		switch {
		case r.Method == "POST":
			fmt.Fprint(out, s.starts)
		case r.Method == "PUT" && s.starts > 1 && s.asked%3 == 0:
			io.WriteString(out, `{"error": "busy"}`)
		case r.Method == "PUT":
			s.add(r)
			io.WriteString(out, "http://api"+r.URL.Path)
		case r.Header.Get("Session") != fmt.Sprint(s.starts):
			http.NotFound(out, r)
		case slices.Contains(s.names, r.URL.Path[1:]):
			io.WriteString(out, r.URL.Path)
		}
	}
	mustEnd(t, runWithCrash(t, shelfService(calls, disguising)), "holds", evidence.Repeated, evidence.ReadAtOnce)
}

func TestBatchThatCannotBeCheckedIsAMistake(t *testing.T) {
	for want, promise := range map[string]web.Service{
		"want List, or a Read by {name}": {Batch: threeEntries, Read: readByID},
		"must create {name.0}":           {Batch: web.Request("PUT", "http://api/{name.0},{name.1}", "")},
	} {
		mustEnd(t, runWithCrash(t, ledgerService("", promise)), "a service never gets ready", want)
	}
}
