package graphtest

import (
	"encoding/xml"
	"fmt"
	"strings"
)

type junitSuites struct {
	XMLName xml.Name `xml:"testsuites"`
	junitCounts
	Suites []junitSuite `xml:"testsuite"`
}

type junitCounts struct {
	Tests    int `xml:"tests,attr"`
	Failures int `xml:"failures,attr"`
	Errors   int `xml:"errors,attr"`
}

type junitSuite struct {
	Name string `xml:"name,attr"`
	junitCounts
	Cases []junitCase `xml:"testcase"`
}

type junitCase struct {
	Name    string        `xml:"name,attr"`
	Class   string        `xml:"classname,attr"`
	File    string        `xml:"file,attr"`
	Seconds string        `xml:"time,attr"`
	Failure *junitMessage `xml:"failure"`
	Error   *junitMessage `xml:"error"`
}

type junitMessage struct {
	Message string `xml:"message,attr"`
	Text    string `xml:",chardata"`
}

func message(text string) *junitMessage {
	first, _, _ := strings.Cut(text, "\n")
	return &junitMessage{first, text}
}

func (c *junitCounts) count(one *junitCase) {
	if c.Tests++; one.Error != nil {
		c.Errors++
	} else if one.Failure != nil {
		c.Failures++
	}
}

// JUnit returns the report that CI systems read. Each file is a suite.
func JUnit(results []Result) ([]byte, error) {
	var all junitSuites
	for i, result := range results {
		if i == 0 || result.File != results[i-1].File {
			all.Suites = append(all.Suites, junitSuite{Name: result.File})
		}
		one := junitCase{Name: result.Name, Class: result.File, File: result.File, Seconds: fmt.Sprintf("%.3f", result.Took.Seconds())}
		if result.Err != nil {
			one.Error = message(result.Err.Error())
		} else if !result.Passed() {
			one.Failure = message(strings.Join(result.Differences, "\n"))
		}
		suite := &all.Suites[len(all.Suites)-1]
		suite.Cases = append(suite.Cases, one)
		suite.count(&one)
		all.count(&one)
	}
	text, err := xml.MarshalIndent(all, "", "  ")
	return append(append([]byte(xml.Header), text...), '\n'), err
}
