package checkers

import "reflect"

// A stateMeter estimates the memory that the states of a user's model take. States often share most of their parts, and
// it counts each of those once. The states that it has measured must stay alive, so that no address is used again.
type stateMeter struct {
	seen map[uintptr]bool
}

// bytesPerAddress is about what the meter itself keeps for each part that it has seen.
const bytesPerAddress = 24

// add returns how many more bytes are in use if a state is kept.
func (m *stateMeter) add(state any) int {
	known := sizeOf(state)
	if known > 0 || state == nil {
		return known
	}
	v := reflect.ValueOf(state)
	return int(v.Type().Size()) + m.behind(v)
}

// isNew reports whether it sees an address for the first time.
func (m *stateMeter) isNew(address uintptr) bool {
	if address == 0 || m.seen[address] {
		return false
	}
	if m.seen == nil {
		m.seen = make(map[uintptr]bool)
	}
	m.seen[address] = true
	return true
}

// behind returns the bytes to which a value points.
func (m *stateMeter) behind(v reflect.Value) (bytes int) {
	switch v.Kind() {
	case reflect.String:
		// Remembering the address of a short string would take more than the string.
		if v.Len() <= bytesPerAddress || m.isNew(v.Pointer()) {
			return v.Len()
		}
	case reflect.Interface:
		if !v.IsNil() {
			return int(v.Elem().Type().Size()) + m.behind(v.Elem())
		}
	case reflect.Pointer:
		if m.isNew(v.Pointer()) {
			return bytesPerAddress + int(v.Type().Elem().Size()) + m.behind(v.Elem())
		}
	case reflect.Slice:
		// The slices of one array begin at different places, but have the same end.
		size := v.Cap() * int(v.Type().Elem().Size())
		if size > 0 && m.isNew(v.Pointer()+uintptr(size)-1) {
			return bytesPerAddress + size + m.behindElements(v)
		}
	case reflect.Array:
		return m.behindElements(v)
	case reflect.Struct:
		for i := range v.NumField() {
			bytes += m.behind(v.Field(i))
		}
	case reflect.Map:
		if m.isNew(v.Pointer()) {
			return bytesPerAddress + m.ofMap(v)
		}
	}
	return bytes
}

func (m *stateMeter) behindElements(v reflect.Value) (bytes int) {
	if isNumeric(v.Type().Elem()) {
		return 0
	}
	for i := range v.Len() {
		bytes += m.behind(v.Index(i))
	}
	return bytes
}

func (m *stateMeter) ofMap(v reflect.Value) int {
	const fewestSlots = 8
	key, element := v.Type().Key(), v.Type().Elem()
	// Up to half of the slots of a map are free.
	bytes := max(2*v.Len(), fewestSlots) * int(key.Size()+element.Size()+1)
	if isNumeric(key) && isNumeric(element) {
		return bytes
	}
	for entry := v.MapRange(); entry.Next(); {
		bytes += m.behind(entry.Key()) + m.behind(entry.Value())
	}
	return bytes
}

// isNumeric reports whether a type is a boolean or a number, and so points to nothing.
func isNumeric(t reflect.Type) bool { return t.Kind() <= reflect.Complex128 }
