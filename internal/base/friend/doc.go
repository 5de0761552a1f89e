// Package friend lets the packages of this module use parts of its public types that are not exported. An exported name
// has to stay for ever, and users need none of these.
//
// A public type declares such methods on an unexported view of itself, and embeds a [Door] that names the view:
//
//	type World struct {
//		door
//		friend friendWorld // whose field points back to the world
//		...
//	}
//
//	type door = friend.Door[*friendWorld]
//
//	type friendWorld struct{ *World }
//
//	func (*friendWorld) For(w *World) *friendWorld { return &w.friend }
//
// Other packages call them as in friend.Of(w).Life(node), which the compiler checks like any call. The rest of this
// package has the types of their arguments. A view may also be a struct, but then each caller compiles all of its
// promoted methods again.
//
// Aliases of internal types would give the same access, but they would hide the methods of World from go doc.
package friend
