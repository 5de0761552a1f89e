package pgwire

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"
)

// The exchange of RFC 7677, section 3. The verifier is that of its password "pencil".
func TestLogin(t *testing.T) {
	const (
		verifier = "SCRAM-SHA-256$4096:W22ZaJ0SNY7soEsUEjb6gQ==$WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=:" +
			"wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU="
		first = "n,,n=user,r=rOprNGfwEbeRWgbNEkqO"
		nonce = "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0"
		proof = "dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ="
	)
	wrong := base64.StdEncoding.EncodeToString(make([]byte, 32))
	for _, c := range []struct{ verifier, proof, want string }{
		{verifier, proof, "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="}, {verifier, wrong, ""}, {verifier, "!", ""},
		{"", proof, ""},
	} {
		l, _ := NewLogin(c.verifier, nil)
		l.nonce = nonce
		if _, done, err := l.Answer(New('p', "SCRAM-SHA-256", int32(len(first)), []byte(first))); done || err != nil {
			t.Fatal(done, err)
		}
		answer, done, err := l.Answer(New('p', []byte("c=biws,r=rOprNGfwEbeRWgbNEkqO"+nonce+",p="+c.proof)))
		if done != (c.want != "") || done == (err != nil) || !strings.HasSuffix(string(answer), c.want) {
			t.Errorf("%+v: got %q, %v, %v", c, answer, done, err)
		}
	}
}

func TestOneLine(t *testing.T) {
	for sql, want := range map[string]string{
		"select $1,\n\t$2 -- it's $1\n/* a\nb */ , $3": "select 'a', NULL , $3",
		`select '$1  --', "a  $1", E'\'  $1', a$1`:     `select '$1  --', "a  $1", E'\'  $1', a$1`,
		"-- ping":            "-- ping",
		"select '\x1b[0m\n'": `select '\x1b[0m\n'`,
	} {
		if got := OneLine(sql, "'a'", "NULL"); got != want {
			t.Errorf("%q: got %s, want %s", sql, got, want)
		}
	}
}

func TestNumeric(t *testing.T) {
	for want, fields := range map[string][]int16{ // count, weight, sign, scale, digits
		"0": {0, 0, 0, 0}, "12345.60": {3, 1, 0, 2, 1, 2345, 6000}, "-0.00001": {1, -2, 0x4000, 5, 1000}, "20000": {1, 1, 0, 0, 2},
	} {
		var values []any
		for _, f := range fields {
			values = append(values, f)
		}
		if got := literal(New(0, values...)[5:], typeNumeric, true); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestRunningNamesTheStatementOfABatch(t *testing.T) {
	var transcript Transcript
	for _, sql := range []string{"select $1", "update t set v = $1"} {
		transcript.Sent(New('P', "", sql, int16(1), int32(typeInt4)))
		transcript.Sent(New('B', "", "", int16(0), int16(1), int32(1), []byte("7"), int16(0)))
		transcript.Sent(New('E', "", int32(0)))
	}
	transcript.Sent(New('S'))
	if got, want := transcript.Running("update t").Brief, "update t set v = 7"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// Clients may send anything.
func FuzzTranscript(f *testing.F) {
	f.Add([]byte(string(New('P', "", "select $1", int16(1), int32(typeNumeric)))+
		string(New('B', "", "", int16(1), int16(1), int16(1), int32(8), []byte("\x00\x01\x7f\xff\x00\x00\xff\xff"), int16(0)))+
		string(New('E', "", int32(0)))), []byte(string(New('1'))+string(New('2'))+string(New('C', "SELECT 1"))))
	f.Add([]byte("B\x00\x00\x00\x05\xffD\x00\x00\x00\x04Q\xff\xff\xff\xff"), []byte("E\x00\x00\x00\x04T\x00\x00\x00\x06\xff\xff"))
	f.Fuzz(func(t *testing.T, sent, answered []byte) {
		var transcript Transcript
		CutStartup(sent)
		for m, rest := Cut(sent); m != nil; m, rest = Cut(rest) {
			transcript.Sent(m)
		}
		for m, rest := Cut(answered); m != nil; m, rest = Cut(rest) {
			if line := fmt.Sprint(transcript.Running(""), transcript.Answered(m)); strings.ContainsAny(line, "\n\x1b") {
				t.Errorf("%q is not one printable line", line)
			}
		}
	})
}

func TestLineKeepsWholeValuesAndRows(t *testing.T) {
	long := strings.Repeat("x", 500) + " p7 " + strings.Repeat("x", 500)
	var transcript Transcript
	transcript.Sent(New('P', "", "select $1", int16(0)))
	transcript.Sent(New('B', "", "", int16(0), int16(1), int32(len(long)), []byte(long), int16(0)))
	transcript.Sent(New('E', "", int32(0)))
	transcript.Answered(New('1'))
	transcript.Answered(New('2'))
	for _, value := range []byte("abcde") {
		transcript.Answered(New('D', int16(1), int32(1), []byte{value}))
	}
	line := transcript.Answered(New('C', "SELECT 5"))
	if line.SQL != "select '"+long+"'" || line.Outcome != "-> 'a', 'b', 'c', 'd', 'e'" || len(line.Brief) > 200 {
		t.Errorf("got %+v", line)
	}
}
