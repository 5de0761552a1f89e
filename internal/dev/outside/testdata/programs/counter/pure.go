//go:build !cgo

package counter

func init() { Edition += "" }
