package outbox

import (
	"testing"

	"seedbed.example/internal/base/plainjson"
	"seedbed.example/internal/dev/protocoltest"
)

func TestRecordsAreThoseOfEncodingJSON(t *testing.T) {
	protocoltest.CheckJSON(t, (*Record).code)
	protocoltest.CheckJSON(t, (*brokerRecord).code)
}

// Package encoding/json would allocate each string.
func TestUsualRecordIsReadWithoutEncodingJSON(t *testing.T) {
	const text = `{"change":"{\"id\":1}","sent":{"topic":"stock","source":2,"sequence":30}}`
	var c plainjson.Codec
	var r Record
	var err error
	allocations := testing.AllocsPerRun(10, func() { err = plainjson.Unmarshal(&c, text, &r, (*Record).code) })
	if err != nil || r.Change != `{"id":1}` || *r.Sent != (ID{"stock", 2, 30}) || allocations > 2 {
		t.Errorf("%+v, %v, with %v allocations: want 2", r, err, allocations)
	}
}
