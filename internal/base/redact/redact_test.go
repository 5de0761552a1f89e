package redact

import (
	"encoding/json"
	"strconv"
	"strings"
	"testing"
)

// In these texts, § is the secret.
var withSecrets = []string{
	`Get "http://kv/a?token=§": EOF`, "GET /a?key=k&sig=§&b=c: 500", "/login?next=%2Fa%3Ftoken%3D§",
	"user=a&user[password]=§&b=c", "token=§&b=c", "level=info token=§ n=1", "ADMIN_PASSWORD=§ PORT=1",
	"postgres://shop:§@db:5432/shop", "redis://:§@cache", "https://§@git/x", "open shop:§@tcp(db:3306)/shop",
	"host=db password=§ user=shop", "host=db password='§' user=shop", "Server=db;Pwd=§;Uid=a",
	"Authorization: §\r\nAccept: a", "sent Bearer § to a", "X-Api-Key: §", "map[X-Vault-Token:§]", "AUTH §",
	`{"user":"a","Password" : "§","n":1}`, `{"token": "§"}`, `{'api_key': '§'}`, "{User:a Password:§}",
	"GITHUB_TOKEN=§", "/a?session=§", "serve -password §",
	"password: §\nport: 1", "invalid token: §", "serve --password § --port 1", "create role a password '§'",
}

func TestSecretsAreHiddenAlsoWhenQuotedOrCut(t *testing.T) {
	const secret = "Zq9-made-up-value"
	asJSON := func(text string) string {
		data, _ := json.Marshal(text)
		return string(data)
	}
	twice := func(text string) string { return strconv.Quote(strconv.Quote(text)) }
	for _, form := range withSecrets {
		for _, quote := range []func(string) string{strings.Clone, strconv.Quote, asJSON, twice} {
			text, want := quote(strings.ReplaceAll(form, "§", secret)), quote(strings.ReplaceAll(form, "§", Mask))
			if Text(text) != want || Text(want) != want {
				t.Errorf("%s becomes %s, and then %s", text, Text(text), Text(want))
			}
			cut := text[:strings.Index(text, secret)+14] + "..."
			needsItsEnd := strings.Contains(form, "//§") || strings.Contains(form, "@tcp")
			if strings.Contains(Text(cut), "Zq9") && !needsItsEnd {
				t.Errorf("%s becomes %s", cut, Text(cut))
			}
		}
	}
}

func TestTextAroundASecretStays(t *testing.T) {
	for text, want := range map[string]string{
		"Authorization: Basic abc was refused":                "Authorization: *** was refused",
		`Authorization: Digest user="a", response="b" c`:      "Authorization: *** c",
		"Cookie: a=b; session=c was refused":                  "Cookie: *** was refused",
		"map[Accept:[a] Cookie:[a=b; c=d] Host:[h]]":          "map[Accept:[a] Cookie:*** Host:[h]]",
		`{"Cookie":[]string{"a=b"}, "A":1}`:                   `{"Cookie":[]string***, "A":1}`,
		"returns `{\"secret\":\"ab`..., without `c`":          "returns `{\"secret\":\"***`..., without `c`",
		"{\"credentials\":{\"a\":\"b\nnext line":              "{\"credentials\":***\nnext line",
		"password=a;b user=c":                                 "password=*** user=c",
		`a:\/\/b:c@d`:                                         `a:\/\/b:***@d`,
		"postgres://a:b/c@db/shop":                            "postgres://a:***@db/shop",
		"BEGIN PRIVATE KEY-----\nab\n-END PRIVATE KEY----- x": "BEGIN PRIVATE KEY-----***\n-END PRIVATE KEY----- x",
	} {
		if Text(text) != want {
			t.Errorf("%q becomes %q, want %q", text, Text(text), want)
		}
	}
}

