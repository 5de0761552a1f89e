// Package postgres tests package sim/postgres with real servers and drivers. It is a module of its own because the
// tests of the root module need neither. SEEDBED_POSTGRES selects the version of the server.
package postgres
