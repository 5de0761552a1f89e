package cli

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/internal/teach/playground"
	"seedbed.example/internal/teach/source"
)

func (a *app) serveCommand() *cobra.Command {
	var address, out string
	c := &cobra.Command{
		Use:   "serve [DIR|FILE]",
		Short: "serve the playground, which runs scenarios in the browser",
		Long: `Serve builds the simulator for browsers and serves a page with it. There one can
choose a scenario, a seed and a bug, crash servers, cut links, and see at once what
happens. The simulation runs in the browser. It is built with Go from the source of
this program, in any directory.

With --out it writes the files into a directory instead, for any web server. Serve with
this directory needs no Go.

With the repro file of a protocol, the page has the steps of its report. There one can remove
a fault, deliver or drop a message, or crash a node, and save the changed run as a
test. The code runs on this computer, for the file of a Go test in that test, so the
page is served only on the loopback address.`,
		Example: `  seedbed serve
  seedbed serve --out public
  seedbed serve public
  seedbed serve repros/raft-staleLeaderRead-2-b8cc317d.repro.json`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) == 1 && out != "" {
				return fmt.Errorf("serve %s and --out %s: want a directory to serve, or one to write", args[0], out)
			}
			if len(args) == 1 && namesRepro(args[0]) {
				if !c.Flags().Changed("address") {
					address = "127.0.0.1:0" // one may have several files open
				}
				return a.serveWhatIf(c.Context(), address, args[0])
			}
			if len(args) == 1 {
				return a.serve(c.Context(), address, args[0])
			}
			if out != "" {
				return a.writePlayground(c.Context(), out)
			}
			dir, err := os.MkdirTemp("", "seedbed")
			if err != nil {
				return err
			}
			defer os.RemoveAll(dir)
			if err := a.writePlayground(c.Context(), dir); err != nil {
				return err
			}
			return a.serve(c.Context(), address, dir)
		},
	}
	c.Flags().StringVar(&address, "address", "127.0.0.1:8080", "listen on `ADDRESS`")
	c.Flags().StringVar(&out, "out", "", "write the files to `DIR` and serve nothing")
	return c
}

func (a *app) writePlayground(ctx context.Context, dir string) error {
	const purpose = "building the simulator for browsers"
	ctx, stop := a.beginStep(ctx, purpose)
	defer stop()
	program, err := source.Open(ctx, purpose)
	if err != nil {
		return err
	}
	defer program.Close()
	return playground.Write(ctx, program, dir)
}

// serve serves the files in a directory until ctx ends.
func (a *app) serve(ctx context.Context, address, dir string) error {
	if _, err := os.Stat(filepath.Join(dir, "index.html")); err != nil {
		return fmt.Errorf("%s has no playground, which %s serve --out %s writes: %w", dir, self(), dir, err)
	}
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	return a.servePage(ctx, listener, "/", http.FileServer(http.Dir(dir)))
}

// servePage prints and opens the address of a page, and serves it until ctx ends.
func (a *app) servePage(ctx context.Context, listener net.Listener, path string, handler http.Handler) error {
	server := &http.Server{ReadHeaderTimeout: 10 * time.Second, Handler: handler}
	page := "http://" + listener.Addr().String() + path
	fmt.Fprintf(a.out, "Playground: %s (Ctrl-C ends it)\n", page)
	if a.width > 0 {
		openPage(page)
	}
	stop := context.AfterFunc(ctx, func() { server.Close() })
	defer stop()
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}
