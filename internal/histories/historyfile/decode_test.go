package historyfile

import (
	"errors"
	"fmt"
	"io"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/dev/historytest"
	"seedbed.example/sim/history"
)

const (
	etcdLog = "INFO  jepsen.util - 0\t:invoke\t:read\tnil\n" +
		"INFO  jepsen.util - 3   :invoke :cas    [3 0]\n" +
		"INFO  jepsen.core - starting the nemesis\n" +
		"INFO  jepsen.util - :nemesis\t:info\t:start\t\"Cut off {:n1 #{:n2}}\"\n" +
		"INFO  jepsen.util - 0\t:ok\t:read\tnil\n" +
		"INFO  jepsen.util - 3\t:fail\t:cas\t[3 0]\n" +
		"INFO  jepsen.util - 3\t:invoke\t:cas\t[3 1]\n" +
		"INFO  jepsen.util - 0\t:invoke\t:write\t4\n" +
		"INFO  jepsen.util - 0\t:info\t:write\t:timed-out\n" +
		"INFO  jepsen.util - 5\t:invoke\t:read\tnil\n" +
		"INFO  jepsen.util - 3\t:ok\t:cas\t[3 1]\n" +
		"INFO  jepsen.util - 5\t:fail\t:read\t:timed-out\n" +
		"INFO  jepsen.util - 5\t:invoke\t:read\tnil\n"

	kvLog = `{:process 9, :type :invoke, :f :append, :key "0", :value "x 9 0 y"}
{:process 1, :type :invoke, :f :get, :key "0", :value nil}
{:process 2, :type :invoke, :f :put, :key "1", :value "z"}
{:process 1, :type :ok, :f :get, :key "0", :value ""}
{:process 9, :type :ok, :f :append, :key "0", :value "x 9 0 y"}
{:process 1, :type :invoke, :f :get, :key "0", :value nil}
{:process 1, :type :ok, :f :get, :key "0", :value "x 9 0 y"}
`
	plainEDN = `; a history
{:index 0, :time 100, :type :invoke, :process 0, :f :write, :value 1}
#jepsen.history.Op{:index 1, :time 200, :type :invoke, :process 1, :f :read, :value nil}
{:index 2, :time 250, :type :info, :process :nemesis, :f :start, :value {:n1 #{"n2"}}}
#_ {:left :out} {:index 3, :time 300, :type :ok, :process 1, :f :read, :value 1}
{:index 4, :time 300, :type :info, :process 0, :f :write, :value 1, :error [:timeout "\"\u0041"]}
{:index 5, :time 400, :type :invoke, :process 1, :f :cas, :value [1 :two]}
{:index 6, :time 500, :type :fail, :process 1, :f :cas, :value [1 :two]}
`
	keyedEDN = `[{:process 0, :type :invoke, :f :cas, :value [:x [1 2]]} {:process 1, :type :invoke, :f :read, :value ["y" nil]}
	{:process 0, :type :ok, :f :cas, :value [:x [1 2]]},
	{:process 1, :type :ok, :f :read, :value ["y" 3]}]
`
	completedEDN = `[{:process 0, :type :invoke, :f :read, :value 3, :index -1, :time -1}
 {:process 1, :type :invoke, :f :read, :value [5 3], :time nil}
 {:process 0, :type :ok, :f :read, :value 4}
 {:process 1, :type :info, :f :read, :value [5 3], :error [:timeout #object[Ex 0x1f "\\n"]]}
 {:process 2, :type :invoke, :f :write, :value 1}
 {:process 2, :type :ok, :f :write}
 {:process 2, :type :invoke, :f :cas, :value [1 2]}
 {:process 2, :type :ok, :f :cas, :value nil}]
`
	lockEDN = `{:type :invoke, :f :acquire, :process 1, :time 341187643, :index 0}
{:type :invoke, :f :acquire, :process 2, :value nil}
{:type :ok, :f :acquire, :process 1}
{:type :fail, :f :acquire, :process 2, :error :already-held}
{:type :invoke, :f :release, :process 1, :value [4 nil]}
{:type :ok, :f :release, :process 1, :value [4 nil]}
`
	txnEDN = `{:type :invoke, :f :txn, :value [[:r 3 nil] [:w :y 6]], :process 0}
{:type :invoke, :f :txn, :value [7 [[:read "x" 8]]], :process 1}
{:type :ok, :f :txn, :value [[:r 3 1] [:w :y 6]], :process 0}
{:type :ok, :f :txn, :value [7 [[:read "x" nil]]], :process 1}
{:type :invoke, :f :write, :value [[:w 3 1]], :process 0}
{:type :info, :f :write, :value :timeout, :process 0}
{:type :invoke, :f :read, :value {:y nil, :x nil}, :process 0}
{:type :ok, :f :read, :value {:x 1, :y 6}, :process 0}
{:type :invoke, :f :txn, :value [], :process 0}
`
	appendEDN = `{:type :invoke, :f :txn, :value [[:append 5 1] [:r 5 nil] [:r 6 nil]], :process 0}
{:type :ok, :f :txn, :value [[:append 5 1] [:r 5 [:a 1]] [:r 6 nil]], :process 0}
{:type :invoke, :f :txn, :value [[:r 5 [1]] [:r 6]], :process 0}
{:type :ok, :f :txn, :value [[:r 5 ()] [:r 6]], :process 0}
`
	ownLines = `{"seedbed-history":1,"model":"kv","events":5}
{"client":2,"at":5,"event":"invoke","f":"cas","key":"x","old":"","value":"2"}
{"client":1,"at":5,"event":"invoke","f":"read"}

{"client":2,"at":6,"event":"ok","applied":false}
{"client":1,"at":7,"event":"ok","found":true,"value":""}
{"client":1,"at":7,"event":"invoke","f":"delete","key":"x"}
`
	bankLines = `{"seedbed-history":1,"model":"bank"}
{"client":1,"at":5,"event":"invoke","f":"transfer","from":"a","to":"b","amount":-3}
{"client":1,"at":6,"event":"ok","applied":true}
{"client":2,"at":6,"event":"invoke","f":"dequeue","key":"jobs"}
{"client":2,"at":7,"event":"ok","found":true,"value":"j"}
`
)

