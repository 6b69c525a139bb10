package main

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"time"
)

// streams are those of an auction house, with their fields.
var streams = []struct{ name, fields string }{
	{"person", "id I64, name STRING, email STRING, card STRING, city STRING, region STRING, ts DATETIME, extra STRING"},
	{"auction", "id I64, item STRING, description STRING, opening I64, reserve I64, ts DATETIME, expires DATETIME, seller I64, category I64, extra STRING"},
	{"bid", "auction I64, bidder I64, price I64, channel STRING, url STRING, ts DATETIME, extra STRING"},
}

// house makes events. Each names only people and auctions that came before it.
type house struct {
	*rand.Rand
	people, auctions int
}

// writeEvents writes a file for each stream, and the table of the side input. Of 50 events, a millisecond apart, one is
// a person and three are auctions.
func writeEvents(folder string, events int) {
	h := house{Rand: rand.New(rand.NewPCG(3, 4))}
	var people, auctions, bids []byte
	for i := range events {
		switch at := start.Add(time.Duration(i) * time.Millisecond); {
		case i%50 == 0:
			people = h.appendPerson(people, at)
		case i%50 <= 3:
			auctions = h.appendAuction(auctions, at)
		default:
			bids = h.appendBid(bids, at)
		}
	}
	side := []byte("id,label\n")
	for id := range 10_000 {
		side = fmt.Appendf(side, "%d,%s\n", id, h.word(8))
	}
	check(os.MkdirAll(filepath.Join(folder, "tables"), 0o700))
	for name, content := range map[string][]byte{"person.jsonl": people, "auction.jsonl": auctions, "bid.jsonl": bids, "tables/side.csv": side} {
		check(os.WriteFile(filepath.Join(folder, name), content, 0o600))
	}
}

func (h *house) appendPerson(to []byte, at time.Time) []byte {
	h.people++
	return fmt.Appendf(to, `{"id":%d,"name":"%s %s","email":"%s@example.org","card":"%016d","city":%q,"region":%q,"ts":%q,"extra":%q}`+"\n",
		h.people-1, h.word(5), h.word(7), h.word(7), h.Int64N(1e16), h.word(8), h.oneOf("AZ", "CA", "ID", "OR", "WA", "WY"), at.Format(timeLayout), h.word(120))
}

func (h *house) appendAuction(to []byte, at time.Time) []byte {
	h.auctions++
	opening, expires := h.price(), at.Add(time.Duration(1+h.IntN(3000))*time.Millisecond)
	return fmt.Appendf(to, `{"id":%d,"item":%q,"description":%q,"opening":%d,"reserve":%d,"ts":%q,"expires":%q,"seller":%d,"category":%d,"extra":%q}`+"\n",
		h.auctions-1, h.word(15), h.word(80), opening, opening+h.price(), at.Format(timeLayout), expires.Format(timeLayout), h.recent(h.people, 1000, 0.75), 10+h.IntN(5), h.word(350))
}

func (h *house) appendBid(to []byte, at time.Time) []byte {
	channel, url := h.oneOf("Apple", "Google", "Facebook", "Baidu"), fmt.Sprintf("https://example.org/%s/%s/%s/item.htm?query=1", h.word(4), h.word(4), h.word(4))
	if id := h.IntN(20_000); id < 10_000 {
		if channel = fmt.Sprint("channel-", id); id%10 > 0 {
			url += fmt.Sprint("&channel_id=", id)
		}
	}
	return fmt.Appendf(to, `{"auction":%d,"bidder":%d,"price":%d,"channel":%q,"url":%q,"ts":%q,"extra":%q}`+"\n",
		h.recent(h.auctions, 100, 0.5), h.recent(h.people, 1000, 0.75), h.price(), channel, url, at.Format(timeLayout), h.word(60))
}

// recent returns one of the last ids below a count. A share goes to the hot one, which changes with every hundred.
func (h *house) recent(count, last int, hot float64) int {
	if h.Float64() < hot {
		return (count - 1) / 100 * 100
	}
	return count - 1 - h.IntN(min(count, last))
}

// price is spread evenly over six powers of ten.
func (h *house) price() int { return int(100 * math.Pow(10, 6*h.Float64())) }

func (h *house) oneOf(words ...string) string { return words[h.IntN(len(words))] }

func (h *house) word(size int) []byte {
	word := make([]byte, size)
	for i := range word {
		word[i] = byte('a' + h.IntN(26))
	}
	return word
}
