//go:build !slow

package slow

// Enabled reports whether the build has the tag "slow".
const Enabled = false
