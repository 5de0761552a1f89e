package background

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
)

const databaseURL = "postgres://app:secret@db:5432/app?sslmode=disable&connect_timeout=2&target_session_attrs=read-write"

// These settings free the locks and connections of a client that has lost power.
var databaseSettings = map[string]string{
	"idle_in_transaction_session_timeout": "10s",
	"statement_timeout":                   "10s",
	"tcp_keepalives_idle":                 "10",
	"tcp_keepalives_interval":             "5",
	"tcp_keepalives_count":                "3",
	"tcp_user_timeout":                    "25000",
}

func command(name string, broken bool) sim.Command {
	env := []string{"DATABASE_URL=" + databaseURL, "REDIS_ADDR=redis:6379"}
	if broken {
		env = append(env, "BUG=1")
	}
	return sim.Command{Package: "./cmd/" + name, Env: env}
}

// addReplicas starts a program on two machines, and returns their names.
func addReplicas(w *sim.World, name string, broken bool) []string {
	hosts := []string{name + "1", name + "2"}
	for _, host := range hosts {
		w.Program(host, command(name, broken))
	}
	return hosts
}

func addPostgres(w *sim.World, schema string) {
	postgres.Add(w, databaseURL, postgres.Options{Schema: schema, Settings: databaseSettings})
}

// An inbox is an outside API that accepts each POST unless it knows its idempotency key. A GET lists what it has accepted.
type inbox struct {
	accepted func(ref string) // It may be nil.
	keys     []string
	entries  []entry
}

type entry struct {
	Ref string `json:"ref"`
}

func (b *inbox) ServeHTTP(answer http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodGet {
		_ = json.NewEncoder(answer).Encode(append([]entry{}, b.entries...))
		return
	}
	var e entry
	if err := json.NewDecoder(r.Body).Decode(&e); err != nil {
		http.Error(answer, err.Error(), http.StatusBadRequest)
		return
	}
	key := r.Header.Get("Idempotency-Key")
	if key != "" && slices.Contains(b.keys, key) {
		return
	}
	b.keys = append(b.keys, key)
	b.entries = append(b.entries, e)
	if b.accepted != nil {
		b.accepted(e.Ref)
	}
}

// A resource has the fields that clients need from the answer of a service.
type resource struct {
	ID, Ref, State string
}

// request sends a POST, or a GET if the body is empty, and reports whether it has succeeded.
func request(client *http.Client, url, body string) (resource, bool) {
	var response *http.Response
	var err error
	if body == "" {
		response, err = client.Get(url)
	} else {
		response, err = client.Post(url, "application/json", strings.NewReader(body))
	}
	if err != nil {
		return resource{}, false
	}
	defer response.Body.Close()
	var r resource
	err = json.NewDecoder(response.Body).Decode(&r)
	return r, err == nil && response.StatusCode == http.StatusOK
}

// awaitState polls a resource until it has one of the states, and returns that.
func awaitState(c *scenarios.Client, client *http.Client, url string, states ...string) string {
	for {
		r, ok := request(client, url, "")
		if ok && slices.Contains(states, r.State) {
			return r.State
		}
		c.Sleep(2 * time.Second)
	}
}

func healthy(host string) func(*sim.Process) error {
	return func(p *sim.Process) error {
		response, err := web.Client(p, time.Second).Get(fmt.Sprintf("http://%s:8080/health", host))
		if err != nil {
			return err
		}
		return response.Body.Close()
	}
}
