package pgserver

import "testing"

// The tests with a server are in integrations/postgres.

func TestSQLThatNeedsItsOwnServer(t *testing.T) {
	for sql, want := range map[string]bool{
		"SELECT pg_current_xact_id()":                      true,
		"select xmin, * from t":                            true,
		"SET LOCAL app.tenant = 'a'":                       true,
		`set app."user" = 'a'`:                             true,
		`set "app.tenant" to 'a'`:                          true,
		"insert into t values (1) returning (xmax != 0)":   false,
		"update t set a = t.b, set_at = now() where t.k=1": false,
		"set local lock_timeout = '1.5s'":                  false,
	} {
		if got := reveals(sql); got != want || reveals(sql) != want {
			t.Errorf("%s: got %v, want %v", sql, got, want)
		}
	}
}
