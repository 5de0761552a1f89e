//go:build gold

package counter

func init() { Edition = "gold" }
