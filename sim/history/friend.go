package history

import "seedbed.example/internal/base/friend"

// A friendRecording has the methods of a [Recording] that only packages of this module call: see [friend.Of].
type friendRecording struct{ *Recording }

type door = friend.Door[friendRecording]

func (friendRecording) For(r *Recording) friendRecording { return friendRecording{r} }

// Doubts returns why a verdict on the history may not be that on its file.
func (r friendRecording) Doubts() friend.Doubts {
	if r.remarks == nil {
		return friend.Doubts{}
	}
	return r.remarks.doubts
}

// Faults returns those that the file records, in the order of its lines.
func (r friendRecording) Faults() []friend.RecordedFault {
	if r.remarks == nil {
		return nil
	}
	return r.remarks.faults
}
