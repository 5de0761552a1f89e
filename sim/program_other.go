//go:build !linux || !(amd64 || arm64)

package sim

import (
	"errors"
	"net/netip"

	"seedbed.example/internal/base/friend"
)

func newProgram(*actor) program { panic("sim: machines need Linux on amd64 or arm64") }

func startChild(*actor, *Command) program { panic("sim: programs need Linux on amd64 or arm64") }

func (w *World) build(*Command) {}

func (p *Process) exec(*Command) error { return nil }

func isPacket(Message) bool { return false }

func endsOf(Message) (from, to netip.AddrPort) { return from, to }

// AddPiped adds a server, and returns its number.
func (w friendWorld) AddPiped(string, friend.Piped) int {
	w.cannotRun(errors.New("programs need Linux on amd64 or arm64"))
	return 0
}
