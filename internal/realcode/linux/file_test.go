//go:build linux && (amd64 || arm64)

package linux_test

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/sim/choice"
)

// prepare makes a directory that has the same path for the real kernel and a simulated one, and
// makes it their working directory.
func prepare(t testing.TB) (real, simulation *script) {
	t.Chdir(t.TempDir())
	directory, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	old := syscall.Umask(0o022)
	t.Cleanup(func() { syscall.Umask(old) })
	m := newDiskHost(choice.Zero{})
	real = &script{call: realKernel, real: true, names: map[string]int{}}
	simulation = &script{call: simulated(m), names: map[string]int{}}
	path := ""
	for part := range strings.SplitSeq(directory[1:], "/") {
		path += "/" + part
		simulation.run("mkdirat AT " + strconv.Quote(path) + " 0755")
	}
	if answer := simulation.run("chdir " + strconv.Quote(directory)); answer != "0" {
		t.Fatalf("chdir %s: %s", directory, answer)
	}
	return real, simulation
}

func TestFilesAnswerAsLinuxDoes(t *testing.T) { compareWithLinux(t, "testdata/files/*.txt") }

// onExt4 reports whether the working directory is on the file system that the simulation follows.
func onExt4(t testing.TB) bool {
	const magic = 0xef53
	var fs syscall.Statfs_t
	if err := syscall.Statfs(".", &fs); err != nil {
		t.Fatal(err)
	}
	return fs.Type == magic
}

// compareWithLinux checks that both kernels give the same answers to all calls of scripts.
//
// A call on which file systems disagree ends with the answers that ext4 can give: "CALL -> ANSWER | ANSWER". The
// simulation must give the first. The real kernel must give one of them if the directory is on ext4.
func compareWithLinux(t *testing.T, pattern string) {
	paths, err := filepath.Glob(pattern)
	if err != nil || len(paths) == 0 {
		t.Fatal("no scripts: ", err)
	}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		t.Run(filepath.Base(path), func(t *testing.T) {
			real, simulation := prepare(t)
			directory, _ := os.Getwd()
			var want, got []string
			for line := range strings.Lines(strings.ReplaceAll(string(text), "$DIR", directory)) {
				line = strings.TrimSpace(line)
				if line == "" || line[0] == '#' {
					continue
				}
				call, listed, varies := strings.Cut(line, " -> ")
				answer := real.run(call)
				if varies {
					answers := strings.Split(listed, " | ")
					if onExt4(t) && !slices.Contains(answers, answer) {
						t.Errorf("%s: ext4 answers %s", line, answer)
					}
					answer = answers[0]
				}
				want = append(want, call+"  -> "+answer)
				got = append(got, call+"  -> "+simulation.run(call))
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("(-Linux +simulated):\n%s", diff)
			}
		})
	}
}
