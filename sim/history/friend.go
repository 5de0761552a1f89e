package history

import "seedbed.example/internal/base/friend"

func init() {
	friend.ParseLiteral = parseLiteral //seedbed:allow it never changes
	friend.DoubtsOf = doubtsOf         //seedbed:allow it never changes
}

func doubtsOf(recording any) friend.Doubts {
	if r := recording.(*Recording); r.remarks != nil {
		return r.remarks.doubts
	}
	return friend.Doubts{}
}