func TestDecodeReadsAllFormats(t *testing.T) {
	read := func(value string) history.Output { return history.Output{Value: value, Found: true} }
	for _, test := range []struct {
		name, text string
		format     Format
		model      string
		want       []history.Operation
	}{
		{"jepsen log", etcdLog, JepsenLog, "cas-register", []history.Operation{
			{Client: 0, Input: history.Input{F: history.Read}, Output: history.Output{}, Outcome: history.OK, Invoked: 1, Returned: 3},
			{Client: 3, Input: history.Input{F: history.CAS, Old: "3", Value: "0"}, Output: history.Output{}, Outcome: history.OK, Invoked: 2, Returned: 4},
			{Client: 3, Input: history.Input{F: history.CAS, Old: "3", Value: "1"}, Output: history.Output{Applied: true}, Outcome: history.OK, Invoked: 5, Returned: 9},
			{Client: 0, Input: history.Input{F: history.Write, Value: "4"}, Outcome: history.Unknown, Invoked: 6, Returned: 7},
			{Client: 5, Input: history.Input{F: history.Read}, Outcome: history.Failed, Invoked: 8, Returned: 10},
			{Client: 5, Input: history.Input{F: history.Read}, Outcome: history.Unknown, Invoked: 11},
		}},
		{"porcupine log", kvLog, PorcupineKV, "kv", []history.Operation{
			{Client: 9, Input: history.Input{F: history.Append, Key: "0", Value: "x 9 0 y"}, Output: history.Output{}, Outcome: history.OK, Invoked: 1, Returned: 5},
			{Client: 1, Input: history.Input{F: history.Read, Key: "0"}, Output: history.Output{}, Outcome: history.OK, Invoked: 2, Returned: 4},
			{Client: 2, Input: history.Input{F: history.Write, Key: "1", Value: "z"}, Outcome: history.Unknown, Invoked: 3},
			{Client: 1, Input: history.Input{F: history.Read, Key: "0"}, Output: read("x 9 0 y"), Outcome: history.OK, Invoked: 6, Returned: 7},
		}},
		{"edn with one register", plainEDN, JepsenEDN, "cas-register", []history.Operation{
			{Client: 0, Input: history.Input{F: history.Write, Value: "1"}, Outcome: history.Unknown, Call: 100, Return: 300, Invoked: 1, Returned: 4},
			{Client: 1, Input: history.Input{F: history.Read}, Output: read("1"), Outcome: history.OK, Call: 200, Return: 300, Invoked: 2, Returned: 3},
			{Client: 1, Input: history.Input{F: history.CAS, Old: "1", Value: ":two"}, Outcome: history.Failed, Call: 400, Return: 500, Invoked: 5, Returned: 6},
		}},
		{"edn vector with keys", keyedEDN, JepsenEDN, "cas-register", []history.Operation{
			{Client: 0, Input: history.Input{F: history.CAS, Key: ":x", Old: "1", Value: "2"}, Output: history.Output{Applied: true}, Outcome: history.OK, Invoked: 1, Returned: 3},
			{Client: 1, Input: history.Input{F: history.Read, Key: `"y"`}, Output: read("3"), Outcome: history.OK, Invoked: 2, Returned: 4},
		}},
		{"edn with values in calls", completedEDN, JepsenEDN, "cas-register", []history.Operation{
			{Client: 0, Input: history.Input{F: history.Read}, Output: read("4"), Outcome: history.OK, Invoked: 1, Returned: 3},
			{Client: 1, Input: history.Input{F: history.Read, Key: "5"}, Outcome: history.Unknown, Invoked: 2, Returned: 4},
			{Client: 2, Input: history.Input{F: history.Write, Value: "1"}, Output: history.Output{}, Outcome: history.OK, Invoked: 5, Returned: 6},
			{Client: 2, Input: history.Input{F: history.CAS, Old: "1", Value: "2"}, Output: history.Output{Applied: true}, Outcome: history.OK, Invoked: 7, Returned: 8},
		}},
		{"edn of locks", lockEDN, JepsenEDN, "mutex", []history.Operation{
			{Client: 1, Input: history.Input{F: history.Acquire}, Output: history.Output{}, Outcome: history.OK, Call: 341187643, Invoked: 1, Returned: 3},
			{Client: 2, Input: history.Input{F: history.Acquire}, Outcome: history.Failed, Invoked: 2, Returned: 4},
			{Client: 1, Input: history.Input{F: history.Release, Key: "4"}, Output: history.Output{}, Outcome: history.OK, Invoked: 5, Returned: 6},
		}},
		{"edn of transactions", txnEDN, JepsenEDN, "transactions", []history.Operation{
			{Client: 0, Input: history.Input{F: history.Txn, Value: "r 3, w :y 6"}, Output: history.Output{Value: "r 3 1, w :y 6"}, Outcome: history.OK, Invoked: 1, Returned: 3},
			{Client: 1, Input: history.Input{F: history.Txn, Key: "7", Value: `r "x"`}, Output: history.Output{Value: `r "x"`}, Outcome: history.OK, Invoked: 2, Returned: 4},
			{Client: 0, Input: history.Input{F: history.Txn, Value: "w 3 1"}, Outcome: history.Unknown, Invoked: 5, Returned: 6},
			{Client: 0, Input: history.Input{F: history.Txn, Value: "r :x, r :y"}, Output: history.Output{Value: "r :x 1, r :y 6"}, Outcome: history.OK, Invoked: 7, Returned: 8},
			{Client: 0, Input: history.Input{F: history.Txn}, Outcome: history.Unknown, Invoked: 9},
		}},
		{"edn of transactions that append", appendEDN, JepsenEDN, "transactions", []history.Operation{
			{Client: 0, Input: history.Input{F: history.Txn, Value: "append 5 1, r 5, r 6"}, Output: history.Output{Value: "append 5 1, r 5 [:a 1], r 6"}, Outcome: history.OK, Invoked: 1, Returned: 2},
			{Client: 0, Input: history.Input{F: history.Txn, Value: "r 5, r 6"}, Output: history.Output{Value: "r 5 [], r 6"}, Outcome: history.OK, Invoked: 3, Returned: 4},
		}},
		{"json lines", ownLines, JSONLines, "kv", []history.Operation{
			{Client: 2, Input: history.Input{F: history.CAS, Key: "x", Value: "2"}, Output: history.Output{}, Outcome: history.OK, Call: 5, Return: 6, Invoked: 1, Returned: 3},
			{Client: 1, Input: history.Input{F: history.Read}, Output: read(""), Outcome: history.OK, Call: 5, Return: 7, Invoked: 2, Returned: 4},
			{Client: 1, Input: history.Input{F: history.Delete, Key: "x"}, Outcome: history.Unknown, Call: 7, Invoked: 5},
		}},
		{"json lines of a bank and a queue", bankLines, JSONLines, "bank", []history.Operation{
			{Client: 1, Input: history.Input{F: history.Transfer, From: "a", To: "b", Amount: -3}, Output: history.Output{Applied: true}, Outcome: history.OK, Call: 5, Return: 6, Invoked: 1, Returned: 2},
			{Client: 2, Input: history.Input{F: history.Dequeue, Key: "jobs"}, Output: read("j"), Outcome: history.OK, Call: 6, Return: 7, Invoked: 3, Returned: 4},
		}},
	} {
		t.Run(test.name, func(t *testing.T) {
			for _, text := range []string{test.text, strings.ReplaceAll(test.text, "\n", "\r\n")} {
				format, err := Detect([]byte(text))
				if err != nil || format != test.format {
					t.Fatalf("detected as %q, %v; want %q", format, err, test.format)
				}
				recording, err := Decode(strings.NewReader(text), format)
				if err != nil {
					t.Fatal(err)
				}
				if recording.Format != test.format || recording.Model != test.model {
					t.Errorf("recording of format %q for model %q; want %q, %q", recording.Format, recording.Model, test.format, test.model)
				}
				if diff := cmp.Diff(test.want, recording.History.Operations()); diff != "" {
					t.Errorf("operations (-want +got):\n%s", diff)
				}
			}
		})
	}
}

