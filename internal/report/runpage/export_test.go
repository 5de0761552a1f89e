//go:build long || slow

package runpage

var FindBug = Page.findBug
