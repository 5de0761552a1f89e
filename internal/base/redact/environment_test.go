package redact

import (
	"encoding/base64"
	"fmt"
	"net/url"
	"strings"
	"testing"
)

func useShell(t *testing.T, settings ...string) {
	before := shell
	t.Cleanup(func() { shell = before })
	shell = func() environment { return newEnvironment(settings) }
}

// madeUp returns a text that this binary does not have, by removing the bars.
func madeUp(text string) string { return strings.ReplaceAll(text, "|", "") }

func TestValuesOfTheShellAreHiddenAnywhere(t *testing.T) {
	const key = "mk_made_up_7Hx9QpLmZ0aB4cD2"
	word, phrase, password, number := madeUp("sword|fish"), madeUp(`open "se|same" & co`), madeUp("tig|er12"), madeUp("8462|9173")
	useShell(t, "CI_JOB_TOKEN=made-up-value-1", "SHOP_KEY="+key, "A="+word+"\n", "B="+phrase, "ACCOUNT="+number,
		"DATABASE=postgres://shop:"+password+"@db/shop", "KEYS=first-Ab1Cd2Ef3,second-Gh4Ij5Kl6")
	for text, want := range map[string]string{
		"with made-up-value-1":         "with ***",
		"{eu " + key + "}":             "{eu ***}",
		key + key:                      "******",
		"..." + key[12:]:               "...***",
		key[11:24] + "...":             "***...",
		"`a " + key[:7] + "`...":       "`a ***`...",
		phrase[:12] + "… and more":     "***… and more",
		word[:6] + " is another word":  word[:6] + " is another word",
		strings.ToLower(key) + ".json": "***.json",
		"a " + word + " swims":         "a *** swims",
		fmt.Sprintf("%q", phrase):      `"***"`,
		fmt.Sprintf("%x", word):        "***",
		fmt.Sprint([]byte(word)):       "[***]",
		"/" + url.QueryEscape(phrase):  "/***",
		"{shop " + password + " db}":   "{shop *** db}",
		"tries second-Gh4Ij5Kl6":       "tries ***",
		number + " and 1" + number:     "*** and 1" + number,

		base64.StdEncoding.EncodeToString([]byte(key)): "***",
	} {
		if Text(text) != want || Payload(text) != want {
			t.Errorf("%s: got %q and %q, want %q", text, Text(text), Payload(text), want)
		}
		if !Matches(Text(text), text) {
			t.Errorf("%q does not match its original %q", Text(text), text)
		}
	}
}

func TestShortSecretsOfTheShellAreHiddenAsWholeWords(t *testing.T) {
	for name, value := range map[string]string{
		"DB_PASSWORD": madeUp("hx|7Qz"), "X": madeUp("qJ|9z"), "CARD_PIN": madeUp("47|11"), "CODE": madeUp("483|920"), "Y": madeUp("902|1774"),
	} {
		useShell(t, name+"="+value)
		got := Text("it has " + value + ", but not 1" + value + "0")
		if got != "it has ***, but not 1"+value+"0" {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestHarmlessValuesOfTheShellChangeNothing(t *testing.T) {
	for _, value := range []string{
		"", "1", "true", "root", "postgres", "violated", "seedbed.example", "internal/base/redact", t.Name(), t.TempDir(),
		madeUp("65|535"), madeUp("100|000"), madeUp("1.5|00s"), madeUp("1h3|0m0s"), madeUp("10.0.|0.1:8080"), madeUp("ser|ver3"),
	} {
		useShell(t, "SETTING="+value)
		if text := "it has " + value + " here"; Text(text) != text {
			t.Errorf("got %q, want %q", Text(text), text)
		}
	}

	text := madeUp("postgres fails in /some/dire|ctory with clie|nts=12")
	useShell(t, "PGPASSWORD=postgres", madeUp("PWD=/some/dire|ctory"), madeUp("SEEDBED_SET=clie|nts=12"))
	if Text(text) != text {
		t.Errorf("got %q, want %q", Text(text), text)
	}
}
