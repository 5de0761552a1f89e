// Guest runs tests of the standard library, each on a machine of its own, and prints a line of JSON for each.
// Its arguments are their names, such as os.TestStat. It ends after the first that fails.
//
// It compiles only with the overlay of TestStandardLibrary, which has the package testing/stdtests.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"io/fs"
	"log"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/stdtests"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func main() {
	testing.Init()
	source := flag.String("source", "", "GOROOT/src")
	flag.Parse()
	names := flag.Args()
	flag.CommandLine.Parse([]string{"-test.short", "-test.v"})
	results := json.NewEncoder(os.Stdout)
	files := make(map[string][]file)
	for _, name := range names {
		path, _, _ := strings.Cut(name, ".")
		if files[path] == nil {
			files[path] = read(*source, path)
		}
		outcome, output := run(name, filepath.Join(root, path), files[path])
		results.Encode(struct{ Outcome, Output string }{outcome, output})
		if outcome == "fails" || outcome == "hangs" {
			return // package testing may still count the test as running
		}
	}
}

// root is where a machine has the source of the standard library.
const root = "/usr/local/go/src"

var others = map[string][]string{
	"os": {"os/exec"}, "path/filepath": {"unicode/utf8", "unicode/utf16"}, "net": {"testdata"},
}

type file struct {
	path, link string
	data       []byte
}

// read returns the files of a package with its test data, and what else of the source its tests look at.
func read(source, path string) (files []file) {
	for _, top := range append([]string{path}, others[path]...) {
		err := fs.WalkDir(os.DirFS(source), top, func(name string, entry fs.DirEntry, err error) error {
			f := file{path: filepath.Join(root, name)}
			switch {
			case err != nil:
				return err
			case entry.IsDir() && name != top && !strings.Contains(name, "testdata"):
				return fs.SkipDir
			case entry.IsDir():
				return nil
			case entry.Type() == fs.ModeSymlink:
				f.link, err = os.Readlink(filepath.Join(source, name))
			default:
				f.data, err = os.ReadFile(filepath.Join(source, name))
			}
			files = append(files, f)
			return err
		})
		if err != nil {
			log.Fatal(err)
		}
	}
	return files
}

func run(name, directory string, files []file) (outcome, output string) {
	for {
		w := sim.NewWorld(sim.Options{Choices: choice.Zero{}, Record: true, RestartAfter: 100 * time.Hour, EventLimit: 1e6})
		outcome = "hangs"
		w.Machine("m", func() {
			for _, f := range files {
				os.MkdirAll(filepath.Dir(f.path), 0o755)
				if f.link != "" {
					os.Symlink(f.link, f.path)
				} else {
					os.WriteFile(f.path, f.data, 0o644)
				}
			}
			os.Chdir(directory)
			stdtests.Run(name, func(t *testing.T) {
				switch outcome = "passes"; {
				case t.Failed():
					outcome = "fails"
				case t.Skipped():
					outcome = "skips"
				}
			})
		})
		w.RunFor(time.Hour)
		w.Close()
		if w.Repeat() {
			continue
		}
		var b strings.Builder
		for _, e := range w.Trace().Events {
			if e.Kind == sim.NoteEvent || e.Kind == sim.HaltEvent {
				fmt.Fprintln(&b, e.Detail)
			}
			if e.Kind == sim.HaltEvent && outcome == "passes" { // for example, TestMain has found a leak
				outcome = "fails"
			}
		}
		for _, v := range w.Violations() {
			if v.Checker == "recovered panic" && panicsOnPurpose[name] {
				continue
			}
			outcome = "fails"
			fmt.Fprintln(&b, v.Checker, v.Message)
		}
		return outcome, b.String()
	}
}

// panicsOnPurpose has the tests of how a server recovers from the panic of a handler.
var panicsOnPurpose = map[string]bool{
	"net/http.TestHandlerPanic":                true,
	"net/http.TestHandlerPanicNil":             true,
	"net/http.TestHandlerPanicWithHijack":      true,
	"net/http.TestInterruptWithPanic":          true,
	"net/http.TestServerConnState":             true,
	"net/http.TestTimeoutHandlerPanicRecovery": true,
	"net/http.TestWriteHeader0":                true,
}
