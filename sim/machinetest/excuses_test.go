//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// atMinute returns a poll that makes a change once, with or without faults.
func atMinute(change func(*poller)) func(*poller) {
	return func(p *poller) {
		if !p.done && p.world.Now() > time.Minute {
			p.done = true
			change(p)
		}
	}
}

var losesAll = atMinute(func(p *poller) { p.names = nil })

func TestThingsMayExpireOnlyIfTheTestSaysSo(t *testing.T) {
	keepsNewest := atMinute(func(p *poller) { p.names = p.names[len(p.names)-5:] })
	evicts := atMinute(func(p *poller) { p.names = slices.Delete(p.names, 5, 10) })
	for _, poll := range []func(*poller){losesAll, keepsNewest, evicts} {
		s := pollerService(web.Service{Idempotent: true}, poll, nil)
		mustEnd(t, mustRun(t, s, outlasting()), "unknown", "setup.Lifetime = ")
		mustEnd(t, mustRun(t, lasting(50*time.Second, s), outlasting()), "holds", missedOldData)
		mustEnd(t, mustRun(t, lasting(time.Hour, s), outlasting()), "lost creation")
	}
}

// expiring returns a service whose things last for some time, unless a job removes those from before a restart sooner.
func expiring(lifetime, job time.Duration) *runner.Scenario {
	return shelfService(putAndList, listing(func(s *shelf) []string {
		switch now := s.world.Now(); {
		case now > lifetime:
			return nil
		case now > s.began+job:
			return s.names[s.old:]
		}
		return s.names
	}))
}

func TestLossIsNotExcusedByALaterExpiry(t *testing.T) {
	const never = 24 * time.Hour
	for _, test := range []struct {
		lifetime, job time.Duration
		want          string
	}{
		{40 * time.Minute, 10 * time.Minute, "lost creation"},
		{10 * time.Minute, 2 * time.Minute, "lost creation"},
		{10 * time.Minute, 9 * time.Minute, "lost creation"},
		{10 * time.Minute, never, "holds"},
		{2 * time.Minute, never, "holds"},
	} {
		config := resting()
		config.Overrides = append(config.Overrides, withinLifetime(1))
		r := mustRun(t, lasting(test.lifetime-5*time.Second, expiring(test.lifetime, test.job)), config)
		if kindOf(r) != test.want {
			t.Errorf("%+v: got %s %v", test, kindOf(r), r.Violations)
		}
	}
}

func TestWrongClockMakesNoExpiryALoss(t *testing.T) {
	ends := make(map[string]time.Time)
	handler := func(s *shelf, out http.ResponseWriter, r *http.Request) {
		if r.Method == "PUT" {
			ends[r.URL.Path[1:]] = time.Now().Round(0).Add(3 * time.Minute) // on the wall clock
		}
		isExpired := func(name string) bool { return time.Now().After(ends[name]) }
		s.names = slices.DeleteFunc(s.names, isExpired)
		listing(allNames)(s, out, r)
	}
	config := resting()
	config.Plan = readPlan(t, `{"at":"1s","for":"3s","fault":"clockjump","node":1,"by":"-2m"}`)
	config.Overrides = append(config.Overrides, withinLifetime(1))
	mustEnd(t, mustRun(t, lasting(3*time.Minute, shelfService(putAndList, handler)), config), "holds", missedOldData)
}

func TestExpiryExcusesNothingElse(t *testing.T) {
	afterCrash := func(p *poller) {
		if p.after(time.Minute) {
			p.names = nil
		}
	}
	mustEnd(t, mustRun(t, pollerService(web.Service{}, afterCrash, nil), resting()), "lost creation")

	alsoRetries := atMinute(func(p *poller) { p.names = append(p.names[5:], p.names[10]) })
	mustEnd(t, mustRun(t, lasting(50*time.Second, pollerService(web.Service{Idempotent: true}, alsoRetries, nil)), outlasting()), "duplicate")

	wantsThings := func(p *poller, s *scenarios.Setup) {
		s.Check = checkOf(func() error {
			if len(p.names) == 0 {
				return errors.New("empty")
			}
			return nil
		})
	}
	config := outlasting()
	config.Record = true
	r := mustRun(t, lasting(50*time.Second, pollerService(web.Service{}, losesAll, wantsThings)), config)
	mustEnd(t, r, "empty")
	mustAdvise(t, r, "set Setup.Rest to a shorter time, or to -1")
}

