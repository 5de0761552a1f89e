package selection

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// A madeService is put together action by action.
type madeService struct{ steps.Service }

func (m *madeService) add(t *steps.Task, a *steps.Action) *steps.Action {
	if len(t.Actions) == 0 {
		m.Tasks = append(m.Tasks, t)
	}
	a.Task, a.Node, a.At = t, 1, time.Duration(len(m.Actions)+1)
	t.Actions, m.Actions = append(t.Actions, a), append(m.Actions, a)
	return a
}

func (m *madeService) request(title string) *steps.Task {
	t := &steps.Task{OfClient: true}
	t.Head = m.add(t, &steps.Action{Kind: steps.Asks, Exchange: &steps.Exchange{
		Exchange: &traffic.Exchange{Safe: strings.HasPrefix(title, "GET")},
		Asked:    traffic.Parts{Title: title}, Received: true, Arrived: true,
	}})
	return t
}

func (m *madeService) query(t *steps.Task, sql string) *steps.Action {
	return m.add(t, &steps.Action{
		Kind: steps.Queries, Statement: &traffic.Statement{SQL: sql},
		Transaction: &traffic.Transaction{Wrote: !strings.HasPrefix(sql, "select")},
	})
}

func TestStatementsAreLeftOutBeforeRequests(t *testing.T) {
	var m madeService
	var needed []*steps.Action
	for i := range 80 {
		task := m.request(fmt.Sprint("POST /", i))
		needed = append(needed, task.Head)
		for j := range 20 {
			sql := fmt.Sprintf("insert into t values ('%s', 'p%d')", strings.Repeat("x", 900), 20*i+j)
			m.query(task, sql)
		}
	}
	needed = append(needed, m.Tasks[10].Actions[8])
	shown := Service(&m.Service, &Focus{Subject: "p207"}, nil)
	for _, a := range needed {
		if !slices.Contains(shown.Actions, a) {
			t.Errorf("not shown: %s", a.Content())
		}
	}
	if len(shown.Actions) > 80+leastDetails || len(shown.Actions)+len(shown.Hidden) != len(m.Actions) {
		t.Errorf("%d of %d actions are shown, and %d counted", len(shown.Actions), len(m.Actions), len(shown.Hidden))
	}
}

