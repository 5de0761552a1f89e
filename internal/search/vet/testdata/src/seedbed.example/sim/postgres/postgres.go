package postgres

type Options struct{ Migrate func(url string) error }
