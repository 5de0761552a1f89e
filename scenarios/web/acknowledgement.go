package web

import (
	"fmt"
	"slices"
)

// Each status 2xx acknowledges a change, whatever the service answers at other times. The one exception is an answer that
// says otherwise, as GraphQL and JSON-RPC do with the status 200.

// rejectErrorAnswer makes an error of such an answer to a change. That needs the first acknowledgement, since the things
// themselves may have a field for an error.
func (l *workload) rejectErrorAnswer(c *change) {
	if c.err == nil && l.learned && !l.thingsHaveErrors && isErrorAnswer(c.text) {
		c.text, c.err = "", fmt.Errorf("the answer is an error: %s", excerpt(c.text))
	}
}

// isErrorAnswer reports whether a text is a JSON object that has errors, or denies success.
func isErrorAnswer(text string) bool {
	value, _ := parseJSON(text)
	object, _ := value.(map[string]any)
	return isSet(object["errors"]) || isSet(object["error"]) || object["ok"] == false || object["success"] == false
}

// isSet reports whether a value of JSON is neither null nor empty, zero or false.
func isSet(value any) bool {
	return !slices.Contains([]string{"<nil>", "", "[]", "map[]", "0", "false"}, fmt.Sprint(value))
}
