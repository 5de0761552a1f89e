package friend

// A Door gives the type that embeds it a view. It takes no memory, and its method can be called only from this package.
// Embed it as the first field, and under an unexported alias, so that it is no part of the type's API.
// staticcheck does not see that [Of] uses the field, so that needs a directive.
type Door[View any] struct{}

// view is promoted to the embedding type, from which [Of] infers the type of the view.
func (Door[View]) view() (zero View) { return zero }

// Of returns the view of a value whose type embeds a [Door].
func Of[Owner interface{ view() View }, View interface{ For(Owner) View }](owner Owner) View {
	return owner.view().For(owner)
}
