package main

import (
	"fmt"
	"sync/atomic"
)

// counter keeps a counter in seq-kv.
func counter(n *node) {
	var reads atomic.Int64
	// A write of a new value takes place in the latest state, so nothing that the node does after it is stale.
	catchUp := func() {
		n.call("seq-kv", fields{"type": "write", "key": n.id, "value": reads.Add(1)})
	}
	n.handle("add", func(m *message) fields {
		update(n, "seq-kv", "counter", func(sum *int) { *sum += m.Body.Delta })
		return fields{}
	})
	n.handle("read", func(*message) fields {
		if bug != "stale-read" {
			catchUp()
		}
		sum := 0
		n.read("seq-kv", "counter", &sum)
		return fields{"value": sum}
	})
}

// proxy passes each request to lin-kv, or to the service that the bug names.
func proxy(n *node) {
	service := "lin-kv"
	if bug != "" {
		service = bug
	}
	for _, kind := range []string{"read", "write", "cas"} {
		n.handle(kind, func(m *message) fields {
			b := m.Body
			request := fields{"type": kind, "key": b.Key, "value": b.Value, "from": b.From, "to": b.To}
			if bug == "forwards" { // which is none: the service answers the client
				request["msg_id"], request["in_reply_to"], m.Body.MsgID = b.MsgID, 0, 0
				n.print(fields{"src": m.Src, "dest": "lin-kv", "body": request})
				return nil
			}
			reply, ok := n.call(service, request)
			switch {
			case !ok:
				return failure(reply.Body.Code)
			case kind == "read":
				return fields{"value": reply.Body.Value}
			}
			return fields{}
		})
	}
}

// kafka keeps each log, and its committed offset, under a key of lin-kv.
func kafka(n *node) {
	n.handle("send", func(m *message) fields {
		offset := 0
		update(n, "lin-kv", fmt.Sprintf("log %s", m.Body.Key), func(log *[]int) {
			offset, *log = len(*log), append(*log, m.Body.Msg)
		})
		return fields{"offset": offset}
	})
	n.handle("poll", func(m *message) fields {
		msgs := map[string][][2]int{}
		for key, from := range m.Body.Offsets {
			var log []int
			n.read("lin-kv", fmt.Sprintf("log %q", key), &log)
			for offset := from; offset < len(log); offset++ {
				if bug != "only-the-last" || offset == len(log)-1 {
					msgs[key] = append(msgs[key], [2]int{offset, log[offset]})
				}
			}
		}
		return fields{"msgs": msgs}
	})
	n.handle("commit_offsets", func(m *message) fields {
		for key, offset := range m.Body.Offsets {
			n.call("lin-kv", fields{"type": "write", "key": "committed " + key, "value": offset})
		}
		return fields{}
	})
	n.handle("list_committed_offsets", func(m *message) fields {
		offsets := map[string]int{}
		for _, key := range m.Body.Keys {
			offset := 0
			n.read("lin-kv", "committed "+key, &offset)
			if offsets[key] = offset; bug == "commits-too-much" {
				offsets[key] += 2
			}
		}
		return fields{"offsets": offsets}
	})
}
