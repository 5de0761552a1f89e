// Package service simulates services that call each other, under more or less load than they
// can bear, and the policies that keep a failure of one from becoming a failure of all.
//
// A [Server] has workers and a queue. A [Load] sends it requests at a rate that does not depend
// on the answers. For each request a server can call other services, through a [Caller]:
//
//	rules := service.Correct()
//	users := service.Balance(env, service.TwoChoices, replicas, service.Ejection{}, rules)
//	users = service.Retry(env, service.Timeout(env, users, 100*time.Millisecond), service.Retries{Tries: 3}, rules)
//
// Each policy is a Caller that calls another one, in a file of its own: deadlines, retries,
// circuit breakers, bulkheads, load balancing and caches.
//
// # Sources
//
// Bronson et al., "Metastable failures in distributed systems", HotOS 2021: overload that keeps
// itself alive. Brooker, "Exponential backoff and jitter", AWS 2015, and "Timeouts, retries, and
// backoff with jitter", Amazon Builders' Library.
// Mitzenmacher, "The power of two choices in randomized load balancing",
// 2001. Nygard, "Release It!", 2007: circuit breakers and bulkheads. Nichols and Jacobson, "Controlling
// queue delay", ACM Queue 2012.
//
// # Files
//
// In reading order: message.go, server.go, client.go, then a file for each policy, rules.go,
// mistakes.go.
package service
