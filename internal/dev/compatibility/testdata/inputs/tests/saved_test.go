package tests

import "testing"

func TestSaved(t *testing.T) {
	t.Run("saved.repro.json", func(t *testing.T) { t.Error("the saved run fails") })
}
