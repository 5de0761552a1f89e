package disk

import (
	"testing"

	"seedbed.example/internal/dev/slow"
)

// Learners get worlds_test.go and run all of its seeds. They don't get this file.
func TestMain(m *testing.M) {
	slow.DefaultFlag("test.short", "true")
	m.Run()
}
