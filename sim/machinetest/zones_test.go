//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"io/fs"
	"os"
	"testing"
	"testing/fstest"
	"time"

	"seedbed.example/sim"
)

func TestMachineHasTimeZones(t *testing.T) {
	const zones = "/usr/share/zoneinfo"
	link := &fstest.MapFile{Mode: fs.ModeSymlink, Data: []byte(zones + "/Asia/Tokyo")}
	local := func() { fmt.Println(time.Now().Format("15:04 MST")) }
	for name, test := range map[string]struct {
		command sim.Command
		main    func()
		want    string
	}{
		"default":   {sim.Command{}, local, "00:00 UTC"},
		"TZ":        {sim.Command{Env: []string{"TZ=Europe/Berlin"}}, local, "01:00 CET"},
		"localtime": {sim.Command{Files: fstest.MapFS{"etc/localtime": link}}, local, "09:00 JST"},
		"file": {sim.Command{}, func() {
			data, err := os.ReadFile(zones + "/America/Argentina/Salta")
			_, missing := os.Stat(zones + "/Europe/Atlantis")
			fmt.Printf("%.4s %v %v\n", data, err, os.IsNotExist(missing))
		}, "TZif <nil> true"},
		"list": {sim.Command{}, func() {
			entries, _ := os.ReadDir(zones + "/Arctic")
			fmt.Println(entries)
		}, "[- Longyearbyen]"},
		"own file": {sim.Command{Files: fstest.MapFS{zones[1:] + "/UTC": {Data: []byte("own")}}}, func() {
			own, _ := os.ReadFile(zones + "/UTC")
			other, _ := os.ReadFile(zones + "/GMT")
			fmt.Printf("%s %.4s\n", own, other)
		}, "own TZif"},
		"unused": {sim.Command{}, func() {
			os.Stat("/usr/share/mime/globs2")
			entries, _ := os.ReadDir("/usr")
			fmt.Println(entries)
		}, "[d bin/ d local/]"},
	} {
		t.Run(name, func(t *testing.T) {
			lines := run(t, time.Second, func(w *sim.World) sim.NodeID { return w.MachineWith("m", test.main, test.command) })
			equal(t, lines, test.want, "the program has ended")
		})
	}
}
