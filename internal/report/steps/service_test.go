package steps

import (
	"fmt"
	"net/netip"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/sim"
)

// A fakeService is a recording that is filled in by hand. Its world has no real code, and never runs.
type fakeService struct {
	world                 *engine.World
	log                   *traffic.Log
	client, api, database sim.NodeID
}

func newFakeService(t *testing.T) *fakeService {
	w := sim.NewWorld(sim.Options{Record: true})
	t.Cleanup(w.Close)
	idle := func(*sim.Process) {}
	s := &fakeService{world: (*engine.World)(w), api: w.Serve("api", idle), database: w.Serve("db", idle), client: w.Go("client", idle)}
	s.log = &record.Of(s.world).Traffic
	ability.Grant(s.world, s.database, ability.Commit)
	return s
}

// event adds an event to the trace, and returns its ID.
func (s *fakeService) event(kind sim.TraceEventKind, cause uint64, node, peer sim.NodeID, detail string) uint64 {
	return s.world.Record(0, kind, cause, node, peer, "", detail)
}

func addressOf(node sim.NodeID) netip.AddrPort {
	return netip.AddrPortFrom(netip.AddrFrom4([4]byte{10, 0, 0, byte(node)}), 80)
}

// send adds a segment with one byte, which follows all earlier ones, and returns the event of its sending.
func (s *fakeService) send(cause uint64, from, to sim.NodeID, p traffic.Packet) uint64 {
	sent := s.event(sim.SendEvent, cause, from, to, "")
	p.From, p.To, p.Seq, p.Bytes, p.ACK = addressOf(from), addressOf(to), sent, 1, true
	s.log.AddPacket(sent, &p)
	return sent
}

// transmit is like send, but also delivers the segment, and returns the event of the delivery.
func (s *fakeService) transmit(cause uint64, from, to sim.NodeID, p traffic.Packet) uint64 {
	return s.event(sim.DeliverEvent, s.send(cause, from, to, p), to, from, "")
}

// ask adds a request of the client, and returns the event in which the API gets it.
func (s *fakeService) ask(title string) (x *traffic.Exchange, delivery uint64) {
	x = &traffic.Exchange{Client: int(s.client), Server: int(s.api), GaveUp: traffic.Never, Break: traffic.Break{At: traffic.Never}}
	x.Request = &traffic.Message{
		Exchange: x, Event: s.event(traffic.RequestEvent, 0, s.client, s.api, ""), Whole: traffic.Parts{Title: title},
	}
	s.log.Exchanges = append(s.log.Exchanges, x)
	x.Request.ReadAfter = s.transmit(0, s.client, s.api, traffic.Packet{Carried: x.Request})
	return x, x.Request.ReadAfter
}

// answer adds the answer of the API to a request.
func (s *fakeService) answer(cause uint64, x *traffic.Exchange, title string) {
	x.Answer = &traffic.Message{
		Exchange: x, Event: s.event(traffic.AnswerEvent, cause, s.api, s.client, ""), Whole: traffic.Parts{Title: title},
	}
	s.transmit(cause, s.api, s.client, traffic.Packet{Carried: x.Answer})
}

// query adds a statement of the API, and returns the event in which the API gets the result.
func (s *fakeService) query(cause uint64, sql string) uint64 {
	delivery := s.transmit(cause, s.api, s.database, traffic.Packet{SQL: sql})
	s.log.Transactions = append(s.log.Transactions, &traffic.Transaction{
		Events:     []uint64{s.event(sim.NoteEvent, delivery, s.database, s.api, "")},
		Statements: []traffic.Statement{{SQL: sql}},
		Client:     addressOf(s.api),
	})
	return s.transmit(delivery, s.database, s.api, traffic.Packet{SQL: sql})
}

// describe returns what the test wants to know of an action.
func (s *fakeService) describe(a *Action) string {
	node := s.world.Name(a.Node)
	switch a.Kind {
	case Asks:
		return fmt.Sprintf("%s asks %s, answered: %v", node, a.Exchange.Asked.Title, a.Exchange.Arrived)
	case Answers:
		return fmt.Sprintf("%s answers %s", node, a.Exchange.Said.Title)
	case Queries:
		return fmt.Sprintf("%s queries %s", node, a.Statement.SQL)
	case Sends:
		return fmt.Sprintf("%s writes %s", node, a.Write.Data)
	case Misses:
		return fmt.Sprintf("%s sends %s, which is %s", node, a.Text, a.Lost)
	}
	return fmt.Sprintf("%s has an action of kind %d", node, a.Kind)
}

func TestTasksAreReadFromTheRecording(t *testing.T) {
	s := newFakeService(t)
	order, turn := s.ask("POST /orders")
	turn = s.query(turn, "insert into orders")
	s.log.Writes = append(s.log.Writes, &traffic.Write{
		From: int(s.api), To: int(s.client), Data: []byte("audit"), After: turn, Cause: turn, Arrived: traffic.Never,
	})
	s.answer(turn, order, "201 Created")

	// The database never sees the second statement, so only its packet can tell what it was.
	_, turn = s.ask("GET /orders")
	sent := s.send(turn, s.api, s.database, traffic.Packet{SQL: "select from orders"})
	s.event(sim.DropEvent, sent, s.database, s.api, "lost")

	var got [][]string
	for _, task := range ReadService(s.world, 0, time.Second).Tasks {
		var actions []string
		for _, a := range task.Actions {
			actions = append(actions, s.describe(a))
		}
		got = append(got, actions)
	}
	want := [][]string{
		{"client asks POST /orders, answered: true", "api queries insert into orders", "api writes audit", "api answers 201 Created"},
		{"client asks GET /orders, answered: false", "api sends select from orders, which is lost"},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the tasks differ (-want +got):\n%s", diff)
	}
}
