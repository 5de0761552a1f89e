//go:build linux && slow

package outside

import (
	"strings"
	"testing"
)

func TestServiceGuideToDependencies(t *testing.T) {
	p := readPage(t, "docs/guides/dependencies.md")
	code := only(t, p.code(), 11)
	t.Run("first example", func(t *testing.T) { followFirstExample(t, p, code[:4]) })
	t.Run("excerpts", func(t *testing.T) {
		const orders, shop = "examples/postgres/orders_test.go", "examples/postgres/cmd/orders/shop.go"
		sources := []string{orders, orders, orders, shop, "examples/redis/durability_test.go", shop, "scenarios/web/example_test.go"}
		for i, source := range sources {
			checkExcerpt(t, p, code[4+i], read(t, clone()+"/"+source))
		}
		reference := readCode(t, "docs/reference/postgres.md")
		checkExcerpt(t, reference, reference.blockWith(t, "r.booked()"), read(t, clone()+"/"+orders))
	})
	t.Run("orders", func(t *testing.T) { findBugsOfOrders(t, p) })
	t.Run("failover", func(t *testing.T) {
		dir := clone() + "/examples/postgres"
		p.shows(t, "does not serve again", p.run(t, dir, "BUG=oldprimary *", 1))
		fixed := p.bounded(t, "go tool simtest -v -run TestFailover *", "", "SEEDBED_SEEDS=20 ", "the example's own test runs all")
		run(t, dir, fixed, 0, " passes: its run holds", "20 seeds hold")
		run(t, dir, "rm -r failover/testdata", 0)
	})
}

// followFirstExample makes a module from the files of the guide, finds its bug, and fixes it as the guide says.
func followFirstExample(t *testing.T, p *page, code []string) {
	service, test, fixedInsert, ownClient := code[0], code[1], code[2], code[3]
	dir := emptyDirectory(t)
	p.run(t, dir, "go mod init *", 0)
	run(t, dir, takeScript(t, p, "mkdir *", "go -C simulation mod init *", "go -C simulation mod edit *"), 0)
	schema := fenced.FindStringSubmatch(p.text)[2] // the first block of the page
	write(t, dir+"/migrations/1_orders.sql", schema)
	write(t, dir+"/cmd/shop/main.go", service)
	write(t, dir+"/simulation/shop_test.go", test)
	run(t, dir, takeScript(t, p, "go mod tidy", "cd simulation", "go mod tidy"), 0)
	run(t, dir, "cat go.mod", 0, "!seedbed")
	dir += "/simulation"
	p.shows(t, "an order is stored twice", p.run(t, dir, "go tool simtest", 1))

	const uniqueColumn = "ref text not null unique"
	checkExcerpt(t, p, uniqueColumn, p.text)
	replace(t, dir+"/../migrations/1_orders.sql", "ref text not null", uniqueColumn)
	replace(t, dir+"/../cmd/shop/main.go", `const insert = "insert into orders (ref) values ($1)"`, fixedInsert)
	p.run(t, dir, "go tool simtest -v", 0, " passes: its run holds", "200 seeds hold: ")

	const why = "the last command has run more seeds"
	run(t, dir, p.bounded(t, "SEEDBED_SEEDS=*", "2000", "20", why), 0, `20 seeds hold.* \(\d+ answered`)
	run(t, dir, p.bounded(t, "SEEDBED_SET=*", "", "SEEDBED_SEEDS=20 ", why), 0, "PASS")
	p.run(t, dir, "SEEDBED_DOCTOR=*", 0, "PASS")

	before, _, _ := strings.Cut(test, "return web.Service")
	imports := `"os"; "fmt"; "io"; "net/http"; "strings"; "time"`
	write(t, dir+"/shop_test.go", strings.Replace(before, `"os"`, imports, 1)+ownClient+"})\n}\n")
	run(t, dir, "rm -r testdata; SEEDBED_SEEDS=20 go tool simtest -v", 0, "20 seeds hold")
	replace(t, dir+"/../cmd/shop/main.go", "/orders/{ref}", "/elsewhere/{ref}") // so no order is ever confirmed
	run(t, dir, "SEEDBED_SEEDS=20 go tool simtest", 1)
}

// findBugsOfOrders runs examples/postgres without a bug, and with each of them.
func findBugsOfOrders(t *testing.T, p *page) {
	dir := clone() + "/examples/postgres"
	run(t, dir, "go tool simtest", 0, "PASS")

	const saved = "testdata/seedbed/TestOrders/"
	const commit = `\(session \d+\): commit`
	for _, bug := range []struct{ name, violation string }{
		{"lostupdate", "stock and orders don't add up to 10"},
		{"dualwrite", "lost event"},
	} {
		command := p.take(t, "BUG="+bug.name+" *")
		run(t, dir, command, 1, bug.violation, "Shrunk from", commit)
		// A busy computer stops shrinking early, so the steps are compared with those of the example's saved run.
		run(t, dir, "rm "+saved+"*; cp testdata/seedbed/TestBugsAreExplained/"+bug.name+"/* "+saved+
			"; sed -i 's|TestBugsAreExplained/"+bug.name+"|TestOrders|' "+saved+"*", 0)
		p.shows(t, bug.violation, run(t, dir, command, 1))
		p.run(t, dir, "rm -r *", 0)
	}

	// The guide shows this kind of bug in its first example instead.
	run(t, dir, "BUG=retry go tool simtest -run TestOrders", 1, "an order is booked twice", "Shrunk from", commit)
	run(t, dir, "rm -r "+saved, 0)
}
