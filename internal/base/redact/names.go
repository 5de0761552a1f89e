package redact

import (
	"slices"
	"strings"
)

var (
	// secretEndings end the names of values that are secret wherever they are.
	secretEndings = []string{
		"password", "passwd", "passphrase", "requirepass", "masterauth", "authpass", "dbpass", "secret", "secretkey",
		"apikey", "accesskey", "accountkey", "privatekey", "authorization", "credential", "credentials", "cookie",
		"cardnumber", "cvv", "cvc", "accesstoken", "refreshtoken", "authtoken", "apitoken", "bearertoken", "securitytoken",
	}
	// These also name the ordinary data of protocols. A plain "key" is not even among them: it is that of a store.
	ambiguousWords = []string{"token", "signature"}
	ambiguousNames = []string{"pass", "pwd", "auth", "sig", "jwt", "otp"}
)

// letters returns those of a name in lower case.
func letters(name string) string {
	return strings.Map(func(r rune) rune {
		if r < 'a' || r > 'z' {
			return -1
		}
		return r
	}, strings.ToLower(name))
}

// hasWord reports whether a name contains one of some words, in any case and whatever is between their letters.
func hasWord(name string, words ...string) bool {
	name = letters(name)
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(name, word) })
}

// endsInWord is the same for the end of a name.
func endsInWord(name string, words ...string) bool {
	name = letters(name)
	return slices.ContainsFunc(words, func(word string) bool { return strings.HasSuffix(name, word) })
}

// IsSecret reports whether a value with this name is a secret wherever it is, even in the state of a node.
func IsSecret(name string) bool { return endsInWord(name, secretEndings...) }

// isSuspect reports whether a value with this name may be a secret.
func isSuspect(name string) bool {
	if hasWord(name, secretEndings...) || slices.Contains(ambiguousNames, strings.ToLower(name)) {
		return true
	}
	return hasWord(name, ambiguousWords...) && !hasWord(name, "fenc", "idempotency", "locktoken", "leasetoken", "pagetoken")
}

// IsSecretField reports whether a word of a request is the name of a field or a setting, whose value is a secret. A key
// such as token:7 is none.
func IsSecretField(word string) bool { return lengthOfWord(word) == len(word) && isSuspect(word) }

// IsSecretHeader is the same for a header, with a name in lower case. It suspects more, since headers are where credentials
// belong.
func IsSecretHeader(name string) bool {
	if hasWord(name, "idempotency", "fencing") {
		return false
	}
	return isSuspect(name) || hasWord(name, "auth", "session", "jwt", "csrf", "xsrf", "hmac") || strings.HasSuffix(name, "key")
}

// IsAboutSecrets reports whether the messages of a path or a method probably have some.
func IsAboutSecrets(target string) bool {
	return isSuspect(target) || hasWord(target, "auth", "login", "signin", "signup")
}
