package compare

import (
	"fmt"
	"io"
	"slices"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/protocols/transaction"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// A CommitProtocol is a way to end transactions over several shards.
type CommitProtocol struct {
	Name, Summary string
	paxos         bool
}

// CommitProtocols are those that are compared.
var CommitProtocols = []CommitProtocol{
	{"two-phase commit", "the decision is in the log of the coordinator that has begun the transaction", false},
	{"Paxos Commit", "a majority of three coordinators knows the votes, and each of them can end any transaction", true},
}

// A CommitResult is the result of [RunCommit].
type CommitResult struct {
	Protocol string        `json:"protocol"`
	Median   time.Duration `json:"medianNanoseconds"` // of a transaction before the crash
	Locked   time.Duration `json:"lockedNanoseconds"` // from the crash until the locks of the last transaction of that coordinator were free
	Others   int           `json:"others"`            // transactions of other coordinators that were committed during the outage
}

// coordinatorDown is when the outage of [RunCommit] begins.
const coordinatorDown = time.Second

// RunCommit lets two clients of each of three coordinators execute transactions, and crashes the first coordinator until about ten
// seconds later.
func RunCommit(protocol CommitProtocol, seed uint64, set Settings) CommitResult {
	coordinatorUp := coordinatorDown + set.duration(commitOutage)
	w := runner.NewWorld(sim.Options{Choices: choice.Seed(seed)})
	defer w.Close()
	observed := &outage{now: w.Now, end: coordinatorUp, clients: make(map[sim.NodeID]bool),
		others: make(map[transaction.ID]bool)}
	o := transaction.Options{Coordinators: []sim.NodeID{1, 2, 3}, Shards: []sim.NodeID{4, 5, 6}, Paxos: protocol.paxos, Observer: observed}
	for i := range o.Coordinators {
		w.AddNode(fmt.Sprintf("coordinator %d", i+1), func() sim.Node { return transaction.NewCoordinator(o) })
	}
	for i := range o.Shards {
		w.AddNode(fmt.Sprintf("shard %d", i+1), func() sim.Node { return transaction.NewShard(o) })
	}
	var took []time.Duration
	for i := range 2 * len(o.Coordinators) {
		coordinator := o.Coordinators[i%len(o.Coordinators)]
		id := w.Go(fmt.Sprintf("client %d", i+1), func(p *sim.Process) {
			client, lists, pause := transaction.NewClient(p, []sim.NodeID{coordinator}), p.Rand("list"), p.Rand("pause")
			for n := 1; p.Elapsed() < coordinatorUp; n++ {
				began := p.Elapsed()
				if coordinator == 1 && !w.Up(1) {
					return
				}
				_, err := client.Do(appendToTwo(lists, fmt.Sprintf("%d.%d", i+1, n)))
				if err == nil && observed.crash == 0 {
					took = append(took, p.Elapsed()-began)
				}
				p.Sleep(pause.Between(time.Millisecond, 10*time.Millisecond))
			}
		})
		observed.clients[id] = coordinator == 1
	}
	w.At(coordinatorDown, func() { // it crashes at its second request for a vote, usually to the other shard of the same transaction
		w.AtSend(1, 2, "Prepare", func(now time.Duration) {
			observed.crash = now
			w.CrashAt(now, 1)
		})
	})
	w.At(coordinatorUp, func() { w.Restart(1) })
	w.RunUntil(coordinatorUp + 5*time.Second)
	slices.Sort(took)
	return CommitResult{Protocol: protocol.Name, Median: took[len(took)/2], Locked: observed.locked, Others: len(observed.others)}
}

// appendToTwo returns a transaction that appends to two of twelve lists.
func appendToTwo(draw *choice.Stream, element string) history.Input {
	const lists = 12
	first := draw.N(lists)
	second := (first + 1 + draw.N(lists-1)) % lists
	step := func(list uint64) history.Step {
		return history.Step{F: history.Append, Key: string(rune('a' + list)), Value: element}
	}
	return history.Transaction(step(first), step(second))
}

// An outage observes which transactions the shards end while the first coordinator is down.
type outage struct {
	now     func() time.Duration
	clients map[sim.NodeID]bool     // whether they use that coordinator
	end     time.Duration           // when it is up again
	crash   time.Duration           // 0 before it
	locked  time.Duration           // from the crash until a shard has last ended a transaction of that coordinator
	others  map[transaction.ID]bool // of the other coordinators, committed meanwhile
}

// Ended implements [transaction.Observer].
func (o *outage) Ended(_ sim.NodeID, id transaction.ID, committed bool) {
	switch {
	case o.crash == 0:
	case o.clients[id.Client]:
		o.locked = o.now() - o.crash
	case committed && o.now() < o.end:
		o.others[id] = true
	}
}

// CommitLesson says what the results show.
func CommitLesson(r []CommitResult) string {
	return fmt.Sprintf(`With two-phase commit, only the coordinator knows whether the transactions that it had begun are committed. Their locks are held until it is
back, here for %v, and others wait for them: the other coordinators commit only %d transactions in this time. With Paxos Commit, another coordinator
ends them when the shards have waited for 500ms, and %d transactions are committed. That costs one more message delay for each: %v in place of %v.`,
		r[0].Locked.Round(100*time.Millisecond), r[0].Others, r[1].Others, r[1].Median.Round(100*time.Microsecond), r[0].Median.Round(100*time.Microsecond))
}

// commitComparison compares commit protocols.
func commitComparison() Comparison {
	const setup = `Each of three coordinators has two clients, whose transactions append to two of twelve lists in three shards. After a second the first
coordinator crashes when it has just asked the shards for their votes, and it is down for ten seconds.`
	return study[CommitProtocol, CommitResult]{
		id: "commit", question: "how long are locks held when a coordinator fails?", setup: setup,
		sliders:  []Slider{commitOutage},
		variants: CommitProtocols, terms: each(CommitProtocols, func(p CommitProtocol) Row { return Row{p.Name, p.Summary} }),
		run: RunCommit, lesson: CommitLesson, charts: commitCharts,
		table: func(table io.Writer, results []CommitResult) {
			fmt.Fprintf(table, "\tmedian latency before the crash\tlocks held after it\tcommits of the others in 10 s\n")
			for _, r := range results {
				fmt.Fprintf(table, "%s\t%s ms\t%v\t%d\n", r.Protocol, milliseconds(r.Median), r.Locked.Round(time.Millisecond), r.Others)
			}
		},
	}.comparison()
}
