package historyfile

import (
	"math/big"
	"regexp"
	"strconv"
	"strings"
)

// The numbers of EDN, and those that only Clojure has. It prints an exception as #object[Exception 0x1f "message"].
var (
	ednDecimal = regexp.MustCompile(`^0*([0-9]+)(?:N|(?:(\.[0-9]+)|\.)?([eE][+-]?[0-9]+)?M?)$`)
	ednRatio   = regexp.MustCompile(`^([0-9]+)/([0-9]+)$`)
	ednHex     = regexp.MustCompile(`^0[xX]([0-9a-fA-F]+)N?$`)
	ednRadix   = regexp.MustCompile(`^([1-9][0-9]?)[rR]([0-9a-zA-Z]+)$`)
)

// mostDigits limits the numbers that are converted to another base or reduced, which takes quadratic time.
const mostDigits = 1000

// normalEDNNumber returns the same text for numbers that are equal, and the same as [normalNumber] does for JSON. The
// type of a number depends on the driver of a database, so 45 may be written and 45M or 45.0 be read.
func normalEDNNumber(word string) (string, bool) {
	digits, isBig := strings.CutSuffix(word, "N")
	if !isBig {
		digits = strings.TrimSuffix(word, "M")
	}
	small, err := strconv.ParseInt(digits, 10, 64) // as most are, and the patterns are slow
	if err == nil {
		return strconv.FormatInt(small, 10), true
	}
	unsigned, negative := strings.CutPrefix(word, "-")
	if !negative {
		unsigned = strings.TrimPrefix(word, "+")
	}
	text, ok := normalMagnitude(unsigned)
	if negative && text != "0" {
		text = "-" + text
	}
	return text, ok
}

// normalMagnitude is normalEDNNumber for a number without a sign.
func normalMagnitude(word string) (string, bool) {
	parts := ednDecimal.FindStringSubmatch(word)
	if parts != nil {
		return normalDecimal(parts[1] + parts[2] + parts[3]), true
	}
	parts = ednRatio.FindStringSubmatch(word)
	if parts != nil {
		return normalRatio(parts[1], parts[2]), true
	}
	parts = ednHex.FindStringSubmatch(word)
	if parts != nil {
		return inDecimal(word, parts[1], 16)
	}
	parts = ednRadix.FindStringSubmatch(word)
	if parts != nil {
		base, _ := strconv.Atoi(parts[1])
		return inDecimal(word, parts[2], base)
	}
	return "", false
}

// normalDecimal normalizes a number that is written as in JSON. Integers keep all their digits.
func normalDecimal(text string) string {
	normal, ok := normalNumber(text)
	if !ok || isPlainInteger([]byte(text)) { // it is not ok if its exponent is huge
		return text
	}
	return normal
}

// normalRatio returns a ratio as a decimal number if it is one, and otherwise in its lowest terms.
func normalRatio(numerator, denominator string) string {
	if len(numerator)+len(denominator) > mostDigits || strings.Trim(denominator, "0") == "" {
		return numerator + "/" + denominator
	}
	a, _ := new(big.Int).SetString(numerator, 10)
	b, _ := new(big.Int).SetString(denominator, 10)
	ratio := new(big.Rat).SetFrac(a, b)
	places, exact := ratio.FloatPrec()
	if !exact {
		return ratio.String()
	}
	return normalDecimal(ratio.FloatString(places))
}

// inDecimal converts a word whose digits have a base.
func inDecimal(word, digits string, base int) (string, bool) {
	if base < 2 || base > 36 {
		return "", false
	}
	if len(digits) > mostDigits {
		return word, true
	}
	n, ok := new(big.Int).SetString(digits, base)
	if !ok {
		return "", false
	}
	return n.String(), true
}
