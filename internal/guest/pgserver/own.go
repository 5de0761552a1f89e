//seedbed:allow what it remembers only saves time

package pgserver

import (
	"regexp"
	"slices"
	"strings"
	"sync"
)

// Most runs share a server and its backends, and can't tell. This file recognizes the SQL that could: it reads
// something that counts on from run to run, or leaves something that neither DISCARD ALL nor reloading the tables
// removes. Changes of the catalog are noticed by their effect instead. A false alarm only costs time.

// revealing matches such SQL, in lower case.
var revealing = regexp.MustCompile(strings.Join([]string{
	// IDs of transactions and processes, and what shows other backends
	`txid_|pg_current_|pg_snapshot|pg_xact_|pg_export_snapshot|\bxm(in|ax)\b|pg_database_size|pg_control_|relfile`,
	`pg_backend_pid|pg_blocking_pids|pg_(cancel|terminate)_backend|pg_locks|pg_stat|pg_notification_queue`,
	// reloading a table moves its rows in the catalog
	`pg_class|pg_tables|pg_index|information_schema`,
	// a backend counts how often it has run the statements of a function
	`plan_cache_mode`,
	// it remembers the last time that it has used
	`uuidv7`,
	// a custom setting exists for the rest of the process
	`set_config|\b(re)?set\s+((local|session)\s+)?"?\w+"?\."?\w+|\bload\s+'`,
	// state outside of tables
	`alter\s+system|prepare\s+transaction|replication_(slot|origin)|dblink|\b(create|drop)\s+(database|tablespace)`,
}, "|"))

// upserted is the usual way to tell whether ON CONFLICT has inserted a row.
var upserted = regexp.MustCompile(`\bxmax\s*(=|!=|<>)\s*0\b`)

// verdicts remembers the results of reveals, since programs send the same statements again and again.
var verdicts struct {
	sync.Mutex
	of map[string]bool
}

func reveals(sql string) bool {
	verdicts.Lock()
	defer verdicts.Unlock()
	verdict, known := verdicts.of[sql]
	if !known {
		verdict = revealing.MatchString(upserted.ReplaceAllString(strings.ToLower(sql), ""))
		if len(verdicts.of) > 10_000 || verdicts.of == nil {
			verdicts.of = make(map[string]bool)
		}
		if len(sql) < 10_000 {
			verdicts.of[sql] = verdict
		}
	}
	return verdict
}

// Examine is called with all SQL of a run.
func (s *Server) Examine(sql string) { s.needsOwn = s.needsOwn || !s.own && reveals(sql) }

// schemaNeedsOwn reports whether the schema has such SQL, or something else that depends on the server's past.
func (s *Server) schemaNeedsOwn() bool {
	const ofUser = " oid >= " + firstUserOID
	sources := s.Ask(`
		select pg_get_functiondef(oid) from pg_proc where prokind in ('f', 'p') and prolang not in (12, 13) and` + ofUser + `
		union all select pg_get_expr(adbin, adrelid) from pg_attrdef
		union all select typdefault from pg_type where typdefault is not null
		union all select pg_get_ruledef(oid) from pg_rewrite where` + ofUser + `
		union all select pg_get_constraintdef(oid) from pg_constraint where contype = 'c' and` + ofUser + `
		union all select concat(pg_get_expr(polqual, polrelid), ' ', pg_get_expr(polwithcheck, polrelid)) from pg_policy
		union all select setconfig::text from pg_db_role_setting`)
	others := s.Ask(`
		select 'limit' from pg_roles where rolconnlimit >= 0
		union all select 'expiry' from pg_roles where rolvaliduntil < 'infinity'
		union all select 'limit' from pg_database where datconnlimit >= 0
		union all select 'database' from pg_database where datname <> current_database() and` + ofUser + `
		union all select 'trigger' from pg_trigger where tgenabled in ('A', 'R')
		union all select 'trigger' from pg_event_trigger where evtevent = 'login'`)
	return len(others) > 0 || s.Settings["plan_cache_mode"] != "" ||
		slices.ContainsFunc(sources, func(row []string) bool { return reveals(row[0]) })
}
