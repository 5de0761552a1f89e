package historyfile

import (
	"reflect"
	"strings"
	"testing"

	"seedbed.example/sim/history"
)

func TestEqualNumbersHaveOneText(t *testing.T) {
	for want, spellings := range map[string]string{
		"45":                    "45 +45 045 45N 45M +45M 45. 45.0 45.00M 4.5e1 4.5E+1M 450e-1 90/2 0x2d 0X2DN 2r101101 36r19",
		"-45":                   "-45 -45N -45M -45.0M -90/2 -0x2d",
		"0":                     "0 -0 0N 0M -0.0 0.00M 0E-10M 0/7 -0/7 0x0",
		"4.5":                   "4.5 4.5M 4.50M 04.5 45e-1M 9/2 018/4",
		"-0.0015":               "-1.5E-3M -3/2000",
		"1/3":                   "1/3 +2/6",
		"-1/3":                  "-1/3",
		"100000000000000000000": "100000000000000000000 100000000000000000000N 100000000000000000000M 1E+20M",
		"1e40":                  "1e40 10E39M",
		"1e9999999999":          "1e9999999999M",
		"1/0":                   "1/0",
	} {
		for spelling := range strings.FieldsSeq(spellings) {
			v, err := parseWhole("["+spelling+"]", false)
			if err != nil || v.item(0).kind != numberValue || v.item(0).String() != want {
				t.Errorf("%s is read as %v, %v, want the number %s", spelling, v, err, want)
			}
		}
	}
	for word := range strings.FieldsSeq("45MM 45NM 4.5N 45m 1/2M 1/-2 1/2/3 1e 1.2.3 0x 0xg 2r2 1r0 37r1 --1 +-1 1_000") {
		_, err := parseWhole(word, false)
		if err == nil || !strings.Contains(err.Error(), "is not a number") {
			t.Errorf("%s: got the error %v, want that it is not a number", word, err)
		}
	}
}

func TestTheTypeOfANumberDoesNotMatterInAHistory(t *testing.T) {
	for name, text := range map[string]string{
		"bank": `{:process 0 :type :invoke :f :transfer :value {:from 0N :to 1 :amount 5M}}
			{:process 0 :type :ok :f :transfer :value {:from 0 :to 1N :amount 5.00M}}
			{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value {0N 45M 1 55.00M}}`,
		"counter": `{:process 0N :type :invoke :f :add :value 5M} {:process 0 :type :ok :f :add :value 5N}
			{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value 5.00M}`,
		"lists": `{:process 0 :type :invoke :f :txn :value [[:append 1N 5] [:r 1 nil]]}
			{:process 0 :type :ok :f :txn :value [[:append 1 5M] [:r 1M [4 5.00M]]]}`,
	} {
		got, err := Decode(strings.NewReader(text), JepsenEDN)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		plain := strings.NewReplacer(".00M", "", "M", "", "N", "").Replace(text)
		want, err := Decode(strings.NewReader(plain), JepsenEDN)
		if err != nil || !reflect.DeepEqual(got.History.Operations(), want.History.Operations()) {
			t.Errorf("%s: got %v, want %v, %v", name, got.History.Operations(), want, err)
		}
	}
}

// Lists of plain integers have a faster way through the parser, which must not show.
func TestListsAreReadAlikeHoweverTheyAreSpaced(t *testing.T) {
	var text strings.Builder
	spellings := []string{"[10 0 3]", "[10 0 3]", "[10  0 3]", "[10, 0,3]", "[ 10 0 3 ]", "[10 00 3]", "[10 0 3N]", "(10 0 3)",
		"[10\n0 3]", "[10 0 #_7 3]"}
	for range 200 { // so some of them cross the end of the window
		for _, list := range spellings {
			text.WriteString("{:type :invoke :f :txn :value [[:r 1 nil] [:r 2 nil]]}\n")
			text.WriteString("{:type :ok :f :txn :value [[:r 1 " + list + "] [:r 2 [5]]]}\n")
		}
	}
	r, err := Decode(strings.NewReader(text.String()), JepsenEDN)
	if err != nil {
		t.Fatal(err)
	}
	for i, op := range r.History.Operations() {
		if want := (history.Output{Value: "r 1 [10 0 3], r 2 [5]"}); op.Output != want {
			t.Fatalf("%q is read as %v, want %v", spellings[i%len(spellings)], op.Output, want)
		}
	}
}
