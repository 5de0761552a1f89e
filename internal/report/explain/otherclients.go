package explain

import (
	"fmt"
	"reflect"
	"slices"

	"seedbed.example/models"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// maxOtherClients is how many other clients have lines if an assertion of a client failed.
const maxOtherClients = 5

// addOtherClients adds, if an assertion of a client failed, what each other client did last of
// the kind that this one did last. If two clients hold a lock, say, this is how the other one got
// it.
func (x *explainer) addOtherClients() {
	client := x.asserter()
	if client == 0 || x.result.World.Client(client) == 0 {
		return
	}
	if !x.addOtherOperations(x.result.World.Client(client)) {
		x.addOtherMessages(client)
	}
}

// addOtherOperations adds the last successful operation of each other client with the same type
// as the last one of this client. It reports whether there are any.
func (x *explainer) addOtherOperations(client int) bool {
	operations := x.result.World.History().Operations()
	var own reflect.Type
	for i := range operations {
		if operations[i].Client == client {
			own = reflect.TypeOf(operations[i].Input)
		}
	}
	seen := []int{client}
	for i := len(operations) - 1; i >= 0 && len(seen) <= maxOtherClients; i-- {
		op := &operations[i]
		if reflect.TypeOf(op.Input) != own || op.Outcome != history.OK || op.Return > x.to || slices.Contains(seen, op.Client) {
			continue
		}
		seen = append(seen, op.Client)
		call, end := x.callAndReturn(op)
		x.involved[call.Node] = true
		x.add(end.At, end.ID, x.answer(x.name(call.Node), end, false, models.Describe(op.Input, op.Output)))
	}
	return len(seen) > 1
}

// addOtherMessages adds when each other client last received a message of the kind that this
// client received last.
func (x *explainer) addOtherMessages(client sim.NodeID) {
	received := x.event(x.detected.Cause)
	for received.Kind != sim.DeliverEvent { // a timer or a disk may have come between
		if received.Cause == 0 {
			return
		}
		received = x.event(received.Cause)
	}
	if received.Name == segment && len(x.recorder().Exchanges()) > 0 { // the last segment is any part of any request
		return
	}
	seen := []sim.NodeID{client}
	for i := int(received.ID) - 2; i >= 0 && len(seen) <= maxOtherClients; i-- {
		e := &x.events[i]
		if e.Kind == sim.DeliverEvent && e.Name == received.Name && x.result.World.Client(e.Node) > 0 && !slices.Contains(seen, e.Node) {
			seen = append(seen, e.Node)
			x.involved[e.Node] = true
			x.add(e.At, e.ID, fmt.Sprintf("%s receives %s", x.name(e.Node), x.message(e)))
		}
	}
}
