package redis

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	goredis "github.com/redis/go-redis/v9"

	"example.com/standins/recipetest"
)

func connect() *goredis.Client { return goredis.NewClient(&goredis.Options{Addr: "redis:6379"}) }

// expect sends a command, and compares its answer as text.
func expect(client *goredis.Client, want string, command ...any) error {
	answer, err := client.Do(context.Background(), command...).Result()
	if err != nil && !errors.Is(err, goredis.Nil) || fmt.Sprint(answer) != want {
		return fmt.Errorf("%v at %v: got %v, %v, want %s", command, time.Now(), answer, err, want)
	}
	return nil
}

func TestKeysExpire(t *testing.T) {
	recipetest.Script(t, Add, func() error {
		c, end := connect(), time.Now().Add(time.Hour)
		exist := []any{"EXISTS", "px", "expire", "at", "hash"}
		err := errors.Join(
			expect(c, "OK", "MSET", "expire", "v", "at", "v"),
			expect(c, "OK", "SET", "px", "v", "PX", 3_600_000),
			expect(c, "1", "EXPIRE", "expire", 3600),
			expect(c, "1", "PEXPIREAT", "at", end.UnixMilli()),
			expect(c, "1", "HSET", "hash", "field", "v"),
			expect(c, "[1]", "HEXPIRE", "hash", 3600, "FIELDS", 1, "field"),
			expect(c, "OK", "SET", "kept", "v", "EX", 3600),
			expect(c, "1", "PERSIST", "kept"),
		)
		time.Sleep(time.Until(end) - 10200*time.Millisecond)
		err = errors.Join(err, expect(c, "10", "TTL", "px"), expect(c, "10", "TTL", "at"))
		time.Sleep(time.Until(end) - 100*time.Millisecond)
		err = errors.Join(err, expect(c, "4", exist...))
		time.Sleep(200 * time.Millisecond)
		return errors.Join(err, expect(c, "0", exist...), expect(c, "-2", "TTL", "px"), expect(c, "v", "GET", "kept"))
	})
}

// A key's time runs from the command that set it, however long the server was idle before.
func TestIdleTimeDoesNotCount(t *testing.T) {
	recipetest.Script(t, Add, func() error {
		c := connect()
		time.Sleep(time.Hour)
		return errors.Join(expect(c, "OK", "SET", "lock", "v", "NX", "PX", 1000), expect(c, "v", "GET", "lock"))
	})
}

func TestExpiryAbortsWatchers(t *testing.T) {
	recipetest.Script(t, Add, func() error {
		c, ctx := connect(), context.Background()
		if err := expect(c, "OK", "SET", "lock", "v", "PX", 1000); err != nil {
			return err
		}
		err := c.Watch(ctx, func(tx *goredis.Tx) error {
			time.Sleep(2 * time.Second)
			_, err := tx.TxPipelined(ctx, func(p goredis.Pipeliner) error { return p.Del(ctx, "lock").Err() })
			return err
		}, "lock")
		if !errors.Is(err, goredis.TxFailedErr) {
			return fmt.Errorf("EXEC returned %v, want %v", err, goredis.TxFailedErr)
		}
		return nil
	})
}

func TestBlockingCommandsTimeOut(t *testing.T) {
	recipetest.Script(t, Add, func() error {
		c, ctx := connect(), context.Background()
		read := &goredis.XReadArgs{Streams: []string{"stream", "$"}, Block: time.Minute}
		for _, block := range []func() goredis.Cmder{
			func() goredis.Cmder { return c.BLPop(ctx, time.Minute, "list") },
			func() goredis.Cmder { return c.BZPopMin(ctx, time.Minute, "set") },
			func() goredis.Cmder { return c.XRead(ctx, read) },
		} {
			start := time.Now()
			command := block()
			if took := time.Since(start); command.Err() != goredis.Nil || took.Truncate(time.Second) != time.Minute {
				return fmt.Errorf("%v took %v, want no value after a minute", command, took)
			}
		}
		return nil
	})
}
