package etcd

import (
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
)

// Protobuf prepares a type of message when it is first used. Here that happens once, and not in each server again. The tests
// don't need it, but take a sixth less time.
func init() {
	protoregistry.GlobalTypes.RangeMessages(func(m protoreflect.MessageType) bool {
		proto.Size(m.New().Interface())
		return true
	})
}
