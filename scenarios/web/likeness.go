package web

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/redact"
)

// Many services refuse with the status 200: those with GraphQL or JSON-RPC, and those that show a form again. Nothing
// here knows what an error looks like. An answer is only compared with those whose change has taken effect without faults.

// A form is what remains of an answer without the names, IDs and times in it. Its lists are sorted.
type form struct {
	words   []string // each with its place, such as ".result.state done"
	numbers []string // the same for values that are whole numbers, which may be IDs or codes
}

func formOf(r *reply) form {
	var f form
	if !r.isOwn() { // otherwise the call has judged the response itself
		f.words = append(f.words, fmt.Sprint("status ", r.status))
		if r.redirected {
			f.addText("redirect", r.url.RequestURI())
		}
	}
	if json.Valid([]byte(r.text)) {
		value, _ := parseJSON(r.text)
		f.addJSON("", value)
	} else {
		f.addText("", strings.TrimSpace(r.text))
	}
	slices.Sort(f.words)
	slices.Sort(f.numbers)
	return form{slices.Compact(f.words), slices.Compact(f.numbers)}
}

func (f *form) addJSON(path string, value any) {
	switch value := value.(type) {
	case nil:
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			f.addJSON(path+"."+withoutID(key), value[key])
		}
	case []any:
		for _, e := range value {
			f.addJSON(path+"[]", e)
		}
	default:
		f.addText(path, fmt.Sprint(value))
	}
}

func (f *form) addText(place, text string) {
	// Times and decimals stay one word, which is no number.
	divides := func(c rune) bool {
		return !unicode.IsLetter(c) && !unicode.IsDigit(c) && !strings.ContainsRune("-_.:", c)
	}
	previous := ""
	for word := range strings.FieldsFuncSeq(text, divides) {
		word = strings.Trim(word, ".:")
		if isNumber(strings.TrimPrefix(word, "-")) {
			f.numbers = append(f.numbers, place+" "+previous+" "+word) // as in <code>0</code>
		}
		previous = withoutID(word)
		f.words = append(f.words, place, place+" "+previous) // a place remains if its words are random
	}
}

// withoutID returns the same for all words with a digit, as the names of things are.
func withoutID(word string) string {
	if hasDigit(word) {
		return "#"
	}
	return word
}

const digits = "0123456789"

func hasDigit(text string) bool { return strings.ContainsAny(text, digits) }
func isNumber(text string) bool { return text != "" && strings.Trim(text, digits) == "" }

// A pattern is what some answers have in common. With fewer than two it can't tell what varies, and admits any answer.
type pattern struct {
	samples int
	common  form
	varies  bool // their words differ, so a further word means nothing
}

// with returns the pattern with one more sample.
func (p pattern) with(f form) pattern {
	if p.samples == 0 {
		return pattern{samples: 1, common: f}
	}
	return pattern{
		samples: p.samples + 1,
		common:  form{intersection(p.common.words, f.words), intersection(p.common.numbers, f.numbers)},
		varies:  p.varies || !slices.Equal(p.common.words, f.words),
	}
}

func (p pattern) admits(f form) bool {
	return p.samples < 2 || p.admitsWords(f) && includes(f.numbers, p.common.numbers)
}

func (p pattern) admitsWords(f form) bool {
	return includes(f.words, p.common.words) && (p.varies || len(f.words) == len(p.common.words))
}

// difference says how an answer that the pattern does not admit is unlike the others. Few texts are possible, since a hunt
// prints each.
func (p pattern) difference(f form) string {
	has := slices.Concat(f.words, f.numbers)
	for _, common := range slices.Concat(p.common.words, p.common.numbers) {
		text := strings.Join(strings.Fields(common), " ")
		if !slices.Contains(has, common) && text != "" && !strings.HasSuffix(text, "#") {
			return fmt.Sprintf("lacked %#q", text)
		}
	}
	return "had other words"
}

// intersection takes sorted lists.
func intersection(a, b []string) []string {
	return slices.DeleteFunc(slices.Clone(a), func(s string) bool {
		_, found := slices.BinarySearch(b, s)
		return !found
	})
}

func includes(all, some []string) bool { return len(intersection(some, all)) == len(some) }

// acknowledgements has the pattern of the answers to each kind of change. It is nil in a run that is not part of a review.
type acknowledgements map[verb]pattern

// doubts reports whether one of the answers for a thing may not have been an acknowledgement.
func (a acknowledgements) doubts(r *record) bool {
	return r.created && a.unlike(&r.creation) || r.deleted && a.unlike(&r.deletion)
}

func (a acknowledgements) unlike(c *change) bool {
	return a != nil && !a[c.verb].admits(formOf(&c.reply))
}

// noteUnlike says in the summary which answers were not taken for acknowledgements. The service may have meant them so.
func (l *workload) noteUnlike(r *record) {
	c := r.last()
	if !l.usual.answers.unlike(&c) {
		c = r.creation
	}
	difference := l.usual.answers[c.verb].difference(formOf(&c.reply))
	friend.Of(l.world).Omit(redact.Text(fmt.Sprintf("requests to %s whose answer had the status %d and %s, unlike those without "+
		"faults. If that is an acknowledgement too, write a web.Call that returns only the ID, or \"ok\"", c.verb, c.status, difference)))
}

// confirm learns from a change that was made without faults, and has taken effect.
func (l *workload) confirm(c change) {
	switch {
	case l.original != nil:
		l.taught.answers[c.verb] = l.taught.answers[c.verb].with(formOf(&c.reply))
	case l.usual.answers != nil:
		// A number that is constant without faults, such as a term, may have changed for good. Other words prove less,
		// since an aftereffect of the faults can cause an error after the change has been made.
		p, f := l.usual.answers[c.verb], formOf(&c.reply)
		if p.samples > 0 && p.admitsWords(f) {
			l.usual.answers[c.verb] = p.with(f)
		}
	}
}
