package frontends

import (
	"fmt"
	"strings"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// leak has "sesame" in each of its secrets.
const leak = `Get "http://a/?key=shown&token=sesame1": postgres://u:sesame2@db Authorization: Bearer sesame3 ` +
	`Cookie: a=b; c=sesame4 "{\"password\":\"sesame5\"}" user=u&client_secret=sesame6`

type login struct {
	Token    int
	Password string
}

// A leakyServer has secrets in its state, its log and its messages.
type leakyServer struct {
	env           sim.Env
	password, url string
}

func (s *leakyServer) Start(env sim.Env) {
	s.env, s.password, s.url = env, "sesame7", "a://u:sesame8@db"
	env.Log("%s", leak)
}

func (s *leakyServer) Receive(from sim.NodeID, m sim.Message) { s.env.Send(from, m) }

type refusingStore struct{}

func (refusingStore) Do(history.Input) (history.Output, error) {
	return history.Output{}, fmt.Errorf("no answer: %s", leak)
}

// leakyWorld ends in one of several ways, each with secrets in its text.
func leakyWorld(w *sim.World, end string) scenarios.Setup {
	server := w.AddNode("server", func() sim.Node { return new(leakyServer) })
	if end == "unknown" {
		refuse := func(*sim.Process) scenarios.Store { return refusingStore{} }
		return scenarios.Setup{Faults: "calm", Workload: scenarios.Workload{Store: refuse}}
	}
	w.Go("client", func(p *sim.Process) {
		p.Invoke(history.Input{F: history.Write, Value: leak}).OK(history.Output{})
		p.Invoke(history.Input{F: history.Write, Value: leak}).Failed()
		read := p.Invoke(history.Input{F: history.Read})
		_, _ = p.Call(server, login{Token: 33, Password: "sesame9"}, 1e9)
		read.OK(history.Output{Value: leak + "0", Found: true})
		switch end {
		case "panic":
			panic(leak)
		case "name":
			p.Always("/?token=sesame is there", false)
		case "cut": // a report leaves out the middle, where the name is
			w.Violate("long", "", "%q", strings.Repeat("x", 300)+"?token="+strings.Repeat("sesame", 20))
		}
	})
	return scenarios.Setup{Faults: "calm", Check: scenarios.Linearizable(w, "register")}
}
