package vet

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"

	"golang.org/x/tools/go/analysis"
)

// Categories of diagnostics that describe what was examined. They are only reported with
// the flag -seedbed.coverage; findings have no category.
const (
	Examined   = "examined"   // a function that runs inside a simulation
	Unexamined = "unexamined" // a call in such a function that is not followed
)

var coverage bool

func init() {
	Analyzer.Flags.BoolVar(&coverage, "coverage", false, "also report which functions were examined, and which calls were not followed")
}

// Analyzer reports simulated code whose behavior depends on more than the seed.
var Analyzer = &analysis.Analyzer{
	Name:      "seedbed",
	Doc:       "report simulated code that is not deterministic\n\nSee the documentation of package seedbed.example/internal/search/vet.",
	Run:       run,
	FactTypes: []analysis.Fact{(*effects)(nil), (*simulatedType)(nil)},
}

func run(pass *analysis.Pass) (any, error) {
	if isStandard(pass) {
		return nil, nil
	}
	g := newGraph(pass)
	allowed := readAllowances(pass)
	for _, code := range g.outside {
		allowed.excuse(code)
	}
	g.findEffects(allowed)
	simulated, running := g.simulated(g.roots(true)), g.simulated(g.roots(false))
	for _, f := range g.functions {
		if _, ok := simulated[f]; ok {
			_, runs := running[f]
			g.report(f, simulated, allowed, !runs)
		}
	}
	if g.foreign() {
		simulated = nil // its findings are not printed, so callers must see them
	}
	g.export(simulated, allowed)
	allowed.report()
	return nil, nil
}

// isStandard reports whether a package is part of the standard library, whose
// nondeterministic functions are listed in bans.
func isStandard(pass *analysis.Pass) bool {
	first, _, _ := strings.Cut(pass.Pkg.Path(), "/")
	return !strings.Contains(first, ".") && (pass.Module == nil || pass.Module.Path == "")
}

// foreign reports whether the package belongs to another module than the one
// that is examined.
func (g *graph) foreign() bool { return g.pass.Module != nil && g.pass.Module.Version != "" }

// simulated returns the functions that run inside a simulation, each with the
// function that leads to it, which is nil if the engine calls it.
func (g *graph) simulated(roots []*function) map[*function]*function {
	from := make(map[*function]*function)
	queue := roots
	for _, root := range queue {
		from[root] = nil
	}
	for ; len(queue) > 0; queue = queue[1:] {
		for _, next := range g.next(queue[0]) {
			if _, ok := from[next]; !ok && !returns(g.signature(next), verdictType) {
				from[next] = queue[0]
				queue = append(queue, next)
			}
		}
	}
	return from
}

// report reports the effects of f and of the functions of other packages that
// it calls. If f only builds a world, it may read settings, which are the same for all runs.
func (g *graph) report(f *function, simulated map[*function]*function, allowed *allowances, onlyBuilds bool) {
	permitted := func(r reason) bool { return onlyBuilds && r == setting }
	origin := f
	for simulated[origin] != nil {
		origin = simulated[origin]
	}
	reached := ""
	if origin != f {
		reached = fmt.Sprintf(" (called from %s)", origin.name)
	}
	g.cover(Examined, f.node.Pos(), f.name)
	for _, e := range f.effects {
		if e.reason == unfollowed {
			g.cover(Unexamined, e.at, e.what)
			continue
		}
		if !permitted(e.reason) {
			g.pass.Reportf(e.at, "%v%s", e, reached)
		}
	}
	for _, m := range f.mentions {
		for _, d := range g.imported(m.object) {
			if d.Reason == unfollowed {
				g.cover(Unexamined, m.at.Pos(), d.What)
				continue
			}
			if !allowed.take(m.at.Pos()) && !permitted(d.Reason) {
				called := functionName(m.object.(*types.Func))
				if called != d.Function {
					called += " leads to " + d.Function
				}
				g.pass.Reportf(m.at.Pos(), "%s (%s): %v%s", called, d.Place, effect{what: d.What, reason: d.Reason}, reached)
			}
		}
	}
}

// cover reports what was examined or not, if that was asked for.
func (g *graph) cover(category string, at token.Pos, what string) {
	if coverage {
		g.pass.Report(analysis.Diagnostic{Category: category, Pos: at, Message: what})
	}
}

// inFunction walks the body of f, without the function literals in it.
func inFunction(f *function, visit func(ast.Node)) {
	ast.Inspect(f.body, func(n ast.Node) bool {
		if _, ok := n.(*ast.FuncLit); ok {
			return false
		}
		if n != nil {
			visit(n)
		}
		return true
	})
}
