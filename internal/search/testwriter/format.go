package testwriter

import (
	"cmp"
	"fmt"
	"go/format"
	"maps"
	"path"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/choice"
)

// format returns the name of the test of a draft, and its file.
func (w *writer) format(d *draft) (test string, source []byte, err error) {
	n, script := d.transcript.names, d.transcript.function()
	unplaced := slices.Concat(slices.Collect(maps.Values(d.transcript.remarks))...) // the needed faults that the script has no comment on
	slices.Sort(unplaced)
	test = n.unique("Test " + strings.TrimSuffix(filepath.Base(w.Path), "_test.go"))

	violation := d.result.Violations[0]
	headline, _, _ := strings.Cut(redact.Text(violation.Message), "\n") // a secret may have several lines
	doc := comment(test + " plays a run that has failed with this violation:")
	doc += "\n//\n" + commentWith("//\t", violation.Checker+": "+headline)
	if w.Failure.HasPrelude() {
		doc += "\n//\n// The run begins with the Setup.Script of its world."
	}
	for _, text := range unplaced {
		doc += "\n//\n" + comment(neededFault+text)
	}
	if len(d.transcript.replaced) > 0 {
		doc += "\n//\n" + comment("In place of the following faults of the reported run, nodes run by themselves. "+
			"Among loses the messages between its nodes and the others.") + "\n//"
	}
	for _, text := range d.transcript.replaced {
		doc += "\n" + commentWith("//\t", text)
	}
	preamble, world := w.world(n)
	function := fmt.Sprintf("%s\nfunc %s(t *%s.T) {\n%s%s.Fixture{\n%s%s}.Play(t, %s)\n}\n",
		doc, test, n.use("testing"), preamble, n.use(module.Path+"/simtest"), world, settings(n, d.config), script)

	source, err = format.Source(fmt.Appendf(nil, "%s\n\npackage %s\n\n%s\n%s", w.pkg.constraint, w.pkg.name, n.importBlock(), function))
	return test, source, err
}

// world returns the fields of the fixture that say what its world is, and the statements that they need.
func (w *writer) world(n *names) (preamble, fields string) {
	if w.Test == "" {
		preamble = fmt.Sprintf("all := %s.All()\ni := %s.IndexFunc(all, func(s *%s.Scenario) bool { return s.ID == %q })\n",
			n.use(module.Path+"/scenarios/builtin"), n.use("slices"), n.use(module.Path+"/scenarios"), w.Scenario.ID)
		return preamble, "Scenario: all[i],\n"
	}

	if !w.Ignores { // only the test knows which failures it ignores
		importPath, identifier := splitFunction(runtime.FuncForPC(reflect.ValueOf(w.World).Pointer()).Name())
		name, ok := n.qualified(importPath, path.Base(importPath), identifier)
		if ok {
			return "", "World: " + name + ",\n"
		}
	}
	function, subtest, _ := strings.Cut(w.Test, "/")
	fields = "Test: " + function + ",\n"
	if subtest != "" {
		fields += fmt.Sprintf("Subtest: %q,\n", subtest)
	}
	if w.Call > 0 {
		fields += fmt.Sprintf("Call: %d,\n", w.Call)
	}
	return "", fields
}

// settings returns the other fields of the fixture.
func settings(n *names, config runner.Config) string {
	var b strings.Builder
	if config.Mistake != "" {
		fmt.Fprintf(&b, "Mistake: %q,\n", config.Mistake)
	}
	if len(config.Parameters) > 0 {
		fmt.Fprintf(&b, "Parameters: %#v,\n", config.Parameters)
	}
	if config.Choices != choice.Calm(0).Mode() {
		fmt.Fprintf(&b, "Choices: %q,\n", config.Choices)
	}
	if !config.Choices.Benign {
		fmt.Fprintf(&b, "Seed: %d,\n", config.Seed)
	}
	if len(config.Overrides) > 0 {
		pkg := n.use(simPath + "/choice")
		fmt.Fprintf(&b, "Overrides: []%s.Override{\n", pkg)
		for _, o := range config.Overrides {
			fmt.Fprintf(&b, "{Key: %s.Key{Domain: %q, Subject: %q, Index: %d}, Value: %d},\n", pkg, o.Domain, o.Subject, o.Index, o.Value)
		}
		b.WriteString("},\n")
	}
	if len(config.Plan) > 0 {
		var entries []string
		for _, entry := range config.Plan {
			entries = append(entries, "\t\t\t"+entryText(entry))
		}
		fmt.Fprintf(&b, "Plan: `[\n%s\n\t\t]`,\n", strings.Join(entries, ",\n"))
	}
	if config.KeepLimits {
		b.WriteString("KeepLimits: true, // only what the Setup allows\n")
	}
	return b.String()
}

