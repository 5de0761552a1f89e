package testwriter

import (
	"reflect"
	"strconv"
	"strings"

	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/sim"
)

// A written test goes into a repository, so it has nothing that package redact would hide. A comment can have a mask in place
// of a secret, but code can't. So the writer says the same in another way, or tries whether the failure can do without it.

// hasSecret reports whether a part of a text must be hidden.
func hasSecret(text string) bool { return redact.Text(text) != text }

// isFitToPrint reports whether a test may select a message by the value of one of its fields. It suspects more than a report
// does, since a position serves as well.
func isFitToPrint(message sim.Message, field reflect.StructField, value reflect.Value) bool {
	isHidden := redact.IsSecret(field.Name) || redact.IsSecret(field.Type.Name()) || field.Tag.Get("seedbed") == "-"
	switch {
	case isHidden:
		return false
	case value.CanInt():
		return !hasSecret(strconv.FormatInt(value.Int(), 10))
	case value.CanUint():
		return !hasSecret(strconv.FormatUint(value.Uint(), 10))
	case value.Kind() == reflect.Bool:
		return true
	}

	const longest = 40
	text, whole := value.String(), record.Describe(message)
	if len(text) > longest || hasSecret(text) || redact.IsSecretField(field.Name) {
		return false
	}
	// A method String may hide the field, and the field may repeat a secret from elsewhere in the message.
	return strings.Contains(whole, text) && !hasSecret(whole) && !isAboutSecrets(message)
}

// isAboutSecrets reports whether a message is named after a secret, or has the name of one as a value, as the key of a pair.
func isAboutSecrets(message sim.Message) bool {
	fields := reflect.Indirect(reflect.ValueOf(message))
	for _, value := range fields.Fields() {
		if value.Kind() == reflect.String && redact.IsSecretField(value.String()) {
			return true
		}
	}
	return redact.IsSecretField(fields.Type().Name())
}
