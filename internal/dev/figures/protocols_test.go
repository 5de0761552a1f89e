package main

import (
	"path/filepath"
	"testing"

	"seedbed.example/scenarios/builtin"
)

func TestEveryScenarioHasAProtocolPackage(t *testing.T) {
	protocols := filepath.Join("..", "..", "..", "protocols")
	for _, s := range builtin.All() {
		code, comments, err := protocolLines(protocols, s.ID)
		if err != nil || code < 300 || comments < 50 {
			t.Errorf("%s: %d lines of code, %d of comments, %v", s.ID, code, comments, err)
		}
	}
	if _, _, err := protocolLines(protocols, "twophasecommit"); err == nil {
		t.Error("lines were counted for a protocol that does not exist")
	}
}
