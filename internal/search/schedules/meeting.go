package schedules

import (
	"context"
	"sync"
)

// A meeting is where the searches of parallel tests pause after their first seeds, while these tests are searched
// together. They pause at a fixed seed, so that the speed of the computer does not decide which search finds a failure.
type meeting struct {
	mu       sync.Mutex
	expected map[*Test]bool
	present  map[*Test]guest
	complete sync.WaitGroup // counts those that are expected
}

// A guest is a search that pauses until its channel is closed. Meanwhile the search of the group may change it.
type guest struct {
	*testSearch
	resume chan struct{}
}

func (m *meeting) invite(tests []*Test) {
	m.expected, m.present = make(map[*Test]bool), make(map[*Test]guest)
	for _, t := range tests {
		m.expected[t] = true
	}
	m.complete.Add(len(tests))
}

// excuse lets the meeting begin without waiting any longer for a test.
func (m *meeting) excuse(t *Test) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.expected[t] {
		delete(m.expected, t)
		m.complete.Done()
	}
}

// attend pauses a search, unless it was excused.
func (m *meeting) attend(t *testSearch) {
	resume := make(chan struct{})
	m.mu.Lock()
	expected := m.expected[t.Test]
	if expected {
		m.present[t.Test] = guest{t, resume}
	}
	m.mu.Unlock()
	if expected {
		m.excuse(t.Test)
		<-resume
	}
}

// gather waits until no test is expected, and returns those that are present, in their order.
func (m *meeting) gather(tests []*Test) (group []*testSearch) {
	m.complete.Wait()
	for _, t := range tests {
		if g, ok := m.present[t]; ok {
			group = append(group, g.testSearch)
		}
	}
	return group
}

func (m *meeting) dismiss(t *testSearch) { close(m.present[t.Test].resume) }

// meet gives a parallel test its first seeds alone, where a failure is cheaper to explain, and takes it to the meeting.
func (t *testSearch) meet(ctx context.Context) error {
	if !t.isParallel() || t.together() {
		t.meeting.excuse(t.Test)
		return nil
	}
	const firstSeeds = 25
	until := t.until
	t.until = t.partOfTime(t.began, 1, 4)
	err := t.searchSeeds(ctx, min(t.seeds, firstSeeds))
	t.until = until
	if err != nil && err != errOver {
		return err
	}
	if t.isParallel() {
		t.meeting.attend(t)
	} else if t.blocked == nil { // otherwise it may come without one of its parts
		t.meeting.excuse(t.Test)
	}
	return nil
}
