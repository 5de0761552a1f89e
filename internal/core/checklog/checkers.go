package checklog

// A Checker describes one of the checkers.
type Checker struct {
	ID      string `json:"id"`
	Summary string `json:"summary"`
}

// Checkers returns all checkers, including those that are part of every run.
func Checkers() []Checker {
	return []Checker{
		{"linearizability", "each operation takes effect at one moment between its call and its return"},
		{"isolation", "transactions have an isolation level, from read uncommitted to strict serializable"},
		{"durability", "acknowledged writes are not lost"},
		{"agreement", "consensus decides one value per instance, and only a proposed value"},
		{"convergence", "replicas hold the same data some time after the faults have ended"},
		{"replicas", "replicas never apply different things at one position"},
		{"sessions", "session guarantees: read your writes, monotonic reads, monotonic writes, writes follow reads"},
		{"siblings", "a store that keeps concurrent writes loses none that was acknowledged, unless one that had seen it replaced it, and nothing replaced comes back"},
		{"staleness", "reads are behind the latest write by no more time or versions than allowed"},
		{"written", "reads return only values that clients wrote, with each append at most once"},
		{"conservation", "amounts moved between accounts, or within a stock, keep their total"},
		{"compensation", "each saga completes all its steps, or compensates those it has done"},
		{"effects", "each committed intent takes effect exactly once, and nothing else takes effect"},
		{"counter-bounds", "each read of a counter is between the least and the greatest sum that the adds allow"},
		{"set", "the final read of a set has all acknowledged elements, and none that was not inserted"},
		{"set-full", "no element of a set is lost, and no read has an unexpected one; measures the times until stable"},
		{"unordered-queue", "a queue delivers only what was enqueued, at most once, in any order"},
		{"total-queue", "a queue delivers only what was enqueued, at least once, in any order"},
		{"bank-total", "the balances in each read of a bank add up to the total, and none is negative"},
		{"unique-ids", "no ID is generated twice"},
		{"long-fork", "all transactions see the writes to different keys in one order"},
		{"kafka", "logs lose and duplicate no record, and the offsets of polls and sends grow without skips"},
		{"comments", "a read of a set that has an element has all that were inserted before it"},
		{"sequential", "a client that finds a key also finds those that its writer had written before"},
		{"invariant", "a rule that the test declares with package invariant holds at every step"},
		{"invariants", "a bundled protocol's own invariants hold at every step; for raft the five properties of the paper's figure 3"},
		{"objectives", "enough operations are answered in time, such as 99% within 200 ms"},
		{"budget", "a figure of a run, such as its messages per operation, stays within the limit that the test has set"},
		{"liveness", "after the faults have ended among a quorum, every client makes progress within a deadline"},
		{"always", "a condition passed to Always is true every time"},
		{"never", "a condition passed to Never is never true"},
		{"eventually", "a condition passed to Eventually is true at least once in each run that evaluates it"},
		{"panic", "no node, process or check panics"},
		{"recovered panic", "no handler of an HTTP or gRPC server panics on a machine, even if the server recovers"},
		{"event limit", "a run ends before it reaches the limit of events"},
		{"aliasing", "no message changes after it was sent"},
	}
}
