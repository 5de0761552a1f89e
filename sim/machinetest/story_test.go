//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// storyOfPosts explains a run in which a client for each body posts it at the same time. Its violation is about "p7".
func storyOfPosts(t *testing.T, handle func(out http.ResponseWriter, body string), bodies ...string) string {
	t.Helper()
	return storyOf(t, posts(handle, bodies...), faults.Plan{})
}

func posts(handle func(out http.ResponseWriter, body string), bodies ...string) *runner.Scenario {
	return runner.Unwrap(scenarios.New("posts", func(w *sim.World) scenarios.Setup {
		w.Machine("api", func() {
			os.ReadFile("/etc/api.conf")
			os.ReadFile("/tmp/snapshot")
			http.ListenAndServe(":80", http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
				body, _ := io.ReadAll(r.Body)
				handle(out, string(body))
			}))
		})
		for i, body := range bodies {
			w.Go(fmt.Sprint("client ", i+1), func(p *sim.Process) {
				p.Sleep(time.Second)
				transports[0].connect(p, 0)("POST", "/", body)
				p.Sleep(time.Second)
				w.ViolateAbout("p7", "test", "", "p7 is gone")
			})
		}
		return scenarios.Setup{}
	}))
}

func replaceValue(body string) {
	file, _ := os.Create("/tmp/" + body)
	file.WriteString(body)
	file.Sync()
	os.Rename(file.Name(), "/tmp/value")
}

func TestStoryShowsHowRequestsInterleave(t *testing.T) {
	story := storyOfPosts(t, func(_ http.ResponseWriter, body string) { replaceValue(body) }, "a", "b")
	contains(t, story, `1 T client 1 to api: POST / (x-ref: r1) "a" -> 200 OK`,
		"step 1 goes on: api creates /tmp/a, writes \"a\" to it\n T step 2 goes on: api creates /tmp/b",
		"step 1 goes on: api syncs /tmp/a, renames it to /tmp/value", "step 2 goes on: api syncs /tmp/b, renames it to /tmp/value")
}

// The end of the first request's sync is what lets the second one write.
func TestStoryDoesNotGuessWhoHasGotAMutex(t *testing.T) {
	var mutex sync.Mutex
	story := storyOfPosts(t, func(_ http.ResponseWriter, body string) {
		mutex.Lock()
		replaceValue(body)
		mutex.Unlock()
		time.Sleep(time.Millisecond) // so that no answer comes between the writes
	}, "a", "b")
	if !regexp.MustCompile(`during (step|steps 1 and) 2: api .*creates /tmp/b`).MatchString(story) {
		t.Errorf("want the second write as a step of its own:\n%s", story)
	}
}

func TestStoryShowsThatAnAnswerComesBeforeItsWrite(t *testing.T) {
	story := storyOfPosts(t, func(out http.ResponseWriter, body string) {
		http.NewResponseController(out).Flush()
		replaceValue(body)
	}, "a")
	contains(t, story, "-> 200 OK\n T api sends the answer\n T api creates /tmp/a, writes \"a\" to it, syncs it")
}

func TestStoryKeepsTheSubjectOfLongValuesButNoSecrets(t *testing.T) {
	filler := strings.Repeat(`"x":1,`, 400)
	story := storyOfPosts(t, func(out http.ResponseWriter, body string) {
		os.WriteFile("/tmp/value", []byte(body), 0o600)
		os.WriteFile("/tmp/password", []byte("SECRET"), 0o600)
		fmt.Println(body)
		io.WriteString(out, body)
	}, `{"password":"SECRET",`+filler+`"p7":42,`+filler+`"y":2}`)
	if strings.Count(story, `"p7":42`) != 4 || len(story) > 1500 || strings.Contains(story, "SECRET") {
		t.Errorf("want the subject in the request, the answer, the file and the output:\n%s", story)
	}
}

func TestStoryHasTheFileThatARestartMisses(t *testing.T) {
	s := posts(func(_ http.ResponseWriter, body string) { replaceValue(body) }, "a")
	stop := faults.Stop{Node: 1, Grace: faults.Duration(time.Millisecond)}
	story := storyOf(t, s, faults.Plan{{At: 1500 * time.Millisecond, For: time.Millisecond, Fault: stop}})
	contains(t, story, "and SIGKILL after T\n", "api restarts\n T api finds no file /tmp/snapshot\n")
	if strings.Count(story, "finds no file") != 1 {
		t.Errorf("want no other missing file:\n%s", story)
	}
}

func TestStoryHasAFaultBeforeItsEffect(t *testing.T) {
	s := posts(func(http.ResponseWriter, string) {
		file, _ := os.Create("/tmp/log")
		file.WriteString("a")
		file.Write(make([]byte, 5000))
	}, "a")
	full := faults.Place{Node: 1, Operation: "write", Times: 2, Then: "diskfull", Lasts: faults.Duration(time.Second)}
	contains(t, storyOf(t, s, faults.Plan{{Fault: full}}), "just before its 2nd write\n T step 1 goes on: api writes ",
		"at byte 1, fails to write more (no space left on disk)\n")
}

