// Package released has what the tests of released software share: its known failures, and disks that show whether a
// test would notice lost data.
package released
