package historyfile

import (
	"bytes"
	"encoding/json"
	"maps"
	"math/big"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
)

const cleanLines = `{"seedbed-history":1,"model":"kv"}
{"client":1,"at":0,"event":"invoke","f":"write","key":"x","value":"10"}
{"client":1,"at":1000,"event":"ok"}
{"client":2,"at":2000,"event":"invoke","f":"read","key":"x"}
{"client":2,"at":3000,"event":"ok","found":true,"value":"10"}
{"client":2,"at":3000,"event":"invoke","f":"read"}
{"client":2,"at":3000,"event":"ok","found":false}
`

// savedLines returns cleanLines as people and programs also write them.
func savedLines() map[string]string {
	with := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(cleanLines) }
	times := func(a, b, c, d string) string {
		return with(`"at":0`, `"at":`+a, "1000", b, "2000", c, "3000", d)
	}
	array := "[" + strings.TrimSuffix(with("\n", ","), ",") + "]"
	var pretty bytes.Buffer
	json.Indent(&pretty, []byte(array), "", "  ")
	return map[string]string{
		"no header":           cleanLines[strings.Index(cleanLines, "\n"):],
		"no final newline":    strings.TrimSpace(cleanLines),
		"CRLF, blank lines":   with("\n", "\r\n\r\n"),
		"array":               array,
		"pretty array":        pretty.String(),
		"pretty objects":      with(",", ",\n  ", "{", "{\n  ", "}", "\n}", ":", ": "),
		"commas and comments": "# a\n/* b\n*/" + with("}\n", ",}, // c\n"),
		"extra fields":        with(`"event"`, `"node":{"a":[1]},"round":2,"event"`, `"model"`, `"by":"a","model"`),
		"numbers as values":   with(`"10"}`+"\n"+`{"client":1`, `10}{"client":1`, `"10"`, "1.0e1"),
		"numbers as strings":  with(`"client":1`, `"client":"1"`, "1000", `"1000"`, "true", `"true"`),
		"floats":              times("0.0", "1e3", "2000.0", "3E+3"),
		"escapes":             with(`"x"`, `"\u0078"`, `"key"`, `"\u006bey"`),
		"without found":       with(`"found":true,`, "", `"found":false`, `"value":null`),
		"repeated calls":      with(`1000,`, `1000,"f":"write","key":"x","value":10,`),
		"unused fields":       with(`"event"`, `"old":"","amount":0,"applied":false,"to":null,"event"`),
		"RFC 3339": times(`"2026-01-02T10:00:00Z"`, `"2026-01-02T11:00:00.000001+01:00"`,
			`"2026-01-02 10:00:00.000002+00"`, `"2026-01-02t10:00:00.000003000z"`),
		"no zone": times(`"2026-01-02T10:00:00"`, `"2026-01-02T10:00:00.000001"`,
			`"2026-01-02 10:00:00,000002"`, `"2026-01-02T10:00:00.000003"`),
	}
}

func TestOrdinaryJSONGivesTheSameHistoryAsCleanLines(t *testing.T) {
	want := detectAndDecode(t, cleanLines, "").History.Operations()
	for name, text := range savedLines() {
		t.Run(name, func(t *testing.T) {
			recording := detectAndDecode(t, text, "")
			if diff := cmp.Diff(want, recording.History.Operations()); diff != "" || text == cleanLines {
				t.Errorf("(-want +got):\n%s\n%s", diff, text)
			}
			var notes []string
			if name == "extra fields" {
				notes = []string{`ignored extra fields: "by", "node", "round"`}
			}
			if diff := cmp.Diff(notes, recording.Notes); diff != "" {
				t.Errorf("notes (-want +got):\n%s", diff)
			}
		})
	}
}

