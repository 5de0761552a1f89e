package jsonfile

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"text/scanner"
	"unicode"
	"unicode/utf8"
)

// Standardize replaces the comments and trailing commas of JSON by spaces, so that all else keeps its line and offset.
// It changes data, and leaves all errors to the decoder.
func Standardize(data []byte) {
	for i, b := range data {
		if b == '\r' && (i+1 == len(data) || data[i+1] != '\n') {
			data[i] = '\n'
		}
	}
	var s scanner.Scanner
	s.Init(bytes.NewReader(bytes.Clone(data)))
	s.Mode, s.Error = scanner.ScanStrings|scanner.ScanComments, func(*scanner.Scanner, string) {}
	previous, comma := rune(scanner.EOF), -1 // the offset of a comma after a value, if that was the last token
	for token := s.Scan(); token != scanner.EOF; token = s.Scan() {
		if token == scanner.Comment {
			if text := data[s.Offset:s.Pos().Offset]; text[1] == '/' || len(text) >= 4 && bytes.HasSuffix(text, []byte("*/")) {
				blank(text)
			}
			continue
		}
		if comma >= 0 && (token == ']' || token == '}') {
			data[comma] = ' '
		}
		if comma = -1; token == ',' && previous != '[' && previous != '{' && previous != ',' {
			comma = s.Offset
		}
		previous = token
	}
}

func blank(text []byte) {
	for i, b := range text {
		if b != '\n' {
			text[i] = ' '
		}
	}
}

// mistyped returns the likely cause of a syntax error at the first character of rest, or nil.
func mistyped(rest []byte, message string) error {
	switch r, _ := utf8.DecodeRune(rest); {
	case r == '“' || r == '”' || r == '„' || r == '‘' || r == '’' || r == '\'':
		return fmt.Errorf(`found the quotation mark %c: want the plain one, "`, r)
	case r == '`':
		return errors.New("found `, as in a block of Markdown: remove the lines that begin with it")
	case r == '#':
		return fmt.Errorf("found %c: a comment begins with //", r)
	case bytes.HasPrefix(rest, []byte("/*")):
		return errors.New("the comment has no end: want */")
	case r >= utf8.RuneSelf && (unicode.IsSpace(r) || unicode.Is(unicode.Cf, r)):
		return fmt.Errorf("found the invisible character %U: want a plain space", r)
	case unicode.IsLetter(r) && strings.Contains(message, "beginning of object key"):
		return errors.New(`the name of a field has no quotation marks: want them, as in "at"`)
	case (r == '"' || r == '{') && (strings.HasSuffix(message, "key:value pair") || strings.HasSuffix(message, "element")):
		return fmt.Errorf("a comma is missing before %c", r)
	}
	return nil
}
