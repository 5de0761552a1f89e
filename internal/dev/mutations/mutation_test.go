package main

import (
	"path/filepath"
	"testing"
)

func TestTableFitsTheCode(t *testing.T) {
	const root = "../../.."
	names := make(map[string]bool)
	for _, m := range table {
		if _, err := m.apply(root); err != nil {
			t.Errorf("%s: %v", m.name, err)
		}
		if names[m.name] || m.old == m.new || len(m.expected) == 0 {
			t.Errorf("%s: want a name of its own, a change, and tests that notice it", m.name)
		}
		names[m.name] = true
		for _, expected := range m.expected {
			if files, _ := filepath.Glob(filepath.Join(root, expected.dir, "*_test.go")); len(files) == 0 {
				t.Errorf("%s: %s has no tests", m.name, expected.dir)
			}
		}
	}
}
