package sketch

import "fmt"

// isRedirected reports whether a pointer at a path now leads to another struct, whose home is elsewhere in the state.
func (d *differ) isRedirected(path string, a, b *Value) bool {
	if b == nil || b.object == 0 || b.kind != structKind || a != nil && a.object == b.object {
		return false
	}
	return d.homeOf(b) != path
}

// homeOf returns the first path to an object of the new state at which it was before, or else the first path to it.
func (d *differ) homeOf(v *Value) string {
	if d.homes != nil {
		return d.homes[v.object]
	}
	d.homes = make(map[uint32]string)
	stayed := make(map[uint32]bool)
	var visit func(path string, old, v *Value)
	visit = func(path string, old, v *Value) {
		if v.object != 0 {
			_, visited := d.homes[v.object]
			stays := old != nil && old.object == v.object
			if !visited || stays && !stayed[v.object] {
				d.homes[v.object], stayed[v.object] = path, stays
			}
			if visited {
				return
			}
		}
		for i, item := range v.items {
			switch {
			case item.Value.isScalar():
			case v.kind == structKind:
				visit(path+"."+item.Name, old.Field(item.Name), item.Value)
			case v.kind == mapKind:
				visit(path+"["+item.Name+"]", old.entry(item.Name), item.Value)
			default:
				visit(fmt.Sprintf("%s[%d]", path, v.unread+i), old.at(v.unread+i), item.Value)
			}
		}
	}
	for _, field := range d.after.Fields() {
		visit(field.Name, d.before.Field(field.Name), field.Value)
	}
	return d.homes[v.object]
}
