package pravegagen_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"pravegagen"
)

func ensembles(count int) []pravegagen.Input {
	var text strings.Builder
	for i := 0; i < count; i++ {
		text.WriteString(strings.Replace(zk, "name: zk", fmt.Sprintf("name: zk%d", i), 1) + "---\n")
	}
	return inputs(text.String())
}

func TestCancellation(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	if _, err := pravegagen.RenderContext(ctx, inputs(zk), pravegagen.Options{}); err != nil {
		t.Fatal(err)
	}
	many := ensembles(1000)
	time.AfterFunc(time.Millisecond, cancel)
	if _, err := pravegagen.RenderContext(ctx, many, pravegagen.Options{}); !errors.Is(err, context.Canceled) {
		t.Errorf("canceled during the call: %v", err)
	}
	if _, err := pravegagen.PlanContext(ctx, nil, pravegagen.StateResources, inputs(zk), pravegagen.Options{}, pravegagen.FormatText); !errors.Is(err, context.Canceled) {
		t.Errorf("canceled before the call: %v", err)
	}
	if _, err := pravegagen.Render(inputs(zk), pravegagen.Options{}); err != nil {
		t.Errorf("beside the abandoned call: %v", err)
	}
}

func TestConstantsPrintAsNames(t *testing.T) {
	got := fmt.Sprint(pravegagen.ModeDefault, pravegagen.ModeHardened, pravegagen.UnknownStandard, pravegagen.UnknownPrune, pravegagen.FormatYAML,
		pravegagen.StateLive, pravegagen.SeverityError, pravegagen.Format(99))
	if want := "default hardened standard prune yaml live error 99"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRestartAndReplace(t *testing.T) {
	live, err := pravegagen.RenderText(inputs(zk), pravegagen.Options{}, pravegagen.FormatList)
	if err != nil {
		t.Fatal(err)
	}
	running := inputs(string(live.Text))
	restart := pravegagen.Options{Restart: []string{"zookeeper"}}
	holds(t, "Restart")(pravegagen.Plan(running, pravegagen.StateLive, inputs(zk), restart, pravegagen.FormatText))
	if _, err := pravegagen.Plan(running, pravegagen.StateLive, inputs(zk), pravegagen.Options{Replace: []string{"no-such-pod"}}, pravegagen.FormatText); err == nil {
		t.Error("Plan ignores Replace")
	}
	if _, err := pravegagen.Render(inputs(zk), restart); err != nil {
		t.Errorf("Render must ignore the options of a plan: %v", err)
	}
}

// BenchmarkCancel reports the longest time from the deadline of a large call to its return. The garbage collector runs all the time,
// because it must stop every goroutine, including one that is inside the module.
func BenchmarkCancel(b *testing.B) {
	many := ensembles(2000)
	pravegagen.Version()
	began := time.Now()
	if _, err := pravegagen.Render(many, pravegagen.Options{}); err != nil {
		b.Fatal(err)
	}
	whole := time.Since(began)
	var delays []time.Duration
	for i := 0; i < b.N; i++ {
		collecting, stop := context.WithTimeout(context.Background(), whole)
		go func() {
			for ; collecting.Err() == nil; time.Sleep(10 * time.Millisecond) {
				runtime.GC()
			}
		}()
		deadline := time.Now().Add(whole * time.Duration(i%8+1) / 12)
		ctx, cancel := context.WithDeadline(context.Background(), deadline)
		if _, err := pravegagen.RenderContext(ctx, many, pravegagen.Options{}); errors.Is(err, context.DeadlineExceeded) {
			delays = append(delays, time.Since(deadline))
		}
		cancel()
		<-collecting.Done()
		stop()
		time.Sleep(whole)
	}
	if len(delays) == 0 {
		b.Fatal("no call reached its deadline")
	}
	b.ReportMetric(float64(whole.Milliseconds()), "ms/whole-call")
	b.ReportMetric(float64(slices.Max(delays).Microseconds())/1000, "ms/longest-delay")
}

// BenchmarkContextCost alternates between calls with and without a cancelable context, and reports the ratio of their median times.
func BenchmarkContextCost(b *testing.B) {
	cancelable, cancel := context.WithCancel(context.Background())
	defer cancel()
	pravegagen.Version()
	var times [2][]time.Duration
	for i := 0; i < b.N; i++ {
		for j, ctx := range []context.Context{context.Background(), cancelable} {
			began := time.Now()
			if _, err := pravegagen.RenderContext(ctx, inputs(zk), pravegagen.Options{}); err != nil {
				b.Fatal(err)
			}
			times[j] = append(times[j], time.Since(began))
		}
	}
	slices.Sort(times[0])
	slices.Sort(times[1])
	b.ReportMetric(float64(times[0][b.N/2].Microseconds()), "us/plain-call")
	b.ReportMetric(float64(times[1][b.N/2])/float64(times[0][b.N/2]), "ratio")
}
