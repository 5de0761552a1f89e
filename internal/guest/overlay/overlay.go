package overlay

import (
	"embed"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"seedbed.example/internal/base/textfile"
)

//go:embed added
var added embed.FS

// addedFiles are the files that the Go distribution gets, by their path below GOROOT/src.
var addedFiles = map[string]string{
	"runtime/seedbed.go":                    "added/runtime.go.txt",
	"runtime/seedbed_choices.go":            "added/choices.go.txt",
	"runtime/seedbed_outside.go":            "added/outside.go.txt",
	"runtime/seedbed_cgo.go":                "added/cgo.go.txt",
	"runtime/seedbed_cgo.s":                 "added/cgo.s.txt",
	"runtime/seedbed_cgo_futex.go":          "added/cgo_futex.go.txt",
	"runtime/seedbed_cgo_other.go":          "added/cgo_other.go.txt",
	"runtime/seedbed_machine.go":            "added/machine.go.txt",
	"runtime/seedbed_panics.go":             "added/panics.go.txt",
	"runtime/seedbed_timers.go":             "added/timers.go.txt",
	"runtime/seedbed_random.go":             "added/random.go.txt",
	"runtime/seedbed_pointers.go":           "added/pointers.go.txt",
	"runtime/seedbed_record.go":             "added/record.go.txt",
	"runtime/seedbed_image.go":              "added/image.go.txt",
	"runtime/seedbed_racedetector.go":       "added/racedetector.go.txt",
	"runtime/seedbed_blocked.go":            "added/blocked.go.txt",
	"runtime/seedbed_kill.go":               "added/kill.go.txt",
	"runtime/seedbed_sites.go":              "added/sites.go.txt",
	"runtime/seedbed_assembly.go":           "added/assembly.go.txt",
	"runtime/seedbed_machine_other.go":      "added/machine_other.go.txt",
	"runtime/seedbed_statistics.go":         "added/statistics.go.txt",
	"runtime/seedbed_plaintext.go":          "added/plaintext.go.txt",
	"crypto/tls/seedbed.go":                 "added/tls.go.txt",
	"compress/lzw/seedbed.go":               "added/hpack.go.txt",
	"time/seedbed.go":                       "added/time.go.txt",
	"time/tzdata/seedbed.go":                "added/tzdata.go.txt",
	"runtime/seedbed_child.go":              "added/child.go.txt",
	"runtime/seedbed_child_call.go":         "added/child_call.go.txt",
	"runtime/seedbed_child_link.go":         "added/child_link.go.txt",
	"internal/coverage/cfile/seedbed.go":    "added/cfile.go.txt",
	"runtime/seedbed_isolation.go":          "added/isolation.go.txt",
	"runtime/seedbed_others.go":             "added/others.go.txt",
	"internal/poll/seedbed.go":              "added/internal_poll.go.txt",
	"context/seedbed.go":                    "added/context.go.txt",
	"os/seedbed.go":                         "added/os.go.txt",
	"os/signal/seedbed.go":                  "added/signal.go.txt",
	"internal/testlog/seedbed.go":           "added/testlog.go.txt",
	"internal/syscall/unix/seedbed.go":      "added/unix.go.txt",
	"sync/seedbed.go":                       "added/sync.go.txt",
	"hash/maphash/seedbed.go":               "added/maphash.go.txt",
	"internal/sync/seedbed.go":              "added/internal_sync.go.txt",
	"internal/runtime/maps/seedbed.go":      "added/maps.go.txt",
	"sync/atomic/seedbed.go":                "added/sync_atomic.go.txt",
	"syscall/seedbed.go":                    "added/syscall.go.txt",
	"testing/seedbed.go":                    "added/testing.go.txt",
	"runtime/seedbed_points.go":             "added/points.go.txt",
	"runtime/seedbed_output.go":             "added/output.go.txt",
	"runtime/seedbed_work.go":               "added/work.go.txt",
	"runtime/seedbed_stragglers.go":         "added/stragglers.go.txt",
	"runtime/seedbed_suspensions.go":        "added/suspensions.go.txt",
	"runtime/seedbed_run.go":                "added/run.go.txt",
	"runtime/seedbed_whole.go":              "added/whole.go.txt",
	"runtime/seedbed_waits.go":              "added/waits.go.txt",
	"runtime/seedbed_loopback.go":           "added/loopback.go.txt",
	"syscall/seedbed_darwin.go":             "added/syscall_darwin.go.txt",
	"syscall/seedbed_loopback.go":           "added/syscall_loopback.go.txt",
	"internal/seedbed/loopback/loopback.go": "added/kernel.go.txt",
	"internal/seedbed/loopback/segments.go": "added/segments.go.txt",
	"internal/seedbed/loopback/ports.go":    "added/ports.go.txt",
	"runtime/seedbed_pools.go":              "added/pools.go.txt",
	"runtime/seedbed_iterations.go":         "added/iterations.go.txt",
	"testing/internal/testdeps/seedbed.go":  "added/testdeps.go.txt",
	"testing/seedbed_search.go":             "added/testing_search.go.txt",
	"runtime/seedbed_settle.go":             "added/settle.go.txt",
	"testing/seedbed_report.go":             "added/testing_report.go.txt",
	"testing/seedbed_left.go":               "added/testing_left.go.txt",
	"testing/seedbed_stuck.go":              "added/testing_stuck.go.txt",
	"testing/seedbed_apart.go":              "added/testing_apart.go.txt",
	"testing/seedbed_saved.go":              "added/testing_saved.go.txt",
	"testing/seedbed_parts.go":              "added/testing_parts.go.txt",
	"runtime/seedbed_wallclock.go":          "added/wallclock.go.txt",
	"runtime/seedbed_calls.go":              "added/calls.go.txt",
	"runtime/seedbed_local.go":              "added/local.go.txt",
	"runtime/seedbed_local_other.go":        "added/local_other.go.txt",
	"syscall/seedbed_real.go":               "added/syscall_real.go.txt",
	"syscall/seedbed_times.go":              "added/syscall_times.go.txt",
	"testing/seedbed_schedule.go":           "added/testing_schedule.go.txt",
}

