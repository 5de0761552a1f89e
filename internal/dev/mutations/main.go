// Mutations checks that the tests notice small bugs. It plants each bug of its table in a copy of the work tree,
// and runs tests until one fails. Run it in the root of the module:
//
//	go run ./internal/dev/mutations [-rest=false] [NAME...]
//
// It exits with 1 if a mutation survives, does not compile, or is noticed only by a test that also fails without it.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"time"
)

func main() {
	rest := flag.Bool("rest", true, "run all other tests if the expected ones pass")
	flag.Parse()
	for _, name := range flag.Args() {
		if !slices.ContainsFunc(table, func(m mutation) bool { return m.name == name }) {
			fmt.Fprintf(os.Stderr, "there is no mutation %q: want a name in internal/dev/mutations/table.go\n", name)
			os.Exit(2)
		}
	}
	tree, err := copyWorkTree()
	if err != nil {
		fmt.Fprintln(os.Stderr, "mutations:", err)
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	code := 0
	for _, m := range table {
		if flag.NArg() > 0 && !slices.Contains(flag.Args(), m.name) || ctx.Err() != nil {
			continue
		}
		began := time.Now()
		killer, err := m.try(ctx, tree, *rest)
		result := "killed by " + killer
		if err != nil {
			result, code = "FAIL: "+err.Error(), 1
		}
		fmt.Printf("%-25s %4.0fs  %s\n", m.name, time.Since(began).Seconds(), result)
	}
	if ctx.Err() != nil { // not all were tried
		code = 1
	}
	stop()
	os.RemoveAll(tree)
	os.Exit(code)
}
