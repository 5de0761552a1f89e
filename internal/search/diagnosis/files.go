package diagnosis

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"seedbed.example/internal/realcode/startup"
)

// Every program misses some files, and most do not matter. This file picks those that tell something.

func (x *examination) missingFilesOf(n *startup.Node) []problem {
	said := x.saidBy(n) + x.answersFrom(n)
	program := missingProgram(said)
	if program != "" {
		return []problem{{
			what: "wants to start the program " + program + ", but a machine can't start other programs",
			remedy: "turn that feature off with " + field(n, "Args or Env") + ". Another Go program can run on a machine of " +
				"its own, with World.Program.",
		}}
	}

	const most = 5 // a program may name all the places in which it has looked
	var problems []problem
	named := namedFiles(n, said)
	for _, f := range named[max(len(named)-most, 0):] {
		problems = append(problems, fileProblem(n, f, ""))
	}
	if len(problems) > 0 {
		return problems
	}

	last, when := x.lastFile(n)
	for _, f := range stillMissing(n) {
		if f.Path == last {
			return []problem{fileProblem(n, f, when)}
		}
	}
	return nil
}

// lastFile returns the missing file at which a program has given up or got stuck, or "", and words that say which.
func (x *examination) lastFile(n *startup.Node) (name, when string) {
	switch {
	case x.hasServed(n) || n.MayExit || n.Client:
		return "", ""
	case x.panics(n):
		return n.LastFile, ", shortly before it panics"
	case x.keepsExiting(n) || n.Lives.Brief != nil:
		return n.FatalFile, ", shortly before it exits"
	case x.hangs(n):
		return n.LastFile, ", and has got no further since"
	}
	return "", ""
}

// answersFrom returns the texts of the errors with which a server has answered requests.
func (x *examination) answersFrom(n *startup.Node) (text string) {
	for _, p := range x.callers(n) {
		for _, r := range failedRequests(p) {
			text += "\n" + r.Body
		}
	}
	return text
}

// stillMissing returns the missing files of a program, without those that it has made afterwards.
func stillMissing(n *startup.Node) []startup.File {
	return slices.DeleteFunc(slices.Clone(n.Files), func(f startup.File) bool { return exists(n, f.Path) })
}

func exists(n *startup.Node, name string) bool {
	node := n.Root
	for element := range strings.SplitSeq(strings.TrimPrefix(name, "/"), "/") {
		if node == nil || element == "" {
			break
		}
		node = node.Entry(element)
	}
	return node != nil && node.Mode.Type() != fs.ModeSymlink // a link was missed because it leads nowhere
}

// namedFiles returns the missing files that a text mentions.
func namedFiles(n *startup.Node, text string) []startup.File {
	words := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(" \t\n\"'`:,;=()[]{}\\", r) })
	return slices.DeleteFunc(stillMissing(n), func(f startup.File) bool {
		return !slices.ContainsFunc(words, func(word string) bool { return refersTo(strings.TrimRight(word, "."), f.Path) })
	})
}

// refersTo reports whether a word is a path, or its end. A plain word such as "data" is too likely to mean something else.
func refersTo(word, name string) bool {
	return strings.ContainsAny(word, "/.") && strings.HasSuffix(name, path.Join("/", word))
}

// fileProblem describes a missing file. When says why it seems to matter, or is "" if the program has named it.
func fileProblem(n *startup.Node, f startup.File, when string) problem {
	directory := path.Dir(f.Path)
	if f.Creates && !exists(n, directory) {
		return problem{
			what: fmt.Sprintf("can't create %s, because the directory %s is missing%s", f.Path, directory, when),
			remedy: fmt.Sprintf("add the directory to %s, as in fstest.MapFS{%q: {Mode: fs.ModeDir}}.",
				field(n, "Files"), directory[1:]),
		}
	}
	p := problem{
		what:   "does not find " + f.Path + when,
		remedy: fmt.Sprintf("add it to %s, as in fstest.MapFS{%q: {Data: data}}", field(n, "Files"), f.Path[1:]),
	}
	if path.Ext(f.Path) == "" {
		p.remedy += ", or with {Mode: fs.ModeDir} if it is a directory"
	}
	p.remedy += "."
	if strings.HasPrefix(f.Path, "/usr/share/zoneinfo/") {
		p.remedy = "correct the name of the time zone. A machine has all that Go knows."
	}
	return p
}

// missingProgram returns the program that package os/exec has not found, or "". It does without package regexp, whose
// pools a worker must not use while another one copies the package variables for a machine.
func missingProgram(output string) string {
	output = strings.ReplaceAll(output, `\"`, `"`) // the log may be JSON
	for _, around := range [][2]string{{`exec: "`, `": executable file not found`}, {"fork/exec ", ": no such file"}} {
		for line := range strings.Lines(output) {
			_, rest, begins := strings.Cut(line, around[0])
			name, _, ends := strings.Cut(rest, around[1])
			if begins && ends {
				return name
			}
		}
	}
	return ""
}
