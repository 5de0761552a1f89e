//go:build slow

package ledger

import (
	"testing"

	"seedbed.example/simtest"
)

// The other tests try few seeds, so that they are quick. This one tries many with the same worlds.
func TestManySeeds(t *testing.T) {
	t.Run("ledger", func(t *testing.T) { simtest.Run(t, 1000, ledgerWorld) })
	t.Run("members", func(t *testing.T) { simtest.Run(t, 3000, membersWorld) })
	t.Run("clientcrash", func(t *testing.T) { simtest.Run(t, 500, clientCrashWorld) })
	t.Run("upgrade", func(t *testing.T) { simtest.Run(t, 300, worldWithoutRollback) })
	t.Run("refusals", func(t *testing.T) { simtest.Run(t, 300, refusalWorld) })
}
