// Package steps turns a recorded run into typed steps: the handlers of nodes ([Handlers]), or the requests to a service
// with what is nested below them ([ReadService]).
package steps
