package sketch_test

import (
	"testing"

	"seedbed.example/internal/plugin/record/sketch"
)

func TestFieldsFitOnACard(t *testing.T) {
	var s sketch.Sketch
	s.Short("task", "%s", "append x to a list with a very long name")
	s.List("backups", nil)
	s.List("backups", []string{"node 1", "node 2", "node 3", "node 4"})
	s.List("backups", []string{"a server whose name alone is too long"})
	s.Values("values", map[string]string{"y": "B", "x": "A"})
	s.Values("values", map[string]string{"x": "1.11.21.31.41.51.61.71.8"})
	for i, want := range []string{
		"append x to a list with…", "none", "node 1, 3 more", "a server whose name …", `x = "A", y = "B"`, `x = "…1.41.51.61.71.8"`,
	} {
		if got := s.Parts[i].Content; got != want {
			t.Errorf("field %d is %q, want %q", i+1, got, want)
		}
	}
}
