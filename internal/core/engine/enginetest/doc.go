// Package enginetest has the tests of the engine that need package sim. If they were beside the tests of its internals, go test
// would compile each package between the two a second time.
package enginetest
