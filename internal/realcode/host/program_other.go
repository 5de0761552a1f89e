//go:build !linux || !(amd64 || arm64)

package host

import (
	"errors"

	"seedbed.example/internal/core/engine"
)

func newProgram(*actor) program { panic("sim: machines need Linux on amd64 or arm64") }

func startChild(*actor, *Command) program { panic("sim: programs need Linux on amd64 or arm64") }

func (w *Host) build(*Command) {}

func (a *actor) exec(*Command) error { return nil }

type pipe struct{}

func (*pipe) receive(engine.NodeID, engine.Message) {}

// AddPiped adds a server, and returns its number.
func (w *Host) AddPiped(string, Piped) int {
	w.cannotRun(errors.New("programs need Linux on amd64 or arm64"))
	return 0
}
