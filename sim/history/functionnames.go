package history

// functionNames has the names of functions in a format, by their first bytes. That is faster than a map, since few
// names share one.
type functionNames [256][]namedFunction

type namedFunction struct {
	name string
	f    Function
}

func newFunctionNames(all map[string]Function) *functionNames {
	names := new(functionNames)
	for name, f := range all { //seedbed:allow the order decides nothing
		names[name[0]] = append(names[name[0]], namedFunction{name, f})
	}
	return names
}

func (n *functionNames) find(name []byte) (f Function, known bool) {
	if len(name) > 0 {
		for _, named := range n[name[0]] {
			if named.name == string(name) {
				return named.f, true
			}
		}
	}
	return 0, false
}