// An invalidFile is a file that [Decode] must reject, and the expected error.
type invalidFile struct {
	name   string
	format Format
	text   string
	line   int
	want   string
}

func invalidFiles() []invalidFile {
	const header = `{"seedbed-history":1}` + "\n"
	log := func(lines ...string) string {
		return "INFO  jepsen.util - " + strings.Join(lines, "\nINFO  jepsen.util - ") + "\n"
	}
	long := strings.Repeat("x", MaxLine+1)
	return []invalidFile{
		{"json: empty", JSONLines, "", 1, "empty"},
		{"json: no header", JSONLines, `{"client":1}`, 1, `missing field "at": want client, at and event`},
		{"json: newer version", JSONLines, `{"seedbed-history":2,"shiny":[]}`, 1, "version 2 is not supported: want at most 1"},
		{"json: version 0", JSONLines, `{"seedbed-history":0}`, 1, "version 0: want 1 to 1"},
		{"json: version is a string", JSONLines, `{"seedbed-history":"one"}`, 1, `field "seedbed-history" is a string "one": want an integer`},
		{"json: header not an object", JSONLines, `[[]]`, 1, "found an array: want a JSON object"},
		{"json: not JSON", JSONLines, header + "hello\n", 2, `"hello" is not JSON`},
		{"json: truncated line", JSONLines, header + `{"client":1,"at":5,"ev`, 2, `the file ends inside a string`},
		{"json: unknown field", JSONLines, header + `{"client":1,"time":5}`, 2, `unknown field "time"`},
		{"json: wrong type", JSONLines, header + `{"client":1.5,"at":0,"event":"ok"}`, 2, `field "client" is a number 1.5: want an integer`},
		{"json: no client", JSONLines, header + `{"at":1,"event":"ok"}`, 2, `missing field "client": want client, at and event`},
		{"json: decreasing time", JSONLines, header + "\n" + `{"client":1,"at":5,"event":"invoke","f":"read"}` + "\n" + `{"client":1,"at":4,"event":"ok","found":false}`, 4, "at 4 after 5: want times of at least 0 that do not decrease"},
		{"json: unknown function", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"frob"}`, 2, `f "frob": want read, write, append, cas, delete, propose, enqueue, dequeue, add, deposit, transfer, acquire, release, txn, insert`},
		{"json: no function", JSONLines, header + `{"client":1,"at":5,"event":"invoke"}`, 2, `invoke: missing field "f"`},
		{"json: read with a value", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"read","value":"1"}`, 2, `invoke of read: unexpected field "value", which is a string "1": want it left out`},
		{"json: cas without old", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"cas","value":"1"}`, 2, `invoke of cas: missing field "old"`},
		{"json: unknown event", JSONLines, header + `{"client":1,"at":5,"event":"maybe"}`, 2, `event "maybe": want invoke, ok, fail or unknown`},
		{"json: return without call", JSONLines, header + `{"client":1,"at":5,"event":"ok"}`, 2, "client 1 returns without a call"},
		{"json: two calls at a time", JSONLines, header + strings.Repeat(`{"client":1,"at":5,"event":"invoke","f":"read"}`+"\n", 2), 3, "client 1 calls read before its read returns"},
		{"json: read ok without found", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"read"}` + "\n" + `{"client":1,"at":5,"event":"ok"}`, 3, `ok of read: missing field "found"`},
		{"json: cas ok without applied", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"cas","old":"1","value":"2"}` + "\n" + `{"client":1,"at":5,"event":"ok"}`, 3, `ok of cas: missing field "applied"`},
		{"json: fewer events than in the header", JSONLines, `{"seedbed-history":1,"events":2}` + "\n" + `{"client":1,"at":5,"event":"invoke","f":"read"}`, 2, "the file has 1 events, but its header says 2"},
		{"json: huge version", JSONLines, `{"seedbed-history":99999999999999999999}`, 1, `field "seedbed-history" is a number 99999999999999999999: want an integer`},
		{"json: binary", JSONLines, "\x89PNG\r\n\x1a\n\x00\x00", 1, "the line is not valid UTF-8"},
		{"json: binary after the header", JSONLines, header + "\xff\xfe\x00", 2, "the line is not valid UTF-8"},
		{"json: repeated field", JSONLines, header + `{"client":1,"at":5,"event":"ok","event":"fail"}`, 2, `repeated field "event"`},
		{"json: field in upper case", JSONLines, header + `{"Client":1,"at":5,"event":"invoke","f":"read"}`, 2, `unknown field "Client"`},
		{"json: half of a surrogate pair", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"write","value":"\ud800"}`, 2, `half of a surrogate pair`},
		{"json: negative time", JSONLines, header + `{"client":1,"at":-1,"event":"invoke","f":"read"}`, 2, "at -1 after 0: want times of at least 0 that do not decrease"},
		{"json: huge client", JSONLines, header + `{"client":99999999999999999999,"at":1,"event":"ok"}`, 2, `field "client" is a number 99999999999999999999`},
		{"json: huge time", JSONLines, header + `{"client":1,"at":1e30,"event":"ok"}`, 2, `want an integer of nanoseconds`},
		{"json: value although found is false", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"read"}` + "\n" + `{"client":1,"at":5,"event":"ok","found":false,"value":"1"}`, 3, `ok of read: unexpected field "value"`},
		{"json: no value although found is true", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"read"}` + "\n" + `{"client":1,"at":5,"event":"ok","found":true}`, 3, `ok of read: missing field "value"`},
		{"json: write ok with found", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"write","value":"1"}` + "\n" + `{"client":1,"at":5,"event":"ok","found":true}`, 3, `ok of write: unexpected field "found"`},
		{"json: unknown with a value", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"read"}` + "\n" + `{"client":1,"at":5,"event":"unknown","found":true,"value":"1"}`, 3, `unknown of read: unexpected field "value"`},
		{"json: return with another key", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"delete"}
			{"client":1,"at":5,"event":"ok","key":"x"}`, 3, `"x", but the client has called delete`},
		{"json: transfer without to", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"transfer","from":"a","amount":1}`, 2, `invoke of transfer: missing field "to"`},
		{"json: fractional amount", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"add","amount":1.5}`, 2, `field "amount" is a number 1.5: want an integer`},
		{"json: write with an amount", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"write","value":"1","amount":1}`, 2, `invoke of write: unexpected field "amount"`},
		{"json: propose ok without found", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"propose","value":"1"}` + "\n" + `{"client":1,"at":5,"event":"ok"}`, 3, `ok of propose: missing field "found"`},
		{"json: txn ok without value", JSONLines, header + `{"client":1,"at":5,"event":"invoke","f":"txn","value":"r x"}` + "\n" + `{"client":1,"at":5,"event":"ok"}`, 3, `ok of txn: missing field "value"`},
		{"json: line too long", JSONLines, header + `"` + long, 2, "longer than 1048576 bytes"},

		{"log: not a log", JepsenLog, "hello world\n", 1, `"hello world": want PROCESS TYPE FUNCTION VALUE`},
		{"log: truncated line", JepsenLog, log("0 :invoke :write 1", "0 :ok"), 2, `"0 :ok": want PROCESS TYPE FUNCTION VALUE`},
		{"log: process not a number", JepsenLog, log("x :invoke :read nil"), 1, `process "x": want a number`},
		{"log: unknown function", JepsenLog, log("0 :invoke :frob nil"), 1, `:f ":frob": want :read, :write, :cas`},
		{"log: unknown type", JepsenLog, log("0 :invoke :read nil", "0 :maybe :read nil"), 2, `type ":maybe": want :invoke`},
		{"log: cas of one value", JepsenLog, log("0 :invoke :cas [1]"), 1, `value "[1]" of a cas`},
		{"log: return without call", JepsenLog, log("0 :ok :read nil"), 1, "client 0 returns without a call"},
		{"log: return from another function", JepsenLog, log("0 :invoke :read nil", "0 :ok :write 1"), 2, "client 0 returns from a write, but has called read"},
		{"log: two calls at a time", JepsenLog, log("0 :invoke :read nil", "0 :invoke :write 1"), 2, `client 0 calls write "1" before its read returns`},
		{"log: return with another value", JepsenLog, log("0 :invoke :write 1", "0 :ok :write 2"), 2, `client 0 returns from write "2", but has called write "1"`},
		{"log: failed cas with other values", JepsenLog, log("0 :invoke :cas [1 2]", "0 :fail :cas [1 3]"), 2, `client 0 returns from cas "1" to "3", but has called cas "1" to "2"`},
		{"log: huge process", JepsenLog, log("99999999999999999999 :invoke :read nil"), 1, `process "99999999999999999999": want a number`},
		{"log: binary", JepsenLog, "\x7fELF\x02\x01\xff\n", 1, "the line is not valid UTF-8"},
		{"log: line too long", JepsenLog, log("0 :invoke :read nil", long), 2, "longer than"},

		{"edn: not a map", JepsenEDN, "12", 1, `"12": want a map`},
		{"edn: truncated map", JepsenEDN, "{:process 0\n:type :in", 2, "the file ends before the '}' for the bracket in line 1"},
		{"edn: truncated string", JepsenEDN, "{:process 0\n:type \"in", 2, "the file ends inside a string"},
		{"edn: truncated vector", JepsenEDN, "[{:process 0, :type :invoke, :f :read}\n", 2, "the file ends before the closing ']'"},
		{"edn: truncated after a tag", JepsenEDN, "#jepsen.history.Op ", 1, "the file ends inside a tagged value"},
		{"edn: truncated after a discard", JepsenEDN, "\n#_ ", 2, "the file ends inside the value after #_"},
		{"edn: map after the vector", JepsenEDN, "[{:process 0, :type :invoke, :f :read}]\n{}", 2, "unexpected '{' after the history"},
		{"edn: unexpected bracket", JepsenEDN, "\n\n}", 3, "unexpected '}'"},
		{"edn: key without a value", JepsenEDN, "{:process 0 :type}", 1, "a map has a key without a value"},
		{"edn: nested too deep", JepsenEDN, strings.Repeat("[", 100), 1, "more than 64 deep"},
		{"edn: bad escape", JepsenEDN, `{:process "\q"}`, 1, `\q in a string: want one of \t \r \n \\ \" \uXXXX`},
		{"edn: bad unicode", JepsenEDN, `{:process "\u12zz"}`, 1, `four hexadecimal digits`},
		{"edn: string too long", JepsenEDN, `{:process "` + long + `"}`, 1, "a value is longer than"},
		{"edn: word too long", JepsenEDN, `{:process ` + long + `}`, 1, "a value is longer than"},
		{"edn: process of the wrong type", JepsenEDN, `{:process "0", :type :invoke, :f :read, :value nil}`, 1, `:process "\"0\"": want a number`},
		{"edn: time of the wrong type", JepsenEDN, `{:process 0, :type :invoke, :f :read, :value nil, :time 1.5}`, 1, `:time "1.5": want whole nanoseconds`},
		{"edn: unknown type", JepsenEDN, `{:process 0, :type :maybe, :f :read}`, 1, `:type ":maybe"`},
		{"edn: unknown function", JepsenEDN, `{:process 0, :type :invoke, :f :frob, :value 1}`, 1, `:f ":frob": want :read, :write, :cas, :acquire, :release, :txn`},
		{"edn: transaction with an unknown step", JepsenEDN, `{:process 0, :type :invoke, :f :txn, :value [[:r 3 nil] [:add 3 2]]}`, 1, `"[:add 3 2]": want [:r KEY VALUE], [:w KEY VALUE] or [:append KEY VALUE]`},
		{"edn: transaction of a number", JepsenEDN, `{:process 0, :type :invoke, :f :txn, :value 1}`, 1, `:value "1" of a transaction: want [[:r KEY VALUE] [:w KEY VALUE] ...]`},
		{"edn: transaction that writes nil", JepsenEDN, `{:process 0, :type :invoke, :f :txn, :value [[:w 3 nil]]}`, 1, `value "nil": want a number, a string or a keyword`},
		{"edn: transaction with another answer", JepsenEDN, "{:process 0, :type :invoke, :f :txn, :value [[:r 1 nil]]}\n{:process 0, :type :ok, :f :txn, :value [[:r 2 7]]}", 2, "client 0 returns from txn [r 2], but has called txn [r 1]"},
		{"edn: answer to another function", JepsenEDN, "{:process 0, :type :invoke, :f :acquire}\n{:process 0, :type :ok, :f :release}", 2, "client 0 returns from a release, but has called acquire"},
		{"edn: write without a value", JepsenEDN, `{:process 0, :type :invoke, :f :write}`, 1, `a write without a :value`},
		{"edn: write of a vector", JepsenEDN, `{:process 0, :type :invoke, :f :write :value [1 2 3]}`, 1, `value "[1 2 3]"`},
		{"edn: cas of a number", JepsenEDN, `{:process 0, :type :invoke, :f :cas :value 1}`, 1, `want [OLD NEW]`},
		{"edn: read of a vector", JepsenEDN, "{:process 0, :type :invoke, :f :read :value nil}\n{:process 0, :type :ok, :f :read :value [1 2 3]}\n" +
			"{:process 0, :type :invoke, :f :write :value 1}", 2, `value "[1 2 3]"`},
		{"edn: return without call", JepsenEDN, `{:process 0, :type :ok, :f :read, :value nil}`, 1, "client 0 returns without a call"},
		{"edn: return with another key", JepsenEDN, "{:process 0, :type :invoke, :f :read :value [1 nil]}\n{:process 0, :type :ok, :f :read :value [2 7]}", 2, "client 0 returns from read 2, but has called read 1"},
		{"edn: return with another value", JepsenEDN, "{:process 0, :type :invoke, :f :write :value 1}\n{:process 0, :type :ok, :f :write :value 2}", 2, `client 0 returns from write "2", but has called write "1"`},
		{"edn: type is a string", JepsenEDN, `{:process 0, :type ":invoke", :f :read}`, 1, `:type "\":invoke\"": want :invoke`},
		{"edn: no type", JepsenEDN, `{:process 0, :f :read}`, 1, "an event without a :type"},
		{"edn: repeated key", JepsenEDN, `{:process 0, :type :invoke, :f :read, :type :ok}`, 1, `repeated key ":type"`},
		{"edn: huge process", JepsenEDN, `{:process 99999999999999999999, :type :invoke, :f :read}`, 1, `:process "99999999999999999999": want a number`},
		{"edn: huge time", JepsenEDN, `{:process 0, :type :invoke, :f :read, :time 99999999999999999999}`, 1, `:time "99999999999999999999": want whole nanoseconds`},
		{"edn: not a number", JepsenEDN, `{:process 0, :type :invoke, :f :write, :value 12ab}`, 1, `"12ab" is not a number`},
		{"edn: nothing after ##", JepsenEDN, `{:process ## }`, 1, "want a name after ##"},
		{"edn: truncated after #", JepsenEDN, `{:process #`, 1, "the file ends inside a tagged value"},
		{"edn: half of a surrogate pair", JepsenEDN, `{:process "\ud83dx"}`, 1, "half of a surrogate pair in a string"},
		{"edn: nested discards", JepsenEDN, strings.Repeat("#_", 1<<20), 1, "more than 64 deep"},
		{"edn: nested tags", JepsenEDN, strings.Repeat("#a ", 1<<20), 1, "more than 64 deep"},
		{"edn: map too long", JepsenEDN, "{" + strings.Repeat("1 ", MaxLine), 1, "a value is longer than"},
		{"edn: binary", JepsenEDN, "\x00\xff\x00\xff", 1, "want a map"},
		{"edn: two calls at a time", JepsenEDN, "[{:process 0, :type :invoke, :f :read}\n{:process 0, :type :invoke, :f :read}]", 2, "client 0 calls read before its read returns"},

		{"edn: only keywords", JepsenEDN, `{:process :w1, :type :invoke, :f :read}`, 1,
			`no operations (line 1: ignored :invoke :read of the process ":w1": want a number`},

		{"kv: no key", PorcupineKV, `{:process 0, :type :invoke, :f :get}`, 1, "want a :key that is a string"},
		{"kv: key of the wrong type", PorcupineKV, `{:process 0, :type :invoke, :f :get, :key 1}`, 1, "want a :key that is a string"},
		{"kv: unknown function", PorcupineKV, `{:process 0, :type :invoke, :f :read, :key "1"}`, 1, `want :get, :put or :append`},
		{"kv: put of an empty string", PorcupineKV, `{:process 0, :type :invoke, :f :put, :key "1", :value ""}`, 1, "not empty"},
		{"kv: get of a number", PorcupineKV, "{:process 0, :type :invoke, :f :get, :key \"1\"}\n{:process 0, :type :ok, :f :get, :key \"1\", :value 3}", 2, `:value "3" of an :ok :get: want a string`},
		{"kv: return with another key", PorcupineKV, "{:process 0, :type :invoke, :f :get, :key \"1\"}\n{:process 0, :type :ok, :f :get, :key \"2\", :value \"\"}", 2, "client 0 returns from read 2, but has called read 1"},
		{"kv: call of a get with a value", PorcupineKV, `{:process 0, :type :invoke, :f :get, :key "1", :value "x"}`, 1, "of a read: want nil"},
		{"kv: return with another value", PorcupineKV, "{:process 0, :type :invoke, :f :put, :key \"1\", :value \"a\"}\n{:process 0, :type :ok, :f :put, :key \"1\", :value \"b\"}", 2, `returns from write 1 "b"`},
		{"kv: truncated string", PorcupineKV, `{:process 0, :type :invoke, :f :get, :key "1`, 1, "the file ends inside a string"},
	}
}

