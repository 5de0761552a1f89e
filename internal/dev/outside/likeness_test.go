//go:build linux

package outside

import (
	"regexp"
	"strings"
)

// A word is a part of a line between spaces.
type word struct {
	text     string
	from, to int    // its bytes in the line
	shape    string // its text without punctuation, and with placeholders for what depends on the run
	isStem   bool   // whether "..." hides its end
	isAside  bool   // whether it is in parentheses
	isKey    bool   // whether a counterpart must have it
}

var (
	nonSpace = regexp.MustCompile(`\S+`)
	duration = regexp.MustCompile(`\b\d[\d.hm]*[nµm]?s\b`)
	// These are saved failures, names such as "a" and "kv3", hashes, and numbers.
	variable = regexp.MustCompile(`testdata/\S+|^([a-z]|[a-z]+\d+)$|\b[0-9a-f]{8,}\b|\+?\d([\d.,]*\d)?(st|nd|rd|th)?`)
)

func wordsOf(line string) (words []word) {
	inParentheses := false
	for _, at := range nonSpace.FindAllStringIndex(line, -1) {
		text := line[at[0]:at[1]]
		shape := strings.Trim(text, `.,:;()[]{}"'“”`)
		shape = duration.ReplaceAllString(shape, "@")
		shape = variable.ReplaceAllString(shape, "#")
		isAside := inParentheses || strings.HasPrefix(text, "(")
		inParentheses = isAside && !strings.Contains(text, ")")
		words = append(words, word{text: text, from: at[0], to: at[1], shape: shape, isAside: isAside})
	}
	return words
}

// wording is 1 for a word that tells what kind of line it is in, and 0 for what comes and goes with the run: a value, an
// aside such as "(sent in step 3)", or the mark of the step at which the violation shows.
func (w word) wording() int {
	if strings.Trim(w.shape, "@#") == "" || w.isAside || w.text == "!!" {
		return 0
	}
	return 1
}

// A likeness says how well a quoted line fits a part of a printed one.
type likeness struct {
	from, to int // the bytes of that part
	score    float64
}

// An edit is a way to turn the beginning of a quoted line into some consecutive printed words.
type edit struct {
	score         float64
	first         int // the index of the first printed word
	shared, added int // how much wording is in both, and how much is only printed
	lacksKey      bool
}

// The scores of the parts of an edit. Equal values count little, since another run has them only by chance.
const (
	sameText  = 1.05
	sameShape = 1
	otherWord = -0.2
	extraWord = -0.3
)

// compare finds the part of a printed line that is most like a quoted line. That part is plausible if the two have most
// of their wording in common, whatever their values are. The first words say what has happened, as in "client receives
// Reply", so it must have all of those.
func compare(line string, printed []word) (like likeness, plausible bool) {
	const keyWords, leastShare = 3, 0.65
	const perOmittedWord = 0.02 // so that a whole line wins against a mention in a longer one

	kept, elided := strings.CutSuffix(line, ellipsis)
	quoted := wordsOf(kept)
	quoted[len(quoted)-1].isStem = elided && !strings.HasSuffix(kept, " ")
	wording := 0
	for i, w := range quoted {
		wording += w.wording()
		quoted[i].isKey = w.wording() > 0 && wording <= keyWords
	}

	edits := bestEdits(quoted, printed)
	end := 0
	for i, e := range edits {
		if e.score > edits[end].score {
			end = i
		}
	}
	best := edits[end]
	share := float64(best.shared) / float64(max(1, wording, best.shared+best.added))
	if best.lacksKey || share < leastShare {
		return likeness{}, false
	}

	omitted := best.first
	if !elided {
		omitted += len(printed) - end
	}
	score := best.score/float64(len(quoted)) - perOmittedWord*float64(omitted)
	return likeness{from: printed[best.first].from, to: printed[end-1].to, score: score}, true
}

// bestEdits returns for each i the best edit of all quoted words that ends before printed[i]. It is the usual table of an
// edit distance, row by row, except that an edit may begin at any printed word.
func bestEdits(quoted, printed []word) []edit {
	row := make([]edit, len(printed)+1)
	for i := range row {
		row[i].first = i
	}
	for _, q := range quoted {
		above := row
		row = make([]edit, len(above))
		row[0] = above[0].dropping(q)
		for i, p := range printed {
			best := above[i].replacing(q, p)
			for _, e := range []edit{above[i+1].dropping(q), row[i].adding(p)} {
				if e.score > best.score {
					best = e
				}
			}
			row[i+1] = best
		}
	}
	return row
}

func (e edit) dropping(quoted word) edit {
	e.score += extraWord
	e.lacksKey = e.lacksKey || quoted.isKey
	return e
}

func (e edit) adding(printed word) edit {
	e.score += extraWord
	e.added += printed.wording()
	return e
}

func (e edit) replacing(quoted, printed word) edit {
	switch {
	case quoted.text == printed.text, quoted.isStem && strings.HasPrefix(printed.text, quoted.text):
		e.score += sameText
		e.shared += quoted.wording()
	case quoted.shape == printed.shape:
		e.score += sameShape
		e.shared += quoted.wording()
	default:
		e.score += otherWord
		e.added += printed.wording()
		e.lacksKey = e.lacksKey || quoted.isKey
	}
	return e
}