// mistakenFiles are files that could be read in several ways, or would lose something.
func mistakenFiles() []invalidFile {
	lines := func(name, old, new string, line int, want string) invalidFile {
		return invalidFile{"json: " + name, JSONLines, strings.Replace(cleanLines, old, new, 1), line, want}
	}
	edn := func(name, text string, line int, want string) invalidFile {
		return invalidFile{"edn: " + name, JepsenEDN, text, line, want}
	}
	const call = "{:process 0, :type :invoke, :f :read}\n"
	return []invalidFile{
		lines("key in upper case", `"key"`, `"Key"`, 2, `unknown field "Key": want "key"`),
		lines("key with swapped letters", `"key"`, `"kye"`, 2, `unknown field "kye": want "key"`),
		lines("key with a space", `"key"`, `"key "`, 2, `unknown field "key ": want "key"`),
		lines("synonym of key", `"key"`, `"k"`, 2, `unknown field "k": want "key"`),
		lines("misspelled value", `"value"`, `"vale"`, 2, `unknown field "vale": want "value"`),
		lines("misspelled found", `"found":true`, `"fond":false`, 5, `unknown field "fond": want "found"`),
		lines("misspelled model", `"model"`, `"modell"`, 1, `unknown field "modell": want "model"`),
		lines("misspelled header", `d-h`, `d_h`, 1, `unknown field "seedbed_history": want "seedbed-history"`),
		lines("header without a version", `"seedbed-history":1,`, "", 1, "want a header such as"),
		lines("null", `"10"`, "null", 2, `field "value" is null`),
		lines("array as a value", `"10"`, "[1]", 2, `field "value" is an array: want a string or a number`),
		lines("seconds", "1000", "0.5", 3, `"at" is a number 0.5: want an integer of nanoseconds`),
		lines("date", "1000", `"01/02/2026"`, 3, `or a time such as "2026-01-02T10:00:00.5Z"`),
		lines("two notations", "1000", `"2026-01-02T10:00:00Z"`, 3, "want a number, as in the first event"),
		lines("return with another value", "1000", `1000,"value":0`, 3, `but the client has called write x "10"`),
		lines("single quotes", `"ok"`, "'ok'", 3, "want strings in straight double quotes"),
		lines("curly quotes", `"client"`, "“client”", 2, "want the name of a field in straight double quotes"),
		lines("Python", "true", "True", 5, `"True" is not JSON`),
		lines("no comma", `1000,`, "1000 ", 3, "want a comma"),
		lines("no brace", `"ok"}`, `"ok"`, 4, "the '}' for the bracket in line 3"),
		lines("no quote", `"ok"}`, `"ok}`, 3, "the line ends inside a string"),
		lines("Latin-1", `"x"`, "\"\xe9\"", 2, "not valid UTF-8"),
		lines("deep", `"x"`, strings.Repeat("[", 100), 2, "nested more than 64 deep"),
		{"json: two files", JSONLines, cleanLines + cleanLines, 8, "a header after the first line"},
		{"json: a trace", JSONLines, `{"id":1,"at":0,"kind":"boot","node":1}`, 1, "is a trace"},
		{"json: the header of a trace", JSONLines, `{"seedbed-trace":1,"events":160}`, 1, "is a trace"},
		{"json: a repro file", JSONLines, `{"seedbed-repro":2}`, 1, "is a repro file"},

		edn("misspelled type", call+"{:process 0, :tpye :ok, :f :read, :value 1}", 2, `":tpye": want :type`),
		edn("some without a process", call+"{:type :ok, :f :read}", 2, "only some events have a :process"),
		edn("concurrent without a process", strings.Repeat("{:type :invoke, :f :read}\n", 2), 2, "want a :process"),
		edn("no function and no steps", "{:process 0, :type :invoke, :value 1}", 1, `:f "nil": want :read`),
		edn("transfer", events([3]string{"transfer", "{:from 1, :to 2}", "nil"}), 1, "want {:from ACCOUNT"),
		edn("drain", events([3]string{"drain", "nil", "1"}), 2, "want a vector of the elements"),
		edn("another element", events([3]string{"enqueue", "1", "2"}), 2, `returns from enqueue "2"`),
		edn("send", events([3]string{"send", "[[:send 1]]", "nil"}), 1, "want [:send KEY VALUE]"),
		edn("poll", events([3]string{"poll", "[[:poll]]", "[[:poll {1 [5]}]]"}), 2, "want [:poll {KEY"),

		{"jepsen-json: type", JepsenJSON, `{"process":0,"type":"OK"}`, 1, `keywords are strings: "ok" for :ok`},

		{"log: stray line", JepsenLog, "0 :invoke :read nil\nok\n0 :ok :read 1\n", 2, `"ok": want PROCESS`},
		{"log: type after an error", JepsenLog, ":nemesis :info :a nil\n0 :invok :read nil\n", 2, `:type ":invok"`},
		{"log: two values", JepsenLog, "0 :invoke :write 1 2\n", 1, `unexpected "2" after the value`},
		{"log: truncated value", JepsenLog, "0 :invoke :cas [1", 1, "the value is not EDN"},
		{"log: mixed", JepsenLog, consolePrefix + "0 :invoke :read nil\n0 :ok :read 1\n", 2, "without the prefix"},
	}
}

// FuzzJSONAgreesWithPackageJSON checks that valid JSON is read as the standard library reads it.
func FuzzJSONAgreesWithPackageJSON(f *testing.F) {
	for _, text := range []string{`{"a":[1,-0,1.50,1e2,12e-4,0e9,1E40,true,null,{}]}`, `"\ud83c\udf31\/\b é"`} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var want any
		decoder := json.NewDecoder(strings.NewReader(text))
		if decoder.UseNumber(); !json.Valid([]byte(text)) || !utf8.ValidString(text) || decoder.Decode(&want) != nil {
			return
		}
		err := newParser(strings.NewReader("["+text+"]"), true).each(func(v *value, _ int) error {
			if !sameJSON(v, want) {
				t.Errorf("got %v, want %#v", v, want)
			}
			return nil
		})
		if err != nil && !strings.Contains(err.Error(), "surrogate") && !strings.Contains(err.Error(), "nested") &&
			!hugeExponent.MatchString(text) {
			t.Error(err)
		}
	})
}

var hugeExponent = regexp.MustCompile(`[eE][+-]?[0-9]{4}`)

func sameJSON(v *value, want any) bool {
	switch want := want.(type) {
	case json.Number:
		if hugeExponent.MatchString(string(want)) {
			return true
		}
		a, ok := new(big.Rat).SetString(string(v.text))
		b, _ := new(big.Rat).SetString(string(want))
		return ok && v.kind == numberValue && a.Cmp(b) == 0
	case string:
		return v.kind == jsonString && string(v.text) == want
	case bool:
		return v.kind == symbolValue && v.isTrue() == want
	case []any:
		return v.kind == sequenceValue &&
			slices.EqualFunc(v.items, want, func(a value, b any) bool { return sameJSON(&a, b) })
	case map[string]any:
		fields := make(map[string]value)
		for i := 0; i < len(v.items); i += 2 {
			fields[string(v.items[i].text)] = v.items[i+1]
		}
		return v.kind == mapValue && maps.EqualFunc(fields, want, func(a value, b any) bool { return sameJSON(&a, b) })
	default:
		return v.isNil()
	}
}
