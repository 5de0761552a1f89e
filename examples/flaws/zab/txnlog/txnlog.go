// Package txnlog is what a server of package zab keeps on its disk.
package txnlog

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"

	"seedbed.example/storage"
)

// A Zxid orders transactions. Its upper half is an epoch, and its lower half counts within that.
type Zxid uint64

func (z Zxid) String() string { return fmt.Sprintf("%d.%d", z>>32, uint32(z)) }

// A Txn is a write of a client.
type Txn struct {
	Zxid Zxid
	Data uint64
}

const recordSize = 20 // a Txn and its checksum

// A Database has the log of transactions and two epochs, each in a file. Every change is durable when its method returns.
type Database struct {
	Log           []Txn
	AcceptedEpoch uint64 // the server follows no leader of an earlier one
	CurrentEpoch  uint64 // the log has all that the leader of this one began with

	disk storage.Disk
	file storage.File
}

// Open reads the files, and cuts a torn end off the log.
func (d *Database) Open(disk storage.Disk) (err error) {
	d.disk = disk
	if d.AcceptedEpoch, err = d.readEpoch("acceptedEpoch"); err != nil {
		return err
	}
	if d.CurrentEpoch, err = d.readEpoch("currentEpoch"); err != nil {
		return err
	}
	d.file, err = disk.Open("log")
	if errors.Is(err, storage.ErrNotExist) {
		d.file, err = disk.Create("log")
	}
	if err != nil {
		return err
	}
	data, err := storage.ReadAll(d.file)
	if err != nil {
		return err
	}
	order := binary.BigEndian
	for len(data) >= recordSize && crc32.ChecksumIEEE(data[:16]) == order.Uint32(data[16:]) {
		d.Log = append(d.Log, Txn{Zxid(order.Uint64(data)), order.Uint64(data[8:])})
		data = data[recordSize:]
	}
	if err := d.Truncate(len(d.Log)); err != nil {
		return err
	}
	return disk.SyncDir()
}

func (d *Database) readEpoch(name string) (epoch uint64, err error) {
	file, err := d.disk.Open(name)
	if errors.Is(err, storage.ErrNotExist) {
		return 0, nil
	} else if err != nil {
		return 0, err
	}
	data, err := storage.ReadAll(file)
	if err != nil {
		return 0, err
	}
	_, err = fmt.Sscan(string(data), &epoch)
	return epoch, err
}

func (d *Database) writeEpoch(name string, field *uint64, epoch uint64) error {
	if *field == epoch {
		return nil
	}
	*field = epoch
	_, err := storage.ReplaceFile(d.disk, name, fmt.Append(nil, epoch))
	return err
}

// SetAccepted changes AcceptedEpoch.
func (d *Database) SetAccepted(epoch uint64) error {
	return d.writeEpoch("acceptedEpoch", &d.AcceptedEpoch, epoch)
}

// SetCurrent changes CurrentEpoch.
func (d *Database) SetCurrent(epoch uint64) error {
	return d.writeEpoch("currentEpoch", &d.CurrentEpoch, epoch)
}

// LastZxid returns the end of the log, or 0.
func (d *Database) LastZxid() Zxid {
	if len(d.Log) == 0 {
		return 0
	}
	return d.Log[len(d.Log)-1].Zxid
}

// Truncate keeps the first transactions of the log.
func (d *Database) Truncate(length int) error {
	d.Log = d.Log[:length]
	if err := d.file.Truncate(int64(length) * recordSize); err != nil {
		return err
	}
	return d.file.Sync()
}

// Append adds transactions to the log. A crash may keep only the first ones.
func (d *Database) Append(txns ...Txn) error {
	if len(txns) == 0 {
		return nil
	}
	var data []byte
	for _, txn := range txns {
		data = binary.BigEndian.AppendUint64(data, uint64(txn.Zxid))
		data = binary.BigEndian.AppendUint64(data, txn.Data)
		data = binary.BigEndian.AppendUint32(data, crc32.ChecksumIEEE(data[len(data)-16:]))
	}
	d.Log = append(d.Log, txns...)
	if _, err := d.file.Write(data); err != nil {
		return err
	}
	return d.file.Sync()
}

// UpTo returns how many of the transactions are not after zxid.
func UpTo(txns []Txn, zxid Zxid) int {
	n := len(txns)
	for n > 0 && txns[n-1].Zxid > zxid {
		n--
	}
	return n
}
