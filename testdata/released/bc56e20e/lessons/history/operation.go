package history

// An Operation is a read or a write of one client. The register is empty at first.
type Operation struct {
	Client int
	Write  bool
	Value  string // that was written or read; "" if a read found nothing

	// Call and Return are the times of the request and of its answer. Times are 1, 2, 3 and so on, and no two are equal. Return is 0 if there was no answer: it
	// is not known whether the operation happened, or when. Only writes are without an answer.
	Call, Return int
}
