package diagnosis

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/realcode/startup"
)

// unknownNames returns the names that a program has looked up in vain, as it has spelled them.
func (x *examination) unknownNames(n *startup.Node) []string {
	_, domain, _ := strings.Cut(n.Name, ".")
	return slices.DeleteFunc(slices.Clone(n.Names), func(name string) bool {
		// A resolver also tries each name in the domain of its own machine.
		short, extended := strings.CutSuffix(name, "."+domain)
		isNode := slices.ContainsFunc(x.Nodes, func(other startup.Node) bool { return other.Name == short })
		return extended && (isNode || slices.Contains(n.Names, short))
	})
}

func (x *examination) namesOf(n *startup.Node) (problems []problem) {
	const most = 5
	names := x.unknownNames(n)
	for _, name := range names[:min(len(names), most)] {
		p := problem{what: "the name " + name + " never resolves", certain: n.Client}
		meant := x.similarNode(name)
		switch {
		case meant != nil:
			p.remedy = fmt.Sprintf("only the names of machines resolve. Use %s, or give that machine the name %q.", meant.Name, name)
		case n.Client:
			p.remedy = "only the names of machines resolve. The servers are " + x.serverNames() + "."
		default:
			p.remedy = fmt.Sprintf("if it needs that host, add a machine of that name, with World.Program, World.Machine or "+
				"postgres.Add. For an HTTP API outside of your system, call web.API(w, %q, handler).", name)
		}
		problems = append(problems, p)
	}
	return problems
}

func (x *examination) serverNames() string {
	var names []string
	for _, n := range x.Nodes[1:] {
		if !n.Client {
			names = append(names, n.Name)
		}
	}
	if len(names) == 0 {
		return "none"
	}
	return strings.Join(names, ", ")
}

// similarNode returns the server that a name is probably meant for, or nil: the two differ by a slip of the pen, or one
// lacks the domain of the other.
func (x *examination) similarNode(name string) *startup.Node {
	var best *startup.Node
	least := len(name)/4 + 1
	for i := 1; i < len(x.Nodes); i++ {
		n := &x.Nodes[i]
		distance := prose.EditDistance(name, n.Name)
		if strings.HasPrefix(name, n.Name+".") || strings.HasPrefix(n.Name, name+".") {
			distance = 0
		}
		if !n.Client && distance < min(least, 3) {
			best, least = n, distance
		}
	}
	return best
}
