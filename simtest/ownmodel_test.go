package simtest

import (
	"fmt"
	"os"
	"time"

	"github.com/anishathalye/porcupine"

	"seedbed.example/models"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/storage"
)

// A request is what a client asks a lock service for. The answer is a bool.
type request struct {
	Acquire bool
	Client  int
}

func (r request) String() string {
	if r.Acquire {
		return fmt.Sprint("acquire for ", r.Client)
	}
	return fmt.Sprint("release by ", r.Client)
}

// lockModel is the model of a lock service. The state is the client that holds the lock, 0
// for none.
var lockModel = models.New("lock", porcupine.Model{
	Init: func() any { return 0 },
	Step: func(state, input, output any) (bool, any) {
		r, holder := input.(request), state.(int)
		granted, answered := output.(bool)
		switch {
		case r.Acquire && holder == 0:
			return granted || !answered, r.Client
		case !r.Acquire && holder == r.Client:
			return granted || !answered, 0
		default:
			return !granted, state
		}
	},
	DescribeState: func(state any) string { return fmt.Sprint("held by ", state) },
})

// A lockServer keeps the holder of a lock on its disk or, if it forgets, in memory only.
type lockServer struct {
	env     sim.Env
	holder  int
	forgets bool
}

func (s *lockServer) Start(env sim.Env) {
	s.env = env
	if !s.forgets {
		// The last process may have been killed after its rename.
		if err := env.Disk().SyncDir(); err != nil {
			env.Halt(err)
		}
	}
	if file, err := env.Disk().Open("holder"); err == nil {
		data, _ := storage.ReadAll(file)
		s.holder = int(data[0])
	}
}

func (s *lockServer) Receive(from sim.NodeID, m sim.Message) {
	r, before := m.(request), s.holder
	switch {
	case r.Acquire && s.holder == 0:
		s.holder = r.Client
	case !r.Acquire && s.holder == r.Client:
		s.holder = 0
	default:
		s.env.Send(from, false)
		return
	}
	if !s.forgets && before != s.holder {
		if _, err := storage.ReplaceFile(s.env.Disk(), "holder", []byte{byte(s.holder)}); err != nil {
			s.env.Halt(err)
		}
	}
	s.env.Send(from, true)
}

// forgetfulWorld has a lock service that forgets the lock in a crash, unless TOY_FIXED is
// set.
func forgetfulWorld(w *sim.World) scenarios.Setup {
	return lockWorld(w, os.Getenv("TOY_FIXED") == "") //seedbed:allow it is the same in all runs of a test
}

func lockWorld(w *sim.World, forgets bool) scenarios.Setup {
	server := w.AddNode("server", func() sim.Node { return &lockServer{forgets: forgets} })
	return scenarios.Setup{
		Workload: scenarios.Workload{Client: func(c *scenarios.Client) {
			draw := c.Rand("request")
			c.Each(func(int) {
				r := request{draw.N(2) == 1, c.Number}
				op := c.Invoke(r)
				if granted, err := c.Call(server, r, 50*time.Millisecond); err != nil {
					op.Unknown()
				} else {
					op.OK(granted)
				}
			})
		}},
		Faults: "crash",
		Check:  scenarios.Linearizable(w, lockModel),
	}
}
