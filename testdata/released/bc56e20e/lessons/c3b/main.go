package main

func main() {
	n := NewNode()
	n.Handle("topology", func(m Message) {
		n.Reply(m, Body{"type": "topology_ok"})
	})
	n.Handle("broadcast", func(m Message) {
		n.Reply(m, Body{"type": "broadcast_ok"})
	})
	n.Handle("read", func(m Message) {
		n.Reply(m, Body{"type": "read_ok"})
	})
	n.Run()
}
