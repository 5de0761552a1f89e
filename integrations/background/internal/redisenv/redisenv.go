// Package redisenv connects to the Redis server that REDIS_ADDR names.
package redisenv

import (
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

// Client returns a client that never repeats a command, because one whose answer was lost may have been carried out.
func Client() *redis.Client {
	return redis.NewClient(&redis.Options{
		Addr: os.Getenv("REDIS_ADDR"), MaxRetries: -1, PoolSize: 8, ContextTimeoutEnabled: true,
		DialTimeout: 2 * time.Second, ReadTimeout: 2 * time.Second, WriteTimeout: 2 * time.Second,
	})
}
