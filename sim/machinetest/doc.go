// Package machinetest has the tests of programs on simulated machines. They are in a package of their own because it is
// built with another Go runtime. That takes minutes, so they have the build tag "long".
package machinetest