func TestOrdinaryDataStays(t *testing.T) {
	for _, text := range []string{
		"Store{Key:x Token:33 Value:a}", "{Token:client-1-lease-17}", "{Token:{Term:1 Index:2}}", "token=7, key=secret-plans",
		`{"token":1767225600000000000,"key":"k"}`, `{"fencing_token":"client-1-lease-17"}`, "/a?token=7&key=k",
		"stale token: 3 is below 4", "accepts every token: a holder overwrites", "seedbed: TestPassword: checked: 3 reads",
		"--- PASS: TestSomethingLong1 (1s)", "authorization: at 1.5s: a has read b", "auth: connection refused",
		"dial tcp secret:8200: refused", "open /etc/secret: permission denied", `Post "http://auth:80/token": EOF`,
		"\t/src/password.go:12 +0x1d", "Basic Paxos", "no bearer token", "password_encryption=md5", "http://a:80/b@c",
		`Get "http://a/?token=": EOF`, "if password == given {", "want nats://HOST:PORT", `key "password": a write is lost`,
		"seedbed work nats://ABCDEFGHIJKLMNOPQRSTUVWXYZ@127.0.0.1:4222", "SEEDBED_SET='a=1 secret=shared' go test",
	} {
		if Text(text) != text {
			t.Errorf("%q becomes %q", text, Text(text))
		}
	}
}

func TestJSON(t *testing.T) {
	const form = `{"plan": [{"a": "]?token=x"}], "seed": 18446744073709551615, "m": ["\"?token=§\\", "plan", "?token=§"]}`
	got := JSON([]byte(strings.ReplaceAll(form, "§", "x")), "plan")
	if string(got) != strings.ReplaceAll(form, "§", Mask) {
		t.Errorf("got %s", got)
	}
}

func TestMatches(t *testing.T) {
	for saved, want := range map[string]bool{
		"a=x b=y c": true, "a=*** b=*** c": true, "a=x": false, "a=*** d=*** c": false, "a=*** b=y": false, "b=***": false,
	} {
		if Matches(saved, "a=x b=y c") != want {
			t.Errorf("%q: want %v", saved, want)
		}
	}
}

func FuzzJSONIsRedactedAsItsText(f *testing.F) {
	for _, text := range withSecrets {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		text = strings.ToValidUTF8(text+Payload(text), "")
		data, _ := json.Marshal(text)
		var got string
		if err := json.Unmarshal(JSON(data), &got); err != nil || got != Text(text) {
			t.Errorf("got %q, %v; want %q", got, err, Text(text))
		}
	})
}

func TestPayload(t *testing.T) {
	for _, c := range [][2]string{
		{`{"user":"a","Password" : "x\"y","n":1}`, `{"user":"a","Password" : "***","n":1}`},
		{`{"client_secret":"cut of`, `{"client_secret":"***`},
		{`{"credentials":{"a":["}"]},"n":1}`, `{"credentials":***,"n":1}`},
		{`{"json":"{\"apiKey\":\"x\",\"n\":1}"}`, `{"json":"{\"apiKey\":\"***\",\"n\":1}"}`},
		{`{"password":1234,"token":33,"key":"k"}`, `{"password":***,"token":33,"key":"k"}`},
		{"/a?access_token=x&user[password]=y&b=c", "/a?access_token=***&user[password]=***&b=c"},
		{"name: a\npassword: x y\nport: 1", "name: a\npassword: ***\nport: 1"},
		{"<password>x</password><a>b</a>", "<password>***</password><a>b</a>"},
		{"postgres://shop:x@db:5432/shop http://a:80/b@c", "postgres://shop:***@db:5432/shop http://a:80/b@c"},
		{"id eyJhbGciOiJIUzI1NiJ9.e30.abc!", "id ***!"},
		{"-----BEGIN EC PRIVATE KEY-----\nx", "-----BEGIN EC PRIVATE KEY***"},
		{"/authors/7?passed=1 é\xff", "/authors/7?passed=1 é\xff"},
	} {
		got := Payload(c[0])
		if got != c[1] {
			t.Errorf("Payload(%q) = %q, want %q", c[0], got, c[1])
		}
	}
}

func TestShortPasswordOfODBCIsHiddenButNoTokenOfALockOrPage(t *testing.T) {
	const tokens = `{"lockToken":"a1b2c3d4e5f6a7b8","next_page_token":"a1b2c3d4e5f6a7b8"}`
	for text, want := range map[string]string{"Uid=a;Pwd=b1;": "Uid=a;Pwd=***;", "UID=a; PWD=b1": "UID=a; PWD=***", tokens: tokens} {
		if Text(text) != want || Payload(text) != want {
			t.Errorf("got %s and %s, want %s", Text(text), Payload(text), want)
		}
	}
}
