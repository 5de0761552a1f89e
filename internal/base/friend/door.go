package friend

// A Door gives the type that embeds it a view. It takes no memory, and its method can be called only from this package.
// Embed it as the first field, and under an unexported alias, so that it is no part of the type's API.
// staticcheck does not see that [Of] uses the field, so that needs a directive.
type Door[View any] = doorTo[*View]

// doorTo names the view through a pointer. If a type argument is a struct, then each package that mentions the owner,
// a user's too, compiles all promoted methods of that struct again. The views have hundreds.
type doorTo[Pointer any] struct{}

// view is promoted to the embedding type, from which [Of] infers the type of the view.
func (doorTo[Pointer]) view() (none Pointer) { return none }

// Of returns the view of a value whose type embeds a [Door].
func Of[Owner interface{ view() *View }, View interface{ For(Owner) View }](owner Owner) View {
	var view View
	return view.For(owner)
}
