//go:build long || slow

package compatibility_test

import "testing"

func TestFrozenFilesWithCodeOpen(t *testing.T) { openAll(t, buildingOpeners) }
