package faults

// This file has the probabilities of the reaction "pivot", which reactpivot.go explains. All are in percent. The comments say
// what each value is for. The exact numbers were tuned, so measure a change as docs/measurements/search.md describes.

// pivotOdds are the probabilities that differ from run to run.
type pivotOdds struct {
	// When a period ends.
	switchAtNewStep        int // a step that the period has not had yet ends it
	switchAfterOldMessages int // the first step of a server after old messages have reached it ends the period
	awaitOperation         int // neither of these ends a period before its quorum has completed an operation

	// What clients can reach.
	shieldOutsiders int // a period holds back the requests of clients to outsiders

	// Restarts, which only the reaction "topple" has.
	restartAtSwitch int // a server restarts between two periods
	restartPivot    int // that server is the pivot, even if the step of another server has ended the period

	// When the messages arrive that were held back.
	releasable         int // the messages that a link holds in one period can arrive before the faults end
	releaseAtNewStep   int // old messages arrive at a new step that does not end the period
	releaseToNewLeader int // old messages of any age arrive at a server that has just won an election
}

// A run has one of two sets of odds. Values between the two find far fewer bugs than either.
var (
	// electionOdds are for bugs in elections and recoveries, which need several of these to be interrupted in a row. So no
	// period waits for an operation, and clients are left alone.
	electionOdds = pivotOdds{
		switchAtNewStep:        20,  // a period has five new steps on average, so it can end anywhere in an election or a commit
		switchAfterOldMessages: 100, // the rest of the quorum never gets to correct what old messages have caused
		restartPivot:           20,  // the server that has just acted mostly restarts, and may forget what it has promised
	}

	// commitOdds are for lost writes and stale reads, which need a quorum that commits something before it is replaced.
	commitOdds = pivotOdds{
		awaitOperation:         70,  // most quorums commit, and the others leave work half done
		switchAtNewStep:        15,  // the periods that don't wait are longer too
		switchAfterOldMessages: 50,  // half of the elections that old messages begin may go on
		shieldOutsiders:        100, // a write that is stuck in a deposed leader would block its stale reads
		restartPivot:           70,  // the pivot mostly restarts, since only it can tell the next quorum of a commit
	}
)

// drawPivotOdds draws the odds of a run.
func drawPivotOdds(d *dice, restarts bool) pivotOdds {
	oneOf := func(values ...int) int { return values[d.roll(len(values))] }
	odds := electionOdds
	if d.roll(2) == 1 {
		odds = commitOdds
	}

	// Old messages begin elections without a timeout, so most runs keep all of them. The others also have gaps, as after losses.
	odds.releasable = oneOf(100, 100, 100, 50)

	// Old messages at further moments expose a missing check of a term. But they can also bring a server up to date, which
	// hides other bugs, so half of the runs do without each.
	odds.releaseAtNewStep = oneOf(0, 15)
	odds.releaseToNewLeader = oneOf(0, 50)

	// A restart also ends what a server wrongly believes, such as that it leads, so at least half of the switches have none.
	if restarts {
		odds.restartAtSwitch = oneOf(25, 50, 50)
	}
	return odds
}

// These probabilities are the same in all runs.
const (
	// The server whose step ends a period stays as the pivot. It mostly does, since only it knows of that step.
	triggerBecomesPivot = 70

	// A link of a new quorum does not release its old messages. That is rare, since the quorum then waits for a timeout.
	linkKeepsOldMessages = 5

	// A client is woken when a period begins. That gives most quorums some work, and leaves idle clients for the probes.
	wakeClientAtSwitch = 40

	// Neither outcome is known to find more bugs.
	evenOdds = 50
)

// chance rolls the dice, even for a probability of 0 or 100.
func (s *pivoting) chance(percent int) bool { return s.dice.roll(100) < percent }