// The package documentation is the specification of the format.
func TestDocumentedExampleIsValid(t *testing.T) {
	doc, err := os.ReadFile("doc.go")
	if err != nil {
		t.Fatal(err)
	}
	var example strings.Builder
	for line := range strings.Lines(string(doc)) {
		if text, ok := strings.CutPrefix(line, "//\t{"); ok {
			example.WriteString("{" + text)
		}
	}
	recording, err := Decode(strings.NewReader(example.String()), JSONLines)
	if err != nil {
		t.Fatalf("%v\n%s", err, example.String())
	}
	if n := recording.History.Len(); n != 3 {
		t.Errorf("the example has %d operations, want 3", n)
	}
	for f := range history.Function(len(functions)) {
		if !strings.Contains(string(doc), "\n//\t"+f.String()+" ") {
			t.Errorf("the table of operations does not have %v", f)
		}
	}
}

func TestDecodeReportsTheLineOfAnError(t *testing.T) {
	for _, test := range slices.Concat(invalidFiles(), mistakenFiles()) {
		t.Run(test.name, func(t *testing.T) {
			recording, err := Decode(strings.NewReader(test.text), test.format)
			var at *LineError
			if !errors.As(err, &at) {
				t.Fatalf("got %v, %v; want a LineError", recording, err)
			}
			if at.Line != test.line || !strings.Contains(err.Error(), test.want) {
				t.Errorf("got error %q, want line %d: %s", err, test.line, test.want)
			}
		})
	}
}

