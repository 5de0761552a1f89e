package backup

import (
	"fmt"
	"time"

	"seedbed.example/sim"
)

// A View says which server is the primary, and which one its backup.
type View struct {
	Number  int // 1 for the first view
	Primary sim.NodeID
	Backup  sim.NodeID // 0 if the primary is alone
}

// String returns the view as reports print it.
func (v View) String() string {
	if v.Backup == 0 {
		return fmt.Sprintf("view %d: server %v alone", v.Number, v.Primary)
	}
	return fmt.Sprintf("view %d: server %v, and %v as its backup", v.Number, v.Primary, v.Backup)
}

// A Ping asks the view service for the current view, and shows that the sender is up.
type Ping struct{}

// A ViewService decides who is the primary. It answers each [Ping] with the current [View].
//
// If it hears from one server, and for 200 ms not from the other one, it removes the other one from the view, for good.
type ViewService struct {
	View  View
	env   sim.Env
	heard map[sim.NodeID]time.Duration // when it last heard from each server
}

// Start is called when the view service starts.
func (v *ViewService) Start(env sim.Env) {
	v.env, v.heard = env, map[sim.NodeID]time.Duration{v.View.Primary: env.Elapsed(), v.View.Backup: env.Elapsed()}
}

// Receive is called for each message.
func (v *ViewService) Receive(from sim.NodeID, _ sim.Message) {
	v.heard[from] = v.env.Elapsed()
	if old := v.View; old.Backup != 0 {
		other := old.Primary
		if from == old.Primary {
			other = old.Backup
		}
		if v.env.Elapsed()-v.heard[other] > 200*time.Millisecond {
			v.View = View{Number: old.Number + 1, Primary: from}
		}
	}
	v.env.Send(from, v.View)
}
