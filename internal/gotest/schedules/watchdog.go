package schedules

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"time"
)

// The limits of a run count its work. They can't end a goroutine that computes, or blocks in the kernel, without ever
// reaching a scheduling point, so a watchdog does that. It counts only the time that the process has used: a busy computer
// makes it wait longer, and stops nothing more.

// stuckAfter is how much time a process may use without any work, if nothing is known about its test.
const stuckAfter = 10 * time.Second

// A process that keeps working may use this many times its limit. Its work may be so expensive that it would need hours
// to reach the limit of work.
const whileWorking = 6

// errBehind says that a process was stopped because it computes much longer than its virtual clock shows.
var errBehind = errors.New("the virtual clock of a run falls behind")

// A watchdog follows one process.
type watchdog struct {
	limit   time.Duration
	unpaced bool // it also stops a process with errBehind

	cost       time.Duration // on the meter, at the last look
	usedAtWork time.Duration // when that has last changed
}

// verdict returns why a process must be stopped, or nil.
func (w *watchdog) verdict(m meter, used time.Duration) error {
	if m.Cost != w.cost {
		w.cost, w.usedAtWork = m.Cost, used
	}
	switch {
	case used-w.usedAtWork > w.limit:
		return fmt.Errorf("it computes or waits in the kernel for more than %v without synchronizing",
			w.limit.Round(time.Second))
	case used > whileWorking*w.limit:
		return fmt.Errorf("a run takes more than %v of CPU time", (whileWorking * w.limit).Round(time.Second))
	case w.unpaced && isBehind(m, used):
		return errBehind
	}
	return nil
}

// follow returns the verdict on a process that shares a file with the search, or nil when the context ends.
func (w *watchdog) follow(ctx context.Context, pid int, shared io.ReaderAt) error {
	const interval = 100 * time.Millisecond
	ticker := time.NewTicker(interval)
	defer ticker.Stop()
	var before, blocked time.Duration
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C:
		}
		cpu := cpuTime(pid)
		if cpu == before && isBlocked(pid) {
			blocked += interval
		}
		before = cpu

		var m meter
		if err := binary.Read(io.NewSectionReader(shared, 0, headerSize), binary.NativeEndian, &m); err != nil {
			return err
		}
		if err := w.verdict(m, cpu+blocked); err != nil {
			return err
		}
	}
}
