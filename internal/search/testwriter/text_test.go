package testwriter

import (
	"fmt"
	"go/ast"
	"go/build/constraint"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// texts are all that a user's system can put into a written test.
type texts struct {
	sender, receiver, value, kind, purpose, log, checker, message, subtest, parameter string
}

var plainTexts = texts{"a", "b", "value", "kind", "luck", "log", "order", "out of order", "sub", "p"}

type (
	letter struct{ Text string }
	sealed struct{ kind string }
)

func (m sealed) MessageKind() string { return m.kind }

// An actor calls a function at its start, and one for each message.
type actor struct {
	start   func(sim.Env)
	receive func(sim.Env, sim.Message)
	env     sim.Env
}

func (a *actor) Start(env sim.Env) {
	a.env = env
	a.start(env)
}

func (a *actor) Receive(_ sim.NodeID, m sim.Message) { a.receive(a.env, m) }

// reordering returns a world in which a node sends some messages. The receiver fails if it gets the last ones in reverse
// order before the first, and then draws the number 7.
func reordering(x texts, messages ...sim.Message) *runner.Scenario {
	s := runner.New("reordering", func(w *sim.World) runner.Setup {
		send := func(env sim.Env) {
			for _, m := range messages {
				env.Send(2, m)
			}
		}
		got, inReverse := 0, true
		receive := func(env sim.Env, m sim.Message) {
			got++
			env.Log("%s", x.log)
			inReverse = inReverse && fmt.Sprintf("%#v", m) == fmt.Sprintf("%#v", messages[len(messages)-got])
			if inReverse && got == len(messages)-1 && (x.purpose == "" || env.Rand(x.purpose).N(1<<40) == 7) {
				w.Violate(x.checker, "", "%s", x.message)
			}
		}
		w.AddNode(x.sender, func() sim.Node {
			return &actor{start: func(env sim.Env) { env.After(time.Millisecond, func() { send(env) }) }}
		})
		w.AddNode(x.receiver, func() sim.Node { return &actor{start: func(sim.Env) {}, receive: receive} })
		return runner.Setup{Faults: "network", Span: time.Second}
	})
	s.Parameters = append(s.Parameters, runner.Parameter{ID: "note", Default: "none", OneOf: []string{"none", x.parameter}})
	return s
}

// written returns the test for the failure of such a world. It is a part of the package in a new directory.
func written(t *testing.T, x texts, plan faults.Plan, messages ...sim.Message) (source string, err error) {
	t.Helper()
	s := reordering(x, messages...)
	config := runner.Config{Plan: faults.Plan{}, Choices: choice.Calm(0).Mode(), Steps: &steplist.List{Observe: true}}
	observed, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	inOrder := steplist.StepsOf(conduct.Of(observed.World).Taken())
	steps := inOrder[:1:1] // the timer
	for i := len(inOrder) - 1; i > 1; i-- {
		step := inOrder[i]
		step.Draws = []steplist.Draw{{Domain: "rand", Subject: x.receiver + " " + x.purpose, Value: 7}}
		steps = append(steps, step)
	}
	config.Steps, config.Record, config.Plan = &steplist.List{Steps: steps}, true, append(config.Plan, plan...)
	config.Parameters = map[string]string{"note": x.parameter}
	failure, err := s.Run(t.Context(), config)
	if err != nil || failure.Verdict != checkers.Violated {
		t.Fatalf("%+q: the run does not fail, with the error %v", x, err)
	}

	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "world_test.go"), []byte(worldFile), 0o666); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, "new_test.go")
	_, err = Write(t.Context(), Request{
		Scenario: s, Failure: failure, Path: path, ImportPath: "seedbed.example/internal/search/testwriter",
		Test: "TestWorld/" + x.subtest, World: func() {}, Stated: config.Parameters,
	})
	data, _ := os.ReadFile(path) // it is missing after an error
	return string(data), err
}

// worldFile declares what a written test refers to.
const worldFile = `package testwriter

import "testing"

type (
	letter struct{ Text string }
	sealed struct{}
	login struct{}
	pair struct{}
	nested struct{}
	discreet struct{}
	card struct{}
)

func TestWorld(*testing.T) {}
`

