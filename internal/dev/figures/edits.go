package main

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// An edit is an everyday change of the code that neither adds nor fixes a bug.
type edit struct {
	what     string
	file     string // in protocols/raft; "" for all files of the module
	old, new string
}

// edits change the Raft implementation.
var edits = []edit{
	{"an extra log line", "election.go",
		"	n.env.Role(\"leader of term %d\", n.currentTerm)\n",
		"	n.env.Role(\"leader of term %d\", n.currentTerm)\n	n.env.Log(\"the log ends at %d\", n.log.LastIndex())\n"},
	{"a new timer that fires every 10 ms", "node.go",
		"Reading)\n	}\n	n.resetElectionTimer()\n}\n",
		"Reading)\n	}\n	n.resetElectionTimer()\n	var metrics sim.Timer\n	metrics = env.NewTimer(func() { metrics.Reset(10 * time.Millisecond) })\n	metrics.Reset(10 * time.Millisecond)\n}\n"},
	{"a renamed message", "", "RequestVoteReply", "VoteReply"},
	{"reordered sends: from the last follower to the first", "replication.go",
		"	for _, p := range n.progress {\n		if p != nil {\n			n.sendTo(p, heartbeat)\n		}\n	}\n",
		"	for i := range n.progress {\n		if p := n.progress[len(n.progress)-1-i]; p != nil {\n			n.sendTo(p, heartbeat)\n		}\n	}\n"},
	{"a new message to every follower at each heartbeat, which followers ignore", "replication.go",
		"	n.nextRound()\n	for _, p := range n.progress {\n		if p == nil {\n			continue\n		}\n",
		"	n.nextRound()\n	for _, p := range n.progress {\n		if p == nil {\n			continue\n		}\n		type Statistics struct{}\n		n.env.Send(p.id, &Statistics{})\n"},
	{"a new random stream, drawn from at every boot", "node.go",
		"	n.jitter = env.Rand(\"election timeout\")\n",
		"	n.jitter = env.Rand(\"election timeout\")\n	env.Rand(\"trace sampling\").N(1000)\n"},
	{"a new file, written at every boot", "node.go",
		"	n.jitter = env.Rand(\"election timeout\")\n",
		"	n.jitter = env.Rand(\"election timeout\")\n" +
			"	if file, err := env.Disk().Create(\"version\"); err == nil {\n" +
			"		file.Write([]byte(\"2\"))\n		file.Sync()\n	}\n"},
	{"larger messages: a new field in every AppendEntries", "messages.go",
		"	size := 64\n", "	size := 80\n"},
	{"a shorter batch delay before a flush", "node.go",
		"	o.BatchDelay = cmp.Or(o.BatchDelay, 500*time.Microsecond)\n", "	o.BatchDelay = cmp.Or(o.BatchDelay, 400*time.Microsecond)\n"},
	{"more frequent heartbeats", "node.go",
		"	o.Heartbeat = cmp.Or(o.Heartbeat, o.ElectionTimeout/3)\n", "	o.Heartbeat = cmp.Or(o.Heartbeat, o.ElectionTimeout/4)\n"},
}

// apply makes the edit in a copy of the module at root.
func (e *edit) apply(root string) error {
	if e.file != "" {
		return replace(filepath.Join(root, "protocols", "raft", e.file), e.old, e.new)
	}
	return filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || filepath.Ext(path) != ".go" {
			return err
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		return os.WriteFile(path, []byte(strings.ReplaceAll(string(text), e.old, e.new)), 0o644)
	})
}

func replace(path, old, new string) error {
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if strings.Count(string(text), old) != 1 {
		return fmt.Errorf("%s contains this text %d times, want 1:\n%s", path, strings.Count(string(text), old), old)
	}
	return os.WriteFile(path, []byte(strings.Replace(string(text), old, new, 1)), 0o644)
}
