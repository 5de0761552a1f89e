package friend

// A Logger is a sim.Env or a *sim.Process.
type Logger interface {
	Log(format string, args ...any)
}

// A LogSink says what becomes of a node's log. The environments of a simulation embed one, and others don't.
type LogSink struct{ discards bool }

// NewLogSink returns the sink of a node in a run that is recorded, or not.
func NewLogSink(recorded bool) LogSink { return LogSink{discards: !recorded} }

func (s *LogSink) discardsLog() bool { return s.discards }

// DiscardsLog reports whether nobody can read what is logged to env. The arguments of Log are allocated before it can
// discard them, so the bundled protocols leave out their frequent calls then.
func DiscardsLog(env Logger) bool {
	sink, ok := env.(interface{ discardsLog() bool })
	return ok && sink.discardsLog()
}

// ProgramEnded is the note that the engine makes when a program exits with status 0.
const ProgramEnded = "the program has ended"
