package main

func main() {
	n := NewNode()
	n.Handle("echo", func(m Message) {
		n.Reply(m, Body{"type": "echo_ok"})
	})
	n.Run()
}
