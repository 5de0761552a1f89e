package fleet

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/jwt/v2"
	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nkeys"
)

// serveWith starts a server in this process and returns its port.
func serveWith(t *testing.T, options *server.Options) int {
	t.Helper()
	options.Host, options.Port = "127.0.0.1", server.RANDOM_PORT
	options.JetStream, options.StoreDir, options.NoSigs, options.NoLog = true, t.TempDir(), true, true
	s, err := server.NewServer(options)
	if err != nil {
		t.Fatal(err)
	}
	go s.Start()
	t.Cleanup(func() {
		s.Shutdown()
		s.WaitForShutdown()
	})
	if !s.ReadyForConnections(10 * time.Second) {
		t.Fatal("the server does not start")
	}
	return s.Addr().(*net.TCPAddr).Port
}

func mustConnect(t *testing.T, address string) {
	t.Helper()
	fleet, err := connectFleet(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	fleet.Close()
}

// mustRefuse checks that an address does not work, and that the error doesn't tell the secret.
func mustRefuse(t *testing.T, address, secret string) {
	t.Helper()
	fleet, err := connectFleet(t.Context(), address)
	if err == nil {
		fleet.Close()
		t.Fatalf("%s: connected", address)
	}
	if secret != "" && strings.Contains(err.Error(), secret) {
		t.Errorf("the error has the secret: %v", err)
	}
}

// certificate writes a certificate for localhost that signs itself, and its key.
func certificate(t *testing.T, name string) (cert, key string) {
	t.Helper()
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: name}, NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour),
		DNSNames: []string{"localhost"}, IsCA: true, BasicConstraintsValid: true,
	}
	signed, err := x509.CreateCertificate(rand.Reader, template, template, private.Public(), private)
	if err != nil {
		t.Fatal(err)
	}
	secret, err := x509.MarshalPKCS8PrivateKey(private)
	if err != nil {
		t.Fatal(err)
	}
	write := func(file, kind string, content []byte) string {
		file = filepath.Join(t.TempDir(), file)
		if err := os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: content}), 0o600); err != nil {
			t.Fatal(err)
		}
		return file
	}
	return write(name+".pem", "CERTIFICATE", signed), write(name+".key", "PRIVATE KEY", secret)
}

func TestConnectWithTLS(t *testing.T) {
	serverCert, serverKey := certificate(t, "server")
	clientCert, clientKey := certificate(t, "client")
	config, err := server.GenTLSConfig(&server.TLSConfigOpts{CertFile: serverCert, KeyFile: serverKey, CaFile: clientCert, Verify: true})
	if err != nil {
		t.Fatal(err)
	}
	config.MinVersion = tls.VersionTLS12
	port := serveWith(t, &server.Options{TLSConfig: config, TLSVerify: true, TLSTimeout: 5, Username: "seedbed", Password: "sesame"})
	address := fmt.Sprintf("tls://seedbed:%%s@localhost:%d?ca=%s", port, serverCert)
	client := fmt.Sprintf("&cert=%s&key=%s", clientCert, clientKey)
	mustConnect(t, fmt.Sprintf(address, "sesame")+client)
	mustRefuse(t, fmt.Sprintf(address, "mustard")+client, "mustard")
	mustRefuse(t, fmt.Sprintf(address, "sesame"), "sesame") // without the client's certificate
	mustRefuse(t, fmt.Sprintf("tls://seedbed:sesame@localhost:%d?ca=%s", port, clientCert)+client, "sesame")
}

func TestConnectWithCredentials(t *testing.T) {
	operator, operatorName := newKey(t, nkeys.CreateOperator)
	account, accountName := newKey(t, nkeys.CreateAccount)
	_, systemName := newKey(t, nkeys.CreateAccount)
	accounts := &server.MemAccResolver{}
	for _, name := range []string{accountName, systemName} {
		claims := jwt.NewAccountClaims(name)
		if name == accountName {
			claims.Limits.JetStreamLimits = jwt.JetStreamLimits{MemoryStorage: jwt.NoLimit, DiskStorage: jwt.NoLimit, Streams: jwt.NoLimit, Consumer: jwt.NoLimit}
		}
		storeAccount(t, accounts, name, encode(t, claims, operator))
	}
	port := serveWith(t, &server.Options{
		TrustedOperators: []*jwt.OperatorClaims{jwt.NewOperatorClaims(operatorName)}, AccountResolver: accounts, SystemAccount: systemName,
	})
	credentials := func(signer nkeys.KeyPair) string {
		user, userName := newKey(t, nkeys.CreateUser)
		seed, err := user.Seed()
		if err != nil {
			t.Fatal(err)
		}
		text, err := jwt.FormatUserConfig(encode(t, jwt.NewUserClaims(userName), signer), seed)
		if err != nil {
			t.Fatal(err)
		}
		file := filepath.Join(t.TempDir(), "user.creds")
		if err := os.WriteFile(file, text, 0o600); err != nil {
			t.Fatal(err)
		}
		return file
	}
	stranger, _ := newKey(t, nkeys.CreateAccount)
	address := fmt.Sprintf("nats://127.0.0.1:%d", port)
	mustConnect(t, address+"?creds="+credentials(account))
	mustRefuse(t, address+"?creds="+credentials(stranger), "")
	mustRefuse(t, address, "")
}

func newKey(t *testing.T, create func() (nkeys.KeyPair, error)) (nkeys.KeyPair, string) {
	t.Helper()
	pair, err := create()
	if err != nil {
		t.Fatal(err)
	}
	name, err := pair.PublicKey()
	if err != nil {
		t.Fatal(err)
	}
	return pair, name
}

func encode(t *testing.T, claims jwt.Claims, signer nkeys.KeyPair) string {
	t.Helper()
	text, err := claims.Encode(signer)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func storeAccount(t *testing.T, accounts server.AccountResolver, name, text string) {
	t.Helper()
	if err := accounts.Store(name, text); err != nil {
		t.Fatal(err)
	}
}
