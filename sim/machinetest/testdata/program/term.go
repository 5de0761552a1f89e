package main

import (
	"fmt"
	"os"
	"os/signal"
	"syscall"
)

// term has a reaction to SIGTERM: it "dies", "fails", "hangs" or "asserts".
func term(reaction string) {
	fmt.Println(reaction, "at", started.Format("5.000"))
	c := make(chan os.Signal, 1)
	signal.Notify(c, syscall.SIGTERM)
	<-c
	switch reaction {
	case "dies":
		signal.Stop(c)
		syscall.Kill(os.Getpid(), syscall.SIGTERM)
	case "fails":
		os.Exit(1)
	case "asserts":
		file, err := os.OpenFile(os.Getenv("ANTITHESIS_SDK_LOCAL_OUTPUT"), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
		check(err)
		fmt.Fprintln(file, `{"antithesis_assert":{"assert_type":"always",`+
			`"message":"drained","hit":true,"condition":false}}`)
	}
	select {}
}
