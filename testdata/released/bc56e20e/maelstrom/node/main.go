package main

import (
	"encoding/json"
	"log"
	"os"
)

type object = map[string]any

func main() {
	var all []any
	for in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout); ; {
		var m struct {
			Src, Dest string
			Body      object
		}
		if in.Decode(&m) != nil {
			return
		}
		reply := object{"type": m.Body["type"].(string) + "_ok", "in_reply_to": m.Body["msg_id"]}
		switch m.Body["type"] {
		case "pass":
			all = append(all, m.Body["message"])
			continue
		case "broadcast":
			all = append(all, m.Body["message"])
			log.Print("passing on ", m.Body["message"])
			other := map[string]string{"n0": "n1", "n1": "n0"}[m.Dest]
			out.Encode(object{"src": m.Dest, "dest": other, "body": object{"type": "pass", "message": m.Body["message"]}})
		case "read":
			reply["messages"] = all
		}
		if len(os.Args) == 1 {
			out.Encode(object{"src": m.Dest, "dest": m.Src, "body": reply})
		}
	}
}
