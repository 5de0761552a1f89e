package historyfile

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/base/prose"
	"seedbed.example/sim/history"
)

// events returns a history in EDN in which client 0 calls each function with a value, and gets an answer.
func events(operations ...[3]string) string {
	var b strings.Builder
	for _, op := range operations {
		fmt.Fprintf(&b, "{:process 0, :type :invoke, :f :%s, :value %s}\n", op[0], op[1])
		fmt.Fprintf(&b, "#jepsen.history.Op{:process 0, :type :ok, :f :%s, :value %s}\n", op[0], op[2])
	}
	return b.String()
}

type workloadFile struct {
	name, hint, text string
	model            string
	want             []string
}

func workloadFiles() []workloadFile {
	type op = [3]string
	return []workloadFile{
		{"counter", "", events(op{"add", "-2", "-2"}, op{"read", "nil", "-2"}),
			"counter", []string{"add -2", "read = -2"}},
		{"counters", "counter", events(op{"add", "[7 2]", "[7 2]"}, op{"read", "[7 nil]", "[7 2]"}),
			"counter", []string{"add 7 2", "read 7 = 2"}},
		{"only adds", "", events(op{"add", "2", "nil"}), "", []string{"add 2"}},
		{"only adds to a set", "set", events(op{"add", "2", "2"}), "set", []string{`insert "2"`}},
		{"set", "", events(op{"add", "1", "1"}, op{"add", `"a b"`, `"a b"`}, op{"read", "nil", `#{1 "a b"}`}),
			"set", []string{`insert "1"`, `insert "\"a b\""`, `read = [1 '"a b"']`}},
		{"broadcast", "", events(op{"read", "nil", "[0 2]"}, op{"broadcast", "3", "3"}, op{"read", "nil", "nil"}),
			"broadcast", []string{"read = [0 2]", `insert "3"`, "read"}},
		{"sets", "", events(op{"add", "[7 1]", "[7 1]"}, op{"read", "[7 nil]", "[7 #{1}]"}, op{"add", "[8 1]", "[8 1]"}),
			"set", []string{`insert 7 "1"`, "read 7 = [1]", `insert 8 "1"`}},
		{"set of pairs", "set", events(op{"add", "[7 1]", "[7 1]"}, op{"read", "nil", "#{[7 1]}"}),
			"set", []string{`insert "[7 1]"`, "read = ['[7 1]']"}},
		{"set whose answers have no key", "set-full",
			events(op{"add", "[0 1]", "[0 1]"}, op{"read", "[0 nil]", "[0 1 2]"}),
			"set", []string{`insert "[0 1]"`, "read = [0 1 2]"}},
		{"sequential", "sequential", events(op{"read", "4", "[4 [2 nil]]"}), "set", []string{"read = [2 nil]"}},
		{"queue", "", events(op{"enqueue", "1", "1"}, op{"dequeue", "nil", "1"}, op{"dequeue", "nil", "nil"}),
			"queue", []string{`enqueue "1"`, "dequeue = 1", "dequeue"}},
		{"queue with a drain", "", events(op{"enqueue", "[1 2]", "[1 2]"}, op{"drain", "nil", "[[1 2] 3]"}),
			"total-queue", []string{`enqueue "[1 2]"`, "drain = ['[1 2]' 3]"}},
		{"bank", "",
			events(op{"read", "nil", "{10 nil, 0 5, 9 0}"}, op{"transfer", "{:from 0, :to 9, :amount 2}", "nil"}),
			"bank", []string{"read = 0=5 9=0 10=nil", `transfer 2 from "0" to "9" = applied`}},
		{"bank of vectors", "bank", events(op{"read", "nil", "[3 4]"}), "bank", []string{"read = 0=3 1=4"}},
		{"maps in any order", "",
			events(op{"generate", "nil", `{"b" 2, "a" 1}`}, op{"generate", "nil", `{"a" 1, "b" 2}`}),
			"unique-ids", []string{`generate = {"a" 1 "b" 2}`, `generate = {"a" 1 "b" 2}`}},
		{"set with answers filled in", "", events(op{"add", "1", "1"}, op{"read", "#{1 2}", "#{1 2}"}),
			"set", []string{`insert "1"`, "read = [1 2]"}},
		{"set with a vector filled in", "", events(op{"read", "[1 2]", "[1 2]"}, op{"add", "1", "1"}),
			"set-full", []string{"read = [1 2]", `insert "1"`}},
		{"counters with answers filled in", "", events(op{"read", "[7 0]", "[7 0]"}, op{"add", "[7 2]", "[7 2]"}),
			"counter", []string{"read 7 = 0", "add 7 2"}},
		{"bank with answers filled in", "", events(op{"read", "{10 nil, 9 5}", "{10 nil, 9 5}"},
			op{"read", "[3 4]", "[3 4]"}, op{"transfer", "{:from 0, :to 9, :amount 2}", "nil"},
			op{"read", "{9 7}", "{9 7}"}, op{"read", "[1 6]", "[1 6]"}),
			"bank", []string{
				"read = 9=5 10=nil", "read = 0=3 1=4", `transfer 2 from "0" to "9" = applied`, "read = 9=7",
				"read = 0=1 1=6",
			}},
		{"unique ids", "", events(op{"generate", "nil", `["n1" 4]`}), "unique-ids", []string{`generate = ["n1" 4]`}},
		{"long fork", "long-fork", events(op{"read", "[[:r 0 nil] [:r 1 nil]]", "[[:r 0 1] [:r 1 nil]]"}),
			"transactions", []string{"txn [r 0, r 1] = r 0 1, r 1"}},
		{"kafka", "", events(
			op{"assign", "[1 2]", "[1 2]"}, op{"send", "[[:send 1 5]]", "[[:send 1 [0 5]]]"},
			op{"debug-topic-partitions", "[1]", "{}"}, op{"poll", "[[:poll]]", "[[:poll {1 [[0 5] [2 6]]}]]"},
			op{"txn", "[[:poll] [:send 2 7]]", "[[:poll {1 [[3 8]]}] [:send 2 [nil 7]]]"},
			op{"subscribe", "[2]", "[2]"}, op{"crash", "nil", "nil"}),
			"kafka", []string{
				"assign [1 2]", "send [1=5] = 1=5@0", "poll = 1=5@0, 1=6@2", "send-poll [2=7] = 2=7, 1=8@3",
				"subscribe [2]", "assign []",
			}},
		{"nil in a register", "", events(
			op{"read", "[1 nil]", "[1 nil]"}, op{"cas", "[1 [nil 3]]", "[1 [nil 3]]"}, op{"write", "[1 nil]", "[1 nil]"},
			op{"read", "[2 nil]", "[2 nil]"}),
			"cas-register", []string{
				`write 1 "nil"`, "read 1 = nil", `cas 1 "nil" to "3" = applied`, `write 1 "nil"`, "read 2",
			}},
	}
}

