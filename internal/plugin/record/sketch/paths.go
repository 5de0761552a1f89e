package sketch

import (
	"slices"
	"strings"
)

// Parts returns the fields of a state, which may be nil. In place of a long struct it has the fields of that, with their paths
// as names. A struct to which several pointers lead is there once.
func Parts(state *Value) (parts []Item) {
	const longest = 160
	seen := make(map[uint32]bool)
	var add func(path string, v *Value)
	add = func(path string, v *Value) {
		if v.object != 0 && v.size > shortValue {
			if seen[v.object] {
				return
			}
			seen[v.object] = true
		}
		if v.kind != structKind || v.size <= longest {
			parts = append(parts, Item{path, v})
			return
		}
		for _, field := range v.items {
			add(path+"."+field.Name, field.Value)
		}
	}
	for _, field := range state.Fields() {
		add(field.Name, field.Value)
	}
	return parts
}

// At returns the part of a state with a path of [Parts], or nil.
func (v *Value) At(path string) *Value {
	for _, field := range v.Fields() {
		rest, isInside := strings.CutPrefix(path, field.Name+".")
		switch {
		case path == field.Name:
			return field.Value
		case isInside:
			return field.Value.At(rest)
		}
	}
	return nil
}

// IsEmpty reports whether a value is the zero value of its type, or a collection without elements.
func (v *Value) IsEmpty() bool { return v.zero }

// Prefixes returns the paths of the fields that contain what is at a path, from the outermost to the first collection.
func Prefixes(path string) (prefixes []string) {
	path, _, _ = strings.Cut(path, "[")
	for i := range len(path) {
		if path[i] == '.' {
			prefixes = append(prefixes, path[:i])
		}
	}
	return append(prefixes, path)
}

// Path returns as much of the end of a long path as tells it from the other paths of the report. It keeps all indexes.
func (p *Printer) Path(path string) string {
	const longest, clear = 24, 14
	if p.census == nil {
		return path
	}
	parts := PartsOf(path)
	fields := withoutIndexes(parts)
	// What has to be clear is the field or the outermost collection. The rest is kept anyway.
	first := slices.IndexFunc(parts, func(part string) bool { return strings.Contains(part, "[") })
	if first < 0 {
		first = len(parts) - 1
	}
	if p.learning {
		p.census.paths["."+strings.Join(fields[:first+1], ".")] = true
		p.census.noteKeys(parts)
		return path
	}
	for i, part := range parts {
		parts[i] = p.withShortKeys(part)
	}
	if len(path) <= longest || len(parts) < 3 {
		return strings.Join(parts, ".")
	}

	for last := first; first > 0; first-- {
		end := strings.Join(fields[first:last+1], ".")
		isClear := first < len(parts)-1 || len(end) >= clear
		if isClear && p.census.pathsEndingIn(end) <= 1 {
			p.used.Paths = true
			break
		}
	}
	return strings.Join(parts[first:], ".")
}

func (cs *census) pathsEndingIn(end string) (n int) {
	for path := range cs.paths { //seedbed:allow the number is the same in any order
		if strings.HasSuffix(path, "."+end) {
			n++
		}
	}
	return n
}

// PartsOf splits a path at its dots, except for those in the keys of maps.
func PartsOf(path string) (parts []string) {
	start, depth := 0, 0
	for i := range len(path) {
		switch {
		case path[i] == '[':
			depth++
		case path[i] == ']':
			depth--
		case path[i] == '.' && depth == 0:
			parts = append(parts, path[start:i])
			start = i + 1
		}
	}
	return append(parts, path[start:])
}

func withoutIndexes(parts []string) (fields []string) {
	for _, part := range parts {
		name, _, _ := strings.Cut(part, "[")
		fields = append(fields, name)
	}
	return fields
}

// keysOf returns the indexes in a part of a path.
func keysOf(part string) []string {
	return strings.FieldsFunc(part, func(c rune) bool { return c == '[' || c == ']' })[1:]
}

func (cs *census) noteKeys(parts []string) {
	for _, part := range parts {
		for _, key := range keysOf("_" + part) {
			cs.noteLong(key)
		}
	}
}

func (p *Printer) withShortKeys(part string) string {
	for _, key := range keysOf("_" + part) {
		part = strings.Replace(part, key, p.key(key), 1)
	}
	return part
}
