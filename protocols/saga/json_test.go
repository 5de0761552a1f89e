package saga

import (
	"testing"

	"seedbed.example/internal/dev/protocoltest"
)

func TestChangesAndSnapshotsAreThoseOfEncodingJSON(t *testing.T) {
	protocoltest.CheckJSON(t, (*Saga).code)
	protocoltest.CheckJSON(t, codeSagas)
	protocoltest.CheckJSON(t, (*Ledger).code)
}
