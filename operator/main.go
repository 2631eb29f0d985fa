// The operator reconciles PravegaCluster, BookkeeperCluster and ZookeeperCluster resources. The pravegagen library makes every
// decision. This program only performs the reads and writes that the library requests, and calls it again when an object changes.
package main

import (
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"runtime/debug"
	"strings"

	"github.com/go-logr/logr"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"pravegagen.io/operator/internal/pravegagen"
)

const name = "pravegagen-operator"

type options struct {
	namespaces     []string // empty for all namespaces
	leaseNamespace string   // empty to run without leader election
	leaseName      string
	healthAddress  string
	metricsAddress string
	memoryLimitMiB int64

	upstreamNamespaces []string
}

func main() {
	var o options
	// controller-runtime adds the flag --kubeconfig.
	flag.StringVar(&o.leaseNamespace, "leader-election-namespace", "", "Namespace of the Lease that elects one active replica. If empty, there is no election")
	flag.StringVar(&o.leaseName, "leader-election-id", name, "Name of the Lease")
	flag.StringVar(&o.healthAddress, "health-probe-bind-address", "0", "Address of /healthz and /readyz, such as :8081. 0 disables them")
	flag.StringVar(&o.metricsAddress, "metrics-bind-address", "0", "Address of /metrics, such as :8080. 0 disables it")
	flag.Int64Var(&o.memoryLimitMiB, "memory-limit", 128, "Memory in MiB that the library can use to reconcile one namespace")
	upstream := flag.String("upstream-namespaces", "", "Other namespaces in which to look for an upstream operator, separated by commas. If empty, all namespaces")
	version := flag.Bool("version", false, "Print the version and exit")
	flag.Usage = func() {
		fmt.Fprintf(os.Stderr, "Usage: [WATCH_NAMESPACE=NAMESPACE,...] %s [OPTION]...\n\nWithout WATCH_NAMESPACE, the operator manages all namespaces.\n\n", name)
		flag.PrintDefaults()
	}
	flag.Parse()
	switch {
	case flag.NArg() > 0:
		usageError(fmt.Sprintf("unexpected argument %q", flag.Arg(0)))
	case o.memoryLimitMiB < 8 || o.memoryLimitMiB > 4096:
		usageError("--memory-limit must be between 8 and 4096")
	case *version:
		fmt.Println(name, pravegagen.Version())
		return
	}
	isSeparator := func(r rune) bool { return r == ',' || r == ' ' }
	o.namespaces = strings.FieldsFunc(os.Getenv("WATCH_NAMESPACE"), isSeparator)
	o.upstreamNamespaces = strings.FieldsFunc(*upstream, isSeparator)

	logger := logr.FromSlogHandler(slog.NewJSONHandler(os.Stderr, nil))
	ctrl.SetLogger(logger)
	klog.SetLogger(logger)
	if err := run(o); err != nil {
		logger.Error(err, "The operator stopped")
		os.Exit(1)
	}
}

func usageError(message string) {
	fmt.Fprintf(os.Stderr, "%s: %s\n", name, message)
	os.Exit(2)
}

func run(o options) error {
	config, err := ctrl.GetConfig()
	if err != nil {
		return err
	}
	// The first call compiles the library. It comes before the election, so that a standby replica can take over immediately.
	version := pravegagen.Version()
	if version == "" {
		return errors.New("the library cannot be loaded")
	}
	debug.FreeOSMemory()
	ctrl.Log.Info("Starting", "version", version, "namespaces", o.namespaces)

	manager, operator, err := newOperator(config, o)
	if err != nil {
		return err
	}
	if err := operator.register(manager, operator); err != nil {
		return err
	}
	return manager.Start(ctrl.SetupSignalHandler())
}

func cacheOptions(o options) cache.Options {
	caching := cache.Options{DefaultTransform: keepIdentityAndLabels}
	if len(o.namespaces) > 0 {
		caching.DefaultNamespaces = map[string]cache.Config{}
		for _, namespace := range o.namespaces {
			caching.DefaultNamespaces[namespace] = cache.Config{}
		}
	}
	return caching
}

func newManager(config *rest.Config, o options) (ctrl.Manager, error) {
	manager, err := ctrl.NewManager(config, ctrl.Options{
		Cache:                         cacheOptions(o),
		Metrics:                       server.Options{BindAddress: o.metricsAddress},
		HealthProbeBindAddress:        o.healthAddress,
		LeaderElection:                o.leaseNamespace != "",
		LeaderElectionNamespace:       o.leaseNamespace,
		LeaderElectionID:              o.leaseName,
		LeaderElectionReleaseOnCancel: true,
	})
	if err != nil {
		return nil, err
	}
	return manager, errors.Join(manager.AddHealthzCheck("ping", healthz.Ping), manager.AddReadyzCheck("ping", healthz.Ping))
}
