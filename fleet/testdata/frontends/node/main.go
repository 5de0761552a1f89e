// This node of Maelstrom's workload lin-kv behaves as the register of the world that its argument names.
package main

import (
	"encoding/json"
	"os"
)

type object = map[string]any

var registers = make(map[any]any)

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var m struct {
			Src, Dest string
			Body      object
		}
		if in.Decode(&m) != nil {
			return
		}
		if reply := answer(m.Body, os.Args[1]); reply != nil {
			reply["in_reply_to"] = m.Body["msg_id"]
			out.Encode(object{"src": m.Dest, "dest": m.Src, "body": reply})
		}
	}
}

func answer(request object, world string) object {
	const unavailable, noSuchKey, differs = 11, 20, 22
	kind, key := request["type"], request["key"]
	switch {
	case kind == "init":
		return object{"type": "init_ok"}
	case world == "no answers":
		return nil
	case kind == "write" && world == "writes refused", kind == "read" && world == "no reads":
		return object{"type": "error", "code": unavailable}
	case kind == "write":
		if world != "writes lost" {
			registers[key] = request["value"]
		}
		return object{"type": "write_ok"}
	case registers[key] == nil:
		return object{"type": "error", "code": noSuchKey}
	case kind == "read":
		return object{"type": "read_ok", "value": registers[key]}
	case registers[key] != request["from"]:
		return object{"type": "error", "code": differs}
	}
	registers[key] = request["to"]
	return object{"type": "cas_ok"}
}
