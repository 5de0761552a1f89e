package vet

import (
	"go/ast"
	"go/token"
	"strings"

	"golang.org/x/tools/go/analysis"
)

const allowDirective = "//seedbed:allow"

// An allowance is a comment that suppresses the findings on its line and the
// next one or, above the package clause, in its file.
type allowance struct {
	at     token.Pos
	reason string
	used   bool
}

// allowances are those of a package.
type allowances struct {
	pass  *analysis.Pass
	lines map[line]*allowance
	all   []*allowance
}

// A line of a file; number 0 is the whole file.
type line struct {
	file   string
	number int
}

func readAllowances(pass *analysis.Pass) *allowances {
	a := &allowances{pass: pass, lines: make(map[line]*allowance)}
	for _, file := range pass.Files {
		for _, group := range file.Comments {
			for _, c := range group.List {
				reason, ok := strings.CutPrefix(c.Text, allowDirective)
				if !ok || strings.TrimLeft(reason, " \t") == reason && reason != "" {
					continue // as in //seedbed:allowed
				}
				one := &allowance{at: c.Pos(), reason: strings.TrimSpace(reason)}
				a.all = append(a.all, one)
				p := pass.Fset.Position(c.Pos())
				if c.Pos() < file.Package {
					p.Line = 0
				}
				a.lines[line{p.Filename, p.Line}] = one
			}
		}
	}
	return a
}

// excuse marks the allowances for some code as used. That code is not examined, but released versions needed them.
func (a *allowances) excuse(code ast.Node) {
	file := a.pass.Fset.File(code.Pos())
	for number := file.PositionFor(code.Pos(), false).Line; number <= file.PositionFor(code.End(), false).Line; number++ {
		a.take(file.LineStart(number))
	}
}

// take reports whether a finding is allowed, and marks the allowance as used.
func (a *allowances) take(at token.Pos) bool {
	p := a.pass.Fset.Position(at)
	for _, number := range []int{p.Line, p.Line - 1, 0} {
		if one := a.lines[line{p.Filename, number}]; one != nil {
			one.used = true
			return one.reason != ""
		}
	}
	return false
}

// report reports allowances without a reason and those that suppress nothing.
func (a *allowances) report() {
	for _, one := range a.all {
		switch {
		case one.reason == "":
			a.pass.Reportf(one.at, "%s needs a reason: say on the same line why the run still depends on the seed only", allowDirective)
		case !one.used:
			a.pass.Reportf(one.at, "%s suppresses nothing; remove it, or put it on the line of the finding, on the line before, or above the package clause", allowDirective)
		}
	}
}
