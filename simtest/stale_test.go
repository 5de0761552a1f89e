package simtest

import (
	"os"
	"strings"
	"testing"
)

// table is the toy of testdata/script/renamed.txt. It has a group with a parallel subtest for each word of TOY_ROWS.
func table(t *testing.T) {
	t.Run(os.Getenv("TOY_GROUP"), func(t *testing.T) {
		for row := range strings.FieldsSeq(os.Getenv("TOY_ROWS")) {
			if row == "stop" {
				t.Skip("the other rows need a server")
			}
			if row == "long" && testing.Short() {
				continue
			}
			t.Run(row, func(t *testing.T) {
				t.Parallel()
				switch row {
				case os.Getenv("TOY_SKIPS"):
					t.Skip("this row needs a server")
				case "broken":
					t.Fatal("this row fails")
				}
				Run(t, 20, unsyncedWorld)
			})
		}
	})
}
