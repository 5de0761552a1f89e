package course

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/teach/maelstrom"
)

//go:embed _challenge/node.go
var nodeSource []byte

// A Challenge is a stage of the exercises that follow the lessons. Its solution is a program of its own.
type Challenge struct{ maelstrom.Challenge }

// Challenges returns all stages in their order.
func Challenges() (all []Challenge) {
	for _, c := range maelstrom.Challenges() {
		all = append(all, Challenge{c})
	}
	return all
}

// Name returns a name that no lesson has, such as "c3b".
func (c Challenge) Name() string { return "c" + c.ID }

// FindChallenge returns the stage with a name, or with an ID that is not the number of a lesson.
func FindChallenge(name string) (Challenge, bool) {
	_, lesson := Find(name)
	for _, c := range Challenges() {
		if name == c.Name() || name == c.ID && !lesson {
			return c, true
		}
	}
	return Challenge{}, false
}

// requests has the types of the requests of clients, by the number of the challenge.
var requests = map[byte][]string{
	'1': {"echo"}, '2': {"generate"}, '3': {"topology", "broadcast", "read"}, '4': {"add", "read"},
	'5': {"send", "poll", "commit_offsets", "list_committed_offsets"}, '6': {"txn"},
}

// skeleton returns a program that answers each request with an empty answer.
func (c Challenge) skeleton() []byte {
	code := "package main\n\nfunc main() {\n\tn := NewNode()\n"
	for _, request := range requests[c.ID[0]] {
		code += fmt.Sprintf("\tn.Handle(%q, func(m Message) {\n\t\tn.Reply(m, Body{\"type\": %q})\n\t})\n",
			request, request+"_ok")
	}
	return []byte(code + "\tn.Run()\n}\n")
}

// Start writes the task and code into a new directory. The code is that of the latest earlier stage of the same
// challenge in a directory beside it, which Start returns, or else a skeleton. The text calls the program by a command.
func (c Challenge) Start(dir, command string) (from string, err error) {
	if _, err := os.Stat(dir); err == nil {
		return "", fmt.Errorf("%s exists already: to begin again, remove it", dir)
	}
	files := map[string][]byte{"main.go": c.skeleton(), "node.go": nodeSource}
	for _, earlier := range Challenges() {
		other := filepath.Join(filepath.Dir(dir), earlier.Name())
		if earlier.ID[0] == c.ID[0] && earlier.ID < c.ID && ProgressIn(other) != NotStarted {
			from = other
		}
	}
	if from != "" {
		clear(files)
	}
	files["README.md"] = fmt.Appendf(nil, challengeText, c.ID, c.Title,
		strings.Join(prose.Wrap(strings.Fields(c.Task), 120), "\n"), command, c.Name(), "lessons/"+c.Name(),
		strings.Join(c.Flags, " "), c.Runs, c.OverlapRuns(), strings.Join(c.OverlapFlags(), " "))
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return "", err
	}
	if from != "" {
		if err := copyStage(from, dir); err != nil { // half a copy would count as started
			return "", errors.Join(fmt.Errorf("copying %s: %w", from, err), os.RemoveAll(dir))
		}
	}
	for name, text := range files {
		err = errors.Join(err, os.WriteFile(filepath.Join(dir, name), text, 0o666))
	}
	return from, errors.Join(err, writeVersion(dir))
}

const challengeText = `# Challenge %s: %s

%s

This is a stage of Gossip Glomers (https://fly.io/dist-sys), by Fly.io and Kyle Kingsbury. Each node is a program that
reads messages as JSON from its standard input, and writes them to its standard output. Write yours in main.go. It can
use goroutines, timers and package variables like any program. node.go has Handle, Reply, Send and Call; Maelstrom's Go
library works too. Log to the standard error.

For another language, remove the Go files and write main.py, main.js, main.rs, main.c, main.cpp or a package of Cargo.
Each message is a line such as {"src": "c1", "dest": "n0", "body": {"type": "init", "msg_id": 1, ...}}. The first one
has the "node_id" and all "node_ids". Answer it with the type "init_ok", and its "msg_id" as "in_reply_to". Flush the
output after each line.

    %s learn check %s

That makes %[8]d runs with the published command of the challenge, and shrinks the first one that fails. Then it looks
for data races, in %[9]d short runs in which several requests reach a node at once. To change the flags, run it yourself
in the directory that contains lessons. For another language, leave out --race, and give --bin the script, or the
executable in .build:

    %[4]s maelstrom test --bin %[6]s --seeds %[8]d %[7]s
    %[4]s maelstrom test --bin %[6]s --seeds %[9]d --race %[10]s
`

// A Part is one of the tests that make up the check of a stage.
type Part func(context.Context) (checkers.Verdict, error)

// Check tests the code in a directory until a part does not hold, and records there whether the stage is finished.
func (c Challenge) Check(ctx context.Context, dir string, parts ...Part) (checkers.Verdict, error) {
	code, err := codeDigest(dir)
	if err != nil {
		return "", err
	}
	for _, part := range parts {
		verdict, err := part(ctx)
		if err == nil && verdict == checkers.Holds && ctx.Err() != nil { // it has made only some of its runs
			verdict, err = checkers.Unknown, ctx.Err()
		}
		if err != nil || verdict != checkers.Holds {
			return verdict, errors.Join(err, recordProgress(dir, code, false))
		}
	}
	return checkers.Holds, recordProgress(dir, code, true)
}