// convert returns the fields of each event of a history in EDN as format writes them.
func convert(t testing.TB, edn string, format func(*value) string) (lines []string) {
	if err := newParser(strings.NewReader(edn), false).each(func(v *value, _ int) error {
		lines = append(lines, format(v))
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	return lines
}

func asJSON(t testing.TB, edn string) string {
	var format func(v *value) string
	format = func(v *value) string {
		if v.kind == sequenceValue && v.text != nil { // the list that a step has read
			return strings.ReplaceAll(string(v.text), " ", ",")
		}
		var items []string
		for i := range v.items {
			if item := format(&v.items[i]); v.kind == mapValue && i%2 == 1 {
				items[i/2] = strconv.Quote(strings.Trim(items[i/2], `"`)) + ":" + item
			} else {
				items = append(items, item)
			}
		}
		return map[valueKind]string{
			nilValue: "null", keywordValue: strconv.Quote(string(v.name())), numberValue: v.String(),
			stringValue: v.String(), symbolValue: v.String(),
			sequenceValue: "[" + strings.Join(items, ",") + "]", mapValue: "{" + strings.Join(items, ",") + "}",
		}[v.kind]
	}
	return "[" + strings.Join(convert(t, edn, format), ",\n") + "]"
}

const consolePrefix = "INFO [2024-05-01 10:00:00,123] jepsen worker 0 - jepsen.util "

func asLog(t testing.TB, edn, prefix string) string {
	return strings.Join(convert(t, edn, func(v *value) string {
		return fmt.Sprintf("%s%v\t%v\t%v\t%v\n", prefix,
			v.field("process"), v.field("type"), v.field("f"), v.field("value"))
	}), "")
}

// summary returns a line for each operation.
func summary(h *history.History) (lines []string) {
	for _, op := range h.Operations() {
		line := fmt.Sprint(op.Input)
		switch out, _ := op.Output.(history.Output); {
		case op.Outcome != history.OK:
			line += " " + op.Outcome.String()
		case out.Applied:
			line += " = applied"
		case out != history.Output{}:
			line += " = " + out.Value
		}
		lines = append(lines, line)
	}
	return lines
}

// detectAndDecode reads a file as the command does.
func detectAndDecode(t *testing.T, text, model string) *Recording {
	t.Helper()
	format, err := Detect([]byte(text[:min(len(text), DetectionLength)]))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	recording, err := DecodeAs(strings.NewReader(text), format, model)
	if err != nil {
		t.Fatalf("as %s: %v\n%s", format, err, text)
	}
	return recording
}

func TestWorkloadsAreTheSameInEachOfJepsensFormats(t *testing.T) {
	for _, test := range workloadFiles() {
		t.Run(test.name, func(t *testing.T) {
			for _, text := range []string{
				test.text, "[" + test.text + "]", asJSON(t, test.text), asLog(t, test.text, ""),
				strings.ReplaceAll(asLog(t, test.text, ""), "\t", "    "),
				strings.ReplaceAll(asLog(t, test.text, ""), "\n", "\r"),
				asLog(t, test.text, consolePrefix),
				asLog(t, test.text, "INFO\t[jepsen worker 0] jepsen.print: "),
				asLog(t, test.text, "2026-02-26 11:42:48,921{GMT}\tINFO\t[jepsen worker 0] jepsen.util: "),
			} {
				recording := detectAndDecode(t, text, test.hint)
				want := slices.Clone(test.want)
				if i := slices.Index(want, "assign [1 2]"); i >= 0 && recording.Format == JepsenLog {
					want[i] = "assign []" // it may have sought the beginning
				}
				if diff := cmp.Diff(want, summary(recording.History)); diff != "" || recording.Model != test.model {
					t.Errorf("model %q, want %q; (-want +got):\n%s\n%s", recording.Model, test.model, diff, text)
				}
			}
		})
	}
}

func TestJepsensFilesAsTheyAreWritten(t *testing.T) {
	for _, test := range []struct {
		name, text string
		want       []string
		note       string
	}{
		{"without :f",
			"{:process 0, :type :invoke, :value [[:append 7 1]]} {:process 0, :type :ok, :value [[:append 7 1]]}",
			[]string{"txn [append 7 1] = append 7 1"}, ""},
		{"strings with the separators of steps", events([3]string{"txn",
			`[[:append "a b" "[c d]"] [:r "a b" nil] [:w "e\\x20" "f g, h"]]`,
			`[[:append "a b" "[c d]"] [:r "a b" ["[c d]" 1]] [:w "e\\x20" "f g, h"]]`}),
			[]string{`txn [append "a\x20b" "\x5bc\x20d\x5d", r "a\x20b", w "e\\x20" "f g,\x20h"] = ` +
				`append "a\x20b" "\x5bc\x20d\x5d", r "a\x20b" ["\x5bc\x20d\x5d" 1], w "e\\x20" "f g,\x20h"`}, ""},
		{"without :process", "{:type :invoke, :f :read} {:type :info, :f :read} {:type :invoke, :f :read} {:type :ok}",
			[]string{"read unknown", "read"}, ""},
		{"other processes", `{:process :checker, :type :invoke, :f :snapshot} {:process 0, :type :invoke, :f :read}
			{:process :nemesis, :type :info, :f :kill, :value [#"\d+\"" #'a/b "\b\f"]}`,
			[]string{"read unknown"}, `no clients: ":checker"`},
		{"numbers as strings", `{"process":"0","time":"5","type":"invoke","f":"read"}
			{"process":0,"type":"ok","f":"read","value":{"1":"10"}}`, []string{"read = 1=10"}, ""},
		{"sets in any order", events([3]string{"generate", "nil", "[#{10 9 {:b 1 :a 2}} 2 1]"}),
			[]string{"generate = [#{9 10 {:a 2 :b 1}} 2 1]"}, ""},
		{"a crash of the nemesis", "{:process :nemesis, :type :invoke, :f :crash} {:process 0, :type :invoke, :f :read}",
			[]string{"read unknown"}, ""},
		{"a crash by another process", "{:process :killer, :type :ok, :f :crash} {:process 0, :type :invoke, :f :read}",
			[]string{"read unknown"}, `":killer"`},
		{"an add of the nemesis", "{:process 0, :type :invoke, :f :read} {:process :nemesis, :type :ok, :f :add}",
			[]string{"read unknown"}, `":nemesis :add"`},
		{"a result of a write", "{:type :invoke, :f :write, :value 1} {:type :ok, :f :write, :result :done}",
			[]string{`write "1"`}, ""},
		{"a result beside nil", "{:type :invoke, :f :read} {:type :ok, :f :read, :value nil, :result 7}",
			[]string{"read"}, "ignored the :result"},
		{"an assign in a log", "0\t:invoke\t:assign\t[1]\n", []string{"assign [] unknown"}, "each :assign resets"},
		{"lines after an error", "0\t:invoke\t:read\tnil\n0\t:fail\t:read\tnil\tERROR\n3 tries\nHint\n",
			[]string{"read fail"}, "2, from line 3 on"},
		{"two polls of a subscriber", events([3]string{"subscribe", "[1]", "[1]"},
			[3]string{"txn", "[[:poll] [:poll]]", "[[:poll {1 [[0 5]]}] [:poll {1 [[1 6]]}]]"}),
			[]string{"subscribe [1]", "poll = 1=5@0, 1=6@1"}, ""},
		{"two polls in a log, which shows no rebalance",
			"0 :invoke :poll [[:poll] [:poll]]\n0 :ok :poll [[:poll {1 [[0 5]]}] [:poll {1 [[1 6]]}]]\n",
			[]string{"poll = 1=5@0 | 1=6@1"}, ""},
		{"a seek", "{:process 0, :type :invoke, :f :assign, :value [1], :seek-to-beginning? true}",
			[]string{"assign [] unknown"}, ""},
		{"a text that looks like a key", `{:process 0, :type :invoke, :f :write, :value ":key 1"}`,
			[]string{`write "\":key 1\"" unknown`}, ""},
		{"Porcupine's after the nemesis", `{:process :nemesis} {:process 0, :type :invoke, :f :get, :key "x"}`,
			[]string{"read x unknown"}, ""},
		{"a long first event", `[{"type":"invoke","f":"read","error":"` + strings.Repeat("x", DetectionLength) + `"}]`,
			[]string{"read unknown"}, ""},
		{"console output", "[main] Compiling\n" +
			"INFO [2024-05-01 10:00:00,1] jepsen test runner - jepsen.core Running test:\n" +
			"{:name \"a\"\n :type :ok}\n" + consolePrefix + "0\t:invoke\t:cas\t[1 2]\n" + consolePrefix + "retrying\n" +
			consolePrefix + ":nemesis\t:info\t:start\t#<Thing>\n" + consolePrefix + "0\t:fail\t:cas\t[1 2]\n" +
			"java.lang.Exception: 1 :ok\n\tat a.b.c\n" +
			"{:op {:process 0,\n :type :ok,\n :f :read}}\nEverything looks good!",
			[]string{`cas "1" to "2" fail`}, ""},
		{"an error of several lines", "0\t:invoke\t:write\t1\n0\t:info\t:write\t1\tERROR: timeout\n  Hint: retry\n" +
			"1\t:invoke\t:read\tnil\n1\t:ok\t:read\t1",
			[]string{`write "1" unknown`, "read = 1"}, "line 5 ends with a number and no newline"},
	} {
		t.Run(test.name, func(t *testing.T) {
			recording := detectAndDecode(t, test.text, "")
			if diff := cmp.Diff(test.want, summary(recording.History)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			if notes := strings.Join(recording.Notes, "\n"); !strings.Contains(notes, test.note) ||
				(notes == "") != (test.note == "") {
				t.Errorf("notes %q, want %q", notes, test.note)
			}
		})
	}
}

func TestTimesSinceTheEpochCountFromTheEarliest(t *testing.T) {
	for _, text := range []string{
		`{:process 0, :type :invoke, :f :read, :time 1767348000000000000}
		 {:process 0, :type :info, :f :read, :time 1767348000000000005}`,
		`{"client":0,"at":1767348000000000000,"event":"invoke","f":"read"}
		 {"client":0,"at":1767348000000000005,"event":"unknown"}`,
	} {
		if op := detectAndDecode(t, text, "").History.Operations()[0]; op.Call != 0 || op.Return != 5*time.Nanosecond {
			t.Errorf("got [%v, %v], want [0s, 5ns]", op.Call, op.Return)
		}
	}
}

func TestAnswersAreNotDropped(t *testing.T) {
	const call = "0\t:invoke\t:read\tnil\n"
	for _, test := range []struct {
		format     Format
		text, want string
	}{
		{JepsenLog, call + ":nemesis\t:info\t:start\tnil\n0 ok :read 2\n", "line 3: "},
		{JepsenLog, call + "0\t:fail\t:read\tnil\tno\n1 INVOKE read nil\n", "line 3: "},
		{JepsenLog, consolePrefix + call + consolePrefix + "0 ok :read 2\n", "line 2: "},
	} {
		_, err := Decode(strings.NewReader(test.text), test.format)
		if err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("got error %v, want %s\n%s", err, test.want, test.text)
		}
	}
}

func TestAModelWithoutCollectionsRefusesThem(t *testing.T) {
	for _, test := range []struct{ model, text, want string }{
		{"counter", events([3]string{"read", "nil", "[1 2]"}), `line 2: value "[1 2]": want a number`},
		{"register", events([3]string{"read", "nil", "{1 2}"}), "a map is the answer of a bank"},
		{"counter", events([3]string{"add", ":a", ":a"}), `line 1: :value ":a" of an :add: want an integer`},
	} {
		_, err := DecodeAs(strings.NewReader(test.text), JepsenEDN, test.model)
		if err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("got error %v, want %s", err, test.want)
		}
	}
}

// A long history is kept in blocks, shares equal values, and crosses the buffers of the readers.
func TestLongHistoriesKeepEachValue(t *testing.T) {
	var operations [][3]string
	var want []string
	for i := range 1500 {
		key, value := i%7, fmt.Sprintf(":%d%s", i%300, strings.Repeat("x", i%2*sharedLength))
		if i == 1000 {
			value += strings.Repeat("x", 100_000)
		}
		pair := fmt.Sprintf("[%d %s]", key, value)
		operations = append(operations, [3]string{"write", pair, pair},
			[3]string{"read", fmt.Sprintf("[%d nil]", key), pair})
		want = append(want, fmt.Sprintf("write %d %q", key, value), fmt.Sprintf("read %d = %s", key, value))
	}
	edn := events(operations...)
	for _, text := range []string{edn, asLog(t, edn, "")} {
		if got := summary(detectAndDecode(t, text, "").History); !slices.Equal(got, want) {
			t.Errorf("the operations differ from those in the file that begins with %s", prose.Excerpt(text))
		}
	}
}

func TestKeywordsInJSONMayKeepTheirColons(t *testing.T) {
	const withColons = `[
		{":type": ":invoke", ":f": ":txn", ":value": [[":w", 5, 9], [":r", 6, null]], ":process": 0},
		{":type": ":ok", ":f": ":txn", ":value": [[":w", 5, 9], [":r", 6, 3]], ":process": 0},
		{":type": ":info", ":f": ":kill", ":process": ":nemesis"}]`
	got := summary(detectAndDecode(t, withColons, "").History)
	want := summary(detectAndDecode(t, strings.NewReplacer(`":t`, `"t`, `":f`, `"f`, `":v`, `"v`, `":p`, `"p`, `":i`, `"i`, `":o`, `"o`,
		`":w`, `"w`, `":r`, `"r`, `":k`, `"k`, `":n`, `"n`).Replace(withColons), "").History)
	if len(got) != 1 || !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
