//go:build linux && (amd64 || arm64) && slow

package linux

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"seedbed.example/internal/realcode/overlay"
)

var standardPackages = []string{"os", "io/fs", "path/filepath", "net", "net/http"}

// registry is the source of the package testing/stdtests, which only an overlay has. Its verbs are for the imports,
// the TestMains by package, and the tests by name.
const registry = `package stdtests

import (
	"strings"
	"testing"
	"testing/internal/testdeps"
%s)

var mains = map[string]func(*testing.M){
%s}

var tests = map[string]func(*testing.T){
%s}

// Run runs a test as the binary of its package would, and calls ended when the test has ended.
func Run(name string, ended func(*testing.T)) {
	path, function, _ := strings.Cut(name, ".")
	m := testing.MainStart(testdeps.TestDeps{}, []testing.InternalTest{{Name: function, F: func(t *testing.T) {
		t.Cleanup(func() { ended(t) })
		tests[name](t)
	}}}, nil, nil, nil)
	if main := mains[path]; main != nil {
		main(m)
	} else {
		m.Run()
	}
}
`

var testFunction = regexp.MustCompile(`(?m)^func (Test\w*)\(\w* ?\*testing\.[TM]\)`)

// buildGuest builds testdata/guest with the tests of the standard packages, and returns their names. An overlay makes
// their files ordinary ones. With a binary for each package, most of Seedbed would be compiled five times.
func buildGuest(t *testing.T) (binary, source string, names []string) {
	toolchain, err := overlay.Prepare(t.Context(), ".")
	check(t, err)
	source = filepath.Join(toolchain.Root, "src")
	var files struct{ Replace map[string]string }
	text, err := os.ReadFile(toolchain.Overlay)
	check(t, err)
	check(t, json.Unmarshal(text, &files))
	goCommand := func(subcommand string, args ...string) []byte {
		cmd := toolchain.Command(t.Context(), subcommand, args...)
		cmd.Env, cmd.Stderr = append(cmd.Env, "CGO_ENABLED=0"), os.Stderr
		output, err := cmd.Output()
		check(t, err)
		return output
	}

	directory := t.TempDir()
	var imports, mains, tests strings.Builder
	add := func(tested, as string, testFiles []string) {
		alias := "_"
		for _, name := range testFiles {
			file := filepath.Join(source, tested, name)
			text, err := os.ReadFile(file)
			check(t, err)
			copied := filepath.Join(directory, strings.ReplaceAll(tested, "/", "_")+"_"+name)
			check(t, os.WriteFile(copied, fmt.Appendf(nil, "//line %s:1\n%s", file, text), 0o666)) // tests check its name
			files.Replace[filepath.Join(source, as, "test_"+strings.TrimSuffix(name, "_test.go")+".go")] = copied
			for _, match := range testFunction.FindAllStringSubmatch(string(text), -1) {
				alias = strings.ReplaceAll(as, "/", "_")
				if function := match[1]; function == "TestMain" {
					fmt.Fprintf(&mains, "\t%q: %s.TestMain,\n", tested, alias)
				} else {
					names = append(names, tested+"."+function)
					fmt.Fprintf(&tests, "\t%q: %s.%s,\n", tested+"."+function, alias, function)
				}
			}
		}
		fmt.Fprintf(&imports, "\t%s %q\n", alias, as)
	}
	list := json.NewDecoder(bytes.NewReader(goCommand("list", append([]string{"-json"}, standardPackages...)...)))
	for list.More() {
		var p struct {
			ImportPath                string
			TestGoFiles, XTestGoFiles []string
		}
		check(t, list.Decode(&p))
		add(p.ImportPath, p.ImportPath, p.TestGoFiles)
		// Below the package, it may import what is internal to that.
		add(p.ImportPath, path.Join(p.ImportPath, path.Base(p.ImportPath)+"_test"), p.XTestGoFiles)
	}

	generated := filepath.Join(directory, "stdtests.go")
	check(t, os.WriteFile(generated, fmt.Appendf(nil, registry, &imports, &mains, &tests), 0o666))
	files.Replace[filepath.Join(source, "testing", "stdtests", "stdtests.go")] = generated
	text, err = json.Marshal(files)
	check(t, err)
	toolchain.Overlay = filepath.Join(directory, "overlay.json")
	check(t, os.WriteFile(toolchain.Overlay, text, 0o666))
	binary = filepath.Join(directory, "guest")
	goCommand("build", "-o", binary, "-ldflags=-w -X=testing.testBinary=1", "./testdata/guest")
	return binary, source, names
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
