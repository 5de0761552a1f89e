package simtest

import (
	"reflect"

	"pgregory.net/rapid"

	"seedbed.example/internal/search/executor"
)

// wantsRepeat reports whether the next check is made twice. Like a hunt, rapid repeats one run in forty, and ten at most.
func (s *rapidSearch) wantsRepeat() bool {
	const runsPerRepeat, mostRepeats = 40, 10
	next := s.tally.Runs + 1
	return next%runsPerRepeat == 0 && next <= runsPerRepeat*mostRepeats && !s.shrinking && !s.differs
}

// repeat makes the last check again, which has held, and notes whether that is another run. The draws of rt must have been
// rewound.
func (s *rapidSearch) repeat(rt *rapid.T, supervisor *executor.Supervisor) {
	s.repeating = true
	defer func() { s.repeating = false }() // also if the property skips the run
	first := s.lastHash
	s.runCheck(rt, supervisor, newRapidSource(rt), false)
	s.differs = s.lastHash != first
}

// markDraws returns a function after which rt draws again what it draws from now on. Like a [tape], it needs an unexported
// field of rapid: the state of its generator. It returns nil if rt has none, as when it repeats a saved failure.
func markDraws(rt *rapid.T) (rewind func()) {
	stream := reflect.ValueOf(rt).Elem().FieldByName("s")
	if stream.Kind() != reflect.Interface || stream.Elem().Kind() != reflect.Pointer {
		return nil
	}
	field := stream.Elem().Elem().FieldByName("ctx")
	if field.Kind() != reflect.Struct {
		return nil
	}
	state := reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()
	marked := reflect.New(field.Type()).Elem()
	marked.Set(state)
	return func() { state.Set(marked) }
}
