//go:build linux && (amd64 || arm64)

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

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// storyOfPosts explains a run in which a client for each body posts it at the same time. Its violation is about "p7".
func storyOfPosts(t *testing.T, handle func(out http.ResponseWriter, body string), bodies ...string) string {
	t.Helper()
	return storyOf(t, scenarios.New("posts", func(w *sim.World) scenarios.Setup {
		w.Machine("api", func() {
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
	}), faults.Plan{})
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
