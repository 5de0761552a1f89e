package crdt

import "maps"

// The maps of this package are never changed, because other replicas may have got them.

// union returns a map with the entries of both. If both have a key, merge returns its
// value.
func union[M ~map[K]V, K comparable, V any](a, b M, merge func(x, y V) V) M {
	merged := make(M, max(len(a), len(b)))
	maps.Copy(merged, a)
	for key, y := range b { //seedbed:allow each key is handled by itself
		if x, both := a[key]; both {
			y = merge(x, y)
		}
		merged[key] = y
	}
	return merged
}

// with returns a map with another value for one key.
func with[M ~map[K]V, K comparable, V any](m M, key K, value V) M {
	changed := make(M, len(m)+1)
	maps.Copy(changed, m)
	changed[key] = value
	return changed
}

// without returns a map with the entries of m whose keys another map lacks.
func without[M ~map[K]V, K comparable, V any](m, other M) M {
	rest := make(M)
	for key, value := range m { //seedbed:allow each key is handled by itself
		if _, both := other[key]; !both {
			rest[key] = value
		}
	}
	return rest
}

// only returns a map with one entry of m, if it is there.
func only[M ~map[K]V, K comparable, V any](m M, key K) M {
	if value, there := m[key]; there {
		return M{key: value}
	}
	return nil
}

func larger(a, b uint64) uint64 { return max(a, b) }
