package redact

import (
	"os"
	"strings"
)

// environmentSecrets can reach a run through the test's own code, and through packages that read them in init.
var environmentSecrets = secretsIn(os.Environ())

// secretsIn returns the values of the variables that have the name of a secret.
func secretsIn(environment []string) (values []string) {
	const shortest = 12 // an ordinary word, such as the password "postgres", must stay readable elsewhere
	for _, setting := range environment {
		name, value, _ := strings.Cut(setting, "=")
		isSecret := hasWord(name, secretEndings...) || hasWord(name, ambiguousWords...)
		if isSecret && len(value) >= shortest {
			values = append(values, value)
		}
	}
	return values
}

// withoutEnvironment hides those values wherever they are.
func withoutEnvironment(text string) string {
	for _, value := range environmentSecrets {
		text = strings.ReplaceAll(text, value, Mask)
	}
	return text
}