// entryText returns an entry of a plan as JSON that can stand between backquotes. JSON escapes the other characters that
// a file of Go can't have.
func entryText(entry faults.Entry) string {
	text, _ := entry.MarshalJSON() // the entry has been read from JSON, or can be saved as that
	return strings.NewReplacer("`", `\u0060`, "\ufeff", `\ufeff`).Replace(string(text))
}

// function returns the script as a function literal.
func (t *transcript) function() string {
	var b strings.Builder
	fmt.Fprintf(&b, "func(s *%s.Script) {\n", t.use(simPath))
	const perLine = 3
	for nodes := range slices.Chunk(slices.SortedFunc(slices.Values(t.nodes), t.byAddress), perLine) {
		var variables, values []string
		for _, node := range nodes {
			variables, values = append(variables, t.variables[node]), append(values, t.address(node))
		}
		fmt.Fprintf(&b, "%s := %s\n", strings.Join(variables, ", "), strings.Join(values, ", "))
	}
	b.WriteString("\n// A fix may prevent any call below. If the run holds, the test searches for the failure near this script.\ns.MayRefuse()\n\n")
	for rest := t.linesWithVariables(); len(rest) > 0; {
		times := 1
		for times < len(rest) && rest[times] == rest[0] {
			times++
		}
		const fewestForLoop = 4
		if times < fewestForLoop {
			times = 1
			b.WriteString(rest[0] + "\n")
		} else {
			fmt.Fprintf(&b, "for range %d {\n%s\n}\n", times, rest[0])
		}
		rest = rest[times:]
	}
	return b.String() + "}"
}

// address returns the expression for the address of a node.
func (t *transcript) address(node string) string {
	if hasSecret(node) {
		return fmt.Sprintf("%s.NodeID(%d)", t.use(simPath), t.script.Node(node))
	}
	return fmt.Sprintf("s.Node(%q)", node)
}

// byAddress compares the names of two nodes.
func (t *transcript) byAddress(a, b string) int {
	return cmp.Compare(t.script.Node(a), t.script.Node(b))
}

// importBlock returns the imports, with those of the standard library first.
func (n *names) importBlock() string {
	var standard, others string
	for _, importPath := range slices.Sorted(maps.Keys(n.imports)) {
		line := strconv.Quote(importPath) + "\n"
		if n.imports[importPath] != path.Base(importPath) || !strings.HasPrefix(importPath, module.Path) && strings.Contains(importPath, "/") {
			line = n.imports[importPath] + " " + line // the name of a package need not be the end of its path
		}
		first, _, _ := strings.Cut(importPath, "/")
		if strings.Contains(first, ".") {
			others += line
		} else {
			standard += line
		}
	}
	return "import (\n" + standard + "\n" + others + ")\n"
}

// ofReport matches what refers to the steps and times of the report in the text of a needed fault. The script has others.
var ofReport = regexp.MustCompile(`^(at|until|from \S+ to) \S+: |(,? until|, and restarts at| at) [\d.]+[µnm]?s\b| \(see (step|the marks) [^)]*\)$`)

// neededFault begins the comment on such a fault.
const neededFault = "Needed fault: "

func neededText(needed explain.Needed) string {
	var parts []string
	for part := range strings.SplitSeq(redact.Text(needed.Text), ";\n") {
		parts = append(parts, ofReport.ReplaceAllString(part, ""))
	}
	return strings.Join(parts, "; ") + "."
}
