package jsonfile

import (
	"encoding/json"
	"regexp"
	"testing"
)

func TestAt(t *testing.T) {
	type file struct {
		Seed  uint64          `json:"seed"`
		Plan  []int           `json:"plan"`
		Inner struct{ N int } `json:"inner"`
		On    bool            `json:"on"`
		Byte  int8            `json:"byte"`
	}
	for text, want := range map[string]string{
		"{\n\"seed\": \"x\"}":          "line 2: seed is a string: want an integer",
		"{\n\n\"plan\": {}}":           "line 3: plan is an object: want an array",
		"{\"inner\": 1}":               "line 1: inner is a number: want an object",
		"{\"seed\": -1}":               "line 1: seed is -1: want 0 to 18446744073709551615",
		"{\"seed\": 1.5}":              "line 1: seed is 1.5: want an integer",
		"{\"byte\": 256}":              "line 1: byte is 256: want -128 to 127",
		"{}\n x":                       "line 2: invalid character 'x' after top-level value",
		"{\"inner\": {\n\"N\": true}}": "line 2: N is a bool: want an integer",
		"{\"on\": 3}":                  "line 1: on is a number: want true or false",
		"[]":                           "line 1: this is an array: want an object",
		"{\n\"seed\": 1,\n":            "line 3: unexpected end of file",
		"{\n\"seed\" 1}":               "line 2: invalid character '1' after object key",
		"":                             "line 1: unexpected end of file",
	} {
		var f file
		err := json.Unmarshal([]byte(text), &f)
		if err == nil {
			t.Fatalf("%q was decoded without an error", text)
		}
		if got := At([]byte(text), 0, err).Error(); got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}

func TestRepeatedField(t *testing.T) {
	for text, want := range map[string]string{
		`{"a": 1, "b": {"a": 2}, "c": [{"a": 3}, {"a": 4}]}`: "",
		`{"a": 1, "b": 2, "a": 3}`:                           "a",
		`{"a": {"b": 1}, "A": 3}`:                            "A",
		`[{"a": {"b": 1, "c": [1e999], "b": {}}}]`:           "b",
		`{"a": 1, "a"`:                                       "a",
		`{"a": 1, `:                                          "",
		`]`:                                                  "",
	} {
		if got, _ := RepeatedField([]byte(text)); got != want {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
}

func FuzzAt(f *testing.F) {
	f.Add("{\"seed\": 1,\n\"plan\": [{\"at\": \"1s\"}]}")
	f.Add("[\n-1, 99999999999999999999, \"x\"")
	line := regexp.MustCompile("^line [0-9]+: .")
	f.Fuzz(func(t *testing.T, text string) {
		data := []byte(text)
		RepeatedField(data)
		var file struct {
			Seed uint64
			Byte int8
			Plan []struct{ At string }
		}
		if err := json.Unmarshal(data, &file); err != nil && !line.MatchString(At(data, 0, err).Error()) {
			t.Errorf("%q: %v", text, At(data, 0, err))
		}
	})
}
