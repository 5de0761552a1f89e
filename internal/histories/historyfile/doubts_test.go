package historyfile

import (
	"strings"
	"testing"

	"seedbed.example/sim/history"
)

// The release opened these files, so they are no errors.
func TestQuestionableEventsAreNoted(t *testing.T) {
	const (
		call = "{:process 0, :type :invoke, :f :read}\n"
		log  = "INFO jepsen.util - 0 :invoke :read nil\n"
	)
	const certain, violationIsCertain, uncertain = 0, 1, 2
	for _, test := range []struct {
		format     Format
		text, note string
		operations int
		doubts     int
	}{
		{JepsenEDN, call + "{:process :w1, :type :invoke, :f :write, :value 1}",
			`line 2: ignored :invoke :write of the process ":w1"`, 1, uncertain},
		{JepsenEDN, call + "{:process :r1, :type :ok, :f :read}", `":r1 :read"`, 1, violationIsCertain},
		{JepsenEDN, call + "{:process :r1, :type :ok, :f :read} {:process :r1, :type :ok, :f :cas}",
			"ignored :ok :cas", 1, uncertain},
		{JepsenEDN, call + "{:process :nemesis, :type :ok, :f :write}", `":nemesis :write"`, 1, uncertain},
		{JepsenEDN, call + "{:process :nemesis, :type :invoke, :f :read}", `":nemesis :read"`, 1, certain},
		{JepsenEDN, call + "{:process :nemesis, :type :info, :f :release}", `":nemesis :release"`, 1, certain},
		{JepsenEDN, call + "{:process :monitor, :typ :info, :val 1}", `":monitor"`, 1, certain},
		{JepsenEDN, call + "{:process 0, :type :ok, :f :read, :vaule 1}",
			`line 2: unknown key ":vaule": want :value`, 1, uncertain},
		{JepsenEDN, call + "{:process 0, :type :ok, :f :read, :result 7}", `":result": want :value`, 1, uncertain},
		{JepsenEDN, call + "{:process 0, :type :fail, :f :read, :val 7}", `without a :value: ":val"`, 1, certain},
		{JepsenJSON, `{"type":"invoke","f":"dequeue"} {"type":"ok","f":"dequeue","result":7}`,
			"want :value", 1, uncertain},
		{JepsenEDN, "{:process 0, :type :invoke, :f :read, :key 1}\n{:process 1, :type :invoke, :f :read, :key 2}",
			`line 2: ignored :key "2": want the key in the value`, 2, uncertain},
		{JepsenEDN, "{:process 0, :type :invoke, :f :read, :time 5}\n{:process 0, :type :ok, :f :read, :time 0}",
			"line 2: :time 0 of client 0 is before its :time 5 in line 1", 1, certain},
		{JepsenEDN, "{:process 0, :type :invoke, :f :read, :index 2} {:process 1, :type :invoke, :f :read, :index 0}",
			":index 0 after 2", 2, uncertain},
		{PorcupineKV, `{:process 0, :type :invoke, :f :get, :key "x", :time 5}
			{:process 0, :type :ok, :f :get, :key "x", :value "", :time 6}
			{:process 1, :type :invoke, :f :put, :key "x", :value "1", :time 3}
			{:process 1, :type :ok, :f :put, :key "x", :value "1", :time 4}`,
			"line 4: by its :time 4 this operation returns before the call in line 1", 2, certain},
		{PorcupineKV, `{:process 0, :type :invoke, :f :get, :key "x"} {:process :w1, :type :invoke, :f :put}`,
			`":w1 :put"`, 1, uncertain},
		{JepsenLog, log + "INFO jepsen.util - :w1 :invoke :write 1\n", `":w1 :write"`, 1, uncertain},
		{JepsenLog, log + "INFO jepsen.util - :nemesis :ok :write 1\n", `":nemesis :write"`, 1, uncertain},
		{JepsenLog, log + "INFO jepsen.other - 0 :ok :read 1\n", `the logger "jepsen.other"`, 1, uncertain},
	} {
		r, err := Decode(strings.NewReader(test.text), test.format)
		if err != nil {
			t.Errorf("%v\n%s", err, test.text)
			continue
		}
		notes, doubts := strings.Join(r.Notes, "\n"), r.Doubts
		if !strings.Contains(notes, test.note) || r.History.Len() != test.operations ||
			(doubts.Holds != "") != (test.doubts != certain) || (doubts.Violated != "") != (test.doubts == uncertain) {
			t.Errorf("got %d operations, the notes %q and %+v for %+v", r.History.Len(), notes, doubts, test)
		}
	}
}

func TestColorsAndUnusualSpacesAreRead(t *testing.T) {
	for _, text := range []string{
		"\x1b[1;34mINFO\x1b[0m jepsen.util - 7 :invoke :write \x1b[32m1\x1b[m\n",
		"INFO\u00a0\u00a0jepsen.util\u00a0-\u00a007\u00a0:invoke\f:write\u00a01\n",
		"# op {:process 7, :type :invoke, :f :write, :value 1}",
		`{"seedbed-history":1}` + "\u00a0\n\f\n" + `{"client":7,"at":0,"event":"invoke","f":"write","value":"1"}`,
	} {
		op := detectAndDecode(t, text, "").History.Operations()[0]
		if op.Client != 7 || op.Input != (history.Input{F: history.Write, Value: "1"}) {
			t.Errorf("got %v for %q", op, text)
		}
	}
}
