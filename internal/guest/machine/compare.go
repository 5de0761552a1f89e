//go:build !race

package machine

import "bytes"

// same reports whether variables have the same contents.
func same(a, b []byte) bool { return bytes.Equal(a, b) }

// keep copies the contents of variables.
func keep(to, from []byte) { copy(to, from) }
