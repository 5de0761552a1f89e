package web

import (
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
)

// Each status 2xx acknowledges a change, whatever the service answers at other times. There are two exceptions: a form that
// leads to another page than a success does (see landing.go), and an answer that has an error and does not say that it has
// succeeded, as GraphQL and JSON-RPC give with the status 200.

// rejectRefusal makes an error of such an answer to a change. That needs the first acknowledgement, since the things
// themselves may have a field for an error.
func (l *workload) rejectRefusal(c *change) {
	if c.err != nil || !l.learned {
		return
	}
	said := toneOf(&c.reply)
	switch {
	case l.endsElsewhere(c, said):
		l.world.Examined.Omit("changes that led to another page than a success does, which is taken for an error")
		c.err = fmt.Errorf("it leads to %s, which is %w", c.describePage(), errOtherPage)
	case (said == denies || said == complains) && said != l.usualTone:
		if said == complains { // which, unlike a denial, may stand beside a success that is said in unknown words
			l.world.Examined.Omit("changes whose answers had the status 2xx and errors, which are taken for refusals")
		}
		c.text, c.err = "", errors.New("the answer is an error: "+excerpt(c.text))
	}
}

// A tone is what an answer says about the success of its request.
type tone int

const (
	silent    tone = iota
	affirms        // that it has succeeded, whatever else it says
	denies         // that it has
	complains      // it has errors, and says nothing else
)

// These are the fields of JSON that say whether a request has succeeded, and the words with which they do.
var (
	flagFields   = []string{"ok", "success", "succeeded", "successful", "acknowledged"}
	statusFields = []string{"status", "result", "outcome", "code"}
	errorFields  = []string{"error", "errors"}

	// If one of these is false, the request may still have succeeded, as when the thing was there already.
	effectFields = []string{"created", "saved", "stored", "inserted", "added", "updated", "deleted", "removed", "accepted", "committed"}

	successWords = []string{"ok", "success", "succeeded", "successful", "created", "accepted", "saved", "deleted", "201", "202"}
	denialWords  = []string{"error", "fail", "failure"}
)

// toneOf returns that of an answer without an error.
func toneOf(r *reply) tone {
	if r.status == http.StatusCreated || r.status == http.StatusAccepted {
		return affirms
	}
	value, _ := parseJSON(r.text)
	object, _ := value.(map[string]any)
	said := toneOfObject(object)
	// GraphQL has errors beside the data if only a part of the answer has failed.
	data, _ := object["data"].(map[string]any)
	if said == complains && isSet(object["errors"]) && hasResult(data) {
		return affirms
	}
	return said
}

// toneOfObject looks only at the fields of the object itself. It may be nil.
func toneOfObject(object map[string]any) tone {
	var tones []tone
	for _, name := range slices.Sorted(maps.Keys(object)) {
		tones = append(tones, toneOfField(strings.ToLower(name), object[name]))
	}
	for _, strongest := range []tone{affirms, denies, complains} {
		if slices.Contains(tones, strongest) {
			return strongest
		}
	}
	return silent
}

func toneOfField(name string, value any) tone {
	word := strings.ToLower(fmt.Sprint(value))
	isFlag, isStatus := slices.Contains(flagFields, name), slices.Contains(statusFields, name)
	switch {
	case isFlag && (word == "true" || word == "1"), isStatus && slices.Contains(successWords, word):
		return affirms
	case word == "true" && slices.Contains(effectFields, name):
		return affirms
	case isFlag && (word == "false" || word == "0"), isStatus && slices.Contains(denialWords, word):
		return denies
	case slices.Contains(errorFields, name) && isSet(value):
		return complains
	}
	return silent
}

// hasResult reports whether the data of a GraphQL answer has something that a mutation returns only if it has taken effect.
func hasResult(data any) bool {
	switch data := data.(type) {
	case []any:
		return slices.ContainsFunc(data, hasResult)
	case map[string]any:
		said := toneOfObject(data)
		if said != silent || isSet(data["userErrors"]) { // the payload of a mutation may have a verdict of its own
			return said == affirms
		}
		return slices.ContainsFunc(slices.Sorted(maps.Keys(data)), func(name string) bool {
			isInEachPayload := name == "__typename" || name == "clientMutationId"
			return !isInEachPayload && hasResult(data[name])
		})
	default:
		return isSet(data)
	}
}

// isSet reports whether a value of JSON is neither null nor empty, zero or false.
func isSet(value any) bool {
	return !slices.Contains([]string{"<nil>", "", "[]", "map[]", "0", "false"}, fmt.Sprint(value))
}
