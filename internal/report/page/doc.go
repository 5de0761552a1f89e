// Package page has the HTML pages and their scripts, and writes the page of a checked history: see [Check]. Package runpage
// writes the page of a simulated run.
//
// A page is one file that makes no requests: see [Document]. The modules in web draw a picture of the cluster, a
// sequence diagram and charts from a list of events, and web/viewer.js puts them together.
//
// This package imports nothing of the simulation, so that a program which only checks histories does not compile that.
package page
