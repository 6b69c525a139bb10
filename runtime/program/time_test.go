package program

import (
	"math"
	"math/big"
	"strconv"
	"time"

	"nervix/generated/datatype"
	"nervix/generated/function"
)

// layouts are patterns with the layouts of the standard library that write alike.
var layouts = map[string]string{
	"%d/%b/%Y:%H:%M:%S %z": "02/Jan/2006:15:04:05 -0700",
	"%A %FT%T.%n%:z":       "Monday 2006-01-02T15:04:05.000000000-07:00",
	"%Y %j %I:%M %p %z":    "2006 002 03:04 PM -0700",
}

var (
	patternsOfTime = []string{"%d/%b/%Y:%H:%M:%S %z", "%A %FT%T.%n%:z", "%Y %j %I:%M %p %z"}
	spans          = []string{"1ns", "7ms", "1m", "24h", "2000000h"}
)

// timeCall draws a function about time that gives DATETIME, I64 or STRING.
func (g *generator) timeCall(kind datatype.Kind, sub func(datatype.Kind) *expr) *expr {
	either := func(names ...string) string { return names[g.IntN(len(names))] }
	pattern, span := text(either(patternsOfTime...)), text(either(spans...))
	switch choice := g.IntN(6); {
	case kind == kText:
		return call("format_time", sub(kTime), pattern, text(either("UTC", "America/St_Johns")))
	case kind == kI64 && choice < 3:
		return call("time_diff", sub(kTime), sub(kTime), span)
	case kind == kI64:
		return call(either("to_epoch", "to_epoch_ms"), sub(kTime))
	case choice == 0:
		return call(either("parse_time", "try_parse_time"), call("format_time", sub(kTime), pattern), pattern)
	case choice == 1:
		return call(either("parse_time", "try_parse_time"), g.leaf(kText), pattern)
	case choice == 2:
		return call("time_floor", sub(kTime), span)
	case choice == 3:
		return call(either("time_add", "time_sub"), sub(kTime), span)
	case choice == 4:
		return call(either("time_add", "time_sub"), sub(kTime), span, sub(g.pick(scalarKinds[:8])))
	}
	return call(either("from_epoch", "from_epoch_ms"), sub(g.pick(scalarKinds[:10])))
}

// time evaluates a function about time with the standard library and integers of any size.
func (o *oracle) time(name string, args []any) any {
	number := func(i int) *big.Int { n, _ := asInteger(args[i]); return n }
	span := func(i int) *big.Int { d, _ := time.ParseDuration(args[i].(string)); return big.NewInt(int64(d)) }
	unit, n := big.NewInt(1e9), new(big.Int)
	if name == "to_epoch_ms" || name == "from_epoch_ms" {
		unit = big.NewInt(1e6)
	}
	switch name {
	case "format_time":
		zone, _ := time.LoadLocation(append(args[:len(args):len(args)], "UTC")[2].(string))
		return time.Unix(0, args[0].(int64)).In(zone).Format(layouts[args[1].(string)])
	case "parse_time", "try_parse_time":
		parsed, err := time.Parse(layouts[args[1].(string)], args[0].(string))
		n.Add(n.Mul(big.NewInt(parsed.Unix()), unit), big.NewInt(int64(parsed.Nanosecond())))
		if name == "try_parse_time" && (err != nil || !n.IsInt64()) {
			return nil
		} else if err != nil {
			return o.fail("invalid_argument")
		}
	case "time_floor":
		n.Sub(number(0), n.Mod(number(0), span(1)))
	case "time_add", "time_sub":
		if n = span(1); len(args) > 2 {
			n.Mul(n, number(2))
		}
		if name == "time_sub" {
			n.Neg(n)
		}
		n.Add(n, number(0))
	case "time_diff":
		n.Quo(n.Sub(number(0), number(1)), span(2))
	case "to_epoch", "to_epoch_ms":
		n.Div(number(0), unit)
	default:
		exact, finite := decimalOf(args[0])
		if !finite {
			return o.fail("overflow")
		}
		n.Quo(n.Mul(exact.Num(), unit), exact.Denom())
	}
	return o.fit(n, kI64, "overflow")
}

// decimalOf returns the value that the text of a number spells.
func decimalOf(number any) (*big.Rat, bool) {
	if whole, is := asInteger(number); is {
		return new(big.Rat).SetInt(whole), true
	}
	value, size := asFloat(number), 64
	if _, single := number.(float32); single {
		size = 32
	}
	if math.IsInf(value, 0) {
		return nil, false
	}
	return new(big.Rat).SetString(strconv.FormatFloat(value, 'g', -1, size))
}

func timeBenchmarks() map[function.ID]measured {
	at, written, zone := leftOf(kTime), input(columnInstants, kText), text("Europe/Berlin")
	return map[function.ID]measured{
		function.ParseTime: {[]*expr{written, text("%FT%T.%f%z")}, plainReader(written, func(s string) int {
			parsed, _ := time.Parse("2006-01-02T15:04:05.000Z0700", s)
			return int(parsed.UnixNano())
		})},
		function.TryParseTime: {[]*expr{written, text("%FT%T.%fZ"), zone}, nil},
		function.FormatTime:   {[]*expr{at, text(patternsOfTime[0]), zone}, nil},
		function.TimeFloor:    {[]*expr{at, text("24h"), zone}, nil},
		function.TimeAdd:      {[]*expr{at, text("1s"), rightOf(kU8)}, nil},
		function.TimeSub:      {[]*expr{at, text("5m")}, nil},
		function.TimeDiff:     {[]*expr{at, rightOf(kTime), text("1ms")}, nil},
		function.ToEpoch:      {[]*expr{at}, nil},
		function.ToEpochMs:    {[]*expr{at}, nil},
		function.FromEpoch:    {[]*expr{leftOf(kF64)}, nil},
		function.FromEpochMs:  {[]*expr{leftOf(kI64)}, nil},
	}
}