func TestStorySaysHowLongDataIsHeldUp(t *testing.T) {
	s := posts(func(http.ResponseWriter, string) { time.Sleep(100 * time.Millisecond) }, "a")
	delay := faults.Delay{Rate: choice.Always, By: faults.Duration(time.Minute)}
	late := faults.Entry{At: 1050 * time.Millisecond, For: 100 * time.Millisecond, Fault: delay}
	story := explain.Run(runPayments(t, s, runner.Config{Record: true, Plan: faults.Plan{late}})).String()
	if !regexp.MustCompile(`from api to client 1 is delayed by 2\d\dms`).MatchString(story) {
		t.Errorf("want the time until the retransmission arrives:\n%s", story)
	}
}

func TestStoryMarksTheAnswerThatShowsTheViolation(t *testing.T) {
	story := storyOf(t, withPayments(addPayments, func(p *sim.Process) {
		do := transports[0].connect(p, 0)
		do("GET", "/zipped", "")
		p.Invoke(runner.Request{Text: "check what it has got"}).OK("fine")
		p.Always("it is empty", do("GET", "/zipped", "") == "")
	}), faults.Plan{})
	contains(t, story, `2 T !! client 1 to api: GET /zipped (x-ref: r1) -> 200 OK "unzipped"`)
}

func TestStoryHasARequestThatArrivesAfterItsTimeout(t *testing.T) {
	s := runner.Unwrap(scenarios.New("late", func(w *sim.World) scenarios.Setup {
		addPayments(w)
		w.Machine("shop", func() {
			client := http.Client{Transport: new(http.Transport), Timeout: time.Second}
			time.Sleep(500 * time.Millisecond)
			client.Head("http://api/none")
			time.Sleep(time.Second)
			client.Post("http://api/charges", "", strings.NewReader("5"))
			time.Sleep(time.Hour)
		})
		w.Go("client 1", func(p *sim.Process) {
			p.Sleep(10 * time.Second)
			p.Always("nothing is charged", false)
		})
		return scenarios.Setup{}
	}))
	story := storyOf(t, s, faults.Plan{{At: time.Second, For: 2 * time.Second, Fault: faults.Mute{Node: 2, Kinds: []string{"Segment"}}}})
	contains(t, story, "api only now receives from shop: POST /charges", "shop sent it at T, and gave up at T")
}

func TestStoryHasTheSetUpOfFilesOnlyIfTheyCanBeHarmed(t *testing.T) {
	s := runner.Unwrap(scenarios.New("set-up", func(w *sim.World) scenarios.Setup {
		w.Machine("api", func() {
			replaceValue("a")
			time.Sleep(time.Hour)
		})
		w.Go("client 1", func(p *sim.Process) {
			p.Sleep(2 * time.Second)
			p.Invoke("order").Unknown()
			p.Always("it works", false)
		})
		return scenarios.Setup{}
	}))
	contains(t, storyOf(t, s, faults.Plan{}), "(Not shown: 4 disk calls.)", "may or may not take effect\n")
	crash := faults.Entry{At: time.Second, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
	contains(t, storyOf(t, s, faults.Plan{crash}), "api starts\n T api creates /tmp/a")
}

// A library may open its files in many turns, with a pause in each.
func TestStoryFoldsStartsAndProbes(t *testing.T) {
	s := runner.Unwrap(scenarios.New("slow start", func(w *sim.World) scenarios.Setup {
		var names []string
		w.Machine("api", func() {
			names = nil
			for i := range 20 {
				time.Sleep(time.Millisecond)
				os.WriteFile(fmt.Sprint("/page", i), []byte("empty"), 0o600)
				fmt.Println("has opened page", i)
			}
			serveFunc(func(out http.ResponseWriter, r *http.Request) {
				names = append(names, r.URL.Path)
				fmt.Fprint(out, names)
			})
		})
		setup := putAndList.Setup(w)
		setup.Workload.Clients, setup.Workload.Operations = 1, 1
		return setup
	}))
	story := explain.Run(mustRun(t, s, runner.Config{Plan: crashOf(1, 4990*time.Millisecond), Record: true})).Story()
	contains(t, story, "PUT /c1n1item", "api crashes", "api restarts (not shown: ", "start-up request")
	if strings.Contains(story, "readiness probe") || strings.Count(story, "/page") > 25 || strings.Count(story, "\n") > 45 {
		t.Errorf("the story is not folded:\n%s", story)
	}
}

func TestStoryOfASeedHasItsFaultsBeforeThePausesOfGoroutines(t *testing.T) {
	s := pollerService(web.Service{}, func(p *poller) {
		var busy sync.Mutex
		for range 5 {
			busy.Lock()
			forgetsAtRestart(p)
			busy.Unlock()
		}
	}, nil)
	for seed := range uint64(8) {
		config := runner.Config{Seed: seed, Plan: crashOf(1, 4990*time.Millisecond), Record: true}
		story := explain.Run(mustRun(t, s, config)).Story()
		if strings.Contains(story, "a goroutine ") {
			t.Fatalf("the story has pauses that nobody has tested:\n%s", story)
		}
		if strings.Contains(story, "brief pauses of goroutines") {
			return
		}
	}
	t.Error("no story counts pauses")
}
