package redis

import (
	"context"
	"slices"

	"github.com/gomodule/redigo/redis"

	"nervix/generated/message"
	"nervix/runtime/connector"
)

// watchLag measures the lag until stop is called. It has its own connection, because a consumer may wait for the graph.
func (g *group) watchLag(ctx context.Context) (stop func()) {
	var conn *connection
	end := g.config.Notices.WatchLag(ctx, func(ctx context.Context) *connector.Lag {
		if conn == nil || conn.Err() != nil { // the client library closes a connection that has failed
			var err error
			conn, err = g.dial(ctx)
			if err != nil {
				return nil
			}
		}
		defer context.AfterFunc(ctx, conn.cut)()
		return g.measureLag(conn)
	})
	return func() {
		end()
		if conn != nil {
			conn.cut()
		}
	}
}

// measureLag counts the entries that the group has not read, or not acknowledged.
func (g *group) measureLag(conn *connection) *connector.Lag {
	groups, _ := redis.Values(conn.Do("XINFO", "GROUPS", g.plan.Stream))
	for _, each := range groups {
		facts := factsOf(each)
		if name, _ := redis.String(facts["name"], nil); name != g.plan.Group {
			continue
		}
		// Redis 6 has no count. After deletions Redis 7 has none either, or counts entries that are gone.
		unread, counted := facts["lag"].(int64)
		if !counted || unread != 0 {
			last, _ := redis.String(facts["last-delivered-id"], nil)
			answer, err := conn.Do("XINFO", "STREAM", g.plan.Stream)
			stream := factsOf(answer)
			newest, read := numbersOf(text(list(stream["last-entry"]), 0)), numbersOf(last)
			switch {
			case err != nil:
				return nil
			case slices.Compare(newest[:], read[:]) <= 0:
				unread = 0
			case !counted || unread < 0:
				return nil
			}
			unread = min(unread, number(stream["length"]))
		}
		return connector.LagOf(uint64(unread+number(facts["pending"])), message.LagUnitRecords)
	}
	return nil
}