// edits returns those for the toolchain's architecture.
func (t *Toolchain) edits() []edit {
	if t.portable {
		return slices.Concat(edits, portableEdits)
	}
	return edits
}

// changed returns the text of all files that the toolchain needs, by their path below
// GOROOT/src.
func (t *Toolchain) changed() (map[string]string, error) {
	files := make(map[string]string)
	var failed []error
	for _, e := range t.edits() {
		if !e.needed(t.Minor) {
			continue
		}
		if _, ok := files[e.file]; !ok {
			text, err := os.ReadFile(filepath.Join(t.Root, "src", filepath.FromSlash(e.file)))
			if err != nil {
				return nil, err
			}
			files[e.file] = string(text)
		}
		text, err := e.apply(files[e.file])
		if err != nil {
			failed = append(failed, err)
			continue
		}
		files[e.file] = text
	}
	if len(failed) > 0 {
		return nil, fmt.Errorf("the source of %s is not as expected, use %s:\n%w", t.Version, supported, errors.Join(failed...))
	}
	for name, source := range addedFiles {
		text, err := added.ReadFile(source)
		if err != nil {
			return nil, err
		}
		files[name] = string(text)
	}
	for _, name := range []string{"textfile.go", "utf16.go"} {
		text, err := textfile.Source.ReadFile(name)
		if err != nil {
			return nil, err
		}
		files["testing/internal/"+name] = string(text) // go vet needs a directory that exists
	}
	maps.Copy(files, atomicFiles())
	if t.onlyMachines {
		withoutSchedules(files)
		return files, nil
	}
	return files, addKernel(files)
}
