package redact

import "testing"

func TestSecretsOfTheEnvironmentAreHiddenAnywhere(t *testing.T) {
	defer func(values []string) { environmentSecrets = values }(environmentSecrets)
	environmentSecrets = secretsIn([]string{
		"CI_JOB_TOKEN=made-up-value-1", "AWS_SECRET_ACCESS_KEY=made-up-value-2", "PGPASSWORD=postgres", "PWD=/some/directory",
	})
	const text = "with made-up-value-1 and made-up-value-2, postgres fails in /some/directory"
	const want = "with *** and ***, postgres fails in /some/directory"
	if Text(text) != want || Payload(text) != want {
		t.Errorf("got %q and %q, want %q", Text(text), Payload(text), want)
	}
}
