//go:build linux

package outside

import (
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
)

// quickRecipes are for the commands of the course that take a fraction of a second. The tests of internal/teach/claims
// check what the course says about saved runs, and those of internal/teach/compare the figures of comparisons.
var quickRecipes = []recipe{
	{"seedbed view claim:*", viewsPage(1, "Reproduced: the run is the same as the saved one")},
	{"seedbed view claim:* --correct", viewsPage(0, "Without injected bug .* this run holds")},
	{"seedbed replay claim:* --explain", exits(1, "needed fault F1")},
	{"seedbed replay FILE --explain", withFailure(exits(1, "needed fault F1"))},
	{"seedbed replay FILE --postmortem report.md", withFailure(writesPostMortem)},
	{"seedbed replay repros/FILE --postmortem report.md", replacing("repros/", "", withFailure(writesPostMortem))},
	// losesBroadcast also runs these two with a file of Maelstrom.
	{"seedbed replay FILE", withFailure(exits(1, "Reproduced"))},
	{"seedbed view FILE", withFailure(viewsPage(1, "Reproduced"))},
	{"seedbed list", exits(0, "raft", "paxos")},
	{"seedbed list raft", exits(0, "Parameters", `raft\.staleLeaderRead`)},
	{"seedbed learn", exits(0, "A message is not a promise", "c1", "c6c")},
	{"seedbed run service --trace run.otlp.json", writes("run.otlp.json", "resourceSpans")},
	{"seedbed run service --trace run.prom", writes("run.prom", "# TYPE")},

	// The text only names these commands.
	{"seedbed compare", exits(0, "cap", "pacelc")},
	{"seedbed compare NAME", replacing("NAME", "migration", exits(0, "dual writes"))},
	{"seedbed maelstrom test", replacing("test", "test --help", exits(0, "--node-count"))},
}

// slowRecipes are for the commands that search or build.
var slowRecipes = []recipe{
	{"seedbed compare *", exits(0)},
	{"seedbed hunt * --mistake *", findsFailure},
	{"seedbed hunt raft --seeds 5000", replacing("5000", "100", exits(0, "raft: holds"))},
	{"seedbed hunt * --seeds *", exits(0, ": holds")},

	{"seedbed hunt service --faults calm --seeds 100", exits(0, "service: holds")},
	{"seedbed hunt service --faults plan.json --seeds 100", withPlan(exits(0, "service: holds"))},
	{"seedbed hunt service --faults plan.json --seeds 100 --mistake service.retryStorm", withPlan(findsFailure)},
	{"seedbed hunt service --seeds 1000 --mistake service.neverHalfOpens", findsFailure},

	{"seedbed learn prepare", exits(0, "ready: lessons", "ready: playground", "ready: race detector", "!not ready")},
	{"seedbed learn start *", startsLesson},
	{"seedbed learn check", checksLesson},
	{"seedbed learn grade 1 submissions --from 731000", gradesLesson},
	{"seedbed learn grade ./register submissions", gradesOwnExercise},
	{"seedbed learn archive seedbed.zip", writesArchive},
	// The port may be taken, and a test must not serve to the whole network.
	{"seedbed serve", replacing("serve", "serve --address 127.0.0.1:0", serves)},
	{"seedbed serve --address :8080", replacing(":8080", "127.0.0.1:0", serves)},

	{"seedbed maelstrom test -w broadcast --bin . --node-count 5 --time-limit 20 --rate 10 --nemesis partition",
		losesBroadcast},
	{"seedbed maelstrom test -w echo --bin ./echo.py --node-count 1 --time-limit 10", echoes("")},
	{"seedbed maelstrom test -w echo --bin target/release/echo --node-count 1 --time-limit 10",
		echoes("mkdir -p target/release; rustc --edition 2021 -o target/release/echo echo.rs")},
	{"go install", installsNode},

	{"go test", testsLinkedDirectories},

	{"seedbed test", replacing("test", "test --help", exits(0, "-keep-going"))}, // the text only names it
	{"seedbed test -seeds 500 -keep-going -leaks=ignore -plain=false", searchesLab},
	{"seedbed test -plain=false", replaysLab},
}

// exits runs a command as it is written: see the function run.
func exits(code int, patterns ...string) commandTest {
	return func(t *testing.T, dir, command string) { run(t, dir, command, code, patterns...) }
}

// replacing changes a word of a command before it is tested.
func replacing(old, new string, test commandTest) commandTest {
	return func(t *testing.T, dir, command string) { test(t, dir, strings.Replace(command, old, new, 1)) }
}

// withFailure makes FILE a repro file.
func withFailure(test commandTest) commandTest {
	return func(t *testing.T, dir, command string) {
		write(t, filepath.Join(dir, "FILE"), read(t, clone()+"/internal/teach/claims/runs/stale-leader.json"))
		test(t, dir, command)
	}
}

// withPlan saves the plan of the worked example as plan.json.
func withPlan(test commandTest) commandTest {
	return func(t *testing.T, dir, command string) {
		firstBlock := fenced.FindStringSubmatch(read(t, clone()+"/docs/course/worked-examples.md"))
		write(t, filepath.Join(dir, "plan.json"), firstBlock[2])
		test(t, dir, command)
	}
}

// writes is for a command that writes a file with a text.
func writes(file, text string) commandTest {
	return func(t *testing.T, dir, command string) {
		run(t, dir, command, 0)
		run(t, dir, "cat "+file, 0, regexp.QuoteMeta(text))
	}
}

func writesPostMortem(t *testing.T, dir, command string) {
	run(t, dir, command, 1)
	run(t, dir, "cat report.md", 0, "(?i)impact", "(?i)timeline", "isolate node 3")
}

