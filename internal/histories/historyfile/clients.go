package historyfile

// A perClient has a pointer for each client. Most clients are small numbers, for which a slice is several times as
// fast as a map.
type perClient[T any] struct {
	small  []*T
	others map[int]*T // nothing ranges over it
}

func (p *perClient[T]) get(client int) *T {
	if uint(client) < uint(len(p.small)) {
		return p.small[client]
	}
	return p.others[client]
}

// set sets the pointer of a client, which may be nil.
func (p *perClient[T]) set(client int, v *T) {
	const most = 1 << 18
	switch {
	case uint(client) < most:
		if client >= len(p.small) {
			p.small = append(p.small, make([]*T, client+1-len(p.small))...)
		}
		p.small[client] = v
	case v == nil:
		delete(p.others, client)
	case p.others == nil:
		p.others = map[int]*T{client: v}
	default:
		p.others[client] = v
	}
}