// awkward are pieces of text that could end a comment or a literal, or mean something to a tool.
var awkward = []string{
	"\n", "\r", "\r\n", "\t", " ", "`", `"`, `\`, "'", "*/", "/*", "//", "\x00", "\ufeff", "\xff", "\xc3", "\u2028", "\u0085", "\u202e",
	"\n//go:build never\n", "\n//go:linkname x y\n", "\n//line other.go:1\n", "/*line other.go:1*/", "\n// +build never\n", " +build never ",
	" go:build never //go:build never", "%s", "%d", "%!", "%[9]v", "\nfunc init() { injected() }\n", `"); injected("`, "`+injected()+`",
	"}", "type", "nil", "s", "9", "ß", strings.Repeat("w", 107) + " ",
}

// awkwardTest returns the test that is written for the awkward texts of a seed.
func awkwardTest(t *testing.T, seed uint64) string {
	t.Helper()
	draw := choice.NewStream(choice.Seed(seed), "test", "texts")
	text := func(most uint64) string {
		var b strings.Builder
		for range 1 + draw.N(most) {
			b.WriteString(awkward[draw.N(uint64(len(awkward)))])
		}
		return b.String()
	}
	x := texts{text(3) + "1", text(3) + "2", text(2), text(3), text(3), text(6), text(2), text(12), text(3), text(3)}
	return testWith(t, x)
}

func testWith(t *testing.T, x texts) string {
	t.Helper()
	slow := faults.Entry{At: 900 * time.Millisecond, Fault: faults.Loss{Rate: choice.Always, Kinds: []string{x.kind}}}
	source, err := written(t, x, faults.Plan{slow}, letter{"first"}, letter{x.value}, sealed{x.kind})
	if err != nil {
		t.Fatalf("%+q: %v", x, err)
	}
	return source
}

var directive = regexp.MustCompile(`^(//\S|/\*|//\s*go:)`)

// syntaxOf returns the structure of a file, without its names and literals. It fails the test if a comment is a directive.
func syntaxOf(t *testing.T, source string) string {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), "new_test.go", source, parser.ParseComments)
	if err != nil {
		t.Fatalf("%v:\n%s", err, source)
	}
	for _, group := range file.Comments {
		for _, line := range group.List {
			if directive.MatchString(line.Text) || constraint.IsPlusBuild(line.Text) {
				t.Errorf("%q is a directive:\n%s", line.Text, source)
			}
		}
	}
	var structure strings.Builder
	ast.Inspect(file, func(node ast.Node) bool {
		if _, ok := node.(*ast.CommentGroup); ok {
			return false
		}
		fmt.Fprintf(&structure, "%T ", node)
		return true
	})
	return structure.String()
}

type (
	login struct {
		Password, Repeated string
		Attempt            int
	}
	pair   struct{ Name, Value string }
	nested struct {
		Copy     string
		Settings map[string]string
	}
	discreet struct{ Word string }
	card     struct{ CVV int }
)

func (discreet) String() string { return "discreet" }

func TestNoSecretIsWritten(t *testing.T) {
	const secret, withName = "hunter2", "password=hunter2"
	plain := plainTexts
	plain.purpose = ""
	check := func(what string, source string, err error, want string) {
		t.Helper()
		if err != nil || strings.Contains(strings.ToLower(source), secret) || !strings.Contains(source, want) {
			t.Errorf("%s: got %v, want %s and no secret:\n%s", what, err, want, source)
		}
	}
	for _, test := range []struct {
		first, second sim.Message
		want          string
	}{
		{login{"a", "a", 1}, login{secret, secret, 2}, "m.Attempt == 2"},
		{&login{"a", "a", 1}, &login{secret, "a", 1}, ".Newest()"},
		{letter{"a"}, letter{"postgres://me:" + secret + "@db"}, ".Newest()"},
		{nested{}, nested{secret, map[string]string{"password": secret}}, ".Newest()"},
		{discreet{"a"}, discreet{secret}, ".Newest()"},
		{card{123}, card{456}, ".Newest()"},
		{sealed{"a"}, sealed{withName}, ".Newest()"},
	} {
		source, err := written(t, plain, nil, test.first, test.second)
		check(fmt.Sprintf("%#v", test.second), source, err, test.want)
	}

	for name, change := range map[string]func(*texts){
		"a node":      func(x *texts) { x.receiver = withName },
		"a log":       func(x *texts) { x.log = withName },
		"a violation": func(x *texts) { x.message = "-----BEGIN PRIVATE KEY----- " + secret + "\n-----END PRIVATE KEY-----" },
		"a parameter": func(x *texts) { x.parameter = withName },
	} {
		x := plain
		change(&x)
		source, err := written(t, x, nil, letter{"a"}, letter{"b"})
		check(name, source, err, "s.Deliver(")
	}
	loss := faults.Entry{At: 900 * time.Millisecond, Fault: faults.Loss{Rate: choice.Always, Kinds: []string{withName}}}
	source, err := written(t, plain, faults.Plan{loss}, letter{"a"}, letter{"b"})
	check("a plan", source, err, "s.Deliver(")
}

func TestNothingIsWrittenIfItNeedsASecret(t *testing.T) {
	for name, change := range map[string]func(*texts){
		"a subtest":       func(x *texts) { x.subtest = "password=hunter2" },
		"a random number": func(x *texts) { x.purpose = "password=hunter2" },
	} {
		x := plainTexts
		change(&x)
		source, err := written(t, x, nil, letter{"a"}, letter{"b"})
		if err == nil || source != "" || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%s: got %v:\n%s", name, err, source)
		}
	}
}

func TestMessageIsNotSelectedByTheValueBesideASecretKey(t *testing.T) {
	plain := plainTexts
	plain.purpose = ""
	source, err := written(t, plain, nil, pair{"password", "a"}, pair{"password", "b"})
	if err != nil || !strings.Contains(source, ".Newest()") {
		t.Errorf("got %v:\n%s", err, source)
	}
}
