package engine

// A Corruptible message can arrive damaged. Package sim has the details.
type Corruptible interface {
	Corrupt(way uint64) Message
}

// damage returns m as it arrives after damage. It reports in spoiled whether the
// receiver detects the damage.
func (w *World) damage(m Message, way uint64) (arrives Message, spoiled bool) {
	w.counts.Corrupted++
	w.hash.add(way, uint64(w.now))
	if weak, ok := m.(Corruptible); ok {
		if read := weak.Corrupt(way); read != nil {
			return read, false
		}
	}
	return m, true
}
