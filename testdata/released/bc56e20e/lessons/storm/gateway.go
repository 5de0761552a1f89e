package storm

// Ask asks the server for a user, and reports whether there was an answer.
func (g *Gateway) Ask() bool {
	for !g.try() {
	}
	return true
}
