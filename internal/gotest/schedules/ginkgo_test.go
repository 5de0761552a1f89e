package schedules

import (
	"slices"
	"strings"
	"testing"
)

// What each version prints with -ginkgo.v for one suite, in which a spec passes, one skips itself, and one fails.
var ginkgoOutputs = map[string]string{
	"version 1": `Running Suite: Shop
===================
Random Seed: 1
Will run 3 of 3 specs

opens (#1)
/shop/a_test.go:37
•
------------------------------
the shop 
  is closed
  /shop/a_test.go:26

S [SKIPPING] [0.000 seconds]
the shop
/shop/a_test.go:18
  is closed [It]
  /shop/a_test.go:26

  not today

  /shop/a_test.go:26
------------------------------
the shop with stock 
  sells
  /shop/a_test.go:27

• Failure [0.000 seconds]
the shop
/shop/a_test.go:18
  with stock
  /shop/a_test.go:20
    sells [It]
    /shop/a_test.go:27

    a sale is lost

    /shop/a_test.go:34
------------------------------


Summarizing 1 Failure:

[Fail] the shop with stock [It] sells 
/shop/a_test.go:34

Ran 2 of 3 Specs in 0.000 seconds
--- FAIL: TestShop (0.00s)
`,
	"version 2": `Running Suite: Shop - /shop
===========================
Random Seed: 1

Will run 3 of 3 specs
------------------------------
[BeforeSuite] 
/shop/a_test.go:16
[BeforeSuite] PASSED [0.000 seconds]
------------------------------
opens (#1) [slow]
/shop/a_test.go:37
• [0.001 seconds]
------------------------------
the shop is closed
/shop/a_test.go:26
  [SKIPPED] in [It] - /shop/a_test.go:26 @ 12/30/26 12:00:00
S [SKIPPED] [0.000 seconds]
the shop [It] is closed
/shop/a_test.go:26

  [SKIPPED] not today
  In [It] at: /shop/a_test.go:26 @ 12/30/26 12:00:00
------------------------------
the shop with stock sells
/shop/a_test.go:27
  [FAILED] in [It] - /shop/a_test.go:34 @ 12/30/26 12:00:00
• [FAILED] [0.000 seconds]
the shop with stock [It] sells
/shop/a_test.go:27

  [FAILED] a sale is lost
  In [It] at: /shop/a_test.go:34 @ 12/30/26 12:00:00
------------------------------
[AfterSuite] 
/shop/a_test.go:17
[AfterSuite] PASSED [0.000 seconds]
------------------------------

Summarizing 1 Failure:
  [FAIL] the shop with stock [It] sells
  /shop/a_test.go:34

Ran 2 of 3 Specs in 0.000 seconds
--- FAIL: TestShop (0.00s)
`,
}

func TestOutputOfGinkgoNamesItsSpecs(t *testing.T) {
	for version, output := range ginkgoOutputs {
		t.Run(version, func(t *testing.T) {
			if got := lastSpec(output); got != "the shop with stock sells" {
				t.Errorf("the spec that fails is %q", got)
			}
			untilFirstEnds, _, _ := strings.Cut(output, "•")
			if got := lastSpec(untilFirstEnds); got != "opens (#1)" {
				t.Errorf("the spec that has ended the process is %q", got)
			}
			beforeFirst, _, _ := strings.Cut(output, "opens")
			if got := lastSpec(beforeFirst); got != "" {
				t.Errorf("before the first spec, it blames %q", got)
			}
			if got := skippedSpecs(output); !slices.Equal(got, []string{"the shop is closed"}) {
				t.Errorf("those that skip themselves are %q", got)
			}
			if got := (&result{output: output}).failure(); got != "/shop/a_test.go:34" {
				t.Errorf("the failure is %q", got)
			}
			got := new(Search).evidence(output)
			if !strings.HasPrefix(got, "--- FAIL: TestShop (0.00s)\n•") || !strings.Contains(got, "a sale is lost") ||
				strings.Contains(got, "not today") {
				t.Errorf("the evidence is\n%s", got)
			}
		})
	}
}