func mustAdvise(t *testing.T, r *runner.Result, advice string) {
	t.Helper()
	e := explain.Run(r)
	contains(t, strings.Join(e.Conclusions(), "\n"), advice)
}

func TestServiceMustAnswerAfterTheRest(t *testing.T) {
	status := func(code int) func(http.ResponseWriter) {
		return func(out http.ResponseWriter) { out.WriteHeader(code) }
	}
	for _, test := range []struct {
		answer func(http.ResponseWriter)
		want   string
	}{
		{func(http.ResponseWriter) { select {} }, "unavailable"},
		{status(http.StatusInternalServerError), "unavailable"},
		{status(http.StatusTooManyRequests), "unavailable"},
		{status(http.StatusUnauthorized), "holds"}, // the token of the test has expired
	} {
		handler := func(s *shelf, out http.ResponseWriter, r *http.Request) {
			if s.world.Now() > time.Minute {
				test.answer(out)
			} else {
				listing(allNames)(s, out, r)
			}
		}
		r := mustRun(t, lasting(50*time.Second, shelfService(putAndList, handler)), outlasting())
		if test.want == "holds" {
			mustEnd(t, r, "holds", missedOldData)
		} else {
			mustEnd(t, r, test.want, "does not serve when it has come to rest")
		}
	}
}

func TestExpiredThingMayGetTheErrorOfAMissingOne(t *testing.T) {
	calls := web.Service{Create: putAndList.Create, Read: web.Request("GET", "http://api/{name}", "")}
	handler := func(s *shelf, out http.ResponseWriter, r *http.Request) {
		switch {
		case r.Method == "PUT":
			s.add(r)
		case s.world.Now() < time.Minute && slices.Contains(s.names, r.URL.Path[1:]):
			fmt.Fprint(out, r.URL.Path)
		default:
			http.Error(out, "no rows", http.StatusInternalServerError)
		}
	}
	mustEnd(t, mustRun(t, lasting(50*time.Second, shelfService(calls, handler)), outlasting()), "holds", missedOldData)
}

func TestOutageAndRestDoNotAddUp(t *testing.T) {
	d := dependent{pause: func(int) time.Duration { return 2 * time.Second }, expires: 16 * time.Minute}
	d.change = func(s *scenarios.Setup) { s.Rest = 15 * time.Minute }
	config := outageOfBackend(t, "isolate")
	config.Overrides = resting().Overrides
	r := mustRun(t, d.scenario(), config)
	mustEnd(t, r, "holds", "1 run idled for 15m0s before the final check")

	d.expires = 14 * time.Minute
	mustEnd(t, mustRun(t, d.scenario(), config), "unknown", "data vanishes")
}

// A timedStore is a register whose answers depend on the time.
type timedStore struct {
	world *sim.World
	value *string
	late  func(value string) history.Output // replaces the answers to reads after a minute
}

func (s timedStore) Do(in history.Input) (history.Output, error) {
	switch {
	case in.F == history.Write:
		*s.value = in.Value
		return history.Output{}, nil
	case s.world.Now() > time.Minute:
		return s.late(*s.value), nil
	}
	return history.Output{Value: *s.value, Found: *s.value != ""}, nil
}

func TestValueOfAStoreMayExpireInAnOutageButNotChange(t *testing.T) {
	absent := func(string) history.Output { return history.Output{} }
	corrupt := func(value string) history.Output { return history.Output{Value: value + "!", Found: true} }
	for _, test := range []struct {
		late     func(string) history.Output
		lifetime time.Duration
		want     checkers.Verdict
	}{
		{absent, 0, checkers.Unknown},
		{absent, 50 * time.Second, checkers.Holds},
		{absent, time.Hour, checkers.Violated},
		{corrupt, 50 * time.Second, checkers.Violated},
	} {
		s := runner.Unwrap(scenarios.New("store", func(w *sim.World) scenarios.Setup {
			w.Machine("idle", func() { select {} })
			store := timedStore{w, new(string), test.late}
			connect := func(*sim.Process) scenarios.Store { return store }
			return scenarios.Setup{Workload: scenarios.Workload{Store: connect}, Check: scenarios.Linearizable(w, "register")}
		}))
		config := inStyle(outageStyle, 1)
		config.Record = true
		r := mustRun(t, lasting(test.lifetime, s), config)
		if r.Verdict != test.want {
			t.Fatalf("with the lifetime %v: got %s %v, want %s", test.lifetime, r.Verdict, r.Violations, test.want)
		}
		if test.want == checkers.Violated {
			mustAdvise(t, r, `add "outage" to Setup.Without`)
		}
	}
}

