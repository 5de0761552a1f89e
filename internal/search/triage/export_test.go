package triage

var ConfigWithout = configWithout
