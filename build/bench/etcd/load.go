// Closed loops of clients on one etcd node, for as long as it is told; prints one JSON object.
// Built by etcd.ts with Debian's golang-etcd-server-dev: GO111MODULE=off GOPATH=/usr/share/gocode go build load.go
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"sort"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/clientv3"
)

const connections = 8
const keys = 10000

func main() {
	operation := flag.String("op", "write", "write, read (linearizable), local (serializable) or mixed (nine reads, one write)")
	clients := flag.Int("c", 1, "clients")
	warm := flag.Int("warm", 500, "ms before anything counts")
	length := flag.Int("ms", 3000, "ms that count")
	most := flag.Int64("most", 0, "it ends once so many are done, or one of them fails; 0: only the time counts")
	endpoint := flag.String("ep", "127.0.0.1:2379", "the node")
	flag.Parse()

	shared := make([]*clientv3.Client, connections)
	for i := range shared {
		client, err := clientv3.New(clientv3.Config{Endpoints: []string{*endpoint}, DialTimeout: 3 * time.Second})
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		shared[i] = client
	}
	value := strings.Repeat("x", 200)
	do := func(client *clientv3.Client, n int64) error {
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		key := fmt.Sprintf("/bench/%d", n%keys)
		var err error
		switch {
		case *operation == "write" || (*operation == "mixed" && n%10 == 9):
			_, err = client.Put(ctx, key, value)
		case *operation == "local":
			_, err = client.Get(ctx, key, clientv3.WithSerializable())
		default:
			_, err = client.Get(ctx, key)
		}
		return err
	}

	begin := time.Now().Add(time.Duration(*warm) * time.Millisecond)
	end := begin.Add(time.Duration(*length) * time.Millisecond)
	var next, failed int64
	times := make([][]float64, *clients)
	var all sync.WaitGroup
	for c := 0; c < *clients; c++ {
		all.Add(1)
		go func(c int) {
			defer all.Done()
			for now := time.Now(); now.Before(end); {
				n := atomic.AddInt64(&next, 1)
				if *most > 0 && n > *most {
					return
				}
				err := do(shared[c%connections], n)
				answered := time.Now()
				if err != nil && *most > 0 {
					fmt.Fprintln(os.Stderr, err)
					os.Exit(1)
				} else if err != nil {
					atomic.AddInt64(&failed, 1)
				} else if !now.Before(begin) {
					times[c] = append(times[c], float64(answered.Sub(now).Microseconds())/1000)
				}
				now = answered
			}
		}(c)
	}
	all.Wait()
	seconds := time.Since(begin).Seconds()
	var sample []float64
	for _, each := range times {
		sample = append(sample, each...)
	}
	sort.Float64s(sample)
	at := func(share float64) float64 {
		if len(sample) == 0 {
			return 0
		}
		return sample[int(float64(len(sample)-1)*share)]
	}
	fmt.Printf("{\"perSecond\":%.1f,\"p50\":%.3f,\"p99\":%.3f,\"failed\":%d}\n",
		float64(len(sample))/seconds, at(0.5), at(0.99), failed)
}
