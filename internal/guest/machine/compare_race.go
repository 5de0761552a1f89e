//go:build race

package machine

// The race detector does not know that the program whose variables these functions read does not run.

//go:norace
func same(a, b []byte) bool {
	for i := range a {
		if a[i] != b[i] {
			return false
		}
	}
	return true
}

//go:norace
func keep(to, from []byte) {
	for i := range from {
		to[i] = from[i]
	}
}
