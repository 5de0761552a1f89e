package historyfile

import (
	"strings"
	"testing"
)

// droppedInSilence reports whether a log is read without an error or a doubt, although fewer operations have returned
// in it than it should have.
func droppedInSilence(text string, returns int) bool {
	r, err := Decode(strings.NewReader(text), JepsenLog)
	if err != nil || r.Doubts.Holds != "" {
		return false
	}
	for _, op := range r.History.Operations() {
		if op.Returned != 0 {
			returns--
		}
	}
	return returns > 0
}

// The last return is damaged, since the loss of any other event shows in the next one of its process.
func TestNoDamagedEventIsDroppedInSilence(t *testing.T) {
	for _, prefix := range []string{
		"", "INFO  jepsen.util - ", consolePrefix, "2026-02-26 11:42:48,921{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ",
	} {
		for _, before := range []string{
			"1 :ok :write 4", "1 :info :write 4 timed out", "1 :ok :write 4\n:nemesis :info :stop nil",
		} {
			for _, space := range []string{" ", "\t"} {
				lines := strings.NewReplacer("\n", "\n"+prefix, " ", space)
				good := prefix + lines.Replace("3 :invoke :read nil\n1 :invoke :write 4\n"+before)
				last := lines.Replace("\n3 :ok :read 7") + "\n"
				for at := range len(last) - len("7\n") {
					for _, other := range []string{"", " ", "x", "_", "5", ":"} {
						for _, damaged := range []string{last[:at] + other + last[at+1:], last[:at+1] + other + last[at+1:]} {
							if droppedInSilence(good+damaged, 2) {
								t.Errorf("the last event is dropped from %q", good+damaged)
							}
						}
					}
				}
			}
		}
	}
}

func TestLinesThatLookLikeEventsCauseADoubt(t *testing.T) {
	const call = "INFO jepsen.util - 3 :invoke :read nil\n"
	for _, line := range []string{
		"INFO jepsenutil - 3 :ok :read 7", "INFO - 3 :ok :read 7", "INFO jepsen.util - :ok :read 7",
		"INFO jepsen.util - 3 done :read 7", "INFO util - 3 ok :read 7", "INFO util - 3 :ok read 7",
		"INFO util - 3 :ivnoke :read nil", "INFO util - three :ok :read 7", "INFO util - 3:ok:read 7",
		"INFO jepsen.util - 4 :invoke :poll [[:poll]]\nINFO jepsen.util - 4 :info :poll [[:poll {1 [[0",
	} {
		if droppedInSilence(call+line+"\n", 2) {
			t.Errorf("%q is dropped", line)
		}
	}
}

func TestOtherLinesOfALogCauseNoDoubt(t *testing.T) {
	const log = `INFO jepsen.util - 3 :invoke :read nil
WARN jepsen.generator.interpreter - Process 3 crashed
java.lang.IllegalArgumentException: No matching clause: [:ok :read]
	at clojure.lang.AFn.invoke(AFn.java:22)
INFO jepsen.util - 3 :info :read nil indeterminate: {:process 3 :type :invoke :f :read}
INFO jepsen.nemesis - :nemesis :info :crash [n1]
INFO jepsen.util - :nemesis :info :crash {"n1" :ok}
INFO jepsen.client - worker 3 got 12 ok read replies at 11:42:48
INFO jepsen.client - Reconnecting to n1 for :read
INFO jepsen.client - n1 got :write
INFO jepsen.client - switching from 10.0.0.1 to :txn
INFO jepsen.db - retry 3 of :read failed
INFO jepsen.util - :nemesis :info :start {:n1 :ok :n2 :ok}
INFO jepsen.core - {:stats {:count 2, :ok-count 1, :by-f {:read {:valid? true, :ok 1, :fail 0}}},
 :op {:process 3, :type :ok, :f :read, :value 7},
 :previous-ok {:index 4 :type :ok :f :write :process 1 :value 7}}
`
	r, err := Decode(strings.NewReader(log), JepsenLog)
	if err != nil || len(r.Notes) > 1 || r.Doubts != (Doubts{}) {
		t.Errorf("got the error %v, or the notes of %+v", err, r.Remarks)
	}
}