func TestRetriesAreToldOnceBetweenWrites(t *testing.T) {
	var m madeService
	for _, title := range []string{"GET /a", "GET /b", "GET /a", "GET /b", "GET /a", "PUT /a", "PUT /a", "GET /a"} {
		m.request(title)
	}
	shown := Service(&m.Service, new(Focus), nil)
	var got []string
	for _, a := range shown.Actions {
		got = append(got, fmt.Sprint(a.Exchange.Asked.Title, " ", max(shown.Tasks[a.Task].Times, 1)))
	}
	want := []string{"GET /a 3", "GET /b 2", "PUT /a 1", "PUT /a 1", "GET /a 1"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRepetitionThatRacesWithAWriteIsShown(t *testing.T) {
	var m madeService
	var racer *steps.Task
	for i := range 20 {
		refresh := new(steps.Task)
		m.query(refresh, "select price")
		if i == 10 {
			racer = refresh
			m.request("PUT /price")
		}
		m.query(refresh, "update cache")
	}
	shown := Service(&m.Service, new(Focus), nil).Actions
	if !slices.Contains(shown, racer.Actions[0]) || !slices.Contains(shown, racer.Actions[1]) || len(shown) > 7 {
		t.Errorf("want the refresh around the write, and few others; got %d actions", len(shown))
	}
}

func TestRetriesFoldAlthoughTheirIDsDiffer(t *testing.T) {
	for name, test := range map[string]struct {
		failed bool
		focus  Focus
		want   int
	}{
		"errors":                  {true, Focus{}, 7},
		"one that is named":       {true, Focus{Subject: "r20"}, 8},
		"answers in a stall":      {false, Focus{Stalled: true}, 6},
		"answers that are of use": {false, Focus{}, 41},
	} {
		var m madeService
		for i := range 40 {
			head := m.request(fmt.Sprint("GET /?id=r", i)).Head
			head.Peer, head.Exchange.Failed = sim.NodeID(2+i%3), test.failed
		}
		if test.focus.Stalled {
			m.request("GET /?id=r40").Head.Peer = 2
		} else {
			m.request("PUT /").Head.Peer = 2
		}
		got := len(Service(&m.Service, &test.focus, nil).Actions)
		if got != test.want {
			t.Errorf("%s: %d requests are shown, want %d", name, got, test.want)
		}
	}
}

func TestVotesAreShownBeforeHeartbeats(t *testing.T) {
	var m madeService
	var votes []*steps.Action
	for i := range 300 {
		task := m.request("Raft.Append")
		task.OfClient = false
		call := task.Head.Exchange
		call.Protocol, call.Asked.Body = "net/rpc", fmt.Sprint("{Term:", i, "}")
		if i < 30 {
			call.Asked.Title, votes = "Raft.Vote", append(votes, task.Head)
		}
	}
	shown := Service(&m.Service, &Focus{}, nil)
	for _, a := range votes {
		if !slices.Contains(shown.Actions, a) {
			t.Errorf("not shown: %s", a.Content())
		}
	}
}

func TestHeartbeatsFoldAlthoughTheirNumbersDiffer(t *testing.T) {
	var m madeService
	for i := range 40 {
		task := m.request("POST /beat")
		task.OfClient = false
		call := task.Head.Exchange
		call.Asked.Body, call.Said.Body = fmt.Sprint("round=", 5000+i), fmt.Sprint("ok=", i != 10)
	}
	shown := Service(&m.Service, &Focus{Subject: "5020"}, nil)
	var got []string
	for _, a := range shown.Actions {
		got = append(got, fmt.Sprint(a.Exchange.Asked.Body, " ", max(shown.Tasks[a.Task].Times, 1)))
	}
	want := []string{"round=5000 37", "round=5010 1", "round=5020 1", "round=5039 1"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func (m *madeService) print(text string) *steps.Action {
	return m.add(new(steps.Task), &steps.Action{Kind: steps.Prints, Text: text})
}

func TestStallBeginsWithTheFirstNewErrorAndARecoveredPanic(t *testing.T) {
	var m madeService
	m.print("error: peer 1 is unknown")
	m.print("disk is slow").AfterFault = true
	m.print("error: peer 2 is unknown")
	firstError := m.print("error: cannot write the log")
	m.print("error: cannot stop")
	recovered := m.print(`CONSENSUS FAILURE stack="goroutine 2 [running]:"`)
	for i := range 200 {
		m.print(fmt.Sprintf("error: %s has failed", strings.Repeat("a", i+1)))
	}
	shown := Service(&m.Service, &Focus{Stalled: true, Calm: recovered.At}, nil)
	if !slices.Equal(shown.Alarms, []*steps.Action{firstError, recovered}) {
		t.Errorf("the alarms are %+v", shown.Alarms)
	}
	if !slices.Contains(shown.Actions, firstError) || !slices.Contains(shown.Actions, recovered) {
		t.Error("the steps lack an alarm")
	}
}

func TestErrorOfGoIsAnAlarmWithoutALevel(t *testing.T) {
	var m madeService
	m.print("the election timeout is over").AfterFault = true
	want := m.print(`replicate 12: Post "http://c/copy": context deadline exceeded`)
	shown := Service(&m.Service, &Focus{Stalled: true, Calm: want.At}, nil)
	if !slices.Equal(shown.Alarms, []*steps.Action{want}) {
		t.Errorf("the alarms are %+v", shown.Alarms)
	}
}

func TestMatchingRequestHasItsLatePacket(t *testing.T) {
	var m madeService
	other, sought := m.request("POST /a"), m.request("POST /b")
	m.add(other, &steps.Action{Kind: steps.Misses, Delay: time.Second})
	late := m.add(sought, &steps.Action{Kind: steps.Misses, Delay: time.Second})
	shown := Matching(&m.Service, func(a *steps.Action) bool { return a == sought.Head })
	if !slices.Equal(shown.Actions, []*steps.Action{sought.Head, late}) {
		t.Errorf("got %+v", shown.Actions)
	}
}

func TestFutileRequestsOfAStallAreToldOnce(t *testing.T) {
	var m madeService
	for i := range 40 {
		m.request("GET /" + strings.Repeat("x", i)).Head.Exchange.Failed = true
	}
	shown := Service(&m.Service, &Focus{Stalled: true}, nil)
	if len(shown.Actions) != 4 || shown.Tasks[m.Tasks[2]].Times != 37 {
		t.Errorf("%d requests are shown, and the third stands for %d", len(shown.Actions), shown.Tasks[m.Tasks[2]].Times)
	}
}

func TestGreetingIsShownOnlyIfItsAnswerIsLate(t *testing.T) {
	for took, want := range map[time.Duration]bool{time.Millisecond: false, time.Second: true} {
		var m madeService
		task := m.request("GET x")
		greeting := m.add(task, &steps.Action{Kind: steps.Asks, Exchange: &steps.Exchange{
			Exchange: &traffic.Exchange{Safe: true, Greets: true, Request: &traffic.Message{}, Answer: &traffic.Message{Arrived: took}},
			Asked:    traffic.Parts{Title: "CLIENT SETNAME worker"}, Received: true, Arrived: true,
		}})
		got := slices.Contains(Service(&m.Service, new(Focus), nil).Actions, greeting)
		if got != want {
			t.Errorf("with an answer after %v, it is shown: %v", took, got)
		}
	}
}

func TestLongRunShowsWhatARestartLoads(t *testing.T) {
	var m madeService
	put := func(from, to int) {
		for i := from; i < to; i++ {
			m.query(m.request(fmt.Sprint("PUT /item-", i)), fmt.Sprint("insert ", i))
		}
	}
	put(0, 150)
	restart := new(steps.Task)
	restart.Head = m.add(restart, &steps.Action{Kind: steps.Starts})
	load := m.add(restart, &steps.Action{Kind: steps.Asks, Exchange: &steps.Exchange{
		Exchange: &traffic.Exchange{Safe: true}, Asked: traffic.Parts{Title: "GET /objects"}, Received: true, Arrived: true,
	}})
	put(150, 300)

	shown := Service(&m.Service, &Focus{Subject: "item-17"}, nil)
	for _, a := range []*steps.Action{m.Tasks[17].Head, restart.Head, load} {
		if !slices.Contains(shown.Actions, a) {
			t.Errorf("not shown: %s", a.Content())
		}
	}
	if len(shown.Actions) > serviceLines+1 {
		t.Errorf("%d actions are shown", len(shown.Actions))
	}
}
