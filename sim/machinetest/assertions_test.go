//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"os"
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// asserted returns a line as the SDK writes it.
func asserted(kind, message string, hit, mustHit, condition bool, details string) string {
	return fmt.Sprintf(`{"antithesis_assert":{"location":{"file":"/src/app/store.go","begin_line":47},"assert_type":%q,`+
		`"message":%q,"hit":%v,"must_hit":%v,"condition":%v,"details":%s}}`+"\n",
		kind, message, hit, mustHit, condition, details)
}

// assertIn returns the violations and situations of a program that writes some text in pieces, after an fsync.
func assertIn(t *testing.T, disk storage.Conditions, text string) (found []string) {
	for again := true; again; {
		w := sim.NewWorld(sim.Options{Choices: choice.Seed(1), Disk: disk})
		w.Machine("a", func() {
			data, _ := os.Create("/data")
			data.WriteString("x")
			data.Sync()
			file, err := os.OpenFile("/dev/assertions", os.O_RDWR|os.O_CREATE, 0o644)
			if err != nil || file.Truncate(0) != nil {
				panic(err)
			}
			file.WriteString(text[:len(text)/2])
			file.WriteString(text[len(text)/2:])
		})
		w.RunFor(time.Second)
		w.Close()
		found, again = nil, w.Repeat()
		for _, v := range w.Violations() {
			found = append(found, v.Checker+": "+v.Message)
		}
		for _, s := range (*engine.World)(w).Situations() {
			found = append(found, fmt.Sprintf("%s: %d of %d", s.Name, s.Held, s.Asked))
		}
	}
	return found
}

func TestAssertionsBecomeViolationsAndSituations(t *testing.T) {
	const cgo = "Go application under test compiled with CGO enabled"
	sorted := asserted("always", "sorted", true, true, false, `{"stack":"f\ng\n","n":3}`)
	equal(t, assertIn(t, storage.Conditions{},
		`{"antithesis_sdk":{}}`+"\n"+asserted("always", cgo, true, true, false, "null")+`{"an event":{}}`+"\n\n"+
			asserted("always", "declared", false, true, false, "null")+
			asserted("reachability", "declared too", false, false, false, "null")+
			asserted("always", "holds", true, true, true, "null")+
			asserted("sometimes", "retried", true, true, false, "null")+
			asserted("sometimes", "retried", true, true, true, "null")+
			asserted("reachability", "compacted", true, true, true, "null")+
			sorted+sorted+asserted("reachability", "two leaders", true, false, false, "null")+
			`{"antithesis_assert":{"hit`),
		"always: \"sorted\" does not hold at a (node 1), store.go:47\n  n: 3\n  stack: f\n    g",
		`never: "two leaders" happened at a (node 1), store.go:47`,
		"assertion: a has written a malformed line to $ANTITHESIS_SDK_LOCAL_OUTPUT: want a JSON object with one field\n"+
			`  "{\"antithesis_assert\":{\"hit"`,
		"compacted: 1 of 1", "declared is checked: 0 of 1", "retried: 1 of 2")
}

func TestFaultsOfTheDiskExcuseOnlyAssertionsAboutErrors(t *testing.T) {
	text := asserted("reachability", "flush", true, false, false, `{"err":{}}`) +
		asserted("reachability", "two leaders", true, false, false, "null")
	leaders := `never: "two leaders" happened at a (node 1), store.go:47`
	equal(t, assertIn(t, storage.Conditions{SyncFailure: choice.Always}, text), leaders)
	equal(t, assertIn(t, storage.Conditions{}, text),
		"never: \"flush\" happened at a (node 1), store.go:47\n  err: {}", leaders)
}

func TestErrorOfTheDiskExcusesNoAssertionAboutAnotherError(t *testing.T) {
	for details, want := range map[string]string{
		`{"err":"sync /data: input/output error"}`: `^holds: .*a failed assertion of a .*"saved" at store.go:47.*"syncfailure"`,
		`{"err":"the balance is negative"}`:        `^violated: always: .*the balance is negative`,
	} {
		got := verdictOf(t, failingSyncs, func(w *sim.World) {
			w.Machine("a", func() {
				data, _ := os.Create("/data")
				data.WriteString("x")
				data.Sync()
				os.WriteFile("/dev/assertions", []byte(asserted("always", "saved", true, true, false, details)), 0o644)
			})
		})
		matches(t, details, got, want)
	}
}
