package history

import (
	"cmp"
	"fmt"
	"slices"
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
func stepFunction(name *value) (f Function, text string) {
	switch string(name.name()) {
	case "r", "read":
		return Read, "r "
	case "w", "write":
		return Write, "w "
	case "append":
		return Append, "append "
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
		for _, pair := range slices.SortedStableFunc(slices.Chunk(v.items, 2), func(a, b []value) int {
			return cmp.Compare(a[0].unquoted().String(), b[0].unquoted().String())
		}) {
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
	return string(w.text), nil
}

// step appends a step to the text of a transaction.
func (w *jepsenWorkload) step(name, key, v *value, answer bool) error {
	f, begin := stepFunction(name)
	if err := scalar("key", key); err != nil {
		return err
	}
	if len(w.text) > 0 {
		w.text = append(w.text, ", "...)
	}
	w.text = key.unquoted().appendTo(append(w.text, begin...))
	if !isSimple(key) {
		if err := (Step{Key: key.String()}).check(); err != nil {
			return err
		}
	}
	if f == Read && (!answer || v.isNil()) {
		return nil
	}
	if w.text = append(w.text, ' '); f != Read || v.kind != sequenceValue {
		w.text = v.appendTo(w.text)
		return checkStepValue(f, "value", v)
	}
	w.text = appendVector(w.text, v.items)
	for i := range v.items {
		if err := checkStepValue(Append, "element", &v.items[i]); err != nil {
			return err
		}
	}
	return nil
}

// isSimple reports whether a value is certain to have no spaces, commas or brackets.
func isSimple(v *value) bool { return v.kind == numberValue || v.kind == keywordValue }

func checkStepValue(f Function, what string, v *value) error {
	if err := scalar(what, v); err != nil || isSimple(v) {
		return err
	}
	return Step{F: f, Key: "any", Value: v.String()}.check()
}
