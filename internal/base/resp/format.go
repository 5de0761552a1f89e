package resp

import (
	"strconv"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
)

// Format shows a value, such as [message news "hello world"].
func Format(value []Token) string {
	var b strings.Builder
	for i, t := range value {
		if i > 0 && t.Kind != closing && !value[i-1].opens() {
			b.WriteByte(' ')
		}
		switch {
		case t.opens():
			b.WriteByte('[')
		case t.Kind == closing:
			b.WriteByte(']')
		case t.Kind == '_':
			b.WriteString("nil")
		case i > 0 && redact.IsSecretField(value[i-1].Text):
			b.WriteString(redact.Mask)
		case t.Kind == '$' || t.Kind == '=':
			b.WriteString(formatWord(t.Text))
		default:
			b.WriteString(redact.Payload(t.Text))
		}
	}
	if IsCutOff(value) {
		b.WriteString(" ...")
	}
	return b.String()
}

// formatWord shows a string, with quotes if it could be taken for something else without them.
func formatWord(word string) string {
	word = redact.Payload(word)
	if word == "" || word == "nil" || !prose.IsText(word) || strings.ContainsAny(word, " \t\r\n") {
		return strconv.Quote(word)
	}
	return word
}

// IsCutOff reports whether a value has had more tokens than a [Reader] keeps.
func IsCutOff(value []Token) bool {
	return len(value) == maxTokens && value[maxTokens-1].Kind != closing
}

// Words returns the bulk strings of a value. In a command, they are its name and its arguments.
func Words(value []Token) (words []string) {
	for _, t := range value {
		if t.Kind == '$' {
			words = append(words, t.Text)
		}
	}
	return words
}

// FormatArguments shows the arguments of a command without its passwords.
func FormatArguments(name string, arguments []string) (shown []string) {
	for i, argument := range arguments {
		before := ""
		if i > 0 {
			before = strings.ToUpper(arguments[i-1])
		}
		logsIn := (name == "HELLO" || name == "MIGRATE") && (before == "AUTH" || before == "AUTH2")
		switch {
		case name == "AUTH", logsIn, name == "ACL" && i >= 2:
			return append(shown, redact.Mask)
		case i >= 2 && redact.IsSecretField(before):
			shown = append(shown, redact.Mask)
		default:
			shown = append(shown, formatWord(argument))
		}
	}
	return shown
}

// Commands returns the commands of which data consists, as a log of Redis or its stream to a replica does. Otherwise it
// returns nil.
func Commands(data []byte) (commands []string) {
	const longest = 32 << 10
	var reader Reader
	for len(data) > 0 || len(reader.open) > 0 {
		value, taken, ok := reader.Step(data)
		if !ok || taken == 0 || value != nil && (value[0].Kind != '*' || value[1].Kind != '$') {
			return nil
		}
		data = data[taken:]
		if value != nil {
			words := Words(value)
			name := strings.ToUpper(words[0])
			command := append([]string{name}, FormatArguments(name, words[1:])...)
			commands = append(commands, prose.SafeLine(strings.Join(command, " "), longest))
		}
	}
	return commands
}
