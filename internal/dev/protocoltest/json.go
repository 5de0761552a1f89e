package protocoltest

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/internal/base/plainjson"
)

// CheckJSON checks that code writes and reads random values of its type as encoding/json does, and damaged text too.
func CheckJSON[T any](t *testing.T, code func(*T, *plainjson.Codec)) {
	t.Helper()
	rapid.Check(t, func(t *rapid.T) {
		var v T
		var c plainjson.Codec
		fill(t, reflect.ValueOf(&v).Elem(), rapid.Bool().Draw(t, "unusual"))
		encoded, err := json.Marshal(v)
		if err != nil {
			t.Fatal(err)
		}
		text := string(encoded)
		if got := string(plainjson.Marshal(&c, &v, code)); got != text {
			t.Fatalf("wrote %s, want %s", got, text)
		}
		at := rapid.IntRange(0, len(text)-1).Draw(t, "damaged byte")
		damage := rapid.SampledFrom(strings.Split(`| |0|"|,|\|}|]|null`, "|")).Draw(t, "damage")
		for _, text := range []string{text, text[:at], text[:at] + damage + text[at+1:], text + damage} {
			var want T
			got, wantErr := v, json.Unmarshal([]byte(text), &want)
			err := plainjson.Unmarshal(&c, text, &got, code)
			if (err == nil) != (wantErr == nil) || !reflect.DeepEqual(got, want) {
				t.Fatalf("read %s as %+v, %v, want %+v, %v", text, got, err, want, wantErr)
			}
		}
	})
}

// fill draws a value. Unless it is unusual, package plainjson can read it by itself.
func fill(t *rapid.T, v reflect.Value, unusual bool) {
	letters, least, most := []rune(`a1 "\{,`), int64(0), int64(1000)
	if unusual {
		letters, least, most = append(letters, '<', '\n', 'é', '\u2028'), -1000, 1<<62
	}
	switch n := rapid.IntRange(-1, 2).Draw(t, "length"); {
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			fill(t, v.Field(i), unusual)
		}
	case n < 0: // the zero value
	case v.Kind() == reflect.String:
		v.SetString(rapid.StringOf(rapid.RuneFrom(letters)).Draw(t, "text"))
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.CanInt():
		v.SetInt(rapid.Int64Range(least, most).Draw(t, "number"))
	case v.CanUint():
		v.SetUint(uint64(rapid.Int64Range(least, most).Draw(t, "number")))
	case v.Kind() == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(t, v.Elem(), unusual)
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), n, n))
		for i := range n {
			fill(t, v.Index(i), unusual)
		}
	default:
		v.Set(reflect.MakeMap(v.Type()))
		for range n {
			key, value := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
			fill(t, key, unusual)
			fill(t, value, unusual)
			v.SetMapIndex(key, value)
		}
	}
}
