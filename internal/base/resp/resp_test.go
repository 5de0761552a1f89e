package resp

import (
	"strings"
	"testing"
)

func TestCommandsOfALog(t *testing.T) {
	const log = "*3\r\n$3\r\nset\r\n$1\r\nk\r\n$3\r\na b\r\n*2\r\n$4\r\nAUTH\r\n$2\r\npw\r\n"
	for data, want := range map[string]string{log: `SET k "a b"; AUTH ***`, log[:len(log)-3]: "", "*0\r\n": "", "+OK\r\n": "", "text\n": ""} {
		got := strings.Join(Commands([]byte(data)), "; ")
		if got != want {
			t.Errorf("%q: got %q, want %q", data, got, want)
		}
	}
}
