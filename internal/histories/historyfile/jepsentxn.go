package historyfile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/sim/history"
)

// hasSteps reports whether a value is a vector of vectors, with or without a key before it.
func hasSteps(v *value) bool {
	if v.isPair() {
		v = &v.items[1]
	}
	return v.kind == sequenceValue && v.item(0).kind == sequenceValue
}

// stepFunction returns the function of a step of a transaction, or of a transaction whose value is
// a map, and how it begins in the text of a [Txn].
func stepFunction(name *value) (f history.Function, text string) {
	switch string(name.name()) {
	case "r", "read":
		return history.Read, "r "
	case "w", "write":
		return history.Write, "w "
	case "append":
		return history.Append, "append "
	default:
		return 0, ""
	}
}

// transaction returns the steps of a transaction, as [Txn] describes them, with or without the
// values read. One that only reads or only writes may be called a read or a write, and be a map.
// The steps of a map are sorted, because its order has no meaning.
func (w *jepsenWorkload) transaction(name, v *value, answer bool) (string, error) {
	w.text = w.text[:0]
	switch _, ofMap := stepFunction(name); {
	case v.kind == mapValue && ofMap != "":
		pairs := slices.Collect(slices.Chunk(v.items, 2))
		sorted.StableFunc(pairs, func(a, b []value) int {
			return cmp.Compare(a[0].unquoted().String(), b[0].unquoted().String())
		})
		for _, pair := range pairs {
			if err := w.step(name, &pair[0], &pair[1], answer); err != nil {
				return "", err
			}
		}
	case v.kind == sequenceValue:
		for i := range v.items {
			s := &v.items[i]
			if _, text := stepFunction(s.item(0)); text == "" || s.kind != sequenceValue ||
				len(s.items) < 2 || len(s.items) > 3 {
				return "", fmt.Errorf("%s: want [:r KEY VALUE], [:w KEY VALUE] or [:append KEY VALUE]", s.excerpt())
			}
			if err := w.step(s.item(0), s.item(1), s.item(2), answer); err != nil {
				return "", err
			}
		}
	default:
		return "", fmt.Errorf(":value %s of a transaction: want [[:r KEY VALUE] [:w KEY VALUE] ...]", v.excerpt())
	}
	if string(w.text) == w.repeated {
		return w.repeated, nil
	}
	return w.rec.shared.packed(w.text), nil
}

// step appends a step to the text of a transaction.
func (w *jepsenWorkload) step(name, key, v *value, answer bool) error {
	f, begin := stepFunction(name)
	if len(w.text) > 0 {
		w.text = append(w.text, ", "...)
	}
	w.text = append(w.text, begin...)
	if err := w.stepPart(stepKey, key.unquoted()); err != nil {
		return err
	}
	if f != history.Read {
		part := stepValue
		if f == history.Append {
			part = stepElement
		}
		w.text = append(w.text, ' ')
		if err := w.stepPart(part, v); err != nil {
			return err
		}
	}
	if !answer || f != history.Read || v.isNil() {
		return nil
	}
	w.text = append(w.text, ' ')
	if v.kind == sequenceValue {
		return w.stepList(v)
	}
	return w.stepPart(stepValue, v)
}

// stepList appends the list that a step has read.
func (w *jepsenWorkload) stepList(list *value) error {
	if list.text != nil {
		w.text = append(w.text, list.text...)
		return nil
	}
	w.text = append(w.text, '[')
	for i := range list.items {
		if i > 0 {
			w.text = append(w.text, ' ')
		}
		if err := w.stepPart(stepElement, &list.items[i]); err != nil {
			return err
		}
	}
	w.text = append(w.text, ']')
	return nil
}

// A stepPartKind is a place for a scalar in the text of a [Step].
type stepPartKind struct {
	name   string
	escape *strings.Replacer // hides what would end the part, if it is a string
	want   string            // says what no other scalar may contain
}

// No string is otherwise spelled with these escape sequences, so different strings keep different texts.
var (
	stepKey     = &stepPartKind{"key", strings.NewReplacer(" ", `\x20`), "one without spaces"}
	stepValue   = &stepPartKind{"value", strings.NewReplacer(", ", `,\x20`), "one without a comma before a space"}
	stepElement = &stepPartKind{"element", strings.NewReplacer(" ", `\x20`, "[", `\x5b`, "]", `\x5d`),
		"one without spaces and brackets"}
)

// stepPart appends a key, a value or an element to the text of a transaction.
func (w *jepsenWorkload) stepPart(part *stepPartKind, v *value) error {
	if v.kind == numberValue || v.kind == keywordValue { // which have no spaces, commas or brackets
		w.text = append(w.text, v.text...)
		return nil
	}
	if err := scalar(part.name, v); err != nil {
		return err
	}
	switch v.kind {
	case stringValue, jsonString:
		w.text = append(w.text, part.escape.Replace(v.String())...)
	default:
		w.text = v.appendTo(w.text)
		if text := v.String(); part.escape.Replace(text) != text {
			return fmt.Errorf("%s %s: want %s", part.name, prose.Excerpt(text), part.want)
		}
	}
	return nil
}
