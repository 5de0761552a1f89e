//go:build netgo

package pure
