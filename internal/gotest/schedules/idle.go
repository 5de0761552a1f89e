package schedules

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// sources are the parsed files of the code that is tested. They tell a worker that waits for its next job from a
// goroutine that is stuck in the middle of one.
type sources struct {
	mu    sync.Mutex
	set   token.FileSet
	files map[string]*ast.File // nil for one that can't be read

	trimmed TrimmedFiles
}

// idles reports whether a goroutine waits at the top of a loop without a fixed end. The stack has its places outside of
// the standard library, as file:line, the innermost first. Without the source it assumes so, which is never an alarm.
// Stoppable says that nothing but this wait can end the loop.
func (s *sources) idles(wait string, stack []string) (idle, stoppable bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for depth, place := range stack {
		colon := max(strings.LastIndexByte(place, ':'), 0)
		line, _ := strconv.Atoi(place[colon+1:])
		file := s.parse(place[:colon])
		if file == nil {
			return true, false
		}
		if idle, loop := s.atTopOfLoop(s.around(file, line), line, wait, depth > 0); loop != nil {
			return idle, depth == 0 && endsOnlyByWaiting(loop)
		}
	}
	return len(stack) == 0, false
}

// endsOnlyByWaiting reports whether a loop ends when its channel is closed or in a case of a select, and in no other
// way.
func endsOnlyByWaiting(loop ast.Stmt) bool {
	exits, atWait := make(map[ast.Node]bool), make(map[ast.Node]bool)
	open := make(map[string]bool) // the names of the second results of receives
	last := func(list []ast.Stmt) {
		if len(list) > 0 {
			atWait[list[len(list)-1]] = true
		}
	}
	ast.PreorderStack(loop, nil, func(n ast.Node, around []ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncLit:
			return false
		case *ast.ReturnStmt:
			exits[n] = true
		case *ast.BranchStmt:
			inner := slices.ContainsFunc(around[1:], breakable)
			exits[n] = n.Tok == token.GOTO || n.Tok == token.BREAK && (n.Label != nil || !inner)
		case *ast.CommClause:
			last(n.Body)
		case *ast.AssignStmt:
			open[secondResult(n)] = true
		case *ast.IfStmt:
			open[secondResult(n.Init)] = true
			if not, ok := n.Cond.(*ast.UnaryExpr); ok && not.Op == token.NOT && open[fmt.Sprint(not.X)] {
				last(n.Body.List)
			}
		}
		return true
	})
	_, ends := loop.(*ast.RangeStmt)
	for n, leaves := range exits {
		if leaves && !atWait[n] {
			return false
		}
		ends = ends || leaves
	}
	return ends
}

// secondResult returns the name that a statement such as "job, ok := <-jobs" gives it, "" for any other.
func secondResult(n ast.Stmt) string {
	if assign, ok := n.(*ast.AssignStmt); ok && len(assign.Lhs) == 2 {
		if receive, ok := assign.Rhs[0].(*ast.UnaryExpr); ok && receive.Op == token.ARROW {
			return fmt.Sprint(assign.Lhs[1])
		}
	}
	return ""
}

func breakable(n ast.Node) bool {
	switch n.(type) {
	case *ast.ForStmt, *ast.RangeStmt, *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
		return true
	}
	return false
}

func (s *sources) parse(path string) *ast.File {
	file, known := s.files[path]
	if !known {
		file, _ = parser.ParseFile(&s.set, s.trimmed.path(path), nil, parser.SkipObjectResolution)
		if s.files == nil {
			s.files = make(map[string]*ast.File)
		}
		s.files[path] = file
	}
	return file
}

func (s *sources) line(p token.Pos) int { return s.set.Position(p).Line }

// around returns the statements of one function that contain a line, the outermost first.
func (s *sources) around(file *ast.File, line int) (path []ast.Stmt) {
	ast.Inspect(file, func(n ast.Node) bool {
		if n == nil || s.line(n.Pos()) > line || s.line(n.End()) < line {
			return false
		}
		if f, ok := n.(*ast.FuncLit); ok {
			if s.line(f.Pos()) == line && s.line(f.End()) > line {
				return false // the line calls something with this function
			}
			path = nil
		}
		if statement, ok := n.(ast.Stmt); ok {
			path = append(path, statement)
		}
		return true
	})
	return path
}

// atTopOfLoop looks at the statements around a wait, or around a call that leads to one. It returns the statement that
// decides, nil if the caller's do.
func (s *sources) atTopOfLoop(path []ast.Stmt, line int, wait string, call bool) (idle bool, decides ast.Stmt) {
	for _, statement := range slices.Backward(path) {
		switch n := statement.(type) {
		case *ast.CommClause:
			if n.Comm != nil && line > s.line(n.Colon) {
				return false, n // it handles what it has received
			}
		case *ast.RangeStmt:
			return line <= s.line(n.Body.Lbrace), n
		case *ast.ForStmt:
			counts := n.Cond != nil && n.Post != nil
			inHeader := line <= s.line(n.Body.Lbrace)
			if counts || n.Cond != nil && wait == "cond" && !call && !inHeader {
				continue // it waits for a number of results, or for a condition
			}
			return inHeader || s.waitsFirst(n.Body, line, call), n
		}
	}
	return false, nil
}

// waitsFirst reports whether a line has the first wait of a loop's body. A call must be near the top.
func (s *sources) waitsFirst(body *ast.BlockStmt, line int, call bool) bool {
	const top = 2
	before := slices.IndexFunc(body.List, func(n ast.Stmt) bool { return s.line(n.End()) >= line })
	if call && before > top {
		return false
	}
	first := true
	for _, earlier := range body.List[:max(before, 0)] {
		ast.Inspect(earlier, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.SelectStmt:
				polls := slices.ContainsFunc(n.Body.List,
					func(c ast.Stmt) bool { return c.(*ast.CommClause).Comm == nil })
				first = first && polls
				return false
			case *ast.UnaryExpr:
				first = first && n.Op != token.ARROW
			case *ast.FuncLit:
				return false
			}
			return true
		})
	}
	return first
}
