package web

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"net/smtp"
	"testing"
	"time"

	"seedbed.example/internal/dev/released"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

// Two more known failures, an ID that is used twice and an empty index, take many hundreds of runs. They have no
// patterns, which would hide every other loss.
func TestInbucket(t *testing.T) {
	// A mail that arrives or is deleted during a graceful stop is announced on a channel that is already closed.
	released.Run(t, 40, inbucket().withPromises().world, `^panic: .*send on closed channel`)
}

const mailbox = "http://inbucket:9000/api/v1/mailbox/alice"

// inbucket stores mail in files. It takes it by SMTP, and serves it by HTTP.
func inbucket() service {
	return service{
		host: "inbucket",
		command: sim.Command{
			Package: "github.com/inbucket/inbucket/v3/cmd/inbucket@v3.2.0",
			Env:     []string{"INBUCKET_STORAGE_TYPE=file", "INBUCKET_STORAGE_PARAMS=path:/var/lib/inbucket"},
		},
		calls:    web.Service{Create: sendMailTo("inbucket:2500"), List: listMail, Delete: deleteMail, Survives: "stop"},
		promises: func(s *web.Service) { s.ReadAfterWrite = true },
	}
}

var listMail = web.Request("GET", mailbox, "")

func sendMailTo(address string) web.Call {
	return func(_ *http.Client, t web.Thing) (string, error) { return sendMail(address, t) }
}

// sendMail is like smtp.SendMail, which has no timeout.
func sendMail(address string, t web.Thing) (string, error) {
	const timeout = 2 * time.Second
	conn, err := net.DialTimeout("tcp", address, timeout)
	if err != nil {
		return "", err
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(timeout))
	client, err := smtp.NewClient(conn, "inbucket")
	if err != nil {
		return "", err
	}
	if err := client.Mail("bob@example.com"); err != nil {
		return "", err
	}
	if err := client.Rcpt("alice@example.com"); err != nil {
		return "", err
	}
	data, err := client.Data()
	if err != nil {
		return "", err
	}
	if _, err := fmt.Fprintf(data, "From: bob@example.com\nSubject: %s\n\nHello\n", t.Name); err != nil {
		return "", err
	}
	return "", data.Close()
}

// deleteMail looks up the ID of a mail, which SMTP does not return.
func deleteMail(c *http.Client, t web.Thing) (string, error) {
	list, err := listMail(c, t)
	if err != nil {
		return "", err
	}
	var mails []struct{ ID, Subject string }
	if err := json.Unmarshal([]byte(list), &mails); err != nil {
		return "", err
	}
	for _, mail := range mails {
		if mail.Subject == t.Name {
			return web.Request("DELETE", mailbox+"/"+mail.ID, "")(c, t)
		}
	}
	return "", fs.ErrNotExist
}
