package miniatures

import (
	"bytes"
	"encoding/json"
	"errors"
	"log"
	"net/http"
	"slices"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

var replicaNames = []string{"kv1", "kv2", "kv3"}

// clusterWorld has a linearizable store on three servers that elect a leader.
func clusterWorld(w *sim.World, bug Bug) scenarios.Setup {
	for i, name := range replicaNames {
		peers := slices.Delete(slices.Clone(replicaNames), i, i+1)
		w.Machine(name, func() { serveReplica(&replica{bug: bug, name: name, peers: peers}) })
	}
	connect := func(p *sim.Process) scenarios.Store {
		return &clusterClient{process: p, http: web.Client(p, 2*time.Second)}
	}
	return scenarios.Setup{
		Workload: scenarios.Workload{Store: connect, Keys: 2},
		Without:  []string{"baddisk"}, // its file has no checksum
		Check:    scenarios.Linearizable(w, "kv"),
	}
}

func serveReplica(r *replica) {
	r.load()
	go func() {
		for range time.Tick(heartbeat) {
			r.tick()
		}
	}()

	routes := http.NewServeMux()
	routes.HandleFunc("POST /peer", func(w http.ResponseWriter, request *http.Request) {
		var message peerRequest
		if err := json.NewDecoder(request.Body).Decode(&message); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		respond(w, r.answerPeer(message))
	})
	routes.HandleFunc("POST /client", func(w http.ResponseWriter, request *http.Request) {
		var in history.Input
		if err := json.NewDecoder(request.Body).Decode(&in); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		out, err := r.do(in)
		switch {
		case errors.Is(err, errNoLeader):
			http.Error(w, err.Error(), http.StatusMisdirectedRequest)
		case err != nil:
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		default:
			respond(w, out)
		}
	})
	log.Fatal(http.ListenAndServe(":80", routes))
}

// A clusterClient stays with a server until that fails it.
type clusterClient struct {
	process *sim.Process
	http    *http.Client
	server  int // an index of replicaNames
}

// Do looks for the leader for some seconds. It repeats only requests that have had no effect.
func (c *clusterClient) Do(in history.Input) (out history.Output, err error) {
	const attempts = 15
	for range attempts {
		out, err = c.ask(in)
		if err == nil {
			return out, nil
		}
		c.server = (c.server + 1) % len(replicaNames)
		if !errors.Is(err, errNoLeader) {
			break
		}
		c.process.Sleep(heartbeat)
	}
	return out, err
}

func (c *clusterClient) ask(in history.Input) (out history.Output, err error) {
	body, err := json.Marshal(in)
	if err != nil {
		return out, err
	}
	response, err := c.http.Post("http://"+replicaNames[c.server]+"/client", "application/json", bytes.NewReader(body))
	if err != nil {
		return out, err
	}
	defer response.Body.Close()
	switch response.StatusCode {
	case http.StatusOK:
		err = json.NewDecoder(response.Body).Decode(&out)
		return out, err
	case http.StatusMisdirectedRequest:
		return out, errNoLeader
	default:
		return out, errors.New(response.Status)
	}
}
