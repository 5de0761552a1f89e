package historyfile

import (
	"strings"
	"testing"
)

func TestLogWithoutEventsDoesNotBlameItsCommandLine(t *testing.T) {
	const head = "INFO [jepsen test runner] jepsen.core: Command line:\nlein run test\n"
	for rest, want := range map[string]string{
		"INFO [jepsen worker 0] jepsen.util: [ 1000 ] 0\t:invoke\t:write\t3\n": `line 3: "[ 1000 ] 0`,
		"INFO [jepsen test runner] jepsen.core: Run complete\n":                "the log has no operations",
	} {
		_, err := decodeJepsenLog(strings.NewReader(head+rest), "")
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got the error %v, want %q", rest, err, want)
		}
	}
}
