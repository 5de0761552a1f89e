//go:build linux && (amd64 || arm64) && (long || slow)

package linux

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
)

var errorNames = map[syscall.Errno]string{
	syscall.EACCES: "EACCES", syscall.ECHILD: "ECHILD", syscall.EINVAL: "EINVAL", syscall.ENODEV: "ENODEV",
	syscall.ENOSYS: "ENOSYS", syscall.EOPNOTSUPP: "EOPNOTSUPP", syscall.EPERM: "EPERM",
}

// mergedRows returns rows of Markdown for names and their descriptions. Names with the same description share a row.
func mergedRows(rows [][2]string) (text string) {
	var descriptions []string
	names := make(map[string][]string)
	for _, row := range rows {
		name, description := row[0], row[1]
		if names[description] == nil {
			descriptions = append(descriptions, description)
		}
		names[description] = append(names[description], "`"+name+"`")
	}
	for _, description := range descriptions {
		text += fmt.Sprintf("| %s | %s |\n", strings.Join(names[description], ", "), description)
	}
	return text
}

func TestPageOfCalls(t *testing.T) {
	const page, head = "../../../docs/reference/linux/README.md", "| call | support | note |\n|---|---|---|\n"
	old, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	text, _, _ := strings.Cut(string(old), head)
	var rows [][2]string
	amd64, arm64 := namesOn("amd64"), namesOn("arm64")
	for _, name := range slices.Sorted(maps.Keys(supported)) {
		if !slices.Contains(amd64[:], name) && !slices.Contains(arm64[:], name) {
			t.Errorf("Linux has no call %q", name)
		}
		s, level := supported[name], "full"
		switch {
		case s.refusal != 0 && (errorNames[s.refusal] == "" || s.note == ""):
			t.Errorf("the refusal of %s needs a note, and a name in errorNames", name)
		case s.refusal != 0:
			level = "fails with `" + errorNames[s.refusal] + "`"
		case s.note != "":
			level = "partial"
		}
		rows = append(rows, [2]string{name, level + " | " + s.note})
	}
	text += head + mergedRows(rows)
	if flag.Lookup("rewrite").Value.String() == "true" {
		if err := os.WriteFile(page, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	} else if text != string(old) {
		t.Error("docs/reference/linux/README.md is stale: run go test -tags long ./internal/realcode/linux -run PageOfCalls -rewrite")
	}
}

func TestNamesOfCalls(t *testing.T) {
	for number, want := range map[uintptr]string{
		syscall.SYS_READ: "read", syscall.SYS_PRLIMIT64: "prlimit64", numberFstatat: "newfstatat",
		numberMemfdCreate: "memfd_create", numberFchmodat2: "fchmodat2", 400: "call 400", 1 << 40: "call 1099511627776",
	} {
		if got := (&Call{Number: number}).Name(); got != want {
			t.Errorf("call %d is named %q, want %q", number, got, want)
		}
	}
}

func TestCallsAreHashedAsOnAMD64(t *testing.T) {
	call := &Call{Number: syscall.SYS_FCNTL, Args: [6]uintptr{3, syscall.F_GETFL}}
	for flag, want := range map[uintptr]uintptr{
		syscall.O_RDWR: 2, syscall.O_DIRECT: 0x4000, largeFile: 0x8000, syscall.O_DIRECTORY: 0x10000, syscall.O_NOFOLLOW: 0x20000,
	} {
		number, got := call.OnAMD64(flag)
		if number != 72 || got != want {
			t.Errorf("flag %#x: got call %d and %#x, want call 72 and %#x", flag, number, got, want)
		}
	}
}
