// The mapper of a word count. It prints each word, a tab and 1. Build it for the workers with: go build -o map map.go
package main

import (
	"bufio"
	"fmt"
	"log"
	"os"
)

func main() {
	words := bufio.NewScanner(os.Stdin)
	words.Split(bufio.ScanWords)
	out := bufio.NewWriter(os.Stdout)
	count := 0
	for words.Scan() {
		fmt.Fprintf(out, "%s\t1\n", words.Bytes())
		count++
	}
	if err := words.Err(); err != nil {
		log.Fatal(err)
	}
	if err := out.Flush(); err != nil {
		log.Fatal(err)
	}
	fmt.Fprintf(os.Stderr, "reporter:counter:text,words,%d\n", count)
}
