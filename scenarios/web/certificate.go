package web

import (
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"io/fs"
	"math/big"
	"testing/fstest"
	"time"
)

// newCertificate returns a self-signed certificate, and the files with which a machine trusts it. It is the same in each
// process, or seeds would not repeat, and valid however a fault sets the clock.
func newCertificate(host string) (_ tls.Certificate, trust fs.FS) {
	seed := sha256.Sum256([]byte(host))
	key := ed25519.NewKeyFromSeed(seed[:])
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: host}, DNSNames: []string{host},
		IsCA: true, BasicConstraintsValid: true,
		NotBefore: time.Unix(0, 0), NotAfter: time.Date(2200, 1, 1, 0, 0, 0, 0, time.UTC),
	}
	der, err := x509.CreateCertificate(nil, template, template, key.Public(), key)
	if err != nil {
		panic("web.API: the certificate of " + host + ": " + err.Error())
	}

	// Go reads all files of this directory, so a bundle that the user's Files have stays as it is.
	file := &fstest.MapFile{Data: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})}
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, fstest.MapFS{"etc/ssl/certs/" + host + ".pem": file}
}
