package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestEveryEditApplies(t *testing.T) {
	raft := filepath.Join("..", "..", "..", "protocols", "raft")
	for i := range edits {
		e := &edits[i]
		root := t.TempDir()
		if err := os.CopyFS(filepath.Join(root, "protocols", "raft"), os.DirFS(raft)); err != nil {
			t.Fatal(err)
		}
		if err := e.apply(root); err != nil {
			t.Errorf("%s: %v", e.what, err)
			continue
		}
		file := e.file
		if file == "" {
			file = "messages.go"
		}
		text, err := os.ReadFile(filepath.Join(root, "protocols", "raft", file))
		if err != nil || !strings.Contains(string(text), e.new) {
			t.Errorf("%s: %s does not contain the new text: %v", e.what, file, err)
		}
	}
	if err := (&edit{"nothing", "node.go", "no file contains this", ""}).apply(filepath.Join("..", "..", "..")); err == nil {
		t.Error("an edit of text that does not exist succeeded")
	}
}
