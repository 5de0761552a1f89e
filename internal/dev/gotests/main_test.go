// Package gotests tests the saved schedules of the command "seedbed test". Each step runs the go command, so these
// tests have a package of their own, which runs beside that of cli.
package gotests

import (
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"seedbed.example/cli"
)

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"seedbed": func() { cli.Main() }})
}
