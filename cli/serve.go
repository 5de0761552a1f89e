package cli

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"time"

	"github.com/spf13/cobra"

	"seedbed.example/internal/teach/playground"
)

func (a *app) serveCommand() *cobra.Command {
	var address, out string
	c := &cobra.Command{
		Use:   "serve [DIR]",
		Short: "serve the playground, which runs scenarios in the browser",
		Long: `Serve builds the simulator for browsers and serves a page with it. There one can
choose a scenario, a seed and a bug, crash servers, cut links, and see at once what
happens. The simulation runs in the browser.

With --out it writes the files into a directory instead, for any web server. Serve with
this directory needs no Go.`,
		Example: `  seedbed serve
  seedbed serve --out public
  seedbed serve public`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) == 1 {
				return a.serve(c.Context(), address, args[0])
			}
			fmt.Fprintln(a.err, "building the simulator for browsers...")
			if out != "" {
				return writePlayground(c.Context(), out)
			}
			dir, err := os.MkdirTemp("", "seedbed")
			if err != nil {
				return err
			}
			defer os.RemoveAll(dir)
			if err := writePlayground(c.Context(), dir); err != nil {
				return err
			}
			return a.serve(c.Context(), address, dir)
		},
	}
	c.Flags().StringVar(&address, "address", "127.0.0.1:8080", "listen on `ADDRESS`")
	c.Flags().StringVar(&out, "out", "", "write the files to `DIR` and serve nothing")
	return c
}

// writePlayground builds this program for browsers, and writes it into a directory with the files of its page.
func writePlayground(ctx context.Context, dir string) error {
	files, err := playground.Files()
	if err != nil {
		return err
	}
	program := filepath.Join(dir, "seedbed.wasm")
	if err := errors.Join(os.MkdirAll(dir, 0o777), buildSelf(ctx, "js", "wasm", program)); err != nil {
		return err
	}
	text, err := os.ReadFile(program)
	if err := errors.Join(err, os.Remove(program)); err != nil {
		return err
	}
	var packed bytes.Buffer
	compress, err := gzip.NewWriterLevel(&packed, gzip.BestCompression)
	if err != nil {
		return err
	}
	if _, err := compress.Write(text); err != nil {
		return err
	}
	if err := compress.Close(); err != nil {
		return err
	}
	files["seedbed.wasm.gz"] = packed.Bytes()
	root, err := output(ctx, ".", "go", "env", "GOROOT")
	if err != nil {
		return err
	}
	files["wasm_exec.js"], err = os.ReadFile(filepath.Join(root, "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return err
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), text, 0o666); err != nil {
			return err
		}
	}
	return nil
}

// buildSelf builds this program for another system.
func buildSelf(ctx context.Context, system, architecture, to string) error {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return errors.New("this program does not know its package")
	}
	build := exec.CommandContext(ctx, "go", "build", "-trimpath", "-ldflags=-s -w", "-o", to, info.Path)
	build.Env = append(os.Environ(), "GOOS="+system, "GOARCH="+architecture, "CGO_ENABLED=0")
	if output, err := build.CombinedOutput(); err != nil {
		return fmt.Errorf("go build %s: %w (run this in a module that has the package)\n%s", info.Path, err, output)
	}
	return nil
}

// serve serves the files in a directory until ctx ends.
func (a *app) serve(ctx context.Context, address, dir string) error {
	if _, err := os.Stat(filepath.Join(dir, "index.html")); err != nil {
		return fmt.Errorf("%s has no playground, which %s serve --out %s writes: %w", dir, self(), dir, err)
	}
	server := &http.Server{ReadHeaderTimeout: 10 * time.Second, Handler: http.FileServer(http.Dir(dir))}
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	page := "http://" + listener.Addr().String() + "/"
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
