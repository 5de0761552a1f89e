package main

import "example.com/library"

func main() { panic(library.Bug) }
