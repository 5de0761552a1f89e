// Package friend lets the packages of this module use parts of its public packages that are not exported. An exported
// name has to stay for ever, and users need none of these.
package friend
