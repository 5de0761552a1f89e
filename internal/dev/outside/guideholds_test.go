//go:build linux && slow

package outside

import "testing"

func TestGuideToHolds(t *testing.T) {
	p := readPage(t, "docs/guides/holds.md")
	only(t, p.code(), 0)
	dir := registerModule(t)
	p.shows(t, "checked: ", p.run(t, dir, "go test", 0))

	const why = "a test has only seconds"
	run(t, dir, p.bounded(t, "SEEDBED_SEEDS=* go test", "100000", "200", why)+" -v", 0, "200 seeds hold")
	run(t, dir, p.bounded(t, "SEEDBED_FOR=* go test *", "10m", "1s", why), 0, "checked: ")
	run(t, dir, p.bounded(t, "SEEDBED_SET=* go test", "go test", "go test -short", why), 0, "checked: ")
	p.run(t, dir, "SEEDBED_STRATEGY=sweep *", 0, `all \d+ places were tried`)

	p.shows(t, "sabotage wipe", p.run(t, dir, "SEEDBED_SABOTAGE=* go test", 0, "!MISSED"))
	p.run(t, dir, "go test -cover *", 0, `coverage: [1-9]`)
	p.run(t, dir, "SEEDBED_DOCTOR=* go test", 0)
}
