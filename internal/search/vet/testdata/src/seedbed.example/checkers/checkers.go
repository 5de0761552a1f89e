package checkers

type Verdict string