func TestLongNameMayBeRefusedButNotCutShort(t *testing.T) {
	const longest, advice = 64, `add "longvalues" to Setup.Without`
	keeps := func(s *shelf, out http.ResponseWriter, name string) { s.names = append(s.names, name) }
	for name, test := range map[string]struct {
		long       func(s *shelf, out http.ResponseWriter, name string)
		kind, says string
	}{
		"refused": {func(_ *shelf, out http.ResponseWriter, _ string) { fmt.Fprint(out, `{"error": "too long"}`) }, "holds", ""},
		"cut":     {func(s *shelf, out http.ResponseWriter, name string) { keeps(s, out, name[:longest]) }, "lost creation", "only 64 of the"},
		"dropped": {func(*shelf, http.ResponseWriter, string) {}, "unknown", advice},
		"garbled": {func(s *shelf, out http.ResponseWriter, name string) { keeps(s, out, name[:longest]+"aaa") }, "unknown", advice},
		"damaged": {func(s *shelf, out http.ResponseWriter, name string) { keeps(s, out, name[:60]+"####"+name[64:]) }, "unknown", advice},
	} {
		handler := func(s *shelf, out http.ResponseWriter, r *http.Request) {
			if r.Method == "PUT" && len(r.URL.Path) > longest {
				test.long(s, out, r.URL.Path[1:])
			} else {
				listing(allNames)(s, out, r)
			}
		}
		r := mustRun(t, shelfService(putAndList, handler), inStyle(shortWritesStyle, 1))
		t.Run(name, func(t *testing.T) { mustEnd(t, r, test.kind, test.says) })
	}
}

func TestReadByIDShowsWhatHasBecomeOfALongName(t *testing.T) {
	calls := web.Service{Create: putAndList.Create, Read: web.Request("GET", "http://api/{created}", "")}
	service := func(keep func(long string) string) *runner.Scenario {
		return shelfService(calls, func(s *shelf, out http.ResponseWriter, r *http.Request) {
			if r.Method == "PUT" {
				id := s.add(r)
				if len(s.names[id-1]) > 64 {
					s.names[id-1] = keep(s.names[id-1])
				}
				fmt.Fprint(out, id)
				return
			}
			id, _ := strconv.Atoi(r.URL.Path[1:])
			if id < 1 || id > len(s.names) || s.names[id-1] == "" {
				http.NotFound(out, r)
				return
			}
			fmt.Fprint(out, s.names[id-1])
		})
	}
	config := inStyle(shortWritesStyle, 1)
	cuts := service(func(name string) string { return name[:64] })
	mustEnd(t, mustRun(t, cuts, config), "lost creation", "it has only 64 of the ")
	for name, keep := range map[string]func(string) string{
		"dropped":           func(string) string { return "" },
		"damaged at first":  func(name string) string { return "#" + name[1:] },
		"damaged in itself": func(name string) string { return name[:60] + "####" + name[64:] },
	} {
		if r := mustRun(t, service(keep), config); r.Verdict == checkers.Holds {
			t.Errorf("%s: it holds", name)
		}
	}
}

func TestServiceThatRefusesLongNamesWithAnErrorSaysSo(t *testing.T) {
	for l, want := range map[nameLog]bool{{}: false, {refuses: 64}: true} {
		omissions := omissionsOf(mustRun(t, l.scenario(), inStyle(shortWritesStyle, 1)))
		if strings.Contains(omissions, "the longest names") != want {
			t.Errorf("%+v: %q is not tested", l, omissions)
		}
	}
}

func TestLateCopyOfTheNewestThingIsFound(t *testing.T) {
	repeatsLast := atMinute(func(p *poller) { p.names = append(p.names, p.names[len(p.names)-1]) })
	mustEnd(t, mustRun(t, pollerService(web.Service{Idempotent: true}, repeatsLast, nil), resting()), "duplicate", "last1item")
}

func TestFailureOfAMachineThatDoesNotRepeatIsReported(t *testing.T) {
	var fails atomic.Bool
	s := runner.Unwrap(scenarios.New(t.Name(), func(w *sim.World) scenarios.Setup {
		w.Machine("server", func() {
			w.Never("the buffer is missing", fails.Swap(false))
			select {}
		})
		return scenarios.Setup{Faults: "calm"}
	}))
	for range 2 { // the first run of a process is repeated for another reason than later ones
		fails.Store(true)
		mustEnd(t, mustRun(t, s, runner.Config{}), "unknown", "holds when it runs again", "the buffer is missing")
	}
}