// viewsPage is for the view command, which opens no browser without a terminal.
func viewsPage(code int, pattern string) commandTest {
	return func(t *testing.T, dir, command string) {
		run(t, dir, "TMPDIR=. "+command, code, pattern, "Page:")
		run(t, dir, "grep -l '<html' *.html", 0)
	}
}

func findsFailure(t *testing.T, dir, command string) {
	run(t, dir, command, 1, ": violated")
	run(t, dir, "seedbed replay repros/*", 1, "Reproduced")
}

func serves(t *testing.T, _, command string) { getPage(t, command) }

func startsLesson(t *testing.T, dir, command string) {
	run(t, dir, command, 0, "learn check")
	run(t, dir, "cd lessons; go build -o /dev/null ./...", 0)
}

// checksLesson checks the code with which a lesson and a challenge begin. It is wrong.
func checksLesson(t *testing.T, dir, command string) {
	run(t, dir, "seedbed learn start 1; "+command, 1, "passes in the world", "FAILS in the world")
	run(t, dir, "seedbed learn start c1; "+command, 1, "echo")
}

func gradesLesson(t *testing.T, dir, command string) {
	run(t, dir, "seedbed learn start 1; mkdir submissions; cp -r lessons submissions/ana; "+command, 1,
		`ana +fail .*seed 731\d\d\d`)
}

// gradesOwnExercise makes an exercise of the first test of the guide. The wrong submission reads another file.
func gradesOwnExercise(t *testing.T, dir, command string) {
	run(t, dir, "SEEDBED='"+clone()+`'
		cp -r "$SEEDBED/examples/register" .
		mkdir submissions
		cp register/register.go submissions/ana.go
		sed 's/Open("value")/Open("other")/' register/register.go >submissions/ben.go
		cd register
		go mod init example.com/register
		go mod edit -require seedbed.example@v0.0.0 -replace seedbed.example="$SEEDBED"
		go mod tidy`, 0)
	run(t, dir, command, 1, `ana.go +pass`, `ben.go +fail .*TestRegister: seed \d+: linearizability`)
}

func writesArchive(t *testing.T, dir, command string) {
	// An archive has the files that git tracks. The other tests expect a copy that is no repository.
	t.Cleanup(func() {
		if err := os.RemoveAll(filepath.Join(clone(), ".git")); err != nil {
			t.Error(err)
		}
	})
	run(t, clone(), "git init -q; git add .", 0)

	// Each other platform would take minutes to build.
	run(t, dir, command+" --platforms linux/"+runtime.GOARCH, 0)
	run(t, dir, "python3 -m zipfile -l seedbed.zip", 0, `START\.txt`, "bin/seedbed-linux", "playground")
}

// copySolutions copies nodes for Maelstrom in three languages to a directory.
func copySolutions(t *testing.T, dir string) {
	if err := os.CopyFS(dir, os.DirFS("testdata/glomers")); err != nil {
		t.Fatal(err)
	}
}

func losesBroadcast(t *testing.T, dir, command string) {
	copySolutions(t, dir)
	run(t, dir, "go mod init example.com/glomers", 0)
	run(t, dir, command, 1, `"set-full" failed: lost: n\d had the message \d+, but n\d still lacks it`, "What happened:", "LOST")
	run(t, dir, "seedbed replay repros/*", 1, "Reproduced")
	viewsPage(1, "Reproduced")(t, dir, "seedbed view repros/*")
}

// installsNode checks that Seedbed finds the source of a node that is given as an installed binary.
func installsNode(t *testing.T, dir, command string) {
	copySolutions(t, dir)
	run(t, dir, "go mod init example.com/glomers; GOBIN=$PWD/bin "+command, 0)
	// The node has no bug that shows without a partition.
	const test = "seedbed maelstrom test -w broadcast --bin bin/glomers --node-count 2 --time-limit 5 --seeds 2"
	run(t, dir, test, 0, "broadcast: holds")
}

// echoes tests a correct node of the workload echo, after a script has built it.
func echoes(build string) commandTest {
	return func(t *testing.T, dir, command string) {
		copySolutions(t, dir)
		run(t, dir, build+"\n"+command, 0, "echo: holds")
	}
}

// testsLinkedDirectories runs go test where the table of topics says to.
func testsLinkedDirectories(t *testing.T, _, command string) {
	tests := map[string]commandTest{
		"examples/transactions": exits(0, "ok"),
		"examples/logstore":     exits(1, "log corrupt"), // its library has a bug
		// Other parts of .ci/slow run all tests of these two with all seeds.
		"integrations/grpc":   replacing("go test", "SEEDBED_SEEDS=20 go test", exits(0, "ok")),
		"integrations/stores": replacing("go test", "SEEDBED_SEEDS=20 go test -run TestBbolt", exits(0, "ok")),
	}
	link := regexp.MustCompile(`\]\(\.\./\.\./([\w/]+)\)`)
	for line := range strings.Lines(read(t, clone()+"/docs/course/topics.md")) {
		_, places, _ := strings.Cut(line, "`"+command+"` in ")
		for _, match := range link.FindAllStringSubmatch(places, -1) {
			t.Run(match[1], func(t *testing.T) {
				test := tests[match[1]]
				if test == nil {
					t.Fatal("no test knows this directory")
				}
				test(t, filepath.Join(clone(), match[1]), command)
			})
			delete(tests, match[1])
		}
	}
	for dir := range tests {
		t.Errorf("the table of topics does not link to %s", dir)
	}
}
