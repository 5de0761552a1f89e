package browser

import (
	"archive/zip"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"sync"
	"testing"
)

var room string // the directory that archive makes

func TestMain(m *testing.M) {
	code := m.Run()
	stopBrowser()
	os.RemoveAll(room)
	os.Exit(code)
}

// archive writes the archive for a class without a network, and unpacks it into the room.
var archive = sync.OnceValue(func() (err error) {
	if room, err = os.MkdirTemp("", "room"); err != nil {
		return err
	}
	file := filepath.Join(room, "seedbed.zip")
	build := exec.Command("go", "run", "./cmd/seedbed", "learn", "archive", file, "--platforms", runtime.GOOS+"/"+runtime.GOARCH)
	build.Dir = "../../.."
	if output, err := build.CombinedOutput(); err != nil {
		return fmt.Errorf("%w\n%s", err, output)
	}
	files, err := zip.OpenReader(file)
	if err != nil {
		return err
	}
	return errors.Join(os.CopyFS(room, files), files.Close())
})

func TestLessonsWorkWithoutANetwork(t *testing.T) {
	if err := archive(); err != nil {
		t.Fatal(err)
	}
	learn := func(args ...string) string {
		c := exec.CommandContext(t.Context(), filepath.Join(room, "bin", "seedbed-"+runtime.GOOS+"-"+runtime.GOARCH), append([]string{"learn"}, args...)...)
		c.Dir = filepath.Join(room, "seedbed")
		c.Env = append(os.Environ(), "GOPROXY=off", "GOFLAGS=", "GOMODCACHE="+t.TempDir())
		output, _ := c.CombinedOutput() // a world that fails is an error
		return string(output)
	}
	expect(t, "start", learn("start", "promise"), "Read lessons")
	expect(t, "check", learn("check"), `passes in the world "a perfect network"`, `FAILS in the world "lost messages"`, "client 1")
}
