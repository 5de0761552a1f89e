package triage

var ConfirmWith = confirmWith
