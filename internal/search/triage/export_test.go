package triage

var PassesTogether = passesTogether
