//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// These are read when the package is initialized. The computer has neither.
var (
	regionAtInit    = os.Getenv("MACHINETEST_REGION")
	settingsAtInit  = readOrNothing("/etc/machinetest/settings")
	machineSettings = fstest.MapFS{"etc/machinetest/settings": {Data: []byte("fast")}}
)

func readOrNothing(name string) string {
	data, _ := os.ReadFile(name)
	return string(data)
}

func TestSettingThatInitHasReadMakesTheRunUnknown(t *testing.T) {
	const prefix = "unsupported: shop does not get its command's settings: the initialization of package " +
		"seedbed.example/sim/machinetest has "
	for _, test := range []struct {
		command sim.Command
		want    string
	}{
		{sim.Command{Env: []string{"MACHINETEST_REGION=eu"}}, prefix + "read MACHINETEST_REGION from the test's environment"},
		{sim.Command{Files: machineSettings}, prefix + "read the file /etc/machinetest/settings of the real computer"},
		{sim.Command{Env: []string{"MACHINETEST_REGION=eu", "MACHINETEST_REGION=" + regionAtInit}}, ""},
		{sim.Command{Env: []string{"MACHINETEST_ZONE=a", "TZ=Asia/Tokyo", "GODEBUG=panicnil=1", "PWD=/"}}, ""},
		{sim.Command{Files: fstest.MapFS{"etc/other": {Data: []byte(settingsAtInit)}}}, ""},
	} {
		got := ""
		for again := true; again; {
			w := sim.NewWorld(sim.Options{Choices: choice.Seed(1)})
			w.MachineWith("shop", func() {}, test.command)
			w.RunFor(time.Second)
			w.Close()
			got, again = "", w.Repeat()
			for _, v := range w.Violations() {
				got += v.Checker + ": " + v.Message
			}
		}
		if !strings.HasPrefix(got, test.want) || test.want == "" && got != "" {
			t.Errorf("%v, %v: got %q, want %q", test.command.Env, test.command.Files, got, test.want)
		}
	}
}
