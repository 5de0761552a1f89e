//go:build slow

package readers

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"

	"seedbed.example/sim"
)

// The readers of this file are programs, which ".ci/slow pages" installs.

// pipe returns what a program prints for an input.
func pipe(t reporter, input []byte, program string, args ...string) []byte {
	t.Helper()
	var complaints bytes.Buffer
	command := exec.CommandContext(t.Context(), program, args...)
	command.Stdin, command.Stderr = bytes.NewReader(input), &complaints
	output, err := command.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s", program, err, &complaints)
	}
	return output
}

func TestCmarkGivesPostMortemBack(t *testing.T) {
	forHostileTexts(t, postMortemShowsText(func(t reporter, file []byte) []byte {
		return pipe(t, file, "cmark-gfm", "--unsafe", "-e", "table", "-e", "strikethrough", "-e", "autolink",
			"-e", "tasklist", "-e", "footnotes")
	}))
}

// Gnumeric evaluates the file and saves what its cells show.
func TestGnumericEvaluatesNothing(t *testing.T) {
	r := run(t, func(w *sim.World) {
		w.Go("=1+1", func(p *sim.Process) {
			for _, text := range fragments {
				p.Log("%s", text)
				p.Log("=%s", text)
			}
		})
	})
	file := pipe(t, exported(t, "run.csv", r), "ssconvert", "--import-encoding=UTF-8",
		"--import-type=Gnumeric_stf:stf_csvtab", "--export-type=Gnumeric_stf:stf_csv", "fd://0", "fd://1")
	got, want := readCSV(t, file), textFields(r)
	if len(got) != len(want) {
		t.Fatalf("%d records, want %d", len(got), len(want))
	}
	for i := range want {
		if !slices.EqualFunc(got[i], want[i], sameCell) {
			t.Errorf("got %q, want %q", got[i], want[i])
		}
	}
}

// sameCell allows for what Gnumeric does to any file: it trims spaces, and has its own spelling of numbers.
func sameCell(got, want string) bool {
	got, want = strings.TrimSpace(got), strings.TrimSpace(want)
	number, err := strconv.ParseFloat(want, 64)
	return got == want || err == nil && got == fmt.Sprint(number)
}

// field returns a field of a protocol buffer that has a length.
func field(number protowire.Number, value []byte) []byte {
	return protowire.AppendBytes(protowire.AppendTag(nil, number, protowire.BytesType), value)
}

// find returns the values of all fields at a path of numbers, one after the other.
func find(message []byte, path ...protowire.Number) (values []byte) {
	if len(path) == 0 {
		return message
	}
	for len(message) > 0 {
		number, kind, n := protowire.ConsumeField(message)
		if number == path[0] && kind == protowire.BytesType {
			value, _ := protowire.ConsumeBytes(message[protowire.SizeTag(number):])
			values = append(values, find(value, path[1:]...)...)
		}
		message = message[n:]
	}
	return values
}

// queryPerfetto loads a file into Perfetto's trace processor, and returns the rows of queries with one column of text.
// The numbers are those of its trace_processor.proto.
func queryPerfetto(t *testing.T, file []byte, queries ...string) []string {
	t.Helper()
	directory := os.Getenv("PERFETTO_UI")
	if directory == "" {
		t.Fatal("set PERFETTO_UI to the directory with trace_processor.wasm, or run .ci/slow pages")
	}
	const appendData, finalize, query = 1, 2, 3
	request := func(method uint64, args []byte) []byte {
		header := protowire.AppendVarint(protowire.AppendTag(nil, 2, protowire.VarintType), method)
		return field(1, append(header, args...))
	}
	requests := append(request(appendData, field(101, file)), request(finalize, nil)...)
	for _, sql := range queries {
		requests = append(requests, request(query, field(103, field(1, []byte(sql))))...)
	}
	// Optimizing all of the WebAssembly would take longer than the queries.
	responses := pipe(t, requests, "node", "--liftoff-only", "testdata/traceprocessor.cjs", directory)
	problem := slices.Concat(find(responses, 1, 5), find(responses, 1, 201, 2), find(responses, 1, 203, 2))
	if len(problem) > 0 {
		t.Fatalf("trace processor: %s", problem)
	}
	return strings.Split(strings.TrimSuffix(string(find(responses, 1, 203, 3, 5)), "\x00"), "\x00")
}

const importErrors = `select name || ': ' || value from stats where severity != 'info' and value > 0`

func TestTraceProcessorKeepsSlicesAndArrows(t *testing.T) {
	for _, args := range busyRuns {
		file := record(t, "run.perfetto.json", args...)
		got := queryPerfetto(t, file, importErrors,
			`select count(*) || ' slices, depth ' || max(depth) from slice where dur > 0`,
			`select count(*) || ' arrows' from flow join slice on slice.id = slice_in where category = 'request'`)
		want := []string{
			fmt.Sprint(bytes.Count(file, []byte(`"ph":"X"`)), " slices, depth 0"),
			fmt.Sprint(bytes.Count(file, []byte(`"ph":"f"`)), " arrows"),
		}
		if !slices.Equal(got, want) {
			t.Errorf("%v: %q, want %q", args, got, want)
		}
		t.Logf("%v: %q", args, got)
	}
}

func TestTraceProcessorGivesNamesBack(t *testing.T) {
	// SQLite ends a text at its first NUL.
	a := strings.ReplaceAll(strings.Join(fragments, ""), "\x00", "") + long
	got := queryPerfetto(t, exported(t, "run.perfetto.json", hostileRun(t, a, "")), importErrors,
		`select hex(name) from slice order by name`, `select hex(name) from process where pid = 1`)
	var want []string
	for _, name := range append(hostileSlices(a, ""), named(a)) {
		want = append(want, strings.ToUpper(hex.EncodeToString([]byte(name))))
	}
	if !slices.Equal(got, want) {
		t.Errorf("got  %.300q\nwant %.300q", got, want)
	}
}