func TestDecodeRejectsHistoriesWithoutOperations(t *testing.T) {
	for format, texts := range map[Format][]string{
		JSONLines:   {"", "\n", `{"seedbed-history":1}`},
		JepsenLog:   {"", "INFO jepsen.core - hello\n", "INFO  jepsen.util - :nemesis :info :start nil\n"},
		JepsenEDN:   {"", "[]", "()", "; nothing\n", "{:process :nemesis, :type :info, :f :start}"},
		PorcupineKV: {"", "\n,\n"},
	} {
		for _, text := range texts {
			recording, err := Decode(strings.NewReader(text), format)
			var at *LineError
			if !errors.As(err, &at) || at.Line < 1 {
				t.Errorf("%s %q: got %v, %v; want a LineError", format, text, recording, err)
			}
		}
	}
}

func TestDecodeIgnoresOtherContentsOfEDN(t *testing.T) {
	text := `; recorded on a Tuesday
#jepsen.history.Op {:index 0, :time 1, :type :invoke, :process 0, :f :write, :value "1"}
{:index 1 :time 2 :type :invoke :process 1 :f :write :value 1N}
{:index 2, :time 3, :type :info, :process :nemesis, :f :kill, :value #{"n1" "n2"}, :clock-offsets {"n1" 0.25, "n2" -1.5E-3M}}
{:process 0, :type :info, :f :write, :value "1", :error {:via [#error {:cause "\"{"} ##NaN #inst "2024-01-01"], \{ (a b #_ c), nil [\newline +]}}
{:process 1, :type :ok, :f :write, :value 1, :extra #:jepsen{:a 1/2}}, {:process 2, :type :invoke, :f :read, :value nil, :op [1 2]}
{:process 2, :type :ok, :f :read, :value "\ud83c\udf31\u00e9\t"}
{:process 3, :type :invoke, :f :read} {:process 3, :type :fail, :f :read, :value [:not "what" {:it :was}], :error :timeout}
`
	want := []history.Operation{
		{Client: 0, Input: history.Input{F: history.Write, Value: `"1"`}, Outcome: history.Unknown, Call: 1, Invoked: 1, Returned: 3},
		{Client: 1, Input: history.Input{F: history.Write, Value: "1"}, Output: history.Output{}, Outcome: history.OK, Call: 2, Invoked: 2, Returned: 4},
		{Client: 2, Input: history.Input{F: history.Read}, Output: history.Output{Value: `"🌱é\t"`, Found: true}, Outcome: history.OK, Invoked: 5, Returned: 6},
		{Client: 3, Input: history.Input{F: history.Read}, Outcome: history.Failed, Invoked: 7, Returned: 8},
	}
	recording, err := Decode(strings.NewReader(text), JepsenEDN)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, recording.History.Operations()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// In Jepsen, a client gets another number after a timeout. In other recordings
// it may keep its number.
func TestAClientMayContinueAfterAnUnknownOutcome(t *testing.T) {
	for format, text := range map[Format]string{
		JSONLines: `{"seedbed-history":1}
{"client":1,"at":0,"event":"invoke","f":"write","value":"1"}
{"client":1,"at":1,"event":"unknown"}
{"client":1,"at":2,"event":"invoke","f":"read"}`,
		JepsenLog:   "INFO  jepsen.util - 1 :invoke :write 1\nINFO  jepsen.util - 1 :info :write :timed-out\nINFO  jepsen.util - 1 :invoke :read nil\n",
		JepsenEDN:   "{:process 1, :type :invoke, :f :write, :value 1} {:process 1, :type :info, :f :write, :value 1} {:process 1, :type :invoke, :f :read}",
		PorcupineKV: `{:process 1, :type :invoke, :f :put, :key "", :value "1"} {:process 1, :type :info, :f :put, :key "", :value "1"} {:process 1, :type :invoke, :f :get, :key ""}`,
	} {
		recording, err := Decode(strings.NewReader(text), format)
		if err != nil {
			t.Errorf("%s: %v", format, err)
			continue
		}
		got := recording.History.Operations()
		if len(got) != 2 || got[0].Outcome != history.Unknown || got[0].Returned != 2 || got[1].Invoked != 3 || got[1].Returned != 0 {
			t.Errorf("%s: got %+v", format, got)
		}
	}
}

func TestDecodeStopsReadingEndlessLinesAndValues(t *testing.T) {
	for _, test := range []struct {
		format           Format
		beginning, piece string
	}{
		{JSONLines, `{"seedbed-history":1,"model":"`, "x"},
		{JepsenLog, "INFO  jepsen.util - ", "x"},
		{JepsenEDN, `{:process "`, "x"},
		{JepsenEDN, "{:process ", "x"},
		{JepsenEDN, "{:process ", "[] "},
		{JepsenEDN, "#_", "#_ ["},
	} {
		endless := &endlessReader{text: test.beginning, piece: test.piece}
		_, err := Decode(endless, test.format)
		var at *LineError
		if !errors.As(err, &at) || endless.read > 4*MaxLine {
			t.Errorf("%s, %q and then %q repeated: read %d bytes, got error %v", test.format, test.beginning, test.piece, endless.read, err)
		}
	}
}

// An endlessReader returns text, and then piece again and again, up to a limit.
type endlessReader struct {
	text, piece string
	read        int
}

func (e *endlessReader) Read(p []byte) (int, error) {
	if e.text == "" {
		e.text = strings.Repeat(e.piece, 1000)
	}
	n := copy(p, e.text)
	e.text = e.text[n:]
	if e.read += n; e.read > 16*MaxLine {
		return n, io.EOF
	}
	return n, nil
}

func TestTheLengthLimitIsPerValue(t *testing.T) {
	event := `{:process 0, :type :invoke, :f :read} #_ {:left :out} {:process 0, :type :info, :f :read}` + "\n"
	count := 2*MaxLine/len(event) + 1
	recording, err := Decode(strings.NewReader(strings.Repeat(event, count)), JepsenEDN)
	if err != nil || recording.History.Len() != count {
		t.Errorf("got %v, want %d operations", err, count)
	}
}

func TestMaxLineIsTheLongestLineThatIsReadAndWritten(t *testing.T) {
	text := `{"seedbed-history":1}` + "\n" + `{"client":1,"at":0,"event":"invoke","f":"write","value":""}`
	text = strings.TrimSuffix(text, `"}`) + strings.Repeat("x", MaxLine-len(strings.Split(text, "\n")[1])) + `"}`
	for _, end := range []string{"", "\n", "\r\n"} {
		if _, err := Decode(strings.NewReader(text+end), JSONLines); err != nil {
			t.Errorf("with line ending %q: %v", end, err)
		}
	}
}

func TestUnknownFormatsAreErrors(t *testing.T) {
	if _, err := Decode(strings.NewReader(""), "xml"); err == nil || !strings.Contains(err.Error(), "jepsen-log") {
		t.Errorf("got error %v, want one that lists the formats", err)
	}
	for _, text := range []string{"", " \n", "<history/>", "```json\n{}", "JEPSEN\x00", "\x00\x01"} {
		var at *LineError
		if format, err := Detect([]byte(text)); !errors.As(err, &at) {
			t.Errorf("%q was detected as %q, %v; want a LineError", text, format, err)
		}
	}
}

func TestDetectSkipsLinesOfOtherLoggers(t *testing.T) {
	if format, err := Detect([]byte("INFO  jepsen.core - Running test\n" + etcdLog)); err != nil || format != JepsenLog {
		t.Errorf("detected as %q, %v", format, err)
	}
}

func TestDecodeReturnsReadErrors(t *testing.T) {
	broken := errors.New("connection reset")
	for format, text := range map[Format]string{
		JSONLines: ownLines + `{"client"`, JepsenLog: etcdLog + "INFO", JepsenEDN: plainEDN + "{:process", PorcupineKV: kvLog + `{:key "x`,
	} {
		if _, err := Decode(&brokenReader{text, broken}, format); !errors.Is(err, broken) {
			t.Errorf("%s: got %v, want %v", format, err, broken)
		}
	}
}

type brokenReader struct {
	text string
	err  error
}

func (b *brokenReader) Read(p []byte) (int, error) {
	if b.text == "" {
		return 0, b.err
	}
	n := copy(p, b.text)
	b.text = b.text[n:]
	return n, nil
}

func FuzzDetect(f *testing.F) {
	addSeeds(f)
	f.Fuzz(func(t *testing.T, text string) {
		if format, err := Detect([]byte(text)); err == nil {
			Decode(strings.NewReader(text), format)
		}
	})
}

func FuzzDecodeJSONLines(f *testing.F) { fuzz(f, JSONLines) }

func FuzzDecodeJepsenLog(f *testing.F) { fuzz(f, JepsenLog) }

func FuzzDecodeJepsenEDN(f *testing.F) { fuzz(f, JepsenEDN) }

func FuzzDecodeJepsenJSON(f *testing.F) { fuzz(f, JepsenJSON) }

func FuzzDecodePorcupineKV(f *testing.F) { fuzz(f, PorcupineKV) }

// FuzzTransactionsInEDN checks that the steps of a transaction are read from EDN as they can be
// written again.
func FuzzTransactionsInEDN(f *testing.F) {
	for _, value := range []string{"[[:r 1 [1 2]] [:append 1 3]]", `[[:w "x" 1] [:r :y nil]]`, "[7 [[:r 1]]]", "[[:append 1 [2]]]", `[[:r "a b" #{1}]]`, "[]", "[[:r 1 [[2]]]]", `[[:w x ",, "]]`} {
		f.Add(value)
	}
	f.Fuzz(func(t *testing.T, value string) {
		text := "{:process 0, :type :invoke, :f :txn, :value " + value + "}\n{:process 0, :type :ok, :f :txn, :value " + value + "}"
		recording, err := Decode(strings.NewReader(text), JepsenEDN)
		if err != nil {
			return
		}
		for _, op := range recording.History.Operations() {
			in := op.Input.(history.Input)
			if in.F != history.Txn {
				continue // the value ended the map
			}
			if again := history.Transaction(in.Steps()...); again.Value != in.Value {
				t.Errorf("%q became %q", in.Value, again.Value)
			}
			if out, ok := op.Output.(history.Output); ok {
				if again := history.Answer(out.Steps()...); again != out {
					t.Errorf("%q became %q", out.Value, again.Value)
				}
				if called, answered := in.Steps(), out.Steps(); len(called) != len(answered) {
					t.Errorf("%q was answered by %q", in.Value, out.Value)
				}
			}
		}
	})
}

func addSeeds(f *testing.F) {
	for _, text := range []string{etcdLog, kvLog, plainEDN, keyedEDN, completedEDN, lockEDN, txnEDN, appendEDN, ownLines, bankLines, "{{#{}}}", `#_#_1 2 #a "\u0000"`, `##Inf \{ #:a{:b 1/2}`} {
		f.Add(text)
	}
	for _, test := range workloadFiles() {
		f.Add(test.text)
		f.Add(asJSON(f, test.text))
		f.Add(asLog(f, test.text, consolePrefix))
	}
	for _, text := range savedLines() {
		f.Add(text)
	}
	for _, test := range slices.Concat(invalidFiles(), mistakenFiles()) {
		if len(test.text) < 1000 {
			f.Add(test.text)
		}
	}
}

// fuzz checks that errors have a valid line, that it does not matter in which pieces a file arrives,
// and that a history that was read is valid and can be written and read again.
func fuzz(f *testing.F, format Format) {
	addSeeds(f)
	f.Fuzz(func(t *testing.T, text string) {
		recording, err := Decode(strings.NewReader(text), format)
		piecewise, other := Decode(iotest.OneByteReader(strings.NewReader(text)), format)
		if fmt.Sprint(err) != fmt.Sprint(other) || err == nil && !reflect.DeepEqual(recording.History.Operations(), piecewise.History.Operations()) {
			t.Fatalf("got %v, %v at once, but %v, %v byte by byte", recording, err, piecewise, other)
		}
		if err != nil {
			lines := 1 + strings.Count(text, "\n") + strings.Count(text, "\r")
			if at := (*LineError)(nil); !errors.As(err, &at) || at.Line < 1 || at.Line > lines {
				t.Fatalf("got error %v, want a LineError with an existing line", err)
			}
			return
		}
		for i, op := range recording.History.Operations() {
			if op.Returned != 0 && op.Returned <= op.Invoked || (op.Outcome == history.OK) != (op.Output != nil) {
				t.Fatalf("operation %d is %+v", i, op)
			}
		}
		if format != JSONLines {
			return // its times may decrease, and its texts need not be UTF-8
		}
		written := historytest.JSONLines(recording.History, recording.Model)
		again, err := Decode(strings.NewReader(written), JSONLines)
		if err != nil {
			t.Fatalf("%v\n%s", err, written)
		}
		if diff := cmp.Diff(recording.History.Operations(), again.History.Operations()); diff != "" {
			t.Fatalf("(-read +read again):\n%s", diff)
		}
	})
}
